package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.recording.RaceExplanation;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a candidate, with what it showed. The next candidates are made from the last trial that failed. */
final class ShrinkTrial implements SessionObserver {
    /** The traffic of this period tells which node leads. It covers several heartbeats of most systems. */
    private static final long LEADER_WINDOW_NANOS = 2_000_000_000;

    private final TestPlan plan;
    private final Optional<Scenario> scenario;
    private final boolean isHasty;
    private final Recording recording = new Recording().withDelays().withMessages();
    private final List<Op> ops = new ArrayList<>();

    /** For each node, the time of the last op at which it had not crashed. */
    private final Map<String, Long> aliveNanos = new TreeMap<>();

    private DeliveryRecorder deliveries = new DeliveryRecorder();
    private @Nullable TestResult result;
    private long originNanos;

    /** @param isHasty see {@link SessionSetup#shortenRecovery} */
    ShrinkTrial(TestPlan plan, Optional<Scenario> scenario, boolean isHasty) {
        this.plan = plan;
        this.scenario = scenario;
        this.isHasty = isHasty;
    }

    ShrinkTrial(ScenarioRun run, boolean isHasty) {
        this(run.plan(), Optional.of(run.scenario()), isHasty);
    }

    /** A trial of the same test, which has not run yet. */
    ShrinkTrial again() {
        return new ShrinkTrial(plan, scenario, isHasty);
    }

    /** Runs the test. All other methods describe the last run. */
    TestResult play() {
        result = Session.run(plan, scenario, recording, this);
        return result;
    }

    boolean hasEnded() {
        return result != null;
    }

    TestResult result() {
        return Objects.requireNonNull(result, "the trial has not run");
    }

    /** The ops so far, also if the test ended early. */
    History history() {
        return result().history().orElseGet(() -> new History(ops));
    }

    /** The ops and faults that happened, as a scenario that reproduces the run without a rule for each message. */
    Scenario script() {
        boolean isSequential = plan.clock() == Clock.VIRTUAL
                && scenario.map(Scenario::hasSequentialDelays).orElse(true);
        Session session = recording.session();
        return session.script(history())
                .withPreemptions(session.preemptions().held())
                .withSequentialDelays(isSequential);
    }

    /** The trial's scenario without the lines that had no effect. */
    Scenario effectiveScenario() {
        return recording.effectiveScenario();
    }

    /** The ops of each finding that has some, the clearest finding first. A lesser failure has only its own findings. */
    List<List<Op>> blamed(Signature failure) {
        Stream<List<Op>> findings =
                isLesser(failure) ? opsOf(failure) : result().blamed().stream().map(Finding::ops);
        return findings.filter(some -> !some.isEmpty()).toList();
    }

    /** Whether the trial has this failure beside a clearer one. */
    private boolean isLesser(Signature failure) {
        return FailureKind.of(result()).signatures().indexOf(failure) > 0;
    }

    private Stream<List<Op>> opsOf(Signature failure) {
        return Stream.concat(
                explanationsOf(failure).map(Explanation::ops),
                result().anomalies().stream()
                        .filter(anomaly -> FailureKind.signaturesOf(anomaly).contains(failure))
                        .map(Anomaly::ops));
    }

    private Stream<Explanation> explanationsOf(Signature failure) {
        return result().observed().stream().filter(each -> each.signature().equals(Optional.of(failure)));
    }

    /** About when this failure happened, if it is a crash: after the last op that its node survived. */
    Optional<Period> crash(Signature failure) {
        if (!failure.kind().equals(Status.CRASHED.label())) {
            return Optional.empty();
        }
        String node = explanationsOf(failure).findFirst().map(Explanation::node).orElse("");
        long lastNanos = ops.isEmpty() ? 0 : ops.get(ops.size() - 1).timeNanos();
        long fromNanos = aliveNanos.getOrDefault(node, lastNanos);
        long untilNanos = ops.stream()
                .mapToLong(Op::timeNanos)
                .filter(nanos -> nanos > fromNanos)
                .findFirst()
                .orElse(fromNanos);
        return Optional.of(new Period(fromNanos, untilNanos));
    }

    /** For each role, the node that took part in most messages just before this time, which is usually its leader. */
    Map<String, String> leaders(long timeNanos) {
        long untilNanos = originNanos + timeNanos;
        Map<String, String> leaders = new TreeMap<>();
        for (Role role : plan.nodeRoles()) {
            deliveries
                    .busiest(plan.nodesOf(role), untilNanos - LEADER_WINDOW_NANOS, untilNanos)
                    .ifPresent(node -> leaders.put(role.name(), node));
        }
        return leaders;
    }

    /** A rule for each message, which names it by its number. */
    List<MessageRule> allMessages() {
        return deliveries.recordedRules();
    }

    /** Rules that select the lost and duplicated messages, and those with at least this delay, by their times. */
    List<MessageRule> lateMessages(long minNanos, long slackNanos) {
        return deliveries.decidedByTime(originNanos, minNanos, slackNanos);
    }

    /** Whether the nodes talked to each other before the test began, as real servers do. */
    boolean hasFormedCluster() {
        return deliveries.busiest(plan.nodes(), 0, originNanos).isPresent();
    }

    /** See {@link DeliveryRecorder#usualDelayNanos}. */
    OptionalLong usualDelayNanos() {
        return deliveries.usualDelayNanos(plan.nodes(), originNanos);
    }

    Spacetime picture() {
        return recording.picture(plan, result());
    }

    /** Names the preemptions that the failure needs. This runs the test again without some of them. */
    List<String> explainPreemptions() {
        return new RaceExplanation(plan, scenario, recording.session()).sentences(result());
    }

    @Override
    public void prepare(SessionSetup setup) {
        ops.clear();
        aliveNanos.clear();
        deliveries = setup.recordDeliveries();
        if (isHasty) {
            setup.shortenRecovery();
        }
    }

    @Override
    public void timeBegins() {
        originNanos = recording.session().elapsedNanos();
    }

    @Override
    public void op(Op op) {
        ops.add(op);
        recording.session().nodes().forEach((id, node) -> {
            if (!node.hasCrashed()) {
                aliveNanos.put(id, op.timeNanos());
            }
        });
    }
}
