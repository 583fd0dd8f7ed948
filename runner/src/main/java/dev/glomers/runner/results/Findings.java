package dev.glomers.runner.results;

import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.EvidenceExpectation;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a cell records about a test, whichever harness ran it.
 *
 * @param metrics by their labels
 * @param explanation why the test is not valid; empty if it is valid and lacks no evidence
 * @param warnings what else the user should know. They do not change the verdict
 * @param faults which faults took effect
 * @param isLateStart whether the test ended early because a node answered too late, which a busy machine can cause
 * @param gaps the evidence that the test lacks although its checkers found no error
 */
public record Findings(
        CellStatus status,
        SortedMap<String, Double> metrics,
        String explanation,
        List<CellWarning> warnings,
        CellDetail detail,
        FaultEffects faults,
        boolean isLateStart,
        List<EvidenceGap> gaps) {

    /** The findings of a test that lacks no evidence. */
    public Findings(
            CellStatus status,
            SortedMap<String, Double> metrics,
            String explanation,
            List<CellWarning> warnings,
            CellDetail detail,
            FaultEffects faults,
            boolean isLateStart) {
        this(status, metrics, explanation, warnings, detail, faults, isLateStart, List.of());
    }

    /** The missed expectation of a test that is valid although evidence is missing. */
    public Optional<ExpectationResult> missedEvidence() {
        return status == CellStatus.VALID && !gaps.isEmpty()
                ? Optional.of(EvidenceExpectation.MISSED)
                : Optional.empty();
    }

    /** The findings of a test that left nothing else. */
    public static Findings of(CellStatus status, String explanation) {
        return new Findings(status, new TreeMap<>(), explanation, List.of(), CellDetail.NONE, FaultEffects.NONE, false);
    }

    public Findings with(Map<Metric, Double> measurements, List<CellWarning> more) {
        SortedMap<String, Double> all = new TreeMap<>(metrics);
        measurements.forEach((metric, measurement) -> all.put(metric.label(), measurement));
        List<CellWarning> told = new ArrayList<>(warnings);
        more.stream().filter(warning -> !told.contains(warning)).forEach(told::add);
        return new Findings(status, all, explanation, told, detail, faults, isLateStart, gaps);
    }

    public Findings with(CellStatus other, String why) {
        return new Findings(other, metrics, why, warnings, detail, faults, isLateStart, gaps);
    }
}
