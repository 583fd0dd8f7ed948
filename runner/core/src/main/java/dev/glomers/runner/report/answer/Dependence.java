package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.support.statistics.Interval;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says how the size of a general effect differs along the other axes. It compares settings that differ in only one axis,
 * because a mean over the remaining axes would be dominated by the settings with the largest figures.
 *
 * @param isRelative whether sizes are factors, and not differences
 */
record Dependence(Effect effect, List<Along> axes, boolean isRelative) {
    /** An effect differs much between settings if it is this many times as large in some of them. */
    private static final double MUCH = 1.5;

    /** @param series each has the effect at the values of this axis in their order, with the remaining axes fixed */
    record Along(Dimension axis, List<List<Gap>> series) {}

    static Dependence of(Comparison comparison, Effect effect) {
        List<Dimension> others = comparison.summary().axesBeside(comparison.axis());
        List<Along> axes = new ArrayList<>();
        for (Dimension axis : others) {
            List<Dimension> fixed =
                    others.stream().filter(other -> !other.equals(axis)).toList();
            List<List<Gap>> series =
                    CellGroup.by(
                                    effect.bySetting(),
                                    gap -> gap.settings().get(0).label(fixed))
                            .values()
                            .stream()
                            .filter(gaps -> gaps.size() > 1)
                            .toList();
            if (!series.isEmpty()) {
                axes.add(new Along(axis, series));
            }
        }
        return new Dependence(
                effect, axes, effect.bySetting().stream().allMatch(gap -> Amounts.hasFactor(gap.change())));
    }

    /** The axes along which the effect differs much, and by more than chance if there are enough repeats to tell. */
    private List<Along> found() {
        return axes.stream()
                .filter(along -> uneven(along).stream().anyMatch(series -> areApart(ends(series))))
                .toList();
    }

    /** For each other axis, the two settings that differ most, if they differ much. */
    private List<Gap> undecided(List<Along> found) {
        return axes.stream()
                .filter(along -> !found.contains(along))
                .flatMap(along -> uneven(along).stream().map(this::ends).max(comparingDouble(this::spread)).stream())
                .flatMap(List::stream)
                .toList();
    }

    /** In the direction of the whole effect. */
    private double size(Gap part) {
        MetricChange change = part.change();
        if (isRelative()) {
            return effect.overall().isRise() ? change.ratio() : 1 / change.ratio();
        }
        return (effect.overall().isRise() ? 1 : -1) * (change.after() - change.before());
    }

    /** The largest and the smallest. */
    private List<Gap> ends(List<Gap> parts) {
        Comparator<Gap> bySize = comparingDouble(this::size);
        return List.of(Collections.max(parts, bySize), Collections.min(parts, bySize));
    }

    private double spread(List<Gap> ends) {
        return isRelative() ? size(ends.get(0)) / size(ends.get(1)) : size(ends.get(0)) - size(ends.get(1));
    }

    /** The series in which the effect differs much. */
    private List<List<Gap>> uneven(Along along) {
        return along.series().stream()
                .filter(series -> {
                    List<Gap> ends = ends(series);
                    return ends.get(0).matters() && size(ends.get(0)) > MUCH * size(ends.get(1));
                })
                .toList();
    }

    private boolean areApart(List<Gap> ends) {
        List<Interval> intervals = ends.stream()
                .flatMap(gap -> interval(gap.alone().change()).stream())
                .sorted(comparingDouble(Interval::low))
                .toList();
        if (intervals.size() < 2) {
            return true;
        }
        return intervals.get(0).high() < intervals.get(1).low();
    }

    private Optional<Interval> interval(MetricChange change) {
        return isRelative() ? change.ratioInterval() : change.interval();
    }

    /** {@code shrinks as the node count grows, and depends on the design}; empty if nothing was found. */
    String predicate() {
        Map<String, List<Along>> byTrend = CellGroup.by(found(), this::trend);
        List<String> clauses = new ArrayList<>();
        byTrend.forEach((trend, alike) -> {
            List<String> nouns = alike.stream().map(it -> it.axis().noun()).toList();
            clauses.add(
                    trend.isEmpty()
                            ? "depends on " + Enumeration.and(nouns)
                            : trend + " as " + Enumeration.and(nouns)
                                    + (nouns.size() > 1 ? " increase" : " increases"));
        });
        return String.join(", and ", clauses);
    }

    /** Empty unless the axis is numeric, and the effect is smallest at one of its ends and largest at the other. */
    private String trend(Along along) {
        List<String> trends = uneven(along).stream()
                .map(series -> {
                    Gap first = series.get(0);
                    Gap last = series.get(series.size() - 1);
                    List<Gap> ends = ends(series);
                    return ends.equals(List.of(last, first))
                            ? "grows"
                            : ends.equals(List.of(first, last)) ? "shrinks" : "";
                })
                .distinct()
                .toList();
        return along.axis().isNumeric() && trends.size() == 1 ? trends.get(0) : "";
    }

    /**
     * Adds the dependence to a statement, with the two settings in which the effect differs most.
     *
     * @param owner follows "The factor": {@code " under partition"}; may be empty
     * @param figures those of one setting
     */
    Statement addTo(Statement statement, String owner, Function<Gap, String> figures) {
        List<Along> found = found();
        Statement needing = statement.doubting(undecided(found));
        if (found.isEmpty()) {
            return needing;
        }
        List<String> others = axes.stream()
                .filter(along -> uneven(along).isEmpty())
                .map(along -> along.axis().noun())
                .toList();
        List<Gap> ends = ends(effect.bySetting());
        List<String> sizes = isRelative()
                ? ends.stream().map(gap -> Amounts.twoDigits(size(gap))).toList()
                : List.of("largest", "smallest");
        return needing.colouredBy(found.get(0).axis())
                .adding("The %s%s %s%s. It is %s%s (%s), and %s%s (%s)."
                        .formatted(
                                isRelative() ? "factor" : "difference",
                                owner,
                                predicate(),
                                others.isEmpty()
                                        ? ""
                                        : ", but shows no clear dependence on " + String.join(" or ", others),
                                sizes.get(0),
                                ends.get(0).scope(),
                                figures.apply(ends.get(0)),
                                sizes.get(1),
                                ends.get(1).scope(),
                                figures.apply(ends.get(1))));
    }

    /** The same for an effect that goes from one figure to another. */
    Statement addTo(Statement statement, String owner) {
        return addTo(statement, owner, gap -> Amounts.fromTo(gap.change()));
    }
}
