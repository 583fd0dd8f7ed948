package dev.glomers.runner.report.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the faults of a hunt have struck, and what they never tried. It gives no share of the points, since a bug may need a
 * point many times, or one that no test has reached.
 *
 * @param faults how often each fault that fits the workload took effect, in all cells
 * @param points those that a node has passed, with the least tried first
 */
public record InjectionSummary(HuntRecord hunt, SortedMap<String, Long> faults, List<PointRow> points) {
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_EXAMPLE_LENGTH = 60;

    /** @param injections for each fault that fits the point, how often it has struck there */
    public record PointRow(String cell, String point, SortedMap<String, Long> injections) {
        private long total() {
            return injections.values().stream().mapToLong(Long::longValue).sum();
        }

        public String name() {
            return SafeText.visible(point);
        }

        public String struckBy() {
            return counted(injections);
        }

        public String neverStruckBy() {
            return injections.entrySet().stream()
                    .filter(each -> each.getValue() == 0)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.joining(", "));
        }
    }

    /** Empty for a hunt without tests, and for one whose release recorded no injections. */
    public static Optional<InjectionSummary> of(HuntRecord hunt) {
        SortedMap<String, Long> faults = new TreeMap<>();
        SortedMap<String, SortedMap<String, PointRow>> cells = new TreeMap<>();
        InjectionFile.read(hunt, row -> {
            row.faults().forEach((fault, count) -> faults.merge(fault, count, Long::sum));
            SortedMap<String, PointRow> ofCell = cells.computeIfAbsent(row.cell(), first -> new TreeMap<>());
            for (InjectionFile.Count count : row.points()) {
                ofCell.computeIfAbsent(count.point(), name -> new PointRow(row.cell(), name, new TreeMap<>()))
                        .injections()
                        .merge(count.fault(), count.struck(), Long::sum);
            }
        });
        List<PointRow> points = cells.values().stream()
                .flatMap(ofCell -> ofCell.values().stream())
                .sorted(Comparator.comparingLong(PointRow::total))
                .toList();
        return cells.isEmpty() ? Optional.empty() : Optional.of(new InjectionSummary(hunt, faults, points));
    }

    public boolean hasSeveralCells() {
        return hunt.cells().size() > 1;
    }

    private boolean hasUntriedPoints() {
        return points.stream().anyMatch(row -> !row.neverStruckBy().isEmpty());
    }

    /** At most three lines. */
    public List<String> describe() {
        String effects = counted(faults);
        if (effects.isEmpty() && points.isEmpty()) {
            return List.of("Injected: nothing, since no finished test had a fault that took effect.");
        }
        List<String> lines = new ArrayList<>();
        long struck = points.stream().filter(row -> row.total() > 0).count();
        lines.add("Injected: " + (effects.isEmpty() ? "nothing" : effects) + "."
                + (struck == 0 ? "" : " Faults were aimed at " + Plural.of(struck, "injection point") + "."));
        if (hasUntriedPoints()) {
            lines.add("Injection points never tried: " + describeUntried());
        }
        List<String> unused = Fault.labels().stream()
                .filter(fault -> Long.valueOf(0).equals(faults.get(fault)))
                .toList();
        if (!unused.isEmpty()) {
            lines.add("Faults never tried: " + String.join(", ", unused)
                    + ". A hunt uses only those that its experiment lists.");
        }
        return lines.stream().map(SafeText::visible).toList();
    }

    private String describeUntried() {
        List<PointRow> untried = points.stream().filter(row -> row.total() == 0).toList();
        // Neighbours in the list are alike, so the examples come from all over it.
        int shown = Math.min(MAX_EXAMPLES, untried.size());
        List<String> examples = IntStream.range(0, shown)
                .mapToObj(i -> untried.get(i * untried.size() / shown))
                .map(row -> '"' + SafeText.at(row.point(), MAX_EXAMPLE_LENGTH) + '"')
                .distinct()
                .toList();
        String named =
                (untried.size() > examples.size() ? untried.size() + ", such as " : "") + String.join(", ", examples);
        long partly = points.stream()
                .filter(row -> row.total() > 0 && !row.neverStruckBy().isEmpty())
                .count();
        return (untried.isEmpty() ? "none that a test has reached" : named) + "."
                + (partly == 0
                        ? ""
                        : " " + Plural.of(partly, "injection point") + " got only some of the faults that fit.");
    }

    /** Such as {@code kill 12 times, pause once}. */
    private static String counted(SortedMap<String, Long> injections) {
        return injections.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> each.getKey() + " " + (each.getValue() == 1 ? "once" : Plural.of(each.getValue(), "time")))
                .collect(Collectors.joining(", "));
    }
}
