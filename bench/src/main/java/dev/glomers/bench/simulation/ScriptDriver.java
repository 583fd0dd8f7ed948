package dev.glomers.bench.simulation;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.session.Driver;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives a session with a test's script. The session may call it again for another attempt; its results are those of
 * the last attempt.
 */
final class ScriptDriver implements Driver, SessionObserver {
    /**
     * An event without an effect of its own. A session supports faults of machines only if its scenario has an event of
     * such a fault, and this changes the timing of processes. So a run with that support begins with this event.
     */
    static final Event ENABLE_MACHINE_FAULTS =
            new Event(0, 0, Op.NEMESIS, Fault.DISK_FULL.ends(), null, Map.of(), null);

    private final TestPlan plan;
    private final Consumer<RunningSimulation> script;
    private final NodeObserver observer;
    private final MachineFaults machineFaults;
    private List<Event> events = List.of();
    private @Nullable Throwable scriptFailure;

    /** Whether the session can inject the faults of disks and clocks. */
    enum MachineFaults {
        /** All nodes run in this JVM, and need no preparation. */
        BUILT_IN,
        DISABLED,
        ENABLED
    }

    ScriptDriver(
            TestPlan plan, Consumer<RunningSimulation> script, NodeObserver observer, MachineFaults machineFaults) {
        this.plan = plan;
        this.script = script;
        this.observer = observer;
        this.machineFaults = machineFaults;
    }

    @Override
    public void prepare(SessionSetup setup) {
        setup.driveWith(this);
        observer.clear();
        events = List.of();
        scriptFailure = null;
    }

    @Override
    public void sent(Packet packet) {
        observer.sent(packet);
    }

    @Override
    public NodeLog nodeLog(String id) {
        return line -> observer.logged(id, line);
    }

    @Override
    public History drive(Controls controls) throws InterruptedException {
        SteppedLoop loop = new SteppedLoop(controls.loop(), controls.startNanos());
        EventInjector injector = new EventInjector(controls, loop);
        FaultInjector faults = new FaultInjector(loop, injector, plan.nodes(), machineFaults != MachineFaults.DISABLED);
        try {
            if (machineFaults == MachineFaults.ENABLED) {
                injector.inject(ENABLE_MACHINE_FAULTS.f(), null);
            }
            scriptFailure = run(new RunningSimulation(plan, controls.workload(), loop, injector, faults, observer));
            // An exception from the loop ends the attempt, whether or not the script has caught it.
            loop.requireUsable();
            injector.finish();
            return injector.history();
        } catch (SteppedLoop.Interrupted e) {
            throw new InterruptedException();
        } finally {
            events = injector.events();
            loop.fail(new IllegalStateException(
                    "This simulation has ended. Use it only inside the script that was passed to drive."));
        }
    }

    /** Runs the script, and returns what it has thrown, so that the session can still end in order. */
    private @Nullable Throwable run(RunningSimulation simulation) {
        try {
            script.accept(simulation);
            return null;
        } catch (RuntimeException | AssertionError e) {
            return e;
        }
    }

    /** The operations and faults that the script has begun. */
    List<Event> events() {
        return events;
    }

    /** The RuntimeException or AssertionError with which the script has ended. */
    Optional<Throwable> scriptFailure() {
        return Optional.ofNullable(scriptFailure);
    }
}
