package dev.glomers.runner.report.answer;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Arranges all configurations of a case as a table, with the compared values on one side and the contests on the other. */
record TableLayout(CaseAnswer answer) {
    /** The harness holds a request for up to one network latency behind a slower message. A round trip takes two. */
    private static final double HELD_LATENCIES = 1.5;

    /** Shorter latencies consist mostly of the delay that the harness gives each message. */
    private static final double HARNESS_DELAY_MS = 5;

    private static final List<Metric> STABLE =
            List.of(Metric.STABLE_P50, Metric.STABLE_P95, Metric.STABLE_P99, Metric.STABLE_MAX);

    private static final String UNKNOWN_TESTS = "A leading ? marks inconclusive tests, which compared means leave out.";

    AnswerTable table() {
        List<Contest> contests = answer.contests();
        List<String> values = answer.summary().by().labels();
        List<String> settings = contests.stream().map(Contest::label).toList();
        // Screens have more room for rows than for columns.
        boolean hasRowsOfValues = values.size() >= settings.size();
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (String name : hasRowsOfValues ? values : settings) {
            int row = rows.size();
            List<Alternative> own = hasRowsOfValues
                    ? contests.stream().map(it -> it.alternatives().get(row)).toList()
                    : contests.get(row).alternatives();
            rows.add(new AnswerTable.Row(name, markOfRow(own), new ArrayList<>()));
        }
        List<Metric> metrics = answer.summary().metrics();
        for (Metric metric : metrics) {
            for (int setting = 0; setting < contests.size(); setting++) {
                List<AnswerTable.Entry> entries = entries(contests.get(setting), metric);
                for (int value = 0; value < entries.size(); value++) {
                    rows.get(hasRowsOfValues ? value : setting).entries().add(entries.get(value));
                }
            }
        }
        return new AnswerTable(
                metrics.stream().map(Numbers::nameWithUnit).toList(),
                hasRowsOfValues ? settings : values,
                rows,
                note(rows));
    }

    /** If only some entries fall short, their own marks say so. */
    private static StatusMark markOfRow(List<Alternative> row) {
        boolean isMixed = row.stream().anyMatch(Alternative::passes);
        return StatusMark.ofAll(row.stream()
                .filter(it -> !isMixed || !it.fallsShort())
                .flatMap(it -> it.cells().stream())
                .toList());
    }

    private List<AnswerTable.Entry> entries(Contest contest, Metric metric) {
        Optional<String> winner = answer.picksBest()
                ? new DesignOrder(answer.contests(), metric, answer.family()).winner(contest)
                : Optional.empty();
        Optional<Alternative> reference = contest.measured(metric).stream()
                .findFirst()
                .filter(any -> answer.summary().isComparable());
        List<AnswerTable.Entry> entries = new ArrayList<>();
        for (Alternative each : contest.alternatives()) {
            if (each.has(metric)) {
                List<Double> limits = Stream.concat(Stream.of(0.0), Numbers.limits(each.cells(), metric).stream())
                        .toList();
                String ratio = reference
                        .map(first ->
                                each.changeFrom(first, metric, answer.family()).brief())
                        .orElse("");
                entries.add(new AnswerTable.Entry(
                        Numbers.figure(metric, each.mean(metric), limits),
                        each.mark(metric),
                        ratio,
                        winner.equals(Optional.of(each.name())),
                        each.mean(metric)));
            } else {
                entries.add(withoutMean(each, metric));
            }
        }
        return entries;
    }

    /** What failed tests have measured is shown, but not compared. */
    private static AnswerTable.Entry withoutMean(Alternative tests, Metric metric) {
        StatusMark mark = tests.mark(metric);
        String value = Sample.meanOf(tests.cells(), metric)
                .map(mean -> Numbers.figure(metric, mean))
                .orElse(mark == StatusMark.GOOD ? "n/a" : "");
        String failures = tests.failures() == 0
                ? ""
                : tests.failures() + "/" + tests.cells().size() + " not valid";
        return new AnswerTable.Entry(value, mark, failures, false, 0);
    }

    private String note(List<AnswerTable.Row> rows) {
        List<AnswerTable.Entry> entries =
                rows.stream().flatMap(row -> row.entries().stream()).toList();
        List<String> notes = new ArrayList<>();
        notes.add(CellGroup.areRepeated(CellGroup.of(answer.cells())) ? "Means of the repeats." : "Single tests.");
        if (entries.stream()
                .anyMatch(
                        entry -> !entry.ratio().isEmpty() && (entry.mean() != 0 || entry.mark() == StatusMark.GOOD))) {
            boolean hasReference = answer.contests().stream()
                    .allMatch(it -> answer.summary().metrics().stream()
                            .allMatch(it.alternatives().get(0)::has));
            notes.add("Ratios are to " + answer.summary().by().labels().get(0)
                    + (hasReference ? "" : ", or to the first valid value")
                    + (entries.stream().anyMatch(AnswerTable.Entry::mayBeChance)
                            ? "; those with ? may be chance."
                            : "."));
        }
        Stream.concat(rows.stream().map(AnswerTable.Row::mark), entries.stream().map(AnswerTable.Entry::mark))
                .filter(mark -> mark != StatusMark.GOOD)
                .distinct()
                .map(mark -> mark == StatusMark.UNSURE ? UNKNOWN_TESTS : mark.sign() + " " + mark.meaning() + ".")
                .forEach(notes::add);
        if (!answer.summary().confounders().isEmpty()) {
            notes.add("The cases also differ in "
                    + Enumeration.and(answer.summary().confounders()) + ".");
        }
        if (STABLE.stream().anyMatch(this::isBelowOneHop)) {
            notes.add("Stable latency is a lower bound, and in places below one hop. To tighten it, raise rate"
                    + (waitsInLine() ? " and turn on overtaking." : "."));
        }
        answer.summary().metrics().stream()
                .map(Metric::caveat)
                .filter(it -> !it.isEmpty())
                .distinct()
                .forEach(notes::add);
        if (answer.summary().metrics().stream()
                .anyMatch(it -> ChangeRule.isLatency(it) && hasMeanBelow(it, test -> 1))) {
            notes.add("Latencies that differ by less than 1 ms count as level.");
        }
        answer.summary()
                .designs()
                .map(this::untouched)
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> notes.add("No fault met a message of " + Enumeration.and(names) + "."));
        if (waitsInLine()
                && Stream.of(Metric.OP_P50, Metric.OP_P95, Metric.OP_P99, Metric.OP_MAX)
                        .anyMatch(it -> hasMeanBelow(it, test -> HELD_LATENCIES * longestHoldMs(test)))) {
            notes.add("Operation latency includes waits behind other messages, unless overtaking is on.");
        }
        return String.join(" ", notes);
    }

    /** The designs that had faults, all of which met nothing. */
    private List<String> untouched(Dimension designs) {
        Map<String, Boolean> isUntouched = new LinkedHashMap<>();
        for (CellRecord cell : answer.cells()) {
            cell.faultEffects()
                    .forEach(it -> isUntouched.merge(designs.label(cell), it.metNothing(), Boolean::logicalAnd));
        }
        isUntouched.values().removeIf(it -> !it);
        return List.copyOf(isUntouched.keySet());
    }

    /** Whether a limit on stable latency may hold only because reads wait behind the messages that they look for. */
    boolean flattersLimit() {
        return waitsInLine()
                && STABLE.stream()
                        .anyMatch(it -> isBelowOneHop(it)
                                && !Numbers.limits(answer.cells(), it).isEmpty());
    }

    private boolean waitsInLine() {
        return Axes.value(answer.cells().get(0), TestOption.OVERTAKING.label()).equals("false");
    }

    private boolean isBelowOneHop(Metric latency) {
        return hasMeanBelow(latency, TableLayout::longestHoldMs);
    }

    private boolean hasMeanBelow(Metric metric, ToDoubleFunction<CellRecord> bound) {
        return answer.summary().metrics().contains(metric)
                && answer.contests().stream()
                        .flatMap(contest -> contest.measured(metric).stream())
                        .anyMatch(it ->
                                it.mean(metric) < bound.applyAsDouble(it.cells().get(0)));
    }

    private static double longestHoldMs(CellRecord cell) {
        String latency = Axes.value(cell, TestOption.LATENCY.label());
        // Requests over TCP never wait for other connections, and the workloads that send them are not built in.
        boolean holdsRequests =
                Workloads.names().contains(Parameter.valueOf(cell, "workload")) && Axes.isNumber(latency);
        return holdsRequests && Double.parseDouble(latency) > HARNESS_DELAY_MS ? Double.parseDouble(latency) : 0;
    }
}
