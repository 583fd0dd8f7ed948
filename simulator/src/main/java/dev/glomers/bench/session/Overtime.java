package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Sends the ops of a {@link Recovery}, after those of the schedule. */
final class Overtime {
    static final long SHORT_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
    /** Each stale connection of a pool can fail one request, however late that request comes. */
    static final int POOLED_CONNECTIONS = 50;

    private static final long LONG_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
    /** Above the values of {@code $unique} that the test has used. */
    private static final long FIRST_UNIQUE = 1_000_000;

    private final TestPlan plan;
    private final Workload workload;
    private final Seed seed;
    private final long limitNanos;
    private final Generator healing;
    private final Continuation test;
    private long nextUnique = FIRST_UNIQUE;

    interface Continuation {
        /** Returns the ops of the whole test so far. */
        History run(Generator more) throws InterruptedException;
    }

    record Retry(Op invocation, Op completion) {}

    /** @param healing ends every kind of fault */
    Overtime(TestPlan plan, Workload workload, long limitNanos, Generator healing, Continuation test) {
        this.plan = plan;
        this.workload = workload;
        this.seed = new Seed(plan.seed()).fork("recovery");
        this.limitNanos = limitNanos;
        this.healing = healing;
        this.test = test;
    }

    Seed seed() {
        return seed;
    }

    /** Returns the ops of the whole test so far. */
    History runAfter(long pauseNanos, Generator ops) throws InterruptedException {
        return test.run(Generators.phases(List.of(Generators.sleep(pauseNanos / 1e9), Generators.clients(ops))));
    }

    /** The attempt has a new value and comes after the final reads, so it is not part of the history that is judged. */
    Retry sendAgain(Op request, int client, long pauseNanos) throws InterruptedException {
        long unique = nextUnique++;
        Plan attempt = workload.rule().withNewValue(request, client, seed.fork("value " + unique), unique);
        Generator once =
                Generators.eachThread(seed, thread -> thread == client ? Generators.once(attempt) : Generators.none());
        History all = runAfter(pauseNanos, once);
        Op last = all.ops().get(all.size() - 1);
        return new Retry(all.invocation(last).orElse(last), last);
    }

    /** A scenario, or a workload without final reads, can end while a fault is active. */
    History endFaults(History history) throws InterruptedException {
        List<String> ends = missingEnds(history);
        return ends.isEmpty()
                ? history
                : test.run(Generators.nemesis(Generators.filter(end -> ends.contains(end.f()), healing)));
    }

    private List<String> missingEnds(History history) {
        Scenario played = Scenario.of(List.of(), plan.seed(), history, plan.concurrency(), List.of(), List.of());
        return Event.unended(played.events()).keySet().stream().map(Fault::ends).toList();
    }

    long longer(long pauseNanos) {
        return Math.min(2 * pauseNanos, Math.max(LONG_PAUSE_NANOS, limitNanos / 10));
    }

    static long lastNanos(History history, Predicate<Op> isWanted) {
        return history.ops().stream()
                .filter(isWanted)
                .mapToLong(Op::timeNanos)
                .max()
                .orElse(0);
    }
}
