package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.sim.ServiceCounts;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ChallengeCase;
import dev.glomers.runner.experiment.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Repeats a valid challenge with the option {@code stale-reads} if its nodes have used a store that chooses its answers at
 * random. The challenge's own test cannot have that option, which changes latencies and which the plain Maelstrom lacks.
 */
final class StaleRerun {
    private static final List<String> STORES = List.of("seq-kv", "lww-kv");

    private StaleRerun() {}

    /** Whether a cell is repeated if its nodes turn out to use such a store. Challenge 4 has a case for that. */
    static boolean isCandidate(Cell cell) {
        return ChallengeCase.isChallenge(cell)
                && !cell.isOf("4")
                && cell.node() instanceof NodeSpec.Command
                && !cell.hasScenario()
                && !cell.options().containsKey(TestOption.STALE_READS.label());
    }

    /** Returns the test that decides the cell, whose files are then in the cell's directory. */
    static GradedTest after(RunContext context, GradedTest own) throws IOException, InterruptedException {
        boolean isValid =
                own.result().status() == CellStatus.VALID && !own.grading().hasWrongStatus();
        if (!isCandidate(own.cell()) || !isValid || usedStores(own).isEmpty()) {
            return own;
        }
        Engine engine = context.engine();
        if (!engine.isBench() && !TestOption.STALE_READS.isInMaelstrom("true", engine::features)) {
            return withRemark(own, "a Maelstrom without the patch of Glomers cannot choose them");
        }
        Path work = context.workDirectoryOf(own.cell());
        try {
            return rerun(context, own, work);
        } finally {
            Removal.remove(work);
        }
    }

    private static GradedTest rerun(RunContext context, GradedTest own, Path work)
            throws IOException, InterruptedException {
        Cell cell = own.cell().withoutLimits().withOptions(Map.of(TestOption.STALE_READS, "true"));
        GradedTest stale =
                FurtherTest.run(context, cell, own.task().plan().seed(), context.newAttempt(cell, work, "stale reads"));
        GradedTest decisive = own;
        if (stale.grading().isInconclusive()) {
            decisive = withRemark(own, "a further test with them was inconclusive");
        } else if (!stale.grading().hasPassed()) {
            String conditions = "with the oldest answers that " + usedStores(own)
                    + " may give, which Maelstrom gives only by chance";
            decisive = FurtherTest.replace(context, own, stale, work, conditions);
            context.writer()
                    .writeOwnTest(
                            own.toRecord(context.engine(), 1, List.of()),
                            own.result().detail());
        }
        return decisive.withTimes(own.start(), own.duration().plus(stale.duration()));
    }

    /** Such as {@code seq-kv}. Empty if the nodes have used none. */
    private static String usedStores(GradedTest test) {
        Stream<String> used = test.result().test().verdict().stream()
                .flatMap(verdict -> STORES.stream().filter(store -> requests(verdict, store) > 0));
        return String.join(" and ", used.toList());
    }

    private static long requests(Verdict verdict, String store) {
        return Edn.at(verdict.results(), "net", "services") instanceof Map<?, ?> byService
                ? ServiceCounts.total(byService.get(store))
                : 0;
    }

    private static GradedTest withRemark(GradedTest own, String why) {
        String text = "This pass may rest on lucky answers of " + usedStores(own)
                + ". The oldest answers were not tested, because " + why + ".";
        Grading grading = own.grading();
        CellResult result = own.result().with(new Warning(Warning.Kind.NOTE, text));
        return own.withGrading(new Grading(result, grading.results(), grading.grade(), grading.misses()));
    }
}
