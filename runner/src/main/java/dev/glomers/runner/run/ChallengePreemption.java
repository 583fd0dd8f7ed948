package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import java.util.List;
import java.util.Map;

/** Turns on preemptions when users test their own nodes against the challenges, where races are the most common bug. */
public final class ChallengePreemption {
    /** A preemption delays requests, which changes all other metrics. */
    private static final List<Metric> OF_CORRECTNESS = List.of(Metric.LOST_COUNT, Metric.DUPLICATED_COUNT);

    /** At a lower rate, requests seldom overlap even if one of them is paused. Hunts raise the rate. */
    private static final int MIN_RATE = 100;

    private ChallengePreemption() {}

    /** Returns the cell unchanged unless it is a busy, numbered challenge that measures nothing, and runs on the bench. */
    public static Cell applyTo(Cell cell, Engine engine) {
        boolean isChallenge =
                !cell.name().isEmpty() && Character.isDigit(cell.name().charAt(0));
        boolean measures = !cell.records().isEmpty()
                || !cell.unjudged().limits().isEmpty()
                || cell.expectations().stream()
                        .anyMatch(each ->
                                each instanceof Expectation.Figure figure && !OF_CORRECTNESS.contains(figure.of()));
        boolean isDecided = cell.options().containsKey(TestOption.PREEMPT.label());
        boolean isPossible = Engine.isBench(engine.harness()) && CellTask.isVirtual(cell, engine);
        return isChallenge && cell.number(TestOption.RATE) >= MIN_RATE && isPossible && !measures && !isDecided
                ? cell.withOptions(Map.of(TestOption.PREEMPT, "true"))
                : cell;
    }
}
