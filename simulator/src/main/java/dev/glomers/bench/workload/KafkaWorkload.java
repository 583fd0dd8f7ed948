package dev.glomers.bench.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.TransactionGenerator.Drawn;
import dev.glomers.bench.workload.TransactionGenerator.Limits;
import dev.glomers.bench.workload.TransactionGenerator.TransactionStep;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaChecker;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to logs, and polls them. Each message must arrive once, in the order of offsets, without gaps.
 *
 * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">jepsen.tests.kafka</a>
 */
final class KafkaWorkload {
    /** The mean time between two crashes of a client. */
    private static final double CRASH_INTERVAL_SECONDS = 30;

    private KafkaWorkload() {}

    static Workload create(WorkloadOptions options) {
        Seed seed = options.seed();
        Limits defaults = Limits.of(options.keys());
        Limits oneStep = new Limits(defaults.keyCount(), 1, 1, defaults.maxWritesPerKey());
        Generator crashes = Generators.stagger(
                seed.fork("crash"), CRASH_INTERVAL_SECONDS / options.concurrency(), Generators.repeat(KafkaOp.crash()));
        Generator ops = PollUnseen.of(
                seed.fork("unseen"),
                new KafkaOps(seed.fork("assign"), TransactionGenerator.of(seed.fork("transactions"), oneStep)));
        return Workload.of(
                        () -> new KafkaClient(options.pollsFromCommitted()),
                        Generators.any(seed.fork("any"), List.of(crashes, ops)),
                        new KafkaChecker())
                .withIdempotent(KafkaOp.ASSIGN)
                .withFinalGenerator(FinalPolls.of(seed.fork("final")))
                .withRule(KafkaWorkload::problem);
    }

    /** Polls that go back in a log look like messages out of order. */
    private static Optional<String> problem(@Nullable Op last, Plan next) {
        boolean goesBack = next.extra().containsKey(LocalOps.SEEK_TO_BEGINNING);
        return goesBack && last != null && last.type() != OpType.INFO
                ? Optional.of("from the beginning only follows a crash")
                : Optional.empty();
    }

    /**
     * Sends and polls, with an assign now and then. They come from Elle's transactions over lists, with one step each:
     * an append becomes a send, a read becomes a poll. An assign has the key of the next transaction, which follows it.
     *
     * @see <a
     *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">jepsen.tests.kafka,
     *     txn-generator and interleave-subscribes</a>
     */
    record KafkaOps(Seed seed, TransactionGenerator transactions) implements Generator {
        private static final int ASSIGN_EVERY = 64;

        @Override
        public Step next(Context context) {
            Drawn drawn = transactions.next();
            TransactionStep step = drawn.steps().get(0);
            if (seed.below(ASSIGN_EVERY) == 0) {
                return KafkaOp.assign(List.of(step.key())).fill(context, new KafkaOps(seed.next(), transactions));
            }
            Plan plan = step instanceof TransactionStep.Write write
                    ? KafkaOp.send(write.key(), write.value())
                    : KafkaOp.poll();
            return plan.fill(context, new KafkaOps(seed.next(), drawn.rest()));
        }
    }

    /**
     * Adds the keys with messages that nobody has polled to every third assign, with an entry in the op:
     * {@code :unseen {7 {:polled 3, :sent 5}}}. Both maps have the highest such offset of each of these keys.
     *
     * @see <a
     *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">jepsen.tests.kafka,
     *     poll-unseen</a>
     */
    record PollUnseen(Seed seed, Generator ops, SortedMap<Long, Long> sent, SortedMap<Long, Long> polled)
            implements Generator {
        private static final int WIDEN_EVERY = 3;

        static Generator of(Seed seed, Generator ops) {
            return new PollUnseen(seed, ops, new TreeMap<>(), new TreeMap<>());
        }

        @Override
        public Step next(Context context) {
            return ops.next(context).with(this::widened, rest -> new PollUnseen(seed.next(), rest, sent, polled));
        }

        private Plan widened(Plan plan) {
            if (!plan.f().equals(KafkaOp.ASSIGN) || sent.isEmpty() || seed.below(WIDEN_EVERY) > 0) {
                return plan;
            }
            Set<Object> keys = new LinkedHashSet<>();
            SortedMap<Long, Map<Keyword, @Nullable Object>> unseen = new TreeMap<>();
            sent.forEach((key, offset) -> {
                keys.add(String.valueOf(key));
                unseen.put(key, Edn.map("polled", polled.getOrDefault(key, KafkaOp.NONE), "sent", offset));
            });
            keys.addAll(KafkaOp.keys(plan.value()));
            return plan.withValue(new ArrayList<>(keys)).with("unseen", unseen);
        }

        @Override
        public Generator update(Context context, Op op) {
            SortedMap<Long, Long> newlySent = KafkaOp.highestSent(op);
            SortedMap<Long, Long> newlyPolled = KafkaOp.highestPolled(op);
            if (newlySent.isEmpty() && newlyPolled.isEmpty()) {
                return this;
            }
            SortedMap<Long, Long> nowSent = KafkaOp.highest(sent, newlySent);
            SortedMap<Long, Long> nowPolled = KafkaOp.highest(polled, newlyPolled);
            nowSent.entrySet().removeIf(each -> nowPolled.getOrDefault(each.getKey(), KafkaOp.NONE) >= each.getValue());
            nowPolled.keySet().retainAll(nowSent.keySet());
            return new PollUnseen(seed, ops, nowSent, nowPolled);
        }
    }
}
