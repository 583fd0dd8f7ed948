package dev.glomers.bench.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets every client read all messages at the end of a test, for up to ten seconds. The client crashes to get a new
 * process, assigns itself all keys from their beginning, and polls until it has seen the highest known offset of each
 * key.
 *
 * @param highest the highest offset of each key, without those in {@code recent}
 * @param recent the same for recently used keys, since a long test has too many keys to copy them for each op
 * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">final-polls and
 *     track-key-offsets</a>
 */
record FinalPolls(Seed seed, SortedMap<Long, Long> highest, SortedMap<Long, Long> recent) implements Generator {
    private static final int FEW = 32;
    private static final double TIME_LIMIT_SECONDS = 10;
    private static final double POLL_INTERVAL_SECONDS = 0.2;
    /** Jepsen's timeout of a poll, which Maelstrom's client ignores. */
    private static final long POLL_MILLIS = 1000;

    static Generator of(Seed seed) {
        return new FinalPolls(seed, new TreeMap<>(), new TreeMap<>());
    }

    @Override
    public Step next(Context context) {
        SortedMap<Long, Long> targets = KafkaOp.highest(highest, recent);
        Generator polls = Generators.eachThread(seed, thread -> new CatchUp(targets, polls(targets.keySet(), thread)));
        return Generators.timeLimit(TIME_LIMIT_SECONDS, polls).next(context);
    }

    private Generator polls(Set<Long> keys, int thread) {
        return Generators.sequence(List.of(
                Generators.once(KafkaOp.crash()),
                Generators.once(KafkaOp.assign(keys).with(LocalOps.SEEK_TO_BEGINNING.name(), true)),
                Generators.stagger(
                        seed.fork("poll " + thread),
                        POLL_INTERVAL_SECONDS,
                        Generators.repeat(KafkaOp.poll().with("poll-ms", POLL_MILLIS)))));
    }

    @Override
    public Generator update(Context context, Op op) {
        SortedMap<Long, Long> met = KafkaOp.highest(KafkaOp.highestSent(op), KafkaOp.highestPolled(op));
        if (met.isEmpty()) {
            return this;
        }
        SortedMap<Long, Long> more = KafkaOp.highest(recent, met);
        return more.size() <= FEW
                ? new FinalPolls(seed, highest, more)
                : new FinalPolls(seed, KafkaOp.highest(highest, more), new TreeMap<>());
    }

    /** The ops of one client, until it has seen all missing offsets. */
    private record CatchUp(SortedMap<Long, Long> missing, Generator ops) implements Generator {
        @Override
        public Step next(Context context) {
            return missing.isEmpty() ? Step.exhausted() : ops.next(context).then(rest -> new CatchUp(missing, rest));
        }

        @Override
        public Generator update(Context context, Op op) {
            SortedMap<Long, Long> polled = KafkaOp.highestPolled(op);
            if (polled.isEmpty()) {
                return this;
            }
            SortedMap<Long, Long> still = new TreeMap<>(missing);
            polled.forEach((key, offset) -> {
                if (still.getOrDefault(key, KafkaOp.NONE) <= offset) {
                    still.remove(key);
                }
            });
            return new CatchUp(still, ops);
        }
    }
}
