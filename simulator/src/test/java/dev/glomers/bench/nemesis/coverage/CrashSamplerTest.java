package dev.glomers.bench.nemesis.coverage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Visit;
import dev.glomers.bench.support.Seed;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CrashSamplerTest {
    private final PointCoverage coverage = new PointCoverage(InjectionCounts.NONE);
    private final CrashSampler sampler = new CrashSampler(new Seed(1).stream());

    private boolean crashesAt(String shape) {
        Visit visit = new Visit(
                "n0", new Point("db", Point.Kind.IN_SYNC, shape, 1), Optional.empty(), false, 0, false, Visit.AT_ONCE);
        PointCoverage.FaultAtPoint point = coverage.see(visit, "db", NodePhase.WORK, List.of(Fault.POWER_FAILURE), 0)
                .get(0);
        boolean crashes = sampler.accepts(point);
        if (crashes) {
            point.countInjection();
            sampler.beginWait(Fault.POWER_FAILURE, 20);
        }
        return crashes;
    }

    @Test
    void aRareSyncGetsFarMoreThanItsShareOfCrashes() {
        int frequent = 0;
        int rare = 0;
        sampler.beginWait(Fault.POWER_FAILURE, 20);
        for (int op = 1; op <= 2000; op++) {
            frequent += crashesAt("log") ? 1 : 0;
            rare += op % 50 == 0 && crashesAt("snapshot") ? 1 : 0;
            sampler.countOp();
        }

        assertTrue(frequent > 0 && 5 * rare > frequent, rare + " and " + frequent);
    }
}
