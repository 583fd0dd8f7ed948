package dev.glomers.bench.nemesis.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Visit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointCoverageTest {
    private static PointCoverage.FaultAtPoint see(PointCoverage coverage, Point.Kind kind, String file) {
        Visit visit = new Visit("n0", new Point("db", kind, file, 1), Optional.empty(), false, 0, false, Visit.AT_ONCE);
        return coverage.see(visit, "db", NodePhase.WORK, List.of(Fault.KILL), 0).get(0);
    }

    @Test
    void aLaterTestPrefersAnUntriedPointAndAboveAllAnUntriedKind() {
        PointCoverage first = new PointCoverage(InjectionCounts.NONE);
        see(first, Point.Kind.WRITE, "a").countInjection();

        PointCoverage later = new PointCoverage(
                InjectionCounts.parse(first.ledger().injections().text()).orElseThrow());
        double tried = see(later, Point.Kind.WRITE, "a").rank();
        double similar = see(later, Point.Kind.WRITE, "b").rank();
        double other = see(later, Point.Kind.RENAME, "b").rank();

        assertTrue(other < similar && similar < tried);
        assertEquals(
                new PointLedger.Entry("db writes a", "db writes", Fault.KILL, 2, 1),
                first.ledger().plus(later.ledger()).entries().get(1));
    }

    @Test
    void aRarePointComesBeforeAFrequentOne() {
        PointCoverage coverage = new PointCoverage(InjectionCounts.NONE);
        IntStream.range(0, 50).forEach(each -> see(coverage, Point.Kind.WRITE, "log"));

        assertTrue(see(coverage, Point.Kind.WRITE, "snapshot").rank()
                < see(coverage, Point.Kind.WRITE, "log").rank());
    }

    @Test
    void namesWithUnrecognizedIdsDoNotFillTheLedger() {
        PointCoverage coverage = new PointCoverage(InjectionCounts.NONE);
        IntStream.range(0, 1000).forEach(id -> see(coverage, Point.Kind.CREATE, "file" + id));

        assertTrue(coverage.ledger().entries().size() < 100);
    }

    @Test
    void malformedCountsAreRefused() {
        assertEquals(Optional.empty(), InjectionCounts.parse("abcd1ab"));
    }
}
