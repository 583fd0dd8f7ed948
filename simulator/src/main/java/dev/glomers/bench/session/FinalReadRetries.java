package dev.glomers.bench.session;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.RepeatedReads;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Repeats the final reads with growing pauses, while the checks miss something that may only be late. The limit begins again
 * whenever these reads show progress. A scenario does not list the repetitions, so it cannot be shrunk to one that gives up
 * too early.
 */
final class FinalReadRetries {
    /** Later progress extends no limit, since a result that contains a clock changes for ever. */
    private static final long MAX_PROGRESS_NANOS = Duration.ofHours(1).toNanos();

    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();
    private final TestPlan plan;
    private final Workload workload;
    private final Function<History, Verdict> checks;
    private final long limitNanos;
    /** When each round of final reads began. */
    private final List<Long> roundsNanos = new ArrayList<>();

    private long quietSinceNanos;
    /** When the final reads last showed progress; 0 if they never did. */
    private long progressNanos;

    private boolean hasGivenUp;
    private boolean hasSettled;

    FinalReadRetries(TestPlan plan, Workload workload, long limitNanos, Function<History, Verdict> checks) {
        this.plan = plan;
        this.workload = workload;
        this.limitNanos = limitNanos;
        this.checks = checks;
    }

    /** Returns the history to be judged. */
    History run(History scheduled, Overtime test) throws InterruptedException {
        List<Op> reads = scheduled
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE && isRepeatable(op))
                .toList();
        if (reads.isEmpty() || !mayBeLate(scheduled)) {
            return scheduled;
        }
        History all = test.endFaults(scheduled);
        History history = all.size() == scheduled.size() ? scheduled : all;
        quietSinceNanos = Overtime.lastNanos(all, op -> !op.isFinal());
        roundsNanos.add(reads.get(0).timeNanos());
        long backoffNanos = FIRST_PAUSE_NANOS;
        ReadProgress progress = new ReadProgress();
        while (mayBeLate(history)) {
            if (progress.advances(history) && hasOnlyBacklog(history)) {
                progressNanos = roundsNanos.get(roundsNanos.size() - 1);
            }
            boolean mayBeStale = roundsNanos.size() <= Overtime.POOLED_CONNECTIONS
                    && history.clientOps().anyMatch(op -> op.isFinal() && ServerErrors.isIn(op));
            long pauseNanos = mayBeStale ? Overtime.SHORT_PAUSE_NANOS : backoffNanos;
            backoffNanos = mayBeStale ? backoffNanos : test.longer(backoffNanos);
            long leftNanos = deadlineNanos() - Overtime.lastNanos(all, op -> true);
            int firstIndex = all.size();
            // A read that has waited out a rate limit must not use up the time of the others.
            boolean wasDelayed = roundsNanos.get(roundsNanos.size() - 1) < deadlineNanos()
                    && history.clientOps().anyMatch(op -> op.isFinal() && op.isMarked(Exchange.RESENT));
            if (leftNanos > 0 || wasDelayed) {
                all = test.runAfter(
                        Math.min(pauseNanos, Math.max(0, leftNanos)),
                        repetition(reads, roundsNanos.size(), test.seed()));
            }
            if (all.size() == firstIndex) {
                hasGivenUp = true;
                break;
            }
            roundsNanos.add(all.ops().get(firstIndex).timeNanos());
            history = new History(all.ops().stream()
                    .map(op -> op.index() < firstIndex && isRepeatable(op) ? RepeatedReads.superseded(op) : op)
                    .toList());
        }
        hasSettled = checks.apply(history).validity() == Validity.VALID;
        return history;
    }

    private long deadlineNanos() {
        return Math.max(quietSinceNanos, Math.min(progressNanos, quietSinceNanos + MAX_PROGRESS_NANOS)) + limitNanos;
    }

    /** A test with another anomaly fails anyway, and a job that repeats for ever would look like progress. */
    private boolean hasOnlyBacklog(History history) {
        return StoredResults.anomalies(checks.apply(history), history).stream()
                .map(Anomaly::kind)
                .allMatch(FinalReadRetries::mayBeBacklog);
    }

    static boolean mayBeBacklog(AnomalyKind kind) {
        return canDisappear(kind) || kind.equals(EmptyResultChecker.NONEMPTY_RESULT);
    }

    private boolean isRepeatable(Op op) {
        return op.isFinal() && workload.rule().isRepeatable(op.f());
    }

    private Generator repetition(List<Op> reads, long number, Seed seed) {
        return Generators.eachThread(
                seed,
                client -> Generators.sequence(reads.stream()
                        .filter(read -> plan.clients().clientOf(read.process()) == client)
                        .map(read -> new Plan(Plan.Kind.OP, 0, OpType.INVOKE, 0, read.f(), read.value(), read.extra()))
                        .map(read -> Generators.once(read.with(RepeatedReads.REPETITION.name(), number)))
                        .toList()));
    }

    /** Whether later final reads could remove an anomaly, or supply evidence that is missing. */
    private boolean mayBeLate(History history) {
        Verdict verdict = checks.apply(history);
        if (verdict.validity() == Validity.VALID) {
            return false;
        }
        List<Anomaly> anomalies = StoredResults.anomalies(verdict, history);
        // A query that also runs before the end must always be empty, so its earlier results remain anomalies.
        List<Op> nonempty = anomalies.stream()
                .filter(anomaly -> anomaly.kind().equals(EmptyResultChecker.NONEMPTY_RESULT))
                .flatMap(anomaly -> anomaly.ops().stream())
                .toList();
        return anomalies.stream().map(Anomaly::kind).anyMatch(FinalReadRetries::canDisappear)
                || !nonempty.isEmpty() && nonempty.stream().allMatch(Op::isFinal)
                || !history.nemesisOps().isEmpty() && hasRefusedFinalRead(history);
    }

    private static boolean canDisappear(AnomalyKind kind) {
        return kind.category() == AnomalyKind.Category.CONVERGENCE;
    }

    /** Whether all clients got an error for one final read. {@link Hangs} deals with reads that time out. */
    private boolean hasRefusedFinalRead(History history) {
        Map<String, Boolean> isRefused = new TreeMap<>();
        history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE && isRepeatable(op))
                .forEach(op -> isRefused.merge(
                        op.f() + " "
                                + Edn.write(history.invocation(op).orElse(op).value()),
                        op.type() != OpType.OK && !Timeouts.timedOut(op),
                        Boolean::logicalAnd));
        return isRefused.containsValue(true);
    }

    /** Says how long the system needed, if the final reads were repeated until it had settled. */
    Optional<Warning> warning() {
        if (!hasSettled || roundsNanos.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new Warning(
                Warning.Kind.SLOW_NODE,
                "",
                "The system needed between %s and %s after the last request or fault to settle, so the final reads were repeated %s."
                        .formatted(quietAt(2), quietAt(1), Plural.of(roundsNanos.size() - 1L, "time"))));
    }

    /** Says when the final reads were last sent, if the system had not settled by then. */
    Optional<Explanation> explanation() {
        if (!hasGivenUp) {
            return Optional.empty();
        }
        String change = progressNanos == 0
                ? ""
                : " Their results had last changed at " + Seconds.hundredths(progressNanos) + ".";
        return Optional.of(new Explanation(
                Explanation.Kind.CAUSE,
                "The last final reads began at %s, %s after the last request or fault. The workload's recovery-limit sets that time."
                                .formatted(Seconds.hundredths(roundsNanos.get(roundsNanos.size() - 1)), quietAt(1))
                        + change));
    }

    /** For how long the system had been left alone at a round of final reads, counted from the last round. */
    private String quietAt(int fromEnd) {
        return Seconds.shown(Math.max(0, roundsNanos.get(roundsNanos.size() - fromEnd) - quietSinceNanos));
    }
}
