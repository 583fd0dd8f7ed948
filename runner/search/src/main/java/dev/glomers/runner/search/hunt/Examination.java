package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What one seed has shown in a cell: the test, and the further runs that its failure calls for.
 *
 * <p>A test with a known failure runs again without its faults, because two bugs can have the same symptom, and only
 * such a run shows that a failure needs no fault. If that run passes, it also counts as the passing test that a hunt
 * needs.
 *
 * @param test the run that counts
 * @param passWithoutFaults present if the test has only known failures, and has passed without their faults
 * @param injections those of the first run
 */
record Examination(
        HuntTestResult test,
        Optional<HuntTestResult> passWithoutFaults,
        InjectionFile.Row injections,
        Avoidance avoidance) {
    /** Takes as long as the runs do, so the caller must hold no lock. */
    static Examination run(
            CellSearch search, CellSearch.Assignment assignment, HuntTestRunner runner, HuntState state, Path directory)
            throws IOException, InterruptedException {
        Cell cell = search.cell();
        HuntTest planned = assignment.test();
        long seed = planned.test().plan().seed();
        HuntTestResult test = runner.run(cell, planned, directory);
        HuntTestResult.Reached reached = test.reached();
        if (planned.test().plan().hasProcesses()) {
            search.addInjections(seed, reached.points());
        }
        Optional<Suspicion> suspicion = search.seeksCauses() ? Optional.of(new Suspicion(test)) : Optional.empty();
        List<Signature> suspected = suspicion.map(Suspicion::failures).orElse(List.of());
        // A new bug can look like a known one, but then it also shows without the faults that the known one needs.
        Optional<HuntTest> calm = state.withoutFaultsOfKnown(test);
        Optional<HuntTestResult> second = Optional.empty();
        if (calm.isPresent()) {
            second = Optional.of(runner.run(cell, calm.get(), directory.resolve("unfaulted")));
            test = second.filter(run -> run.failed().isPresent() && !state.isKnown(run))
                    .orElse(test);
        }
        Optional<HuntTestResult> passWithoutFaults = second.filter(HuntTestResult::hasPassed);
        if (!test.hasTimedOut()
                && test.failed()
                        .filter(found -> runner.needsFiles().test(found.failure()))
                        .isPresent()) {
            HuntTestResult replayed = runner.replay(test, cell, directory);
            Optional<HuntTestResult> faultless = runner.runWithoutFaults(replayed, cell, directory);
            test = faultless
                    .map(run -> HuntTestRunner.withNeededFaults(replayed, run))
                    .orElse(replayed);
            second = second.or(() -> faultless);
        } else if (second.isEmpty() && suspected.stream().anyMatch(each -> search.mayBeFirst(seed, each))) {
            // A later test has overtaken this one, but the causes must be the same as with one job.
            second = runner.runWithoutFaults(test, cell, directory);
        }
        List<Signature> withoutFaults = second.map(HuntTestResult::signatures).orElse(List.of());
        CauseEvidence evidence = suspicion
                .map(each -> each.evidence(withoutFaults, assignment.avoidance().toArchive()))
                .orElse(CauseEvidence.NONE);
        InjectionFile.Row injections =
                new InjectionFile.Row(cell.id(), seed, reached.injections(), reached.points(), evidence);
        return new Examination(test, passWithoutFaults, injections, assignment.avoidance());
    }
}
