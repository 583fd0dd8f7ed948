package dev.glomers.bench.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.divergence.HistoryDifference;
import dev.glomers.checkers.history.History;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StoppableRunIT {
    @TempDir
    static Path directory = Path.of("");

    private static StoppableRun replay(PreparedTest test) {
        return new StoppableRun(test, Optional.empty());
    }

    @Test
    void lookingAtThreadsAndWritingCoreFilesLeavesTheHistoryAsItIs() throws Exception {
        PreparedTest test = DebuggedNode.test(directory, "");
        History undisturbed = Session.run(test.plan(), test.scenario()).historyOrEmpty();
        try (StoppableRun replay = replay(test)) {
            for (long millis = 100; millis < 1500; millis += 100) {
                assertEquals(new StoppableRun.Paused(), replay.runTo(Breakpoint.at(millis * 1_000_000)));
                List<StoppedProcess> processes =
                        replay.traced("n0").orElseThrow().inspect();

                assertEquals(
                        List.of("debugged", "sleep"),
                        processes.stream().map(StoppedProcess::name).toList());
                assertEquals(
                        List.of(StoppedThread.State.READ, StoppedThread.State.SLEEP),
                        processes.get(0).threads().stream()
                                .map(StoppedThread::state)
                                .toList());
                processes.get(0).writeCore(directory.resolve("core"));
            }
            replay.finish();

            assertEquals(
                    Optional.empty(),
                    HistoryDifference.between(undisturbed, replay.timeline().history()));
        }
    }

    @Test
    void aCoreFileShowsTheProgramsOwnFramesAndVariables() throws Exception {
        DebuggedNode.assumeInstalled("gdb");
        Path core = directory.resolve("shown.core");
        long given;
        try (StoppableRun replay = replay(DebuggedNode.test(directory, ""))) {
            replay.runTo(Breakpoint.at(1_000_000_000));
            replay.traced("n0").orElseThrow().inspect().get(0).writeCore(core);
            given = replay.timeline().lines().stream()
                            .filter(line -> line.node().equals("n0"))
                            .count()
                    - 1;
        }
        String program = directory.resolve("debugged").toString();
        String output = DebuggedNode.run(
                "gdb", "-nx", "-batch", "-ex", "thread apply all bt", "-ex", "p counter", program, core.toString());

        assertTrue(output.contains(" in tick (") && output.contains(" in main ("), output);
        assertTrue(given > 0 && output.endsWith("$1 = " + given + "\n"), output);
    }

    @Test
    void closingAStoppedReplayEndsItsProcessesAndDeletesItsFiles() throws Exception {
        List<ProcessHandle> processes = new ArrayList<>();
        Path storage;
        try (StoppableRun replay = replay(DebuggedNode.test(directory, ""))) {
            replay.runTo(Breakpoint.at(500_000_000));
            TracedNode node = replay.traced("n1").orElseThrow();
            node.inspect()
                    .forEach(process ->
                            processes.add(ProcessHandle.of(process.pid()).orElseThrow()));
            storage = replay.storage("n1");
            assertTrue(Files.exists(storage.resolve("last-id")));
        }

        assertFalse(Files.exists(storage));
        for (ProcessHandle process : processes) {
            // A zombie has no command any more.
            while (process.info().command().isPresent()) {
                Thread.sleep(10);
            }
        }
    }
}
