package dev.glomers.bench.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.TransactionGenerator.Limits;
import dev.glomers.bench.workload.TransactionGenerator.TransactionStep;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * An immutable, endless source of transactions over a pool of keys. Reads and writes are equally likely. Each key of
 * the pool is drawn twice as often as the one before it. A new key replaces one that has had all its writes.
 *
 * @param pool the rarest key first
 * @param nextKey the first unused key
 * @see <a href="https://github.com/jepsen-io/elle/blob/main/src/elle/txn.clj">elle.txn, wr-txns</a>
 */
record TransactionGenerator(Seed seed, Limits limits, List<ActiveKey> pool, long nextKey) {
    /** The maximal size of the pool. Further keys would only be drawn once in 10^18 times. */
    private static final int LARGEST_POOL = 60;

    TransactionGenerator {
        pool = List.copyOf(pool);
    }

    /**
     * The size of the pool, the range of lengths (all equally likely), and the writes after which a key is replaced.
     */
    record Limits(int keyCount, int minLength, int maxLength, int maxWritesPerKey) {
        private static final int DEFAULT_KEY_COUNT = 10;

        static Limits of(WorkloadOptions.Keys keys) {
            return new Limits(keys.count().orElse(DEFAULT_KEY_COUNT), 1, keys.maxTxnLength(), keys.maxWritesPerKey());
        }
    }

    /** A key of the pool, and the next value to write. */
    private record ActiveKey(long key, long nextValue) {}

    /** A transaction, and the source of those after it. */
    record Drawn(List<TransactionStep> steps, TransactionGenerator rest) {
        Drawn {
            steps = List.copyOf(steps);
        }
    }

    /** Keys begin at 0, values at 1. */
    static TransactionGenerator of(Seed seed, Limits limits) {
        List<ActiveKey> pool = LongStream.range(Math.max(0, limits.keyCount - LARGEST_POOL), limits.keyCount)
                .mapToObj(key -> new ActiveKey(key, 1))
                .toList();
        return new TransactionGenerator(seed, limits, pool, limits.keyCount);
    }

    Generator generator(Function<List<TransactionStep>, Plan> op) {
        return context -> {
            Drawn drawn = next();
            return op.apply(drawn.steps).fill(context, drawn.rest.generator(op));
        };
    }

    Drawn next() {
        RandomGenerator random = seed.stream();
        List<ActiveKey> keys = new ArrayList<>(pool);
        long fresh = nextKey;
        int length = (int) random.nextLong(limits.minLength, limits.maxLength + 1L);
        List<TransactionStep> steps = new ArrayList<>();
        while (steps.size() < length) {
            boolean write = random.nextBoolean();
            int index = index(random, keys.size());
            ActiveKey key = keys.get(index);
            if (!write) {
                steps.add(new TransactionStep.Read(key.key));
            } else if (key.nextValue <= limits.maxWritesPerKey) {
                steps.add(new TransactionStep.Write(key.key, key.nextValue));
                keys.set(index, new ActiveKey(key.key, key.nextValue + 1));
            } else {
                // Draw the step again.
                keys.set(index, new ActiveKey(fresh++, 1));
            }
        }
        return new Drawn(steps, new TransactionGenerator(seed.next(), limits, keys, fresh));
    }

    /** Draws an index in the pool, each twice as likely as the one before it: the highest bit of a uniform number. */
    private static int index(RandomGenerator random, int indexes) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(random.nextLong(1, 1L << indexes));
    }

    /** A step of a transaction. The workload decides whether a write appends, overwrites or sends. */
    sealed interface TransactionStep {
        long key();

        record Read(long key) implements TransactionStep {}

        /** Writes a value to a key: 1, 2, 3 and so on. */
        record Write(long key, long value) implements TransactionStep {}
    }
}
