package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Visit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Keeps the {@link PointLedger} of a running test, and says how well each candidate, a fault at a point, has been tried. */
public final class PointCoverage {
    /** More points of one group than these most likely differ only in ids that look like words. */
    private static final int MAX_CANDIDATES_IN_GROUP = 64;

    /** So many injections at similar points count as one at the point itself. A large group cannot take all faults. */
    private static final double GROUP_INJECTIONS_PER_OWN = 8;

    /** A point that comes this many times as often as another gets about half as many injections. */
    private static final double FREQUENCY_FOR_HALF = 32;

    /** A point is rare if another one of its role has come this many times as often. */
    private static final int RARITY = 12;

    /** The same for an occasional point, such as one of a checkpoint that clients request. */
    private static final int OCCASIONAL_RARITY = 3;

    /** Breaks ties: a candidate's rank rises by a random multiple of this. */
    private static final double LOT_DELAY = 0.01;

    private static final int LOTS = 4;

    /** Equal calls up to this one are points of their own. Later ones share a point up to the next power of four. */
    private static final int EXACT_OCCURRENCES = 4;

    private static final int LAST_RANGE = 64;
    private static final long SOON_NANOS = 100_000_000;

    private record Key(String name, Fault fault) {}

    private static final class Group {
        final String name;
        long injections;
        int size;

        Group(String name, long injections) {
            this.name = name;
            this.injections = injections;
        }
    }

    /** A point and a fault that fits it. */
    static final class FaultAtPoint {
        final Fault fault;
        final NodePhase phase;

        /** When each node has last been there. */
        final Map<String, Long> lastNanos = new TreeMap<>();

        private final Group group;
        private final long earlierInjections;
        private double weight;
        boolean isOfStatement;

        /** Whether it is the first call of its kind on a file in an update. */
        boolean isFirstCallOnFile;

        private String role = "";

        /** In how many updates or messages the event had come at the last visit, in any phase and position. */
        private long frequency;

        private long latestNanos;
        private long previousNanos;
        private int lot;
        private long updates;
        private long seen;
        private long injectionsInTest;

        private FaultAtPoint(Fault fault, NodePhase phase, Group group, long earlierInjections) {
            this.fault = fault;
            this.phase = phase;
            this.group = group;
            this.earlierInjections = earlierInjections;
        }

        /** Whether the other candidate has come soon after the previous visit of this one, and so is likely to come now. */
        boolean wasFollowedBy(FaultAtPoint other) {
            return seen > 1
                    && other.latestNanos >= previousNanos
                    && other.latestNanos < Math.min(latestNanos, previousNanos + SOON_NANOS);
        }

        boolean wasTriedInTest() {
            return injectionsInTest > 0;
        }

        /** In this test and in earlier ones. */
        long injections() {
            return earlierInjections + injectionsInTest;
        }

        /** The candidate with the lowest rank is due next. Each injection raises the rank.
         * A rare point comes first, since its chance may not return. */
        double rank() {
            double commonness =
                    1 + StrictMath.log((double) Long.highestOneBit(frequency)) / StrictMath.log(FREQUENCY_FOR_HALF);
            return (1 + injections() + group.injections / GROUP_INJECTIONS_PER_OWN) * commonness / weight
                    + lot * LOT_DELAY;
        }

        /** Breaks ties at the first visit. Otherwise, tests with the same ledger would all begin at the same points. */
        void drawLot(RandomGenerator random) {
            lot = seen == 1 ? random.nextInt(LOTS) : lot;
        }

        double weight() {
            return weight;
        }

        long callsPerUpdate() {
            return seen / Math.max(1, updates);
        }

        void countInjection() {
            injectionsInTest++;
            group.injections++;
        }
    }

    private final InjectionCounts earlier;
    private final Map<Key, FaultAtPoint> candidates = new LinkedHashMap<>();
    private final Map<Point, Long> frequencies = new LinkedHashMap<>();
    private final Map<String, Long> highestFrequencies = new TreeMap<>();
    private final Map<Key, Group> groups = new LinkedHashMap<>();

    public PointCoverage(InjectionCounts earlier) {
        this.earlier = Tuning.LEDGER.isOn() ? earlier : InjectionCounts.NONE;
    }

    /**
     * Counts a visit, and returns its candidates with those of these faults that fit it.
     *
     * @param role the node's role, which may be narrower than that of the point
     */
    public List<FaultAtPoint> see(Visit visit, String role, NodePhase phase, List<Fault> faults, long nowNanos) {
        Point point = visit.point();
        String group = role + phase.words + " " + point.kind().verb();
        String name = group + " " + point.shape() + position(point.occurrence())
                + visit.after().map(last -> " after it " + last.event()).orElse("");
        long frequency = frequencies.merge(point.withOccurrence(1), point.occurrence() == 1 ? 1L : 0L, Long::sum);
        highestFrequencies.merge(point.role(), frequency, Math::max);
        String inWork = role + name.substring(role.length() + phase.words.length());
        List<FaultAtPoint> fitting = new ArrayList<>();
        for (Fault fault : faults) {
            double weight = PointWeights.of(visit, fault);
            if (weight > PointWeights.UNFIT) {
                FaultAtPoint candidate = candidate(new Key(name, fault), group, phase);
                candidate.weight = candidates.containsKey(new Key(inWork, fault))
                        ? weight
                        : weight * Tuning.POINT_ONLY_IN_RECOVERY.value();
                candidate.seen++;
                candidate.isOfStatement = point.kind() == Point.Kind.REQUEST;
                candidate.isFirstCallOnFile = !point.kind().isOfMessage() && point.occurrence() == 1;
                candidate.updates += point.occurrence() == firstOfRange(point.occurrence()) ? 1 : 0;
                candidate.role = point.role();
                candidate.frequency = Math.max(1, frequency);
                candidate.previousNanos = candidate.latestNanos;
                candidate.latestNanos = nowNanos;
                candidate.lastNanos.put(visit.node(), nowNanos);
                fitting.add(candidate);
            }
        }
        return fitting;
    }

    private FaultAtPoint candidate(Key key, String groupName, NodePhase phase) {
        FaultAtPoint known = candidates.get(key);
        if (known != null) {
            return known;
        }
        Group group = groups.computeIfAbsent(
                new Key(groupName, key.fault), first -> new Group(groupName, earlier.count(groupName, key.fault)));
        Key bounded = group.size < MAX_CANDIDATES_IN_GROUP ? key : new Key(groupName + " something else", key.fault);
        return candidates.computeIfAbsent(bounded, first -> {
            group.size++;
            return new FaultAtPoint(key.fault, phase, group, earlier.count(first.name, key.fault));
        });
    }

    /** The first of the equal calls that share a point with this one: 1, 2, 3, 4, 5, 17 or 65. */
    private static int firstOfRange(int occurrence) {
        int first = occurrence;
        for (int end = EXACT_OCCURRENCES; end < occurrence && end <= LAST_RANGE; end *= 4) {
            first = end + 1;
        }
        return first;
    }

    private static String position(int occurrence) {
        if (occurrence <= EXACT_OCCURRENCES) {
            return occurrence == 1 ? "" : " #" + occurrence;
        }
        return " #" + firstOfRange(occurrence) + " or later";
    }

    boolean isRare(FaultAtPoint candidate) {
        return RARITY * candidate.frequency <= highestFrequencies.getOrDefault(candidate.role, 0L);
    }

    boolean isOccasional(FaultAtPoint candidate) {
        return OCCASIONAL_RARITY * candidate.frequency <= highestFrequencies.getOrDefault(candidate.role, 0L);
    }

    Stream<FaultAtPoint> candidates() {
        return candidates.values().stream();
    }

    public PointLedger ledger() {
        List<PointLedger.Entry> entries = new ArrayList<>();
        candidates.forEach((key, candidate) -> entries.add(new PointLedger.Entry(
                key.name, candidate.group.name, key.fault, candidate.seen, candidate.injectionsInTest)));
        return new PointLedger(entries);
    }
}
