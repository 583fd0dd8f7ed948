package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets the nemesis wait for one thing at a time: for a while, for the clients' ops, or for an event at a node. Each wait
 * has a timeout, and none lasts beyond the end of the test.
 */
final class Triggers {
    /** A node that logs its data could otherwise fill the memory with kinds. */
    private static final int MAX_KINDS = 10_000;

    /** An election or a recovery repeats each of its messages a few times. Heartbeats and requests are more frequent. */
    private static final int RARE_EVENTS_PER_FAULT = 3;

    private final EventLoop loop;
    private final RandomGenerator random;

    /** How often each kind of event has happened. */
    private final Map<Long, Integer> counts = new LinkedHashMap<>();

    /** The latency of the last op of each function that has succeeded. */
    private final Map<String, Long> latenciesNanos = new LinkedHashMap<>();

    /** The functions of the ops that have not completed. */
    private final List<String> pending = new ArrayList<>();

    /** The nodes at which an op has begun and succeeded since the last fault began. */
    private final Set<String> answering = new TreeSet<>();

    private long faultNanos;
    private List<String> interrupted = List.of();
    private long endNanos = Long.MAX_VALUE;
    private int maxRareCount = RARE_EVENTS_PER_FAULT;
    private @Nullable Wait current;
    private @Nullable String node;
    private boolean hasTimedOut;

    /** What ends the current wait before its timeout. */
    private static final class Wait {
        final Runnable done;

        @Nullable
        Timer timeout;

        LongPredicate event = kind -> false;
        boolean ignoresClients;
        boolean endsAtFailure;
        Predicate<Episodes.ClientOp> success = op -> false;

        /** The function of the op whose invocation ends the wait. */
        @Nullable
        String function;

        Wait(Runnable done) {
            this.done = done;
        }
    }

    Triggers(EventLoop loop, RandomGenerator random) {
        this.loop = loop;
        this.random = random;
    }

    /** @param nanos on the event loop's clock */
    void endAt(long nanos) {
        endNanos = nanos;
    }

    /** Each fault repeats the rare events of earlier ones, which must stay rare in a long test. */
    void faultBegins() {
        maxRareCount += RARE_EVENTS_PER_FAULT;
        interrupted = List.copyOf(pending);
        faultNanos = loop.nowNanos();
        answering.clear();
    }

    /** Runs a task after a delay. Unlike a wait, this keeps the {@link #node} of the last one. */
    void later(long nanos, Runnable task) {
        loop.schedule(nanos, task);
    }

    void awaitTime(long nanos, Runnable done) {
        begin(nanos, done);
    }

    /** Waits until this many matching ops that begin from now on have succeeded. */
    void awaitSuccesses(int count, Predicate<Episodes.ClientOp> matches, long timeoutNanos, Runnable done) {
        long sinceNanos = loop.nowNanos();
        int[] missing = {count};
        begin(timeoutNanos, done).success =
                op -> op.invokedNanos() >= sinceNanos && matches.test(op) && --missing[0] == 0;
    }

    /** Waits for a random moment within an op of a random function. Rare functions are as likely as frequent ones. */
    void awaitOpInFlight(long timeoutNanos, Runnable done) {
        if (latenciesNanos.isEmpty()) {
            awaitTime(0, done);
            return;
        }
        Map.Entry<String, Long> chosen = latenciesNanos.entrySet().stream()
                .skip(random.nextInt(latenciesNanos.size()))
                .findFirst()
                .orElseThrow();
        long delayNanos = random.nextLong(chosen.getValue() + 1);
        begin(timeoutNanos, () -> later(bounded(delayNanos), done)).function = chosen.getKey();
    }

    /** Waits for an event of a random kind, or of a new one. Rare kinds are as likely as frequent ones. */
    void awaitAnyKind(long timeoutNanos, Runnable done) {
        Optional<Long> chosen =
                counts.keySet().stream().skip(random.nextInt(counts.size() + 1)).findFirst();
        begin(timeoutNanos, done).event = kind -> chosen.isPresent() ? chosen.get() == kind : count(kind) == 1;
    }

    /** Waits until this many different rare kinds of events have happened. More of them lead further into a recovery. */
    void awaitRareKinds(int number, long timeoutNanos, Runnable done) {
        endAtRareKinds(number, begin(timeoutNanos, done));
    }

    /** Waits until a node reports a problem, by a rare kind of event or by an op that does not succeed. */
    void awaitTrouble(long timeoutNanos, Runnable done) {
        Wait wait = begin(timeoutNanos, done);
        wait.endsAtFailure = true;
        endAtRareKinds(1, wait);
    }

    private void endAtRareKinds(int number, Wait wait) {
        Set<Long> seen = new LinkedHashSet<>();
        wait.ignoresClients = true;
        wait.event = kind -> count(kind) <= maxRareCount && seen.add(kind) && seen.size() == number;
    }

    private int count(long kind) {
        return counts.getOrDefault(kind, 0);
    }

    private long bounded(long nanos) {
        return Math.max(0, Math.min(nanos, endNanos - loop.nowNanos()));
    }

    private Wait begin(long timeoutNanos, Runnable done) {
        Wait wait = new Wait(done);
        hasTimedOut = false;
        wait.timeout = loop.schedule(bounded(timeoutNanos), () -> {
            hasTimedOut = true;
            end(null);
        });
        current = wait;
        return wait;
    }

    private void end(@Nullable String where) {
        Wait wait = current;
        if (wait != null) {
            current = null;
            node = where;
            Optional.ofNullable(wait.timeout).ifPresent(Timer::cancel);
            // The event's own task must end first.
            loop.schedule(1, wait.done);
        }
    }

    /** Whether the last wait has ended because its time was up. */
    boolean hasTimedOut() {
        return hasTimedOut;
    }

    /** The node whose event or op has ended the last wait. */
    Optional<String> node() {
        return Optional.ofNullable(node);
    }

    /** @param isOfClient whether it is a request or a reply, which shows no change of the protocol's state */
    void happened(long kind, String where, boolean isOfClient) {
        if (counts.size() >= MAX_KINDS && !counts.containsKey(kind)) {
            return;
        }
        counts.merge(kind, 1, Integer::sum);
        if (current != null && !(isOfClient && current.ignoresClients) && current.event.test(kind)) {
            end(where);
        }
    }

    /** The functions of the ops that were under way when the last fault began. */
    List<String> interruptedFunctions() {
        return interrupted;
    }

    Set<String> nodesAnsweringSinceFault() {
        return Collections.unmodifiableSet(answering);
    }

    void invoked(Episodes.ClientOp op) {
        pending.add(op.f());
        if (current != null && op.f().equals(current.function)) {
            end(op.node());
        }
    }

    void failed(Episodes.ClientOp op) {
        pending.remove(op.f());
        if (current != null && current.endsAtFailure) {
            end(op.node());
        }
    }

    void succeeded(Episodes.ClientOp op) {
        pending.remove(op.f());
        if (op.invokedNanos() > faultNanos) {
            answering.add(op.node());
        }
        latenciesNanos.put(op.f(), Math.max(0, loop.nowNanos() - op.invokedNanos()));
        if (current != null && current.success.test(op)) {
            end(op.node());
        }
    }
}
