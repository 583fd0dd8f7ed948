package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.bench.workload.generator.Threads;
import dev.glomers.checkers.history.Op;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes a client follow a successful operation with a request that names it in {@code after}, such as a release after
 * an acquire. The client pauses for a random time in between, and gets no other operation meanwhile.
 *
 * @param due the follow-up of each thread that has one, with the earliest time at which to send it
 */
record FollowUpOps(Seed seed, RequestOrder order, SortedMap<Integer, Plan> due, Generator ops) implements Generator {
    /** How long a client may keep what it got, such as a lock. */
    private static final long MAX_PAUSE_NANOS = 1_000_000_000;

    @Override
    public Step next(Context context) {
        Threads others = context.threads();
        for (int thread : due.keySet()) {
            others = others.busy(thread);
        }
        Optional<Integer> first = due.keySet().stream().min(Comparator.comparing(this::timeOf));
        if (first.isPresent() && timeOf(first.get()) <= context.timeNanos()) {
            return followUp(first.get(), context);
        }
        Step step = ops.next(context.with(others));
        return step instanceof Step.Pending && first.isPresent()
                ? followUp(first.get(), context.at(timeOf(first.get())))
                : step.then(rest -> new FollowUpOps(seed, order, due, rest));
    }

    private long timeOf(int thread) {
        return Objects.requireNonNull(due.get(thread)).timeNanos();
    }

    private Step followUp(int thread, Context context) {
        SortedMap<Integer, Plan> rest = new TreeMap<>(due);
        Plan plan = Objects.requireNonNull(rest.remove(thread));
        // A client that the nemesis spares must not keep what it got for longer.
        return plan.fill(
                context.with(context.threads().freed(thread).only(thread)), new FollowUpOps(seed, order, rest, ops));
    }

    @Override
    public Generator update(Context context, Op op) {
        Generator updated = ops.update(context, op);
        List<Request> followers = order.after(op);
        if (followers.isEmpty()) {
            return updated == ops ? this : new FollowUpOps(seed, order, due, updated);
        }
        Request request = seed.fork("follower")
                .oneOf(followers.stream()
                        .flatMap(each -> Collections.nCopies(each.weight(), each).stream())
                        .toList());
        int client = context.threads().threadOf(op.process());
        Object value = request.value().draw(seed.fork("value"), op.index(), op.process(), client);
        if (order.isKeyed()) {
            value = Ops.withKey(RequestOrder.key(op.value()), value);
        }
        SortedMap<Integer, Plan> more = new TreeMap<>(due);
        more.put(client, Plan.invoke(request.name(), value).at(context.timeNanos() + seed.below(MAX_PAUSE_NANOS)));
        return new FollowUpOps(seed.next(), order, more, updated);
    }
}
