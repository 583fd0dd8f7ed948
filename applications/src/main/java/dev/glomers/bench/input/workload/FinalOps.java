package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Generates the requests with {@code at-end}, which each client sends after the last fault. */
final class FinalOps {
    private FinalOps() {}

    /** Each client sends each request once. */
    static Generator once(Seed seed, List<Request> requests) {
        Seed own = seed.fork("final");
        return Generators.eachThread(own, thread -> Generators.sequence(ofThread(own, requests, thread)));
    }

    /**
     * Each client sends each request once for every key that the test has used. This generator must get the updates of
     * the whole test.
     */
    static Generator forEachKey(Seed seed, List<Request> requests) {
        return new UsedKeys(seed.fork("final"), requests, Collections.emptySortedSet());
    }

    private static List<Generator> ofThread(Seed seed, List<Request> requests, int thread) {
        List<Generator> ops = new ArrayList<>();
        for (Request request : requests) {
            Seed drawn = seed.fork(request.name() + " " + thread);
            Plan plan = Plan.invoke(request.name(), null).with(RequestOrder.FINAL, true);
            ops.add(context -> Ops.drawn(plan, request, drawn, thread, context));
        }
        return ops;
    }

    /** Collects keys until it is asked for its first op. */
    private record UsedKeys(Seed seed, List<Request> requests, SortedSet<Long> keys) implements Generator {
        @Override
        public Step next(Context context) {
            return Generators.eachThread(seed, this::forAllKeys).next(context);
        }

        private Generator forAllKeys(int thread) {
            List<Generator> ops = new ArrayList<>();
            for (long key : keys) {
                for (Generator op : ofThread(seed, requests, thread)) {
                    ops.add(context -> op.next(context)
                            .with(plan -> plan.withValue(Ops.withKey(key, plan.value())), rest -> rest));
                }
            }
            return Generators.sequence(ops);
        }

        @Override
        public Generator update(Context context, Op op) {
            boolean isRequest = op.isClient() && op.type() == OpType.INVOKE;
            if (!isRequest || !(RequestOrder.key(op.value()) instanceof Long key) || keys.contains(key)) {
                return this;
            }
            SortedSet<Long> more = new TreeSet<>(keys);
            more.add(key);
            return new UsedKeys(seed, requests, more);
        }
    }
}
