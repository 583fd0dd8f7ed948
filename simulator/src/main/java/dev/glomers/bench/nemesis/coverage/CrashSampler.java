package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.coverage.PointCoverage.FaultAtPoint;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Spreads the faults of a crash storm over the injection points.
 *
 * <p>Faults at random times would mostly hit the most frequent point. So each visit gets the fault with a probability that is
 * inversely proportional to the frequency of its point, and that falls with each fault that the point has had. Unlike the
 * {@link SelectionRules}, this never waits for a particular point.
 */
public final class CrashSampler {
    /** Even a new point is often passed, or the first points of rare work would hide its later ones. */
    private static final double MAX_PROBABILITY = 0.5;

    private final RandomGenerator random;

    /** How often nodes have passed each point while its fault was waiting. */
    private final Map<FaultAtPoint, Long> visits = new LinkedHashMap<>();

    /** How many ops have succeeded while each fault was waiting. */
    private final Map<Fault, Long> ops = new EnumMap<>(Fault.class);

    /** The fault that waits for its point, or has waited last. */
    private Fault waiting = Fault.KILL;

    private int meanOps = 1;
    private long opsInWait;

    /** The sum of the weights of the visited points that fit the waiting fault. */
    private double totalWeight;

    public CrashSampler(RandomGenerator random) {
        this.random = random;
    }

    public void countOp() {
        ops.merge(waiting, 1L, Long::sum);
        opsInWait++;
    }

    /** Lets a fault wait for its point, which should come after about so many ops. */
    void beginWait(Fault fault, int expectedOps) {
        waiting = fault;
        meanOps = expectedOps;
        opsInWait = 0;
        totalWeight = 0;
        for (FaultAtPoint point : visits.keySet()) {
            totalWeight += point.fault == fault ? weight(point) : 0;
        }
    }

    /** Draws whether the waiting fault is injected at this visit of a point. */
    boolean accepts(FaultAtPoint point) {
        long count = visits.merge(point, 1L, Long::sum);
        if (count == 1) {
            totalWeight += weight(point);
        }
        double visitsPerWait = (double) count / (1 + ops.getOrDefault(waiting, 0L)) * meanOps;
        // Some points never come again, and their shares would otherwise lengthen each wait.
        double urgency = 1 + (double) opsInWait / meanOps;
        return random.nextDouble() < Math.min(MAX_PROBABILITY, urgency * weight(point) / totalWeight / visitsPerWait);
    }

    private static double weight(FaultAtPoint point) {
        return point.weight() / (1 + point.injections());
    }
}
