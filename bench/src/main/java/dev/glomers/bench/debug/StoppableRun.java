package dev.glomers.bench.debug;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.Uninterrupted;
import dev.glomers.bench.process.tracer.DebugReport;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Isolation;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a test in virtual time that can be stopped and continued. The session has a thread of its own, but that
 * thread and the caller never run at the same time, so the caller may use the nodes whenever the replay has stopped.
 * Closing the replay ends the nodes and deletes their files.
 */
public final class StoppableRun implements AutoCloseable {
    /** Says why a replay has stopped. */
    public sealed interface Stop {}

    /** It stands between two tasks, and all nodes are idle. */
    public record Paused() implements Stop {}

    /** A thread of this node has reached a stop point, in the middle of a task. */
    public record Trapped(String node, DebugReport.Stopped report) implements Stop {}

    /** The last op has ended, or the test is given up because of a crash. The other nodes still run. */
    public record AtEnd() implements Stop {}

    /** The nodes are gone, and the test has this result. */
    public record Finished(TestResult result) implements Stop {}

    private final PreparedTest test;
    private final Thread thread = new Thread(this::runPlan, "replay");
    private final Semaphore mayRun = new Semaphore(0);
    private final Semaphore hasStopped = new Semaphore(0);

    private Optional<Isolation> isolation;
    private StoppableLoop loop = new StoppableLoop(this::beforeTask);
    private Timeline timeline = new Timeline(loop);
    private @Nullable Session session;
    private BooleanSupplier isAtGoal = () -> true;
    private Consumer<DebugReport> listener = report -> {};
    private Stop stop = new Paused();
    private @Nullable Throwable failure;
    private volatile boolean isClosing;

    /**
     * Nothing runs until the first call of {@link #runTo} or {@link #runUntil}.
     *
     * @param isolation the one that the test needs. If it is unknown, the test may start again to find it
     */
    public StoppableRun(PreparedTest test, Optional<Isolation> isolation) {
        this.test = test;
        this.isolation = isolation;
    }

    /** Goes on until a moment, or until something else stops the replay. */
    public Stop runTo(Breakpoint moment) throws InterruptedException {
        return runUntil(() -> loop.arriveAt(moment));
    }

    /** Goes on until a condition holds, which is checked between tasks, or until something else stops the replay. */
    public Stop runUntil(BooleanSupplier condition) throws InterruptedException {
        if (isOver() || (stop instanceof Paused && thread.isAlive() && condition.getAsBoolean())) {
            return stop;
        }
        isAtGoal = condition;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            mayRun.release();
        }
        hasStopped.acquire();
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        return stop;
    }

    /** Goes on until the nodes are gone. */
    public TestResult finish() throws InterruptedException {
        while (!isOver()) {
            runUntil(() -> false);
        }
        return ((Finished) stop).result();
    }

    /** The isolation of the latest attempt. */
    Optional<Isolation> isolation() {
        return isolation;
    }

    /** Why the replay stands still now. */
    public Stop stop() {
        return stop;
    }

    /** Whether the nodes are gone. */
    public boolean isOver() {
        return stop instanceof Finished || failure != null;
    }

    /** Whether only another replay can stop at this moment. */
    public boolean hasPassed(Breakpoint moment) {
        if (stop instanceof AtEnd || isOver()) {
            return isOver() || !moment.equals(Breakpoint.END);
        }
        return moment.tasks() > 0
                ? loop.begunTasks() > moment.tasks()
                : loop.nowNanos() > Math.max(0, moment.loopNanos());
    }

    /** The time since the nodes were started. */
    public long loopNanos() {
        return loop.nowNanos();
    }

    /** What has happened so far. */
    public Timeline timeline() {
        return timeline;
    }

    /** The nodes by their ids, in the plan's order. */
    public Map<String, TestNode> nodes() {
        return session == null ? Map.of() : session.nodes();
    }

    /** The tracer's side of a node. Empty if the node is down, or is not a process. */
    public Optional<TracedNode> traced(String id) {
        return Optional.ofNullable(nodes().get(id))
                .filter(TestNode::isRunning)
                .flatMap(TestNode::running)
                .filter(TracedNode.class::isInstance)
                .map(TracedNode.class::cast);
    }

    /** The directory whose files survive a crash of the node. It is missing until the node has been started. */
    public Path storage(String id) throws IOException {
        return Objects.requireNonNull(session).storage(id);
    }

    /** Names who gets the reports of all tracers, other than their stops. */
    public void listen(Consumer<DebugReport> reports) {
        listener = reports;
    }

    /** The event loop, for a caller that runs tasks for a guest while the session stands between two tasks. */
    StoppableLoop loop() {
        return loop;
    }

    private void runPlan() {
        try {
            stop = new Finished(Session.run(test.plan(), test.scenario(), new Observer()));
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            hasStopped.release();
        }
    }

    /** Runs each attempt on a loop that can stop, and passes its ops and log lines to the timeline. */
    private final class Observer implements SessionObserver {
        @Override
        public void prepare(SessionSetup setup) {
            if (session == null) {
                isolation.ifPresent(setup::isolate);
            } else {
                loop = new StoppableLoop(StoppableRun.this::beforeTask);
                timeline = new Timeline(loop);
            }
            isolation = Optional.of(setup.isolation());
            setup.runOn(loop);
        }

        @Override
        public void begins(Session attempt) {
            session = attempt;
        }

        @Override
        public void timeBegins() {
            timeline.begin();
        }

        @Override
        public void op(Op op) {
            timeline.add(op);
        }

        @Override
        public NodeLog nodeLog(String id) {
            return line -> timeline.add(id, line);
        }

        @Override
        public void history(History history) {
            followNodes();
            timeline.end();
            pause(new AtEnd());
        }
    }

    private void beforeTask() {
        followNodes();
        if (isAtGoal.getAsBoolean()) {
            pause(new Paused());
        }
    }

    /** A task may have started or ended a node. */
    private void followNodes() {
        nodes().forEach((id, node) -> {
            timeline.update(id, node);
            traced(id).ifPresent(traced -> traced.reportTo(report -> onReport(id, report)));
        });
    }

    private void onReport(String node, DebugReport report) {
        if (report instanceof DebugReport.Stopped stopped) {
            pause(new Trapped(node, stopped));
        } else {
            listener.accept(report);
        }
    }

    /** Hands control to the caller, and ends the session if the caller closes the replay. */
    private void pause(Stop reason) {
        stop = reason;
        hasStopped.release();
        if (!isClosing) {
            mayRun.acquireUninterruptibly();
        }
        if (isClosing) {
            throw new CancellationException("the replay was closed");
        }
    }

    @Override
    public void close() {
        isClosing = true;
        TestThreads.interrupt(thread);
        mayRun.release();
        while (thread.isAlive()) {
            Uninterrupted.run(thread::join);
        }
    }
}
