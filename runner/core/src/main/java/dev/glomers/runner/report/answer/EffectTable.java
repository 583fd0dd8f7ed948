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
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.ReportedMetrics;
import dev.glomers.runner.report.effects.Sample;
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
 * {@code effects.csv}: what each condition, and the design, does to each reported or key metric of each program. The
 * values of one axis share the error rate, as they do in a finding.
 */
public final class EffectTable {
    public static final String FILE = "effects.csv";

    /** The last digits of a calculated number can differ between machines. */
    private static final MathContext DIGITS = new MathContext(5);

    /** @param where the faults of the compared settings, as in {@code nemesis=partition}; empty unless they vary, too */
    private record Effect(String condition, String from, String to, String where, int settings, MetricChange change) {}

    private EffectTable() {}

    /** A row for each effect, clear or not. The largest of a program come first. Empty if no effect could be measured. */
    public static String csv(Run run) {
        Map<String, List<Effect>> byLabel = new LinkedHashMap<>();
        List<Metric> metrics = ReportedMetrics.withKey(List.of(run));
        for (Variant variant : Variant.of(run.cells())) {
            List<Effect> own = byLabel.computeIfAbsent(variant.label(), any -> new ArrayList<>());
            Axes.ofConditions(variant.cells())
                    .forEach(axis -> own.addAll(along(List.of(axis), variant.cells(), metrics)));
        }
        CellGroup.by(run.cells(), CellRecord::name)
                .forEach((name, ofCase) -> CellGroup.by(ofCase, cell -> values(cell, Axes.TASKS))
                        .forEach((task, cells) -> byLabel.computeIfAbsent(
                                        cells.size() == ofCase.size() ? name : (name + " " + task).strip(),
                                        any -> new ArrayList<>())
                                .addAll(along(Axes.ofDesigns(cells), cells, metrics))));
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
    private static List<Effect> along(List<String> axis, List<CellRecord> cells, List<Metric> metrics) {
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
            CaseSummary summary = new CaseSummary("", alike, metrics, axes, ReportChoice.NONE);
            List<Contest> contests = Contest.along(summary.by(), summary);
            metrics.forEach(metric -> effects.addAll(effects(summary.by(), contests, metric, where)));
        }
        return effects;
    }

    /** Each effect covers the settings in which both of its values were measured. */
    private static List<Effect> effects(Dimension axis, List<Contest> contests, Metric metric, String where) {
        List<Integer> measured = IntStream.range(0, axis.size())
                .filter(value -> contests.stream()
                        .anyMatch(contest -> sample(contest, value, metric).size() > 0))
                .boxed()
                .toList();
        ChangeRule rule = ChangeRule.USUAL.among(measured.size() - 1L);
        List<Effect> effects = new ArrayList<>();
        for (int to : measured.stream().skip(1).toList()) {
            int from = measured.get(0);
            List<Contrast> settings = contests.stream()
                    .map(contest -> new Contrast(sample(contest, from, metric), sample(contest, to, metric)))
                    .filter(contrast -> contrast.repeats() > 0)
                    .toList();
            if (!settings.isEmpty()) {
                effects.add(new Effect(
                        String.join(",", axis.parameters()),
                        value(axis, contests, from),
                        value(axis, contests, to),
                        where,
                        settings.size(),
                        rule.judge(metric, settings)));
            }
        }
        return effects;
    }

    private static Sample sample(Contest contest, int value, Metric metric) {
        return contest.alternatives().get(value).sample(metric);
    }

    private static String value(Dimension axis, List<Contest> contests, int index) {
        CellRecord test = contests.stream()
                .flatMap(contest -> contest.alternatives().get(index).cells().stream())
                .findFirst()
                .orElseThrow();
        return values(test, axis.parameters());
    }

    private static Map<String, @Nullable Object> row(RunManifest manifest, String variant, Effect effect) {
        MetricChange change = effect.change();
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("experiment", manifest.experiment());
        row.put("run-id", manifest.runId());
        row.put("variant", variant);
        row.put("metric", change.metric().label());
        row.put("condition", effect.condition());
        row.put("from", effect.from());
        row.put("to", effect.to());
        row.put("where", effect.where());
        row.put("settings", effect.settings());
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
        row.put("outcome", outcome(change));
        return row;
    }

    private static String outcome(MetricChange change) {
        if (change.isClear()) {
            return change.isRise() ? "higher" : "lower";
        }
        return change.isAboutTheSame() ? "about the same" : "undecided";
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
