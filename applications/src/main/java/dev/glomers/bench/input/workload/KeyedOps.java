package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Gives each operation of another generator one of a fixed number of active keys. After {@code writesPerKey} writes
 * that did not fail, a key is replaced by an unused one, which keeps the history of each key short enough to check.
 *
 * @param isWrite whether the request of this name changes the data
 * @param hasRival whether the request of this name has {@code with}
 * @param nextKey the first unused key
 * @param rivalKey the key of the next op, if that is the rival of the last one
 */
record KeyedOps(
        Seed seed,
        int writesPerKey,
        Predicate<String> isWrite,
        Predicate<String> hasRival,
        List<ActiveKey> keys,
        long nextKey,
        OptionalLong rivalKey,
        Generator ops)
        implements Generator {
    record ActiveKey(long key, int writes) {}

    /** Starts with the keys from 0 to {@code keyCount - 1}. */
    static Generator of(
            Seed seed,
            int keyCount,
            int writesPerKey,
            Predicate<String> isWrite,
            Predicate<String> hasRival,
            Generator ops) {
        List<ActiveKey> keys = LongStream.range(0, keyCount)
                .mapToObj(key -> new ActiveKey(key, 0))
                .toList();
        return new KeyedOps(
                seed.fork("keys"), writesPerKey, isWrite, hasRival, keys, keyCount, OptionalLong.empty(), ops);
    }

    @Override
    public Step next(Context context) {
        long key = rivalKey.orElse(keys.get(seed.below(keys.size())).key);
        Step step = ops.next(context);
        // As in RequestMix, a rival brings none of its own.
        boolean bringsRival = rivalKey.isEmpty()
                && step instanceof Step.Emit emit
                && hasRival.test(emit.plan().f());
        OptionalLong shared = bringsRival ? OptionalLong.of(key) : OptionalLong.empty();
        return step.with(
                plan -> plan.withValue(Ops.withKey(key, plan.value())),
                rest -> new KeyedOps(seed.next(), writesPerKey, isWrite, hasRival, keys, nextKey, shared, rest));
    }

    @Override
    public Generator update(Context context, Op op) {
        if (op.type() == OpType.INVOKE || op.type() == OpType.FAIL || !op.isClient() || !isWrite.test(op.f())) {
            return this;
        }
        Object writtenKey = RequestOrder.key(op.value());
        List<ActiveKey> updated = new ArrayList<>();
        long unusedKey = nextKey;
        for (ActiveKey active : keys) {
            if (!Objects.equals(active.key, writtenKey)) {
                updated.add(active);
            } else if (active.writes + 1 < writesPerKey) {
                updated.add(new ActiveKey(active.key, active.writes + 1));
            } else {
                updated.add(new ActiveKey(unusedKey++, 0));
            }
        }
        return new KeyedOps(seed, writesPerKey, isWrite, hasRival, updated, unusedKey, rivalKey, ops);
    }
}
