package dev.glomers.bench.session.output;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.RepeatedReads;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The first run of a hunt's test, which has no store. It tells how far it has come, and winds down on request. */
final class RunInMemory implements SessionObserver {
    private final PreparedTest request;
    private final BooleanSupplier mustWindDown;
    private final SessionObserver observer;
    private final Thread thread = Thread.currentThread();

    private volatile @Nullable Session session;
    private volatile TestStatus.Phase phase = TestStatus.Phase.STARTING;

    /** What has been decided by the CPU time during the run. */
    private final Map<TestOption, String> decided = new EnumMap<>(TestOption.class);

    RunInMemory(PreparedTest request, BooleanSupplier mustWindDown, SessionObserver observer) {
        this.observer = observer;
        this.request = request;
        this.mustWindDown = mustWindDown;
    }

    /** Returns empty if the test cannot run. A run with a store then reports the error. */
    Optional<TestResult> run(SessionObserver further) {
        try {
            return Optional.of(Session.run(request.plan(), request.scenario(), this, observer, further));
        } catch (ScenarioException | UncheckedIOException | OutOfMemoryError e) {
            return Optional.empty();
        } finally {
            session = null;
        }
    }

    /** The test that repeats this run. */
    PreparedTest asRun() {
        return decided.isEmpty() ? request : request.withPlan(request.plan().with(decided));
    }

    /** Empty unless the test is running. Any thread may call this. */
    Optional<TestStatus> status() {
        return Optional.ofNullable(session)
                .map(running -> new TestStatus(
                        phase, request.plan().clock(), running.elapsedNanos(), TestThreads.busyNode(thread)));
    }

    @Override
    public void prepare(SessionSetup setup) {
        // A hunt shows the warnings about a user's programs. Our own, which run in this JVM, are spared that cost.
        if (setup.plan().hasProcesses()) {
            setup.findAllWarnings();
        }
    }

    @Override
    public void begins(Session attempt) {
        session = attempt;
        phase = TestStatus.Phase.STARTING;
        decided.clear();
    }

    @Override
    public void timeBegins() {
        phase = TestStatus.Phase.RUNNING;
    }

    @Override
    public void op(Op op) {
        if (RepeatedReads.isRepetition(op)) {
            phase = TestStatus.Phase.RECOVERING;
        }
    }

    @Override
    public boolean windsDownAt(double seconds) {
        if (mustWindDown.getAsBoolean()) {
            decided.put(TestOption.WIND_DOWN, Double.toString(seconds));
        }
        return decided.containsKey(TestOption.WIND_DOWN);
    }

    @Override
    public boolean acceptsStartCost(int seconds) {
        if (observer.acceptsStartCost(seconds)) {
            decided.put(TestOption.START_COST, Integer.toString(seconds));
        }
        return decided.containsKey(TestOption.START_COST);
    }

    @Override
    public void history(History history) {
        phase = TestStatus.Phase.CHECKING;
    }
}
