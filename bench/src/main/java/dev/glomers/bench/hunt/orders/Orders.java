package dev.glomers.bench.hunt.orders;

import dev.glomers.bench.hunt.orders.ExploredOrders.Beginning;
import dev.glomers.bench.hunt.orders.Trace.Delay;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.ParallelTests;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Plays a scenario in every order in which its messages can arrive, until one fails. The scenario's own order comes
 * first, and then those that differ least from it. Two runs have the same order if each node and service receives the
 * same messages one after another. The result does not depend on the number of cores.
 *
 * <p>Ops, faults and timers keep their times. To change the order, messages come later than in the scenario.
 */
public final class Orders {
    /** The number of runs between two checks of the budget. */
    private static final int BATCH_SIZE = 4;

    /** Limits the prefixes of orders that wait to be explored, to save memory. */
    private static final int MAX_WAITING = 100_000;

    private final ScenarioRun scenario;
    private final long maxLateNanos;
    private final IntPredicate continues;
    private final ExploredOrders played = new ExploredOrders();
    private final Deque<Beginning> waiting = new ArrayDeque<>();
    /** The messages that have been as late as possible. */
    private final Set<String> late = new LinkedHashSet<>();

    private int runs;
    private int messages;
    private int undecided;
    private boolean isLimited;
    private boolean isFull;
    private @Nullable Failure failure;

    /** A run with its messages and their delays. */
    record Watched(TestResult outcome, Recording recording) {
        static Watched of(ScenarioRun run) {
            Recording recording = new Recording().withMessages().withDelays();
            return new Watched(run.play(recording), recording);
        }
    }

    /**
     * An order that fails, with the number of orders up to this one, and the messages whose delays differ from the
     * scenario's.
     */
    public record Failure(int number, ScenarioRun run, List<MessageRule> delays, TestResult outcome) {
        public Failure {
            delays = List.copyOf(delays);
        }

        /** Describes the first error of the run. */
        public String why() {
            return outcome.blamed().stream().findFirst().map(Finding::words).orElse("it is invalid");
        }
    }

    /**
     * @param count the different orders that were played
     * @param messages those that nodes and services receive in the scenario
     * @param undecided the orders that the checkers could not decide
     * @param isLimited whether messages could arrive in further orders if they came even later
     * @param left at least so many orders were not played; 0 if all were
     */
    public record Result(
            Optional<Failure> failure, int count, int messages, int undecided, boolean isLimited, int left) {}

    /**
     * @param scenario a run in virtual time
     * @param maxLateNanos how much later than in the scenario a message may come
     * @param continues whether to continue after this number of runs; asked every few runs
     */
    public Orders(ScenarioRun scenario, long maxLateNanos, IntPredicate continues) {
        this.scenario = scenario;
        this.maxLateNanos = maxLateNanos;
        this.continues = continues;
        waiting.add(new Beginning(Map.of(), List.of()));
    }

    /**
     * Explores the orders of a test's scenario.
     *
     * @param maxLate how much later than in the scenario a message may arrive
     * @throws InvalidTestException if the test has no scenario with ops, or runs on the wall clock
     */
    public static Result explore(PreparedTest test, Duration maxLate, SearchBudget budget) {
        if (test.scenario().isEmpty() || test.scenario().get().events().isEmpty()) {
            throw new InvalidTestException("Expected a scenario with ops, such as the result of shrinking a failure");
        }
        if (test.plan().clock() == Clock.REAL) {
            throw new InvalidTestException("Exploring the orders of messages needs virtual time, but this test runs on"
                    + " the real clock"
                    + TracerProgram.ourProblem().map(problem -> ": " + problem).orElse(""));
        }
        return new Orders(new ScenarioRun(test.plan(), test.scenario().get()), maxLate.toNanos(), budget.start())
                .runOrder();
    }

    /** Plays until an order fails, all have passed, or it is stopped. */
    public Result runOrder() {
        while (failure == null && !waiting.isEmpty() && continues.test(runs)) {
            List<Beginning> some = next();
            List<ScenarioRun> batch = some.stream().map(this::run).toList();
            @Nullable Watched[] watched = new Watched[batch.size()];
            ParallelTests.first(
                    IntStream.range(0, batch.size()).boxed().toList(),
                    Runtime.getRuntime().availableProcessors(),
                    i -> {
                        watched[i] = Watched.of(batch.get(i));
                        return false;
                    });
            for (int i = 0; i < watched.length && failure == null; i++) {
                Watched run = watched[i];
                if (run == null) {
                    return result(); // interrupted
                }
                take(some.get(i), batch.get(i), run);
            }
        }
        return result();
    }

    private Result result() {
        waiting.removeIf(played::include);
        int left = waiting.isEmpty() && !isFull ? 0 : Math.max(1, played.leastLeft(waiting));
        return new Result(Optional.ofNullable(failure), played.count(), messages, undecided, isLimited, left);
    }

    private List<Beginning> next() {
        List<Beginning> some = new ArrayList<>();
        while (some.size() < BATCH_SIZE && !waiting.isEmpty()) {
            Beginning next = waiting.remove();
            if (!played.include(next)) {
                some.add(next);
            }
        }
        return some;
    }

    private ScenarioRun run(Beginning beginning) {
        if (runs == 0) {
            return scenario;
        }
        List<MessageRule> rules = new ArrayList<>(delays(beginning));
        rules.addAll(scenario.scenario().messages());
        return new ScenarioRun(
                scenario.plan().with(TestOption.OVERTAKING, true),
                scenario.scenario().withMessages(rules));
    }

    private static List<MessageRule> delays(Beginning beginning) {
        return beginning.delays().values().stream().map(Delay::rule).toList();
    }

    private void take(Beginning beginning, ScenarioRun run, Watched trial) {
        runs++;
        Validity validity = judge(run, trial.outcome(), !beginning.delays().isEmpty());
        if (validity == Validity.INVALID) {
            failure = new Failure(played.count() + 1, run, delays(beginning), trial.outcome());
            return;
        }
        Trace trace = trace(trial, beginning);
        if (!played.add(trace.positions())) {
            return;
        }
        undecided += validity == Validity.UNKNOWN ? 1 : 0;
        messages = runs == 1 ? trace.messages() : messages;
        for (Beginning other : trace.others(maxLateNanos, late::add)) {
            if (waiting.size() >= MAX_WAITING) {
                isFull = true;
            } else if (!played.include(other)) {
                waiting.add(other);
            }
        }
        isLimited |= trace.isLimited();
    }

    private Trace trace(Watched run, Beginning beginning) {
        if (run.recording().messages().unseen() > 0) {
            throw new ScenarioException("This scenario has too many messages to explore every order: shrink it first");
        }
        History history = run.outcome().historyOrEmpty();
        long startNanos = history.ops().isEmpty() ? 0 : history.ops().get(0).timeNanos();
        return new Trace(run.recording(), beginning.delays(), startNanos, played);
    }

    /** Whether the messages of this run arrived in an order that was played. */
    boolean include(Watched run) {
        return played.include(new Beginning(
                Map.of(), trace(run, new Beginning(Map.of(), List.of())).positions()));
    }

    /** As in a hunt, too few replies are no failure if messages are late on purpose. */
    private static Validity judge(ScenarioRun run, TestResult outcome, boolean hasLateMessages) {
        FailureKind kind = FailureKind.of(outcome);
        if (outcome.status() == Status.UNKNOWN) {
            return Validity.UNKNOWN;
        }
        if (!kind.isFailure() || (hasLateMessages && kind.isOnlyMissingReplies())) {
            return Validity.VALID;
        }
        return run.endsTooEarly(kind) ? Validity.UNKNOWN : Validity.INVALID;
    }
}
