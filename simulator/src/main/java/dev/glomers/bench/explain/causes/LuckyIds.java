package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds numeric ids that were unique only by luck: readings of a clock, and short random numbers. */
final class LuckyIds {
    private static final int MIN_IDS = 50;

    /** Among random numbers of so many bits, a million ids collide with a probability of more than a third. */
    private static final int MAX_RANDOM_BITS = 40;

    private static final List<Long> TICK_NANOS = List.of(1L, 100L, 1_000L, 1_000_000L);

    /** The digits of numbers that fit into 64 bits, by their radix. */
    private static final List<Notation> NUMBERS = List.of(
            new Notation(10, Pattern.compile("-?[0-9]{1,19}")),
            new Notation(16, Pattern.compile("\\p{XDigit}{1,15}")),
            new Notation(36, Pattern.compile("\\p{Alnum}{1,12}")));

    private final List<Id> ids;

    private record Notation(int radix, Pattern digits) {}

    private record Id(Span request, long number) {}

    LuckyIds(Scene scene) {
        List<Op> responses =
                scene.history().clientOps().filter(op -> op.isOk("generate")).toList();
        ids = NUMBERS.stream()
                .filter(form -> responses.stream()
                        .allMatch(op -> form.digits()
                                .matcher(String.valueOf(op.value()))
                                .matches()))
                .limit(1)
                .flatMap(form -> responses.stream()
                        .map(op -> new Id(
                                Span.of(op, scene),
                                new BigInteger(String.valueOf(op.value()), form.radix()).longValue())))
                .toList();
    }

    Optional<Sentences> find() {
        if (ids.size() < MIN_IDS || tellNodesApart()) {
            return Optional.empty();
        }
        if (TICK_NANOS.stream().anyMatch(this::followClock)) {
            return Optional.of(Hint.COUNT_INSTEAD_OF_CLOCK.after(
                    "The ids are readings of a clock, so two nodes that read the same time give out the same id"));
        }
        int bits = ids.stream()
                .mapToInt(id -> BigInteger.valueOf(id.number).bitLength())
                .max()
                .orElseThrow();
        return bits <= MAX_RANDOM_BITS && areScattered()
                ? Optional.of(Hint.MORE_RANDOM_BITS.after(
                        "The ids look like random numbers of only " + bits + " bits, which collide in a longer test"))
                : Optional.empty();
    }

    /** Whether the last digits or bits of an id show its node, or its remainder by the number of nodes does. */
    private boolean tellNodesApart() {
        long nodes = ids.stream().map(id -> id.request.node()).distinct().count();
        return LongStream.of(nodes, 10, 16).anyMatch(modulus -> {
            Map<Long, String> owners = new TreeMap<>();
            return ids.stream()
                    .allMatch(
                            id -> owners.computeIfAbsent(Math.floorMod(id.number, modulus), first -> id.request.node())
                                    .equals(id.request.node()));
        });
    }

    /** Whether one clock with such ticks can have shown each id during its request. */
    private boolean followClock(long tickNanos) {
        ToDoubleFunction<Id> nanos = id -> (double) (id.number - ids.get(0).number) * tickNanos;
        double minOffset = ids.stream()
                .mapToDouble(id -> nanos.applyAsDouble(id) - id.request.toNanos())
                .max()
                .orElseThrow();
        double maxOffset = ids.stream()
                .mapToDouble(id -> nanos.applyAsDouble(id) - id.request.fromNanos())
                .min()
                .orElseThrow();
        return minOffset <= maxOffset + tickNanos;
    }

    /** Whether about every second id of a node is lower than one that the node had returned just before. */
    private boolean areScattered() {
        Map<String, Id> last = new TreeMap<>();
        int falls = 0;
        for (Id id : ids) {
            Id before = last.put(id.request.node(), id);
            falls += before != null && !before.request.overlaps(id.request) && id.number < before.number ? 1 : 0;
        }
        // Ids made of a client's number and a counter also rise and fall, but lie close to each other.
        long[] sorted = ids.stream().mapToLong(Id::number).sorted().toArray();
        long gaps = IntStream.range(1, sorted.length)
                .mapToLong(i -> sorted[i] - sorted[i - 1])
                .distinct()
                .count();
        return 3 * falls > ids.size() && 2 * gaps > ids.size();
    }
}
