package dev.glomers.bench.session;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.support.store.Store;
import java.nio.file.Path;
import java.util.Optional;

/** What the {@linkplain SessionObserver observers} need of one attempt at a test. By default, it runs as fast as it can. */
public final class SessionSetup {
    private final TestPlan plan;
    Isolation isolation;
    Optional<Store> store = Optional.empty();
    Optional<EventLoop> loop = Optional.empty();
    Optional<Driver> driver = Optional.empty();
    Optional<DeliveryRecorder> deliveries = Optional.empty();
    Optional<ControlCourse> control = Optional.empty();
    Optional<PairRun.Undisturbed> undisturbed = Optional.empty();
    Optional<Path> usedFiles = Optional.empty();
    boolean recordsSyscalls;
    boolean wantsAllWarnings;
    boolean warnsOfUnservedRequests = true;
    boolean mayLeaveVirtualTime;
    boolean hasShortRecovery;

    SessionSetup(TestPlan plan, Isolation isolation) {
        this.plan = plan;
        this.isolation = isolation;
    }

    /** The plan of this attempt. Its clock is the real one if an earlier attempt did not end in virtual time. */
    public TestPlan plan() {
        return plan;
    }

    public Isolation isolation() {
        return isolation;
    }

    /** Skips the attempts by which an earlier run of the same test has found its isolation. */
    public void isolate(Isolation known) {
        isolation = known;
    }

    /** Keeps the nodes' files, and the stacks of those that hang. Without a store, they are deleted after the test. */
    public void keepFilesIn(Store directory, boolean withSyscalls) {
        store = Optional.of(directory);
        recordsSyscalls = withSyscalls;
    }

    /** Lets the traced nodes outside of images append the paths that they use to this file. */
    public void listUsedFilesIn(Path list) {
        usedFiles = Optional.of(list);
    }

    /** Runs on this event loop, which must be in virtual time, so that the observer can stop between tasks. */
    public void runOn(EventLoop own) {
        loop = Optional.of(own);
    }

    /** Lets a driver decide the operations and faults. The test must have a scenario. */
    public void driveWith(Driver script) {
        driver = Optional.of(script);
    }

    /** Makes the test a control, which loses data on purpose. The plan's only fault must be the power failure. */
    public void loseData(ControlCourse course) {
        control = Optional.of(course);
    }

    /** Records the delay of each message, which {@link Session#recordScenario} needs. */
    public DeliveryRecorder recordDeliveries() {
        deliveries = Optional.of(deliveries.orElseGet(DeliveryRecorder::new));
        return deliveries.get();
    }

    /** Also looks for the warnings that cost time: weaknesses of the workload, and oddities of the history. */
    public void findAllWarnings() {
        wantsAllWarnings = true;
    }

    /** Leaves it to the caller to say which requests of a valid scenario never succeeded. */
    public void ignoreUnservedRequests() {
        warnsOfUnservedRequests = false;
    }

    /** Gives the system only seconds to settle. That saves CPU time, but a failure may then be a false alarm. */
    public void shortenRecovery() {
        hasShortRecovery = true;
    }

    /** Lets a test that does not end in virtual time start again on the wall clock, unless it needs its isolation. */
    public void allowRealClock() {
        mayLeaveVirtualTime = true;
    }
}
