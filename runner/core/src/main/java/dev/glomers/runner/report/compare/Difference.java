package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of a comparison: one verdict or metric in both runs.
 *
 * @param where a test, a configuration, or several configurations
 * @param ratio empty for a verdict
 * @param remark the interval of a clear change; may be empty
 */
public record Difference(
        Judgement judgement, String what, String where, String before, String after, String ratio, String remark) {

    /** What leaves a gate undecided, the changed verdicts, the clear changes, and then the likely ones. */
    static List<Difference> leading(RunComparison run) {

        // A short screen ends early, so it must get to the failures first.
        List<Difference> rows = new ArrayList<>(run.regressions() > 0 ? List.of() : run.possibleRegressions());
        Stream.concat(verdicts(run), run.clear().map(JudgedMetric::row))
                .sorted(comparing(
                        it -> it.judgement() == Judgement.NEW_FAILURE ? Judgement.REGRESSION : it.judgement()))
                .forEach(rows::add);
        List<JudgedMetric> likely = run.criteria().comparesEngines()
                ? EngineAgreement.of(run).unexplained(run.suspects())
                : run.suspects().filter(JudgedMetric::isConsistent).toList();
        likely.forEach(it -> rows.add(it.row()));
        return rows.stream().distinct().toList();
    }

    /** Every mean that differs, and the single configurations of those that have clearly changed. */
    static List<Difference> all(RunComparison run) {
        Stream<JudgedMetric> singles = run.changes().stream()
                .filter(it -> it.findings().anyMatch(finding -> finding.change().isClear()))
                .flatMap(it -> it.settings().stream());
        Stream<Difference> metrics = Stream.concat(run.findings(), singles)
                .filter(it -> it.judgement() != Judgement.SAME)
                .map(JudgedMetric::row);
        return Stream.concat(verdicts(run), metrics).distinct().toList();
    }

    private static Stream<Difference> verdicts(RunComparison run) {
        Stream<Difference> ofTests =
                run.criteria().comparesEngines() ? EngineAgreement.of(run).otherVerdicts().stream() : Stream.empty();
        return Stream.concat(ofTests, run.changedVerdicts().stream().map(cell -> ofVerdict(run, cell)));
    }

    static Difference ofVerdict(RunComparison run, CellComparison cell) {
        String what = cell.base().isRepeated() && cell.other().isRepeated() ? "passed tests" : "verdict";
        return new Difference(run.judgement(cell), what, cell.cell(), cell.verdictBefore(), cell.verdict(), "", "");
    }
}
