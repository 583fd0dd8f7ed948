package dev.glomers.bench.simulation;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.TestResult;
import java.util.stream.LongStream;

/**
 * Marks the runs of a test with many seeds. With few nodes, the nemesis of some seeds happens to hit no node. A single
 * such run is unknown. In a series, as in a hunt, it passes with a warning, since other seeds test the fault.
 */
public final class SeedSeries implements AutoCloseable {
    private static final InheritableThreadLocal<Boolean> IS_OPEN = new InheritableThreadLocal<>();

    private final boolean wasOpen = isOpen();

    /** Until it is closed, the simulations of this thread belong to a series. */
    public SeedSeries() {
        IS_OPEN.set(true);
    }

    private static boolean isOpen() {
        return Boolean.TRUE.equals(IS_OPEN.get());
    }

    /** The result of a run of this thread, without the faults that missed only because of its seed in a series. */
    static TestResult excuse(TestPlan plan, TestResult result) {
        if (!isOpen() || result.isValid() || !result.hasFoundNothing()) {
            return result;
        }
        int nodes = plan.nodes().size();
        boolean isChance = new FaultEffects(result.historyOrEmpty())
                        .missed(plan.faults().labels(), nodes).stream().allMatch(FaultEffects.Missed::isChance)
                && FaultSeeds.first(nodes, plan::value, LongStream.iterate(1, seed -> seed + 1))
                        .isPresent();
        return isChance ? result.withoutObserved() : result;
    }

    @Override
    public void close() {
        IS_OPEN.set(wasOpen);
    }
}
