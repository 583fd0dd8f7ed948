package dev.glomers.bench.recording;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.races.HeldThread;
import dev.glomers.bench.races.PreemptionText;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.bench.session.Driver;
import dev.glomers.bench.session.Isolation;
import dev.glomers.bench.session.IsolationAdvice;
import dev.glomers.bench.session.Restart;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionResult;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a test in memory. Each method is one run, and returns what its caller needs of it. An empty scenario means that
 * the seed decides everything.
 */
public final class Recording {
    /** The warnings about isolation that this JVM has printed. */
    private static final Set<String> PRINTED = Collections.synchronizedSet(new TreeSet<>());

    private final TestPlan plan;
    private final Session session;
    private final MemoryRecorder recorder;

    private Recording(TestPlan plan, Session session) {
        this.plan = plan;
        this.session = session;
        this.recorder = new MemoryRecorder(session::elapsedNanos);
    }

    /** Runs a test and checks its history. */
    public static RecordedRun run(TestPlan plan, Optional<Scenario> scenario) {
        return isolated(plan, isolation -> unrecorded(plan, scenario, isolation).play());
    }

    /**
     * Runs a test whose ops and faults a driver decides. If the run has to start again with another kind of network
     * isolation, the same driver is called again.
     *
     * @param onMessage receives each message that is sent
     * @param onLogLine receives a node's id with each line of its log
     */
    public static RecordedRun drive(
            TestPlan plan,
            Scenario scenario,
            Driver driver,
            Consumer<Packet> onMessage,
            BiConsumer<String, String> onLogLine) {
        return isolated(plan, isolation -> {
            driver.reset();
            Session session =
                    new Session(plan, Optional.of(scenario), Optional.empty(), isolation, Optional.of(driver));
            Recording recording = new Recording(plan, session);
            recording.recorder.forwardTo(onMessage, onLogLine);
            return recording.play();
        });
    }

    /** Runs a test, and writes all of its random decisions into a scenario. That scenario has no flags. */
    public static DecidedRun decide(TestPlan plan, Optional<Scenario> scenario) {
        return isolated(plan, isolation -> {
            DeliveryRecorder deliveries = new DeliveryRecorder();
            Recording recording = new Recording(plan, new Session(plan, scenario, Optional.of(deliveries), isolation));
            RecordedRun outcome = recording.play();
            Scenario decided = recording.session.recordScenario(List.of(), outcome.history());
            return new DecidedRun(outcome, decided, deliveries, recording.recorder.startNanos());
        });
    }

    /** Runs a scenario, and returns it without the lines that had no effect. */
    public static Scenario effectiveLines(TestPlan plan, Scenario scenario) {
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, Optional.of(scenario), isolation);
            recording.play();
            return recording.session.effectiveScenario();
        });
    }

    /** Runs a scenario and checks its history, and also says which of its lines had an effect. */
    public static ScriptRun runScript(TestPlan plan, Scenario scenario) {
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, Optional.of(scenario), isolation);
            RecordedRun outcome = recording.play();
            return new ScriptRun(outcome, recording.session.effectiveScenario());
        });
    }

    /** @param effective the scenario without the lines that had no effect */
    public record ScriptRun(RecordedRun outcome, Scenario effective) {}

    /** Runs a scenario, and keeps its messages with their delays. */
    public static ObservedRun observe(TestPlan plan, Scenario scenario) {
        return isolated(plan, isolation -> {
            DeliveryRecorder deliveries = new DeliveryRecorder();
            Recording recording =
                    new Recording(plan, new Session(plan, Optional.of(scenario), Optional.of(deliveries), isolation));
            recording.recorder.keepMessages();
            RecordedRun outcome = recording.play();
            MessageJournal messages = recording.recorder.messages();
            List<MessageRule> all = deliveries.recordedRules();
            int duringSetup = all.size() - messages.messages().size();
            return new ObservedRun(outcome, messages, all.subList(duringSetup, all.size()));
        });
    }

    /** Runs a test, and draws its messages over time, with the errors marked. */
    public static Spacetime draw(TestPlan plan, Optional<Scenario> scenario) {
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, scenario, isolation);
            MemoryRecorder recorder = recording.recorder;
            recorder.keepMessages();
            RecordedRun outcome = recording.play();
            Scene scene = TestScene.of(plan, outcome.history());
            PreemptionText preemptions =
                    new PreemptionText(recording.session.preemptions().held());
            return new Spacetime(
                    scene,
                    recorder.messages(),
                    preemptions.addTo(recorder.lines().all()),
                    outcome.findings());
        });
    }

    /** Runs a test, and returns the sentences of {@link RaceDiagnosis} if it fails. Empty if it cannot preempt threads. */
    public static List<String> explainPreemptions(TestPlan plan, Optional<Scenario> scenario) {
        if (!plan.settings().environment().preempts()
                && scenario.filter(Scenario::hasPreemptions).isEmpty()) {
            return List.of();
        }
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, scenario, isolation);
            RecordedRun run = recording.play();
            return ControlRun.of(run) == ControlRun.PASSES
                    ? List.of()
                    : new RaceDiagnosis(plan, scenario, recording.session).sentences(run.history(), run.findings());
        });
    }

    /** Runs a scenario and checks its history, and also says where its preemptions have held threads. */
    static Preempted preempted(TestPlan plan, Scenario scenario) {
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, Optional.of(scenario), isolation);
            RecordedRun outcome = recording.play();
            return new Preempted(outcome, recording.session.preemptions().held());
        });
    }

    record Preempted(RecordedRun outcome, List<HeldThread> held) {}

    /**
     * Runs a test faster, by deciding only whether it is valid. The consumers receive the history and, unless
     * a node crashes, the coverage of the nodes' assertions.
     */
    public static boolean isValid(
            TestPlan plan,
            Optional<Scenario> scenario,
            Consumer<AssertionCoverage> coverage,
            Consumer<History> history) {
        return isolated(plan, isolation -> {
            Recording recording = unrecorded(plan, scenario, isolation);
            try {
                boolean isValid = recording.withCleanup(() -> recording.session.isValid(recording.recorder));
                coverage.accept(recording.session.assertions().reached());
                history.accept(recording.recorder.history());
                return isValid;
            } catch (NodeFailure e) {
                history.accept(recording.recorder.history());
                return false;
            }
        });
    }

    /** A run that does not record the delays of messages. */
    private static Recording unrecorded(TestPlan plan, Optional<Scenario> scenario, Isolation isolation) {
        return new Recording(plan, new Session(plan, scenario, Optional.empty(), isolation));
    }

    /** Starts a run again from its beginning whenever it turns out to need another kind of network isolation. */
    private static <T> T isolated(TestPlan plan, Function<Isolation, T> run) {
        if (plan.clock() == TestPlan.Clock.REAL && TracerProgram.ourProblem().isPresent()) {
            printOnce("Virtual time is not possible here. " + IsolationAdvice.REAL_CLOCK);
        }
        Isolation isolation = Isolation.of(plan);
        while (true) {
            isolation.departure().map(Advice::text).ifPresent(Recording::printOnce);
            try {
                return run.apply(isolation);
            } catch (Restart restart) {
                isolation = restart.isolation();
            }
        }
    }

    /** Callers discard the results of most runs, but the user has to learn that one of them was not isolated. */
    private static void printOnce(String warning) {
        if (PRINTED.add(warning)) {
            System.err.println("Warning: " + Advice.indented(warning));
        }
    }

    private RecordedRun play() {
        try {
            return withCleanup(() -> {
                SessionResult played = session.play(recorder);
                return new RecordedRun.Judged(
                        plan, recorder.lastEvents(), played, session.judge(played), session.wasIsolated());
            });
        } catch (NodeFailure e) {
            StringBuilder why = new StringBuilder(String.valueOf(e.getMessage()));
            session.isolationWarnings(true).forEach(warning -> why.append('\n').append(warning.text()));
            boolean isReplayable = session.wasIsolated() && !e.warning().node().isEmpty();
            return new RecordedRun.Crashed(
                    plan, recorder.lastEvents(), recorder.history(), why.toString(), isReplayable);
        }
    }

    private interface SessionCall<T> {
        T call() throws NodeFailure, IOException, InterruptedException;
    }

    private <T> T withCleanup(SessionCall<T> call) throws NodeFailure {
        try {
            return call.call();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted during a simulation"));
        } finally {
            session.exposure().map(Advice::text).ifPresent(Recording::printOnce);
            recorder.close();
        }
    }
}
