package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.effects.ReportedMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a comparison could not compare, a sentence each.
 *
 * @param gaps what the user has asked for and not got, so that a gate must not pass
 * @param remarks what the user may have intended, such as a run of only some cells
 */
record Omissions(List<String> gaps, List<String> remarks) {
    static Omissions of(RunComparison run, List<Metric> metrics) {
        List<String> gaps = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        List<String> untested = run.cells().stream()
                .filter(Omissions::lacksResults)
                .map(CellComparison::cell)
                .toList();
        add(gaps, "Results are missing, because tests are unfinished or undecided:  ", untested);
        if (run.deltas().noneMatch(Delta::isComparable)) {
            gaps.add("No metric could be compared.");
        } else {
            add(gaps, "Not comparable: ", notCompared(run, askedFor(run, metrics)));
        }
        add(gaps, "Measured only in the base: ", vanished(run, metrics));
        add(remarks, "Not compared, because only the base has them: ", run.onlyInBase());
        add(remarks, "Not compared, because the base lacks them: ", run.onlyInRun());
        if (run.isWithItself()) {
            remarks.add("Both names stand for the same run.");
        } else {
            add(
                    remarks,
                    "Unchanged, so both runs have the same tests: ",
                    run.cells().stream()
                            .filter(cell -> origins(run.base(), cell.base()).equals(origins(run.run(), cell.other())))
                            .map(CellComparison::cell)
                            .toList());
        }
        return new Omissions(gaps, remarks);
    }

    private static List<String> origins(Run run, CellGroup group) {
        return group.cells().stream()
                .map(test -> Reuse.originOf(run, test) + " " + test.start())
                .toList();
    }

    private static void add(List<String> sentences, String beginning, List<String> names) {
        if (!names.isEmpty()) {
            sentences.add(beginning + RunComparison.some(names) + ".");
        }
    }

    /**
     * The run needs all the tests that it has planned, and the base at least one. The same seeds leave the same tests
     * undecided in both, so only further ones are a gap.
     */
    private static boolean lacksResults(CellComparison cell) {
        List<CellRecord> before = cell.base().cells();
        List<CellRecord> after = cell.other().cells();
        boolean hasNoNode = Stream.concat(before.stream(), after.stream())
                .allMatch(test -> test.status() == CellStatus.NOT_HANDED_IN);
        return !hasNoNode
                && (cell.base().passRate().isEmpty()
                        || cell.other().passRate().isEmpty()
                        || after.stream()
                                .anyMatch(
                                        test -> test.outcome() == Outcome.UNFINISHED || test.grade() == Grade.DISTURBED)
                        || unjudged(after) > unjudged(before));
    }

    private static long unjudged(List<CellRecord> tests) {
        return tests.stream().filter(test -> !test.wasJudged()).count();
    }

    /** The metrics that the user has named, or else those that the experiment reports and one of the runs has measured. */
    private static List<Metric> askedFor(RunComparison run, List<Metric> metrics) {
        List<Run> both = List.of(run.base(), run.run());
        if (!metrics.containsAll(Metric.key())) {
            return metrics;
        }
        return ReportedMetrics.of(both).stream()
                .filter(metrics::contains)
                .filter(metric -> run.cells().stream()
                        .anyMatch(cell -> !cell.base().figures(metric).isEmpty()
                                || !cell.other().figures(metric).isEmpty()))
                .toList();
    }

    /** Those that no test could compare. A gate needs them in every configuration. */
    private static List<String> notCompared(RunComparison run, List<Metric> metrics) {
        boolean isGate = run.criteria().threshold().isPresent();
        return metrics.stream()
                .filter(metric -> run.deltas().noneMatch(delta -> delta.metric() == metric && delta.isComparable())
                        || isGate
                                && run.settings()
                                        .anyMatch(it ->
                                                it.metric() == metric && it.judgement() == Judgement.NOT_COMPARABLE))
                .map(Metric::label)
                .toList();
    }

    /** The metrics that a passing cell no longer has, as {@code msgs-per-op in 3d}. */
    private static List<String> vanished(RunComparison run, List<Metric> metrics) {
        return run.cells().stream()
                .filter(cell -> cell.other().passRate().passes() > 0)
                .flatMap(cell -> metrics.stream()
                        .filter(metric -> !cell.base().figures(metric).isEmpty())
                        .filter(metric -> cell.other().figures(metric).isEmpty())
                        .map(metric -> metric.label() + " in " + cell.cell()))
                .toList();
    }

    List<String> sentences() {
        return Stream.concat(gaps.stream(), remarks.stream()).toList();
    }
}
