package dev.glomers.runner.run;

import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** A test of a cell that has ended, and has been held against the cell's expectations. */
record GradedTest(
        Cell cell, PreparedTest task, HarnessOutcome outcome, Instant start, Duration duration, Grading grading) {
    CellResult result() {
        return grading.result();
    }

    /** What the verdict rests on. Empty if no check has reported that. */
    Optional<VerdictBasis> basis() {
        return result().test().basis().filter(basis -> !basis.checks().isEmpty());
    }

    GradedTest withGrading(Grading other) {
        return new GradedTest(cell, task, outcome, start, duration, other);
    }

    GradedTest withTimes(Instant otherStart, Duration otherDuration) {
        return new GradedTest(cell, task, outcome, otherStart, otherDuration, grading);
    }

    /** @param remarks warnings that are not about the test itself */
    CellRecord toRecord(Engine engine, int tries, List<CellWarning> remarks) {
        CellResult result = grading.result();
        OptionalInt exitCode = outcome.harnessExitCode();
        Set<CellWarning> warnings = new LinkedHashSet<>();
        cell.warnings().forEach(warning -> warnings.add(CellWarning.note(warning)));
        warnings.addAll(result.warnings());
        warnings.addAll(remarks);
        return new CellRecord(
                        cell.id(),
                        cell.name(),
                        cell.shownParameters(),
                        result.status(),
                        grading.grade(),
                        grading.results(),
                        result.metrics(),
                        engine.isSeeded() || engine.isTraced()
                                ? Long.valueOf(task.plan().seed())
                                : null,
                        engine.name(),
                        engine.harness(),
                        engine.recordedArgv(task),
                        exitCode.isPresent() ? Integer.valueOf(exitCode.getAsInt()) : null,
                        start,
                        duration,
                        grading.explanation(),
                        List.copyOf(warnings),
                        tries,
                        null,
                        null,
                        null,
                        result.test().faultEffects().all(),
                        null,
                        null)
                .withBlame(result.areNodesToBlame())
                .withStatedVerdict(result.stated());
    }
}
