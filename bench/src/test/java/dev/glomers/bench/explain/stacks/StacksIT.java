package dev.glomers.bench.explain.stacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.debug.Breakpoint;
import dev.glomers.bench.debug.StoppableRun;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.divergence.HistoryDifference;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
class StacksIT {
    /** The nodes take twice as long for an id. */
    private static final long HALF_AN_OP_NANOS = 2_500_000;

    @TempDir
    static Path directory = Path.of("");

    /** Reads the stacks this long after the fifth request, and checks that the history remains the same. */
    private static Stacks stacksOf(PlantedNode node, long afterNanos, Addr2Line addr2line) throws Exception {
        PreparedTest test = node.test(directory, "none", "");
        History undisturbed = Session.run(test.plan(), test.scenario()).historyOrEmpty();
        Op chosen = undisturbed
                .clientOps()
                .filter(op -> op.isInvocation("generate"))
                .toList()
                .get(4);
        try (StoppableRun replay = new StoppableRun(test, Optional.empty())) {
            replay.runUntil(() -> replay.timeline().originNanos().isPresent());
            long invokedNanos = replay.timeline().originNanos().orElseThrow() + chosen.timeNanos();
            replay.runTo(Breakpoint.at(invokedNanos + afterNanos));
            Stacks stacks = Stacks.read(replay.traced("n0").orElseThrow().inspect(), addr2line);
            replay.finish();

            assertEquals(
                    Optional.empty(),
                    HistoryDifference.between(undisturbed, replay.timeline().history()));
            return stacks;
        }
    }

    private static void assertShowsItsLines(PlantedNode node) throws Exception {
        Stacks stacks = stacksOf(node, HALF_AN_OP_NANOS, Addr2Line.INSTALLED);

        List<List<Frame>> ownFrames = stacks.threads().stream()
                .map(thread -> thread.frames().stream()
                        .filter(frame -> frame.origin() == Frame.Origin.PROGRAM)
                        .toList())
                .filter(frames -> frames.size() > 1 && frames.get(0).function().endsWith("generate"))
                .toList();
        assertEquals(1, ownFrames.size(), stacks.text());
        assertEquals(
                List.of(node.place("generates"), node.place("calls")),
                ownFrames.get(0).stream().limit(2).map(Frame::place).toList(),
                stacks.text());
        if (node != PlantedNode.NODE_JS && node != PlantedNode.BASELINE_NODE_JS) {
            assertTrue(stacks.text().contains(" in " + node.place("idle") + "."), stacks.text());
        }
        assertEquals(List.of(), stacks.processes().get(0).notes());
        assertTrue(Suspects.blockedOrRunning(stacks).isEmpty(), stacks.text());
    }

    @ParameterizedTest
    @EnumSource(names = {"C", "GO", "PYTHON"})
    void theStacksDuringAnOpHaveItsLinesAndTheHistoryStaysTheSame(PlantedNode node) throws Exception {
        assertShowsItsLines(node);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"JAVA", "COMPILED_JAVA", "NODE_JS", "BASELINE_NODE_JS", "RUST", "STRIPPED_GO"})
    void soItIsWithRuntimesThatTakeLongerToBuildOrToStart(PlantedNode node) throws Exception {
        assertShowsItsLines(node);
    }

    @Tag("long")
    @Test
    void anIdleEventLoopShowsWhatIsPending() throws Exception {
        Stacks stacks = stacksOf(PlantedNode.NODE_JS, -1, Addr2Line.INSTALLED);

        assertEquals(
                List.of("Its event loop is idle, so it has no JavaScript frames. Pending: 1 pipe, at least one timer."),
                stacks.threads().stream().map(ThreadStack::remark).toList());
    }

    @Test
    void withoutAddr2lineFramesHaveFunctionsAndANoteNamesThePackage() throws Exception {
        Addr2Line missing = new Addr2Line(directory.resolve("missing").toString());

        Stacks stacks = stacksOf(PlantedNode.C, HALF_AN_OP_NANOS, missing);

        assertEquals(
                "The main thread sleeps in generate (C).",
                stacks.threads().get(0).sentence());
        assertTrue(stacks.text().contains("Install the package binutils."), stacks.text());
    }

    @Test
    void aStrippedProgramHasOffsetsAndANoteSaysHowToBuildIt() throws Exception {
        Stacks stacks = stacksOf(PlantedNode.STRIPPED_C, HALF_AN_OP_NANOS, Addr2Line.INSTALLED);

        assertTrue(
                stacks.threads()
                        .get(1)
                        .sentence()
                        .matches("Thread \\d+ waits for a condition in STRIPPED_C\\+0x\\w+\\."),
                stacks.text());
        assertTrue(stacks.text().contains("Build it with -g"), stacks.text());
    }
}
