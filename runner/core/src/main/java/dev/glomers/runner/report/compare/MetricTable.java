package dev.glomers.runner.report.compare;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.support.statistics.Interval;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The table for programs, with exact numbers. The change is a share of the base, and missing where that is 0.
 */
final class MetricTable {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final Pattern WORD_START = Pattern.compile("[-:](.)");

    private MetricTable() {}

    static String csv(List<RunComparison> runs) {
        return CsvText.table(rows(runs));
    }

    /**
     * An array of objects, one on each line, with camel-case names: {@code differenceLow} for {@code difference:low}.
     */
    static String json(List<RunComparison> runs) {
        return rows(runs).stream().map(MetricTable::object).collect(joining(",\n", "[\n", "\n]\n"));
    }

    private static String object(Map<String, @Nullable Object> row) {
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        row.forEach((name, value) -> {
            Matcher wordStart = WORD_START.matcher(name);
            named.put(wordStart.replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT)), value);
        });
        return MAPPER.writeValueAsString(named);
    }

    private static List<Map<String, @Nullable Object>> rows(List<RunComparison> runs) {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        for (RunComparison run : runs) {
            Map<String, List<JudgedMetric>> bySetting = run.bySetting();
            for (CellComparison cell : run.cells()) {
                rows.add(verdictRow(run, cell));
                bySetting
                        .getOrDefault(cell.cell(), List.of())
                        .forEach(it -> rows.add(
                                metricRow(run, cell.cell(), cell.other().name(), it)));
            }
            for (ScopeChange change : run.changes()) {
                change.overall()
                        .filter(it -> change.scope().hasSeveralSettings() && it.judgement() != Judgement.SAME)
                        .ifPresent(it -> rows.add(metricRow(
                                run, change.scope().id(), change.scope().name(), it)));
            }
        }
        for (Map<String, @Nullable Object> row : rows) {
            row.replaceAll((name, value) -> value instanceof Double number && !Double.isFinite(number) ? null : value);
        }
        return rows;
    }

    private static Map<String, @Nullable Object> verdictRow(RunComparison run, CellComparison cell) {
        PassRate before = cell.base().passRate();
        PassRate after = cell.other().passRate();
        Judgement judgement = run.judgement(cell);
        Map<String, @Nullable Object> row =
                row(run, cell.cell(), cell.other().name(), "pass-rate", before.total(), after.total());
        double change = (after.fraction() - before.fraction()) / before.fraction();
        Optional<Interval> rise =
                judgement == Judgement.NOT_JUDGED ? Optional.empty() : Optional.of(before.riseTo(after));
        putMeasurements(row, before.fraction(), after.fraction(), change, rise);
        row.put("judgement", verdictKey(cell, judgement));
        row.put("regression", run.failsGate(judgement));
        putMeans(row, before.fraction(), after.fraction(), Optional.empty());
        return row;
    }

    private static String verdictKey(CellComparison cell, Judgement judgement) {
        boolean failed = cell.base().passRate().hasFailures();
        boolean fails = cell.other().passRate().hasFailures();
        return switch (judgement) {
            case REGRESSION, NEW_FAILURE -> failed ? "fails more often" : "fails";
            case IMPROVEMENT -> fails ? "fails less often" : "passes";
            case SAME -> failed ? "fails, as before" : "passes, as before";
            case NOT_JUDGED -> cell.isDisturbed() ? "not judged: the machine was busy" : "did not run in both";
            default -> key(judgement);
        };
    }

    private static Map<String, @Nullable Object> metricRow(
            RunComparison run, String cell, String name, JudgedMetric judged) {
        MetricChange change = judged.change();
        int before = judged.deltas().stream()
                .mapToInt(it -> it.samples().before().size())
                .sum();
        int after = judged.deltas().stream()
                .mapToInt(it -> it.samples().after().size())
                .sum();
        Map<String, @Nullable Object> row = row(run, cell, name, change.metric().label(), before, after);
        putMeasurements(row, change.before(), change.after(), change.share(), change.interval());
        row.put("judgement", key(judged.judgement()));
        row.put("regression", run.failsGate(judged.judgement()));
        putMeans(row, change.before(), change.after(), change.interval());
        return row;
    }

    /** Scripts depend on these words. */
    private static String key(Judgement judgement) {
        return switch (judgement) {
            case REGRESSION -> "worse";
            case IMPROVEMENT -> "better";
            case UNDECIDED -> "not sure";
            default -> judgement.words();
        };
    }

    private static void putMeans(
            Map<String, @Nullable Object> row, double base, double mean, Optional<Interval> interval) {
        row.put("base-mean", base);
        row.put("mean", mean);
        row.put("mean-difference:low", interval.map(Interval::low).orElse(null));
        row.put("mean-difference:high", interval.map(Interval::high).orElse(null));
    }

    private static Map<String, @Nullable Object> row(
            RunComparison run, String cell, String name, String measurement, int baseCount, int count) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("base-run", RunComparison.name(run.base()));
        row.put("run", RunComparison.name(run.run()));
        row.put("cell", cell);
        row.put("name", name);
        row.put("figure", measurement);
        row.put("base-n", baseCount);
        row.put("n", count);
        return row;
    }

    private static void putMeasurements(
            Map<String, @Nullable Object> row, double base, double value, double change, Optional<Interval> interval) {
        row.put("base", base);
        row.put("value", value);
        row.put("change", change);
        row.put("difference:low", interval.map(Interval::low).orElse(null));
        row.put("difference:high", interval.map(Interval::high).orElse(null));
    }
}
