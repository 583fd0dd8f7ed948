package dev.glomers.bench.session.recording;

import dev.glomers.bench.explain.stacks.PreemptionText;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.TestScene;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Observes a test in memory, and keeps its operations and its last events. On request, it also keeps its messages. */
public final class Recording implements SessionObserver {
    private static final int MAX_EVENTS = 30;

    /** The last ops and log lines. They are only formatted if something reads them. */
    private final Deque<Object> last = new ArrayDeque<>();

    private final List<Op> ops = new ArrayList<>();
    private @Nullable Session session;
    private DeliveryRecorder deliveries = new DeliveryRecorder();
    private MessageJournal messages = new MessageJournal(this::elapsedNanos);
    private LogLines lines = new LogLines(this::elapsedNanos, Optional.empty());
    private boolean keepsDelays;
    private boolean keepsMessages;
    private boolean findsAllWarnings;

    /** Runs a test, and writes all of its random decisions into a scenario. That scenario has no flags. */
    public static Scenario scenarioOf(TestPlan plan, Optional<Scenario> scenario) {
        Recording recording = new Recording().withDelays();
        Session.run(plan, scenario, recording);
        return recording.scenario();
    }

    /** Runs a test, and draws its messages over time, with the errors marked. */
    public static Spacetime draw(TestPlan plan, Optional<Scenario> scenario) {
        Recording recording = new Recording().withMessages();
        return recording.picture(plan, Session.run(plan, scenario, recording));
    }

    /** Draws the test, which has ended with this result. See {@link #withMessages}. */
    public Spacetime picture(TestPlan plan, TestResult result) {
        PreemptionText preemptions = new PreemptionText(session().preemptions().held());
        return new Spacetime(
                TestScene.of(plan, result.historyOrEmpty()), messages, preemptions.addTo(lines.all()), result.blamed());
    }

    /** Also keeps the delay of each message, which {@link #scenario} and {@link #delays} need. */
    public Recording withDelays() {
        keepsDelays = true;
        return this;
    }

    /** Also keeps the messages and the nodes' log lines, which pictures need. */
    public Recording withMessages() {
        keepsMessages = true;
        return this;
    }

    /** See {@link SessionSetup#findAllWarnings}. */
    public Recording withAllWarnings() {
        findsAllWarnings = true;
        return this;
    }

    /** The last attempt at the test. */
    public Session session() {
        return Objects.requireNonNull(session, "the test has not begun");
    }

    /** The scenario that reproduces the test, also if the test ended early. */
    public Scenario scenario() {
        return session().recordScenario(new History(ops));
    }

    /** The test's scenario without the lines that had no effect. */
    public Scenario effectiveScenario() {
        return session().effectiveScenario();
    }

    /** The messages since the nodes were set up. */
    public MessageJournal messages() {
        return messages;
    }

    /** How long each of the {@link #messages} took, in the order in which they were sent. */
    public List<MessageRule> delays() {
        List<MessageRule> all = deliveries.recordedRules();
        return all.subList(all.size() - messages.messages().size(), all.size());
    }

    /** The last events, the oldest first: ops in Jepsen's columns, and lines from the nodes' logs. */
    public synchronized List<String> lastEvents() {
        return last.stream()
                .map(event -> event instanceof Op op ? HistoryFile.textLine(op) : event.toString())
                .toList();
    }

    private long elapsedNanos() {
        return session().elapsedNanos();
    }

    /** The threads that read the output of processes also call this. */
    private synchronized void remember(Object event) {
        if (last.size() == MAX_EVENTS) {
            last.removeFirst();
        }
        last.addLast(event);
    }

    @Override
    public synchronized void prepare(SessionSetup setup) {
        last.clear();
        ops.clear();
        messages = new MessageJournal(this::elapsedNanos);
        lines = new LogLines(this::elapsedNanos, Optional.empty());
        if (keepsDelays) {
            deliveries = setup.recordDeliveries();
        }
        if (findsAllWarnings) {
            setup.findAllWarnings();
        }
    }

    @Override
    public void begins(Session attempt) {
        session = attempt;
    }

    @Override
    public void timeBegins() {
        if (keepsMessages) {
            messages.begin();
            lines.begin();
        }
    }

    @Override
    public void info(String line) {
        remember(line);
    }

    @Override
    public void warn(String node, String line) {
        remember(line);
    }

    @Override
    public void line(String line) {
        remember(line);
    }

    @Override
    public void op(Op op) {
        ops.add(op);
        remember(op);
    }

    @Override
    public void sent(Packet packet) {
        messages.sent(packet);
    }

    @Override
    public void received(Packet packet) {
        messages.received(packet);
    }

    @Override
    public NodeLog nodeLog(String id) {
        return line -> {
            remember(id + ": " + line);
            lines.add(id, line, false);
        };
    }

    @Override
    public void history(History history) {
        ops.clear();
        ops.addAll(history.ops());
    }
}
