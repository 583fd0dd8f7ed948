package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointTallyTest {
    private static PointTally.Pair see(PointTally tally, Point.Kind kind, String file) {
        Visit visit = new Visit("n0", new Point("db", kind, file, 1), Optional.empty(), false, 0, false, Visit.AT_ONCE);
        return tally.see(visit, "db", Strikes.Phase.WORK, List.of(Fault.KILL), 0)
                .get(0);
    }

    @Test
    void aLaterTestPrefersAnUntriedPointAndAboveAllAnUntriedKind() {
        PointTally first = new PointTally(StrikeCounts.NONE);
        see(first, Point.Kind.WRITE, "a").strike();

        PointTally later = new PointTally(
                StrikeCounts.parse(first.ledger().strikes().text()).orElseThrow());
        double tried = see(later, Point.Kind.WRITE, "a").round();
        double similar = see(later, Point.Kind.WRITE, "b").round();
        double other = see(later, Point.Kind.RENAME, "b").round();

        assertTrue(other < similar && similar < tried);
        assertEquals(
                new PointLedger.Entry("db writes a", "db writes", Fault.KILL, 2, 1),
                first.ledger().plus(later.ledger()).entries().get(1));
    }

    @Test
    void aRarePointComesBeforeAFrequentOne() {
        PointTally tally = new PointTally(StrikeCounts.NONE);
        IntStream.range(0, 50).forEach(each -> see(tally, Point.Kind.WRITE, "log"));

        assertTrue(see(tally, Point.Kind.WRITE, "snapshot").round()
                < see(tally, Point.Kind.WRITE, "log").round());
    }

    @Test
    void namesWithUnrecognizedIdsDoNotFillTheLedger() {
        PointTally tally = new PointTally(StrikeCounts.NONE);
        IntStream.range(0, 1000).forEach(id -> see(tally, Point.Kind.CREATE, "file" + id));

        assertTrue(tally.ledger().entries().size() < 100);
    }

    @Test
    void malformedCountsAreRefused() {
        assertEquals(Optional.empty(), StrikeCounts.parse("abcd1ab"));
    }
}
