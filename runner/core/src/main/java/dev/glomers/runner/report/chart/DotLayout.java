package dev.glomers.runner.report.chart;

import static dev.glomers.runner.report.format.Axes.NEMESIS;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Gives each axis of a matrix its position in the charts. A number runs across, the designs or another axis have colours,
 * each nemesis has a facet, and each combination of the remaining axes has a strip of facets. Where no number varies,
 * each setting has a row.
 *
 * @param strips empty for a layout of rows
 */
public record DotLayout(List<String> axes, Colouring colouring, List<Strip> strips) {
    private static final int MAX_FACETS = 3;
    /** With more strips than this, their lines share one strip. */
    private static final int MAX_STRIPS = 6;

    /** Facets side by side, with the same axis across. */
    record Strip(String title, String across, List<String> values, List<Facet> facets) {}

    record Facet(String title, List<CellRecord> cells) {}

    /** A row for each case. */
    public static final DotLayout OF_CASES = new DotLayout(List.of(), Colouring.NONE, List.of());

    /**
     * The layout for the cells of one case.
     *
     * @param ofDesigns the colours of the case's designs; with {@link Colouring#NONE}, another axis gets the colours
     */
    public static DotLayout of(List<CellRecord> cells, Colouring ofDesigns) {
        List<String> axes = Axes.of(cells);
        List<String> programs = Axes.ofPrograms(cells);
        List<String> rest = new ArrayList<>(axes);
        rest.remove(NEMESIS);
        Optional<String> across = rest.stream()
                .filter(axis -> Axes.areNumbers(Axes.values(cells, axis)))
                .max(comparingInt(axis -> Axes.values(cells, axis).size()));
        across.ifPresent(rest::remove);
        Colouring colouring = rest.stream()
                .filter(axis -> ofDesigns.equals(Colouring.NONE))
                .filter(axis -> Axes.values(cells, axis).size() <= MarkStyle.MAX_ALTERNATIVES)
                .min(comparing(axis -> !programs.contains(axis)))
                .map(axis -> Colouring.byValues(cells, axis))
                .orElse(ofDesigns);
        rest.removeAll(colouring.axes());
        return new DotLayout(
                axes, colouring, across.map(axis -> strips(cells, axis, rest)).orElse(List.of()));
    }

    private static List<Strip> strips(List<CellRecord> cells, String across, List<String> rest) {
        List<List<CellRecord>> parts = Axes.split(cells, rest);
        boolean hasFacets = Axes.varies(cells, NEMESIS);
        boolean canTurn = rest.size() == 1 && Axes.areNumbers(Axes.values(cells, rest.get(0)));
        List<Strip> strips = new ArrayList<>();
        Set<String> withoutLine = new TreeSet<>();
        for (List<CellRecord> part : parts) {
            if (canTurn && !Axes.varies(part, across)) {
                withoutLine.add(Axes.value(part.get(0), across));
            } else {
                strips.addAll(facets(Axes.label(part.get(0), rest), across, part, hasFacets));
            }
        }
        // An experiment that varies one number at a time gets a strip across each of them.
        for (List<CellRecord> part : Axes.split(cells, List.of(across))) {
            if (withoutLine.contains(Axes.value(part.get(0), across))) {
                strips.addAll(facets(Axes.label(part.get(0), List.of(across)), rest.get(0), part, hasFacets));
            }
        }
        return strips.size() <= MAX_STRIPS || rest.isEmpty()
                ? strips
                : facets("a line for each " + String.join(" and ", rest), across, cells, hasFacets);
    }

    /** One strip, or several if the facets do not fit side by side. */
    private static List<Strip> facets(String title, String across, List<CellRecord> cells, boolean areNamed) {
        List<Facet> facets = Axes.split(cells, List.of(NEMESIS)).stream()
                .map(same -> new Facet(areNamed ? Axes.label(same.get(0), List.of(NEMESIS)) : "", same))
                .toList();
        int count = (facets.size() + MAX_FACETS - 1) / MAX_FACETS;
        return IntStream.range(0, count)
                .mapToObj(i -> facets.subList(i * facets.size() / count, (i + 1) * facets.size() / count))
                .map(some -> new Strip(title, across, Axes.values(cells, across), some))
                .toList();
    }
}
