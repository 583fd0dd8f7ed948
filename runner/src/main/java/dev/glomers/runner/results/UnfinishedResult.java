package dev.glomers.runner.results;

import dev.glomers.bench.run.UnfinishedTest;
import dev.glomers.bench.screen.Abort;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.bench.session.TestScene;
import dev.glomers.checkers.advice.ControlCharacters;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.remark.HistoryWarnings;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import java.util.List;
import java.util.Optional;

/** The result of a test that the bench in this JVM did not run to its end. */
public record UnfinishedResult(Findings findings) implements ResultSource {
    private static final int MAX_REASON_LENGTH = 300;

    public static UnfinishedResult timedOut(UnfinishedTest test, String explanation, TestContext context) {
        FindingsBuilder builder = builder(Optional.of(test), context);
        addRemarks(builder, test);
        return new UnfinishedResult(builder.build(CellStatus.TIMED_OUT, explanation));
    }

    /** @param test empty if the test had not begun */
    public static UnfinishedResult aborted(Abort abort, Optional<UnfinishedTest> test, TestContext context) {
        FindingsBuilder builder = builder(test, context);
        String firstLine = abort.message().strip().lines().findFirst().orElse("");
        String reason = Cut.at(ControlCharacters.escaped(firstLine.strip()), MAX_REASON_LENGTH);
        if (abort.kind() == Abort.Kind.OUT_OF_MEMORY) {
            test.ifPresent(unfinished -> addRemarks(builder, unfinished));
            return new UnfinishedResult(builder.outOfHeap());
        }
        return new UnfinishedResult(builder.build(
                CellStatus.CRASHED,
                abort.kind() == Abort.Kind.INVALID_TEST
                        ? FindingsBuilder.refusal(reason)
                        : builder.explainCrash(abort.exitCode(), Optional.of(reason))));
    }

    private static FindingsBuilder builder(Optional<UnfinishedTest> test, TestContext context) {
        Optional<Scene> scene = Optional.empty();
        List<Warning> events = List.of();
        if (test.isPresent()) {
            scene = test.get().history().map(history -> TestScene.of(test.get().plan(), history));
            events = test.get().events();
        }
        NodeLogs nodeLogs =
                new NodeLogs(test.map(unfinished -> unfinished.store().directory()));
        TestObservations observed = new TestObservations(scene, events, nodeLogs, LoggedCauses.NONE, context);
        return new FindingsBuilder(observed, EdnMap.of(null), TestEvidence.NONE);
    }

    /** A complete history may show why its analysis did not end. */
    private static void addRemarks(FindingsBuilder builder, UnfinishedTest test) {
        if (test.history().isPresent()) {
            HistoryWarnings.of(test.history().get()).forEach(remark -> builder.addRemark(CellWarning.other(remark)));
        }
    }
}
