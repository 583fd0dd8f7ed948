package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.PointCoverage.FaultAtPoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Decides whether the fault of an episode takes the point that a node has reached, or waits for a better one. Each
 * {@link NodePhase} has its own rule, because points come back in usual work, but not in a recovery.
 *
 * <p>A rule serves one wait, and is asked once for each <em>candidate</em>, in the order of the visits. Its <em>rivals</em> are
 * the points that the test has seen so far, and that the same wait could take.
 */
final class SelectionRules {
    /** A point is expected again if it has come within a part of the longest wait, from a 4th to a 32nd. */
    private static final int MIN_MEMORY_SHIFT = 2;

    private static final int MAX_MEMORY_SHIFT = 5;

    /** So many points can be skipped in a recovery that the test has not shown yet. */
    private static final int SKIPS_IN_NEW_RECOVERY = 10;

    private static final int SKIPS_IN_FIRST_USE = 32;

    /** A point with less than this weight is left out of some waits. After a restart, it would often have no rival. */
    private static final double MINOR_WEIGHT = 0.5;

    private final PointCoverage coverage;
    private final LongSupplier nowNanos;
    private final RandomGenerator random;

    /** How many waits for a rare point have begun since a fault last got one. */
    private int vainWaits;

    SelectionRules(PointCoverage coverage, LongSupplier nowNanos, RandomGenerator random) {
        this.coverage = coverage;
        this.nowNanos = nowNanos;
        this.random = random;
    }

    /** Returns the rule for a wait that begins now. */
    Predicate<FaultAtPoint> draw(Fault fault, List<String> nodes, NodePhase phase, long maxWaitNanos) {
        double minWeight = random.nextDouble(MINOR_WEIGHT);
        Predicate<FaultAtPoint> isEligible = each -> each.fault == fault && each.weight() > minWeight;
        Supplier<Stream<FaultAtPoint>> rivals = () -> coverage.candidates()
                .filter(isEligible)
                .filter(each -> each.phase == phase || phase == NodePhase.RECOVERY && each.isOfStatement);
        return isEligible.and(
                switch (phase) {
                    case WORK -> inWork(rivals, nodes, maxWaitNanos);
                    case FIRST_USE -> inFirstUse();
                    case RECOVERY -> inRecovery(rivals);
                    case CATCH_UP -> this::isNextStepOfCatchUp;
                });
    }

    /**
     * Accepts a candidate unless a rival of a lower rank is likely to come soon. A <em>patient</em> wait at first accepts only
     * rare points and untried occasional ones, which lets a process live until it compacts its files or takes a snapshot.
     */
    private Predicate<FaultAtPoint> inWork(
            Supplier<Stream<FaultAtPoint>> rivals, List<String> nodes, long maxWaitNanos) {
        long memoryNanos = maxWaitNanos >> random.nextInt(MIN_MEMORY_SHIFT, MAX_MEMORY_SHIFT + 1);
        boolean isPatient = drawPatience(
                rivals.get().filter(rival -> rival.injections() == 0).toList());
        long patientUntilNanos = nowNanos.getAsLong() + (isPatient ? maxWaitNanos - memoryNanos : 0);
        return candidate -> {
            double rank = candidate.rank();
            boolean expectsBetter = rivals.get()
                    .filter(rival -> rival.rank() < rank)
                    .anyMatch(rival -> wasVisitedWithin(memoryNanos, rival, nodes) || candidate.wasFollowedBy(rival));
            if (expectsBetter) {
                return false;
            }
            if (coverage.isRare(candidate)) {
                return acceptsRare(candidate);
            }
            return nowNanos.getAsLong() >= patientUntilNanos
                    || candidate.injections() == 0 && coverage.isOccasional(candidate);
        };
    }

    private boolean wasVisitedWithin(long nanos, FaultAtPoint point, List<String> nodes) {
        long sinceNanos = nowNanos.getAsLong() - nanos;
        return nodes.stream().anyMatch(node -> point.lastNanos.getOrDefault(node, Long.MIN_VALUE) >= sinceNanos);
    }

    /** Mostly skips a point that has been tried, or the first points of rare work would hide its later ones. */
    private boolean acceptsRare(FaultAtPoint candidate) {
        boolean accepts = oneIn(1 + 2 * candidate.injections());
        if (accepts) {
            vainWaits = 0;
        }
        return accepts;
    }

    /** Draws whether a wait is patient. That is likely while a rare point is untried, and wears off if no such point comes. */
    private boolean drawPatience(List<FaultAtPoint> untried) {
        Tuning chance = Tuning.PATIENCE_WITH_UNTRIED_POINTS;
        if (untried.isEmpty()) {
            chance = Tuning.PATIENCE_WITHOUT_UNTRIED_POINTS;
        } else if (untried.stream().anyMatch(coverage::isRare)) {
            chance = Tuning.PATIENCE_FOR_UNTRIED_RARE_POINT;
        }
        boolean isPatient = random.nextDouble() * (1 + vainWaits) < chance.value();
        if (isPatient) {
            vainWaits++;
        }
        return isPatient;
    }

    /** Each test has one chance, so this accepts a random candidate, and mostly one that no earlier test has tried. */
    private Predicate<FaultAtPoint> inFirstUse() {
        int skips = drawSkips(SKIPS_IN_FIRST_USE);
        int[] passed = {0};
        return candidate -> oneIn(1 + 2 * candidate.injections()) && ++passed[0] > skips;
    }

    /** Accepts a random one of the less tried half of the points, so that faults also reach the end of a recovery. */
    private Predicate<FaultAtPoint> inRecovery(Supplier<Stream<FaultAtPoint>> rivals) {
        int skips = drawSkips(Math.max(SKIPS_IN_NEW_RECOVERY, (int) rivals.get().count() / 2));
        Set<FaultAtPoint> passed = new LinkedHashSet<>();
        return candidate -> {
            double rank = candidate.rank();
            long better = rivals.get().filter(rival -> rival.rank() < rank).count();
            if (2 * better > rivals.get().count() || !passed.add(candidate)) {
                return false;
            }
            return passed.size() > skips && (coverage.isRare(candidate) || oneIn(1 + candidate.injections()));
        };
    }

    /** A catch-up that completes does not come again, so the crashes follow its changes of files in their order. */
    private boolean isNextStepOfCatchUp(FaultAtPoint candidate) {
        return candidate.phase == NodePhase.CATCH_UP
                && candidate.isFirstCallOnFile
                && !candidate.wasTriedInTest()
                && oneIn(1 + candidate.injections());
    }

    /** Draws how many candidates to skip. Small numbers are more likely, since there may be few points. */
    private int drawSkips(int bound) {
        return random.nextInt(1 + random.nextInt(bound));
    }

    private boolean oneIn(long times) {
        return random.nextLong(times) == 0;
    }
}
