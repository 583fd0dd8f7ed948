package dev.glomers.bench.workload.generator;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;

/**
 * See {@link Generators#concurrentKeys}.
 *
 * @param seed breaks ties
 * @param ofKey creates the generator of a key
 * @param keys the current key of each group; before the first op, there are fewer
 * @param nextKey the first unused key
 */
record ConcurrentKeys(Seed seed, int groupSize, IntFunction<Generator> ofKey, List<Keyed> keys, int nextKey)
        implements Generator {
    record Keyed(int key, Generator generator) {
        /** The next op. Its value becomes {@code [key value]}. */
        Step next(Context context) {
            return generator
                    .next(context)
                    .with(
                            plan -> plan.withValue(
                                    Collections.unmodifiableList(Arrays.asList((long) key, plan.value()))),
                            rest -> rest);
        }
    }

    @Override
    public Step next(Context context) {
        Soonest soonest = new Soonest(seed);
        List<Keyed> current = new ArrayList<>(keys);
        int fresh = nextKey;
        for (int group = 0; group < groups(context); group++) {
            if (group == current.size()) {
                current.add(begin(fresh++));
            }
            Threads threads = context.threads().between(group * groupSize, (group + 1) * groupSize);
            if (threads.nextFreeProcess().isPresent()) {
                Step step = current.get(group).next(context.with(threads));
                if (step instanceof Step.Exhausted) {
                    current.set(group, begin(fresh++));
                    step = current.get(group).next(context.with(threads));
                }
                if (step instanceof Step.Exhausted) {
                    // Otherwise, the search for a key with ops would never end.
                    int key = current.get(group).key;
                    throw new IllegalStateException("expected at least one op for key " + key + ", found none");
                }
                soonest.offer(group, step);
            }
        }
        int unused = fresh;
        return soonest.found()
                ? soonest.step((group, rest) ->
                        new ConcurrentKeys(seed.next(), groupSize, ofKey, replaced(current, group, rest), unused))
                : Step.pending();
    }

    private int groups(Context context) {
        int threads = context.threads().size();
        if (threads < groupSize || threads % groupSize != 0) {
            throw new IllegalStateException("expected a multiple of " + groupSize + " threads, found " + threads);
        }
        return threads / groupSize;
    }

    private Keyed begin(int key) {
        return new Keyed(key, ofKey.apply(key));
    }

    private static List<Keyed> replaced(List<Keyed> keys, int group, Generator generator) {
        List<Keyed> replaced = new ArrayList<>(keys);
        replaced.set(group, new Keyed(keys.get(group).key, generator));
        return replaced;
    }

    @Override
    public Generator update(Context context, Op op) {
        int group = context.threads().threadOf(op.process()) / groupSize;
        if (group >= keys.size()) {
            return this;
        }
        Op unlifted = op.value() instanceof List<?> pair && pair.size() == 2 ? op.withValue(pair.get(1)) : op;
        return Generators.updated(
                this,
                keys.get(group).generator,
                context,
                unlifted,
                after -> new ConcurrentKeys(seed, groupSize, ofKey, replaced(keys, group, after), nextKey));
    }
}
