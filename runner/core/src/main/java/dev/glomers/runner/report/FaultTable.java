package dev.glomers.runner.report;

import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The faults that the tests of a run got, and which kinds of them stopped the service. */
public record FaultTable(List<Injected> injections) {
    public static final String HEADING = "Which faults stopped the service?";

    private static final String NODE_COUNT = TestOption.NODE_COUNT.label();

    /** The ops of the nemesis wait for the nodes, as in a restart, so their times vary a little. */
    private static final double TOLERANCE_SECONDS = 0.5;

    /** @param system the case and the program */
    record Injected(String system, CellRecord cell, FaultImpact impact) {
        private String label() {
            return SafeText.visible(system) + ", " + impact.kind()
                    + (Boolean.FALSE.equals(impact.hasMajority()) ? ", no majority" : "");
        }

        /** A fault that outlasts the time limit ends with the last request, whose time the nemesis does not choose. */
        private double end() {
            String limit = Axes.value(cell, TestOption.TIME_LIMIT.label());
            return Axes.isNumber(limit) ? Math.min(impact.to(), Double.parseDouble(limit)) : impact.to();
        }

        private boolean coincides(Injected other) {
            return impact.kind().equals(other.impact.kind())
                    && impact.nodes().equals(other.impact.nodes())
                    && Math.abs(impact.from() - other.impact.from()) <= TOLERANCE_SECONDS
                    && Math.abs(end() - other.end()) <= TOLERANCE_SECONDS;
        }
    }

    static FaultTable of(Run run) {
        List<Injected> injections = new ArrayList<>();
        for (List<CellRecord> ofCase :
                CellGroup.by(run.cells(), CellRecord::name).values()) {
            List<String> programs = Axes.ofPrograms(ofCase);
            injections.addAll(ofCase.parallelStream()
                    .flatMap(cell -> Archive.detail(run.directory(), cell.id()).stream()
                            .flatMap(detail -> detail.impacts().stream())
                            .map(impact -> new Injected(Axes.labelWithCase(cell, programs), cell, impact)))
                    .toList());
        }
        return new FaultTable(injections);
    }

    /**
     * A warning if there are several tests with faults, but no configuration has had two schedules; otherwise empty. The
     * recorded faults decide, and not the seeds, since a scenario gives every seed the same faults.
     */
    public String caveat() {
        List<List<Injected>> tests =
                List.copyOf(CellGroup.by(injections, it -> it.cell().id()).values());
        boolean areAlike = CellGroup.by(
                        tests,
                        faults -> CellGroup.idWithoutRepetition(
                                faults.get(0).cell().id(), faults.get(0).cell().parameters()))
                .values()
                .stream()
                .allMatch(repeats -> repeats.stream().allMatch(faults -> coincide(faults, repeats.get(0))));
        return tests.size() > 1 && areAlike
                ? "Each configuration with faults had only one fault schedule, and another one may give other results."
                : "";
    }

    private static boolean coincide(List<Injected> one, List<Injected> other) {
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(i -> one.get(i).coincides(other.get(i)));
    }

    /** A row for each kind of fault that stopped a program. The node counts are the columns, since they decide what a fault leaves of a cluster. */
    public AnswerTable outages() {
        List<List<Injected>> kinds = CellGroup.by(injections, Injected::label).values().stream()
                .filter(alike -> alike.stream()
                        .anyMatch(
                                it -> it.impact().downtime() > 0 && it.impact().shape() != PartitionShape.NO_CUT))
                .toList();
        List<String> counts = Axes.values(
                kinds.stream().flatMap(List::stream).map(Injected::cell).toList(), NODE_COUNT);
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (List<Injected> alike : kinds) {
            Stream<AnswerTable.Entry> entries = counts.stream()
                    .map(count -> entry(alike.stream()
                            .filter(it -> Axes.value(it.cell(), NODE_COUNT).equals(count))
                            .toList()));
            rows.add(new AnswerTable.Row(alike.get(0).label(), StatusMark.GOOD, entries.toList()));
        }
        return new AnswerTable(
                List.of("faults with an outage"),
                counts.stream()
                        .map(count -> counts.size() == 1 ? "" : SettingWords.label(NODE_COUNT, count))
                        .toList(),
                rows,
                "The table counts faults, not tests. An outage is a second or more without a served request. Other kinds of faults caused none.");
    }

    /** {@code 4 of 5}, {@code for 1.2–5.6 s}, with the test that had the longest outage. */
    private static AnswerTable.Entry entry(List<Injected> faults) {
        List<Injected> stopping = faults.stream()
                .filter(it -> it.impact().downtime() > 0)
                .sorted(comparingDouble(it -> it.impact().downtime()))
                .toList();
        String count = UnitFormat.count(stopping.size()) + " of " + UnitFormat.count(faults.size());
        if (stopping.isEmpty()) {
            return new AnswerTable.Entry(faults.isEmpty() ? Numbers.NOTHING : count, StatusMark.GOOD, "", 0);
        }
        Injected longest = stopping.get(stopping.size() - 1);
        String range = Stream.of(stopping.get(0), longest)
                .map(it -> String.format(Locale.ROOT, "%.1f", it.impact().downtime()))
                .distinct()
                .collect(joining("–", "for ", " s"));
        long shared = stopping.stream().filter(it -> it.impact().isShared()).count();
        return new AnswerTable.Entry(
                count,
                StatusMark.GOOD,
                range + (shared == 0 ? "" : ", " + shared + " with other faults"),
                (double) stopping.size() / faults.size(),
                Optional.of(longest.cell()));
    }
}
