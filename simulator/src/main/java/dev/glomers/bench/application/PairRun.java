package dev.glomers.bench.application;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.NodeControl;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TcpGate;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A test with the check {@code serial}, which sends pairs of requests in rounds, in place of a generator's ops. */
public interface PairRun {
    /** The value of the option {@code first-writes} that races each write with itself. */
    String ALL_WRITES = "*";

    /**
     * The parts of a session whose nodes are ready.
     *
     * @param onFailure is told of each failure as soon as it is confirmed
     * @param onProgress is told after each trial what would count if the test were cut off
     * @param freshSystem plays rounds in a session of their own, while this one stands still
     * @param originNanos the time on the event loop that is 0 in the history
     */
    record Controls(
            TestPlan plan,
            NodeControl cluster,
            Clients clients,
            Points points,
            Interpreter.Worker nemesis,
            Interpreter.OpLog log,
            Consumer<Anomaly> onFailure,
            Consumer<List<Observation>> onProgress,
            Consumer<Undisturbed> freshSystem,
            long originNanos) {}

    /** The rounds of one session, to be played again without holds and crashes. */
    interface Undisturbed {
        /** @param fresh the run of another session with the same plan, whose own pairs these rounds replace */
        History playOn(PairRun fresh, Controls controls) throws InterruptedException, TestNode.NodeFailure;
    }

    /** The run that a test of this plan would have without a scenario. */
    static PairRun of(TestPlan plan) {
        Workload workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed())));
        return ApplicationClients.installed().pairs(plan, workload, Optional.empty());
    }

    /** Why a test with these faults cannot run. With any but crashes, the serial rounds would no longer show what is right. */
    static Optional<Sentences> problemWith(FaultPlan faults) {
        return faults.kinds().stream()
                .filter(fault -> fault != Fault.KILL && fault != Fault.POWER_FAILURE)
                .findFirst()
                .map(
                        fault -> new Sentences(
                                "The check serial cannot use the fault " + fault.label()
                                        + ", since its serial orders must run without faults",
                                "remove the fault. The check delays messages and kills by itself, and can also aim power-failure"));
    }

    /** What the tests of all seeds can observe together. */
    List<Obligation> obligations();

    /** Whether any write must survive a restart. */
    boolean hasCrashes();

    /** Divides open obligations among tests. If all are open, the batches are those of the first seeds. */
    List<List<Obligation>> batches(List<Obligation> open);

    /** The plan of a test that tries a batch before the pairs of its seed. It is the same plan if those include the batch. */
    TestPlan tryingFirst(List<Obligation> batch);

    /** The gate that the test's connections need, in front of that of the points. */
    TcpGate gate(EventLoop loop, Points points);

    History execute(Controls controls) throws InterruptedException, TestNode.NodeFailure;

    /** Runs the control of a hunt in place of the pairs: a few writes whose syncs are ignored, and a power failure. */
    History executeControl(Controls controls, Runnable ignoreSyncs) throws InterruptedException, TestNode.NodeFailure;

    /** The events of the scenario that repeats this test. */
    List<Event> events();

    /** What the test has shown so far. */
    List<Observation> observations();

    /** Says that the test has left pairs to those of other seeds, if it has. */
    List<String> deferrals();

    List<String> warnings();
}
