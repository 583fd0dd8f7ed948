package dev.glomers.runner.engine;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.os.OrphanedProcesses;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.replay.BuiltInPrograms;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.replay.SavedTests;
import dev.glomers.bench.replay.TestDraft;
import dev.glomers.bench.run.StoreDetail;
import dev.glomers.bench.session.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs tests on the bench in this JVM, in virtual time where that works. After its limit, a test is interrupted with
 * its processes.
 */
public final class EmbeddedEngine implements Engine {
    private final StoreDetail detail;
    private Optional<Path> nodeLauncher = Optional.empty();
    private String clock = "auto";

    /** Also kills processes that killed runs left behind. The detail says which files tests leave. */
    public EmbeddedEngine(StoreDetail detail) {
        this.detail = detail;
        OrphanedProcesses.end();
    }

    /**
     * Without this, tests that are not possible in virtual time run on the wall clock. There, the launcher starts our
     * programs.
     */
    public void useClock(String itsClock, Optional<Path> launcher) {
        clock = itsClock;
        nodeLauncher = launcher;
    }

    @Override
    public String name() {
        return "embedded";
    }

    @Override
    public String harness() {
        return "bench " + Session.version();
    }

    @Override
    public boolean isVirtual(NodeUnderTest node) {
        return nodeLauncher.isEmpty()
                && (node instanceof NodeUnderTest.Program
                        || TracerProgram.ourProblem().isEmpty());
    }

    private NodeUnderTest launched(NodeUnderTest node) {
        return nodeLauncher.<NodeUnderTest>map(node::launchedBy).orElse(node);
    }

    @Override
    public List<String> argv(HarnessTask task) {
        List<String> argv = task.with(launched(task.node())).argv(true);
        if (!clock.equals("auto")) {
            argv.addAll(argv.contains("--") ? argv.indexOf("--") : argv.size(), List.of("--clock", clock));
        }
        return argv;
    }

    /** The test that this engine runs for a task. Relative paths start in the directory. */
    public PreparedTest prepare(HarnessTask task, Path directory) {
        if (task.options().containsKey(HarnessTask.SCENARIO)) {
            // The file can have any flags.
            return SavedTests.fromCommandLine(argv(task), directory);
        }
        NodeUnderTest node = launched(task.node());
        Launch launch = node instanceof NodeUnderTest.Program program
                ? BuiltInPrograms.launch(program.name(), program.arguments())
                : Launch.process(((NodeUnderTest.Executable) node).path(), node.arguments())
                        .withNamedIn(directory);
        return new TestDraft()
                .workload(task.workload())
                .launch(launch)
                .values(task.values())
                .seed(task.seed())
                .clock(clock)
                .toTest(directory);
    }

    @Override
    public HarnessOutcome run(HarnessTask task, Attempt attempt) throws InterruptedException {
        StoreDetail stored = attempt.isReplay() ? StoreDetail.FOR_HUNT : detail;
        StoreDetail kept = attempt.isForFailures() ? StoreDetail.ONLY_FAILURES : stored;
        return new EmbeddedTest(() -> prepare(task, attempt.directory().toAbsolutePath()), kept, attempt).run();
    }
}
