package dev.glomers.bench.nemesis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the {@link PointLedger} of a running test, and says how well each pair of a point and a fault has been tried. */
final class PointTally {
    /** More points of one group than these most likely differ only in ids that look like words. */
    private static final int MAX_PAIRS_IN_GROUP = 64;

    /** So many strikes at similar points count as one at the point itself. A large group cannot take all faults. */
    private static final double GROUP_STRIKES_PER_STRIKE = 8;

    /** A point that comes this many times as often as another gets about half as many strikes. */
    private static final double FREQUENCY_FOR_HALF = 32;

    /** What a node does only in a recovery, such as installing a snapshot, is its least tested code. */
    private static final double WEIGHT_BEYOND_WORK = 2;

    private static final int LAST_RANGE = 64;

    private record Key(String name, Fault fault) {}

    private static final class Group {
        final String name;
        long strikes;
        int size;

        Group(String name, long strikes) {
            this.name = name;
            this.strikes = strikes;
        }
    }

    /** A point and a fault that fits it. */
    static final class Pair {
        final Fault fault;
        final Strikes.Phase phase;

        /** When each node has last been there. */
        final Map<String, Long> lastNanos = new TreeMap<>();

        private final Group group;
        private final long earlierStrikes;
        private double weight;
        private long seen;
        private long struck;

        private Pair(Fault fault, Strikes.Phase phase, Group group, long earlierStrikes) {
            this.fault = fault;
            this.phase = phase;
            this.group = group;
            this.earlierStrikes = earlierStrikes;
        }

        long seen() {
            return seen;
        }

        /** In this test and in earlier ones. */
        long strikes() {
            return earlierStrikes + struck;
        }

        /** The round in which the next strike is due. A rare point comes first, since its chance may not return. */
        double round() {
            double frequency =
                    1 + StrictMath.log((double) Long.highestOneBit(seen)) / StrictMath.log(FREQUENCY_FOR_HALF);
            return (1 + strikes() + group.strikes / GROUP_STRIKES_PER_STRIKE) * frequency / weight;
        }

        void strike() {
            struck++;
            group.strikes++;
        }
    }

    private final StrikeCounts earlier;
    private final Map<Key, Pair> pairs = new LinkedHashMap<>();
    private final Map<Key, Group> groups = new LinkedHashMap<>();

    PointTally(StrikeCounts earlier) {
        this.earlier = earlier;
    }

    /**
     * Counts a visit, and returns its pairs with those of these faults that fit it.
     *
     * @param role the node's role, which may be narrower than that of the point
     */
    List<Pair> see(Visit visit, String role, Strikes.Phase phase, List<Fault> faults, long nowNanos) {
        Point point = visit.point();
        String group = role + phase.words + " " + point.kind().verb();
        String name = group + " " + point.shape() + position(point.occurrence());
        String inWork = role + name.substring(role.length() + phase.words.length());
        List<Pair> fitting = new ArrayList<>();
        for (Fault fault : faults) {
            double weight = PointWeights.of(visit, fault);
            if (weight > PointWeights.UNFIT) {
                Pair pair = pair(new Key(name, fault), group, phase);
                pair.weight = pairs.containsKey(new Key(inWork, fault)) ? weight : weight * WEIGHT_BEYOND_WORK;
                // One update counts once, however many of its calls share the point.
                pair.seen += pair.seen == 0 || point.occurrence() == firstOfRange(point.occurrence()) ? 1 : 0;
                pair.lastNanos.put(visit.node(), nowNanos);
                fitting.add(pair);
            }
        }
        return fitting;
    }

    private Pair pair(Key key, String groupName, Strikes.Phase phase) {
        Pair known = pairs.get(key);
        if (known != null) {
            return known;
        }
        Group group = groups.computeIfAbsent(
                new Key(groupName, key.fault), first -> new Group(groupName, earlier.count(groupName, key.fault)));
        Key bounded = group.size < MAX_PAIRS_IN_GROUP ? key : new Key(groupName + " something else", key.fault);
        return pairs.computeIfAbsent(bounded, first -> {
            group.size++;
            return new Pair(key.fault, phase, group, earlier.count(first.name, key.fault));
        });
    }

    /** The first of the equal calls that share a point with this one: 1, 2, 3, 4, 5, 17 or 65. */
    static int firstOfRange(int occurrence) {
        int first = occurrence;
        for (int end = PointWeights.EXACT_OCCURRENCES; end < occurrence && end <= LAST_RANGE; end *= 4) {
            first = end + 1;
        }
        return first;
    }

    private static String position(int occurrence) {
        if (occurrence <= PointWeights.EXACT_OCCURRENCES) {
            return occurrence == 1 ? "" : " #" + occurrence;
        }
        return " #" + firstOfRange(occurrence) + " or later";
    }

    Stream<Pair> pairs() {
        return pairs.values().stream();
    }

    PointLedger ledger() {
        List<PointLedger.Entry> entries = new ArrayList<>();
        pairs.forEach((key, pair) ->
                entries.add(new PointLedger.Entry(key.name, pair.group.name, key.fault, pair.seen, pair.struck)));
        return new PointLedger(entries);
    }
}
