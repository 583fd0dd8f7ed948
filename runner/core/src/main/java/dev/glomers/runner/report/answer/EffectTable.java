package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.MeanScale;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.support.statistics.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code effects.csv}: what each condition does to each key metric of each program, and what the design does. Scripts rely on its means, so
 * it has those of {@link ChangeRule}, as {@code compare} does, and not those of findings.
 */
public final class EffectTable {
    public static final String FILE = "effects.csv";

    /** The last digits of a calculated number can differ between machines. */
    private static final MathContext DIGITS = new MathContext(5);

    /** @param where the faults of the compared settings, as in {@code nemesis=partition}; empty unless they vary, too */
    private record Effect(Comparison comparison, int level, String where, MetricChange change) {
        static Effect of(Comparison comparison, int level, String where) {
            List<Contrast> settings = comparison.factorial().contrasts(0, level);
            return new Effect(comparison, level, where, ChangeRule.USUAL.judge(comparison.metric(), settings));
        }

        String value(int ofLevel) {
            List<CellRecord> tests = comparison
                    .settings()
                    .get(0)
                    .alternatives()
                    .get(comparison.values().get(ofLevel))
                    .cells();
            return values(tests.get(0), comparison.axis().parameters());
        }
    }

    private EffectTable() {}

    /** A row for each effect, clear or not. The largest of a program come first. Empty if no effect could be measured. */
    public static String csv(Run run) {
        Map<String, List<Effect>> byLabel = new LinkedHashMap<>();
        for (Variant variant : Variant.of(run.cells())) {
            List<Effect> own = byLabel.computeIfAbsent(variant.label(), any -> new ArrayList<>());
            Axes.ofConditions(variant.cells()).forEach(axis -> own.addAll(along(List.of(axis), variant.cells())));
        }
        CellGroup.by(run.cells(), CellRecord::name)
                .forEach((name, ofCase) -> CellGroup.by(ofCase, cell -> values(cell, Axes.TASKS))
                        .forEach((task, cells) -> byLabel.computeIfAbsent(
                                        cells.size() == ofCase.size() ? name : (name + " " + task).strip(),
                                        any -> new ArrayList<>())
                                .addAll(along(Axes.ofDesigns(cells), cells))));
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        byLabel.forEach((label, effects) -> effects.stream()
                .sorted(comparing(effect -> -effect.change().size()))
                .forEach(effect -> rows.add(row(run.manifest(), label, effect))));
        return CsvText.table(rows);
    }

    private static String values(CellRecord cell, List<String> parameters) {
        return parameters.stream().map(name -> Axes.value(cell, name)).collect(joining(","));
    }

    /** Compares each value with the first one that was measured. Each kind of fault has its own effects. */
    private static List<Effect> along(List<String> axis, List<CellRecord> cells) {
        List<String> others = Axes.ofConditions(cells).stream()
                .filter(it -> !axis.contains(it))
                .toList();
        List<String> faults = others.stream()
                .filter(it -> it.equals(Axes.NEMESIS) || it.equals(TestOption.STALL.label()))
                .toList();
        List<Effect> effects = new ArrayList<>();
        for (List<CellRecord> alike : Axes.split(cells, faults)) {
            String where = faults.stream()
                    .map(it -> it + "=" + Axes.value(alike.get(0), it))
                    .collect(joining(","));
            List<Dimension> axes = Stream.concat(
                            Stream.of(axis), others.stream().map(List::of))
                    .map(parameters -> Dimension.of(alike, parameters))
                    .toList();
            CaseSummary summary = new CaseSummary("", alike, Metric.key(), axes, ReportChoice.NONE);
            List<Contest> contests = Contest.along(summary.by(), summary);
            List<Integer> all = IntStream.range(0, summary.by().size()).boxed().toList();
            for (Metric metric : summary.metrics()) {
                Comparison.of(summary, contests, all, MeanScale.of(metric, new CellGroup(alike).figures(metric)))
                        .ifPresent(comparison -> IntStream.range(
                                        1, comparison.values().size())
                                .forEach(level -> effects.add(Effect.of(comparison, level, where))));
            }
        }
        return effects;
    }

    private static Map<String, @Nullable Object> row(RunManifest manifest, String variant, Effect effect) {
        MetricChange change = effect.change();
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("experiment", manifest.experiment());
        row.put("run-id", manifest.runId());
        row.put("variant", variant);
        row.put("metric", change.metric().label());
        row.put("condition", String.join(",", effect.comparison().axis().parameters()));
        row.put("from", effect.value(0));
        row.put("to", effect.value(effect.level()));
        row.put("where", effect.where());
        row.put("settings", effect.comparison().settings().size());
        row.put("before", rounded(change.before()));
        row.put("after", rounded(change.after()));
        row.put("ratio", rounded(change.ratio()));
        Optional<Interval> interval = change.ratioInterval();
        row.put("ratio:low", rounded(interval.map(Interval::low).orElse(Double.NaN)));
        row.put("ratio:high", rounded(interval.map(Interval::high).orElse(Double.NaN)));
        row.put("p-value", rounded(change.uncertainty().map(EffectTable::pValue).orElse(Double.NaN)));
        row.put("evidence", change.isClear() ? "clear" : "none");
        row.put("difference:low", rounded(change.interval().map(Interval::low).orElse(Double.NaN)));
        row.put("difference:high", rounded(change.interval().map(Interval::high).orElse(Double.NaN)));
        row.put("kind-of-mean", "arithmetic");
        return row;
    }

    /** With at most six decimals, because a CSV number has no exponent. */
    private static double pValue(MetricChange.Uncertainty uncertainty) {
        return Math.rint(uncertainty.pValue() * 1e6) / 1e6;
    }

    private static @Nullable Double rounded(double measurement) {
        return Double.isFinite(measurement)
                ? Double.valueOf(BigDecimal.valueOf(measurement).round(DIGITS).doubleValue())
                : null;
    }
}
