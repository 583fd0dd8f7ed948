package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An engine that does with a cell what the test says. */
public final class FakeEngine implements Engine {
    private final boolean isVirtual;
    private final Behaviour behaviour;
    private LoadMonitor.Helpers helpers = LoadMonitor.Helpers.NONE;
    private int cores = 2;
    private boolean isTraced;

    /** How a second run ends. Without a store, nothing is compared. */
    private HarnessOutcome replay = new HarnessOutcome.Ended(0, Optional.empty());

    /** How a cell ends. */
    @FunctionalInterface
    public interface Behaviour {
        /**
         * Runs it.
         *
         * @param store the harness's store directory, which is there and empty
         */
        HarnessOutcome run(PreparedTest test, Attempt attempt, Path store) throws IOException, InterruptedException;
    }

    public FakeEngine(boolean isVirtual, Behaviour behaviour) {
        this.isVirtual = isVirtual;
        this.behaviour = behaviour;
    }

    /** A harness that ended with these results. */
    public static HarnessOutcome ended(Path store, int exitCode, String results) throws IOException {
        Files.writeString(store.resolve("results.edn"), results);
        return new HarnessOutcome.Ended(exitCode, Optional.of(store));
    }

    @Override
    public HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException {
        if (attempt.isReplay()) {
            // Behaviours count their tests, and TwiceIT checks replays.
            return replay;
        }
        try {
            Path store = Files.createDirectories(attempt.directory().resolve("store/echo/1"));
            return behaviour.run(test, attempt, store);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes this engine a harness that runs in virtual time as a whole. */
    FakeEngine traced() {
        isTraced = true;
        return this;
    }

    @Override
    public boolean isTraced() {
        return isTraced;
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public String harness() {
        return "fake 1";
    }

    @Override
    public SortedMap<String, String> provenance() {
        return Collections.emptySortedMap();
    }

    @Override
    public boolean isSeeded() {
        return true;
    }

    @Override
    public boolean isVirtual(boolean hasProcesses) {
        return isVirtual;
    }

    @Override
    public List<String> argv(PreparedTest test) {
        return List.of(
                "test",
                "-w",
                test.plan().workload().flag(),
                "--seed",
                Long.toString(test.plan().seed()));
    }

    /** Has its tasks use the processors as this says. */
    public FakeEngine using(LoadMonitor.Helpers helpers) {
        this.helpers = helpers;
        return this;
    }

    /** Ends each second run without a result. */
    public FakeEngine withFailingReplays() {
        this.replay = new HarnessOutcome.Failed("it replays no failures");
        return this;
    }

    /** Gives its tasks so many cores instead of two. */
    public FakeEngine withCores(int count) {
        this.cores = count;
        return this;
    }

    @Override
    public int cores() {
        return cores;
    }

    @Override
    public LoadMonitor.Helpers helpers() {
        return helpers;
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
