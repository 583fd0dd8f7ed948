package dev.glomers.runner.run;

import dev.glomers.bench.explain.Enumeration;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.EvidenceExpectation;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.results.Findings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The results of a cell's expectations, and a text that says why it is not valid and which limits it missed. */
public record Grading(List<ExpectationResult> results, Grade grade, String explanation) {
    /**
     * The load excuses a late start of a node, and limits that were missed by no more than other programs can explain.
     */
    public static Grading of(Cell cell, Findings findings, Optional<MachineLoad> disturbance) {
        boolean isExcused = disturbance.isPresent();
        List<ExpectationResult> results = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        if (!findings.explanation().isEmpty()) {
            sentences.add(findings.explanation());
        }
        Map<String, List<String>> missing = new LinkedHashMap<>();
        for (Expectation expectation : cell.expectations()) {
            ExpectationResult result = expectation.check(findings.status(), findings.metrics());
            results.add(result);
            boolean isExplained = expectation instanceof Expectation.Verdict && findings.status() != CellStatus.VALID;
            if (expectation instanceof Expectation.Figure measurement
                    && !findings.metrics().containsKey(result.metric())) {
                missing.computeIfAbsent(findings.status().whyIsMissing(measurement.of()), why -> new ArrayList<>())
                        .add(result.metric());
            } else if (!result.met() && !isExplained) {
                Optional<LoadEffect> effect =
                        disturbance.flatMap(load -> LoadEffect.of(expectation, cell, findings, load));
                isExcused &= effect.map(LoadEffect::isEnough).orElse(true);
                sentences.add(result.metric() + " is " + result.found() + ", expected " + result.expected()
                        + effect.map(LoadEffect::describe).orElse("") + ".");
            }
        }
        missing.forEach((why, metrics) ->
                sentences.add((metrics.size() == 1 ? "There is no value for " : "There are no values for ")
                        + Enumeration.and(metrics) + " because " + why + "."));
        Grade grade = grade(results, findings, isExcused);
        if (findings.missedEvidence().isPresent()) {
            results.add(findings.missedEvidence().get());
            grade = Grade.MISSED;
        }
        return new Grading(results, grade, sentences.stream().reduce("", Advice::more));
    }

    /** The same with sentences on what a valid test spent most on, if it missed limits. */
    Grading with(Supplier<List<String>> costs) {
        boolean lacksEvidence = results.contains(EvidenceExpectation.MISSED);
        return grade == Grade.MISSED && !lacksEvidence
                ? new Grading(results, grade, costs.get().stream().reduce(explanation, Advice::more))
                : this;
    }

    private static Grade grade(List<ExpectationResult> results, Findings findings, boolean isExcused) {
        List<String> missed = results.stream()
                .filter(result -> !result.met())
                .map(ExpectationResult::metric)
                .toList();
        if (missed.isEmpty()) {
            return results.isEmpty() ? Grade.NONE : Grade.MET;
        }
        boolean areMeasurements = !missed.contains(Expectation.Verdict.KEY);
        return isExcused && (areMeasurements || findings.isLateStart()) ? Grade.DISTURBED : Grade.MISSED;
    }

    public boolean hasPassed(Findings findings) {
        return grade == Grade.MET || grade == Grade.NONE && findings.status() == CellStatus.VALID;
    }
}
