package dev.glomers.bench.nemesis.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Point.Kind;
import dev.glomers.bench.nemesis.point.Visit;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** These tests compare weights with each other, so that the search can be tuned without changing them. */
class PointWeightsTest {
    private static Point point(Kind kind) {
        return new Point("db", kind, "wal", 1);
    }

    private static Visit at(Point point) {
        return new Visit("n0", point, Optional.empty(), false, 0, false, 0);
    }

    private static Visit atMinor(Point point) {
        return new Visit("n0", point, Optional.empty(), false, 0, true, 0);
    }

    private static Set<Fault> fitting(Visit visit) {
        return Stream.of(Fault.values())
                .filter(fault -> PointWeights.of(visit, fault) > PointWeights.UNFIT)
                .collect(Collectors.toSet());
    }

    private static void assertPrefers(Fault fault, Visit better, Visit worse) {
        assertTrue(PointWeights.of(better, fault) > PointWeights.of(worse, fault), better + " against " + worse);
    }

    @Test
    void aChangeOfAFileGetsOnlyTheFaultsThatCanAffectIt() {
        assertEquals(Set.of(Fault.KILL, Fault.DISK_ERROR, Fault.DISK_FULL), fitting(at(point(Kind.WRITE))));
        assertEquals(Set.of(Fault.KILL, Fault.DISK_ERROR, Fault.DISK_SLOW), fitting(at(point(Kind.SYNC))));
        assertEquals(Set.of(Fault.POWER_FAILURE), fitting(at(point(Kind.IN_SYNC))));
        assertEquals(Set.of(Fault.KILL, Fault.POWER_FAILURE), fitting(at(point(Kind.RENAME))));
    }

    @Test
    void onlyAKillFitsAFileOutsideTheStorage() {
        assertEquals(Set.of(Fault.KILL), fitting(at(new Point("db", Kind.WRITE, ".../cache", 1))));
    }

    @Test
    void aDiagnosticLogGetsFewFaultsAndOnlyAtItsFirstWrite() {
        assertPrefers(Fault.KILL, at(point(Kind.WRITE)), atMinor(point(Kind.WRITE)));
        assertEquals(Set.of(), fitting(atMinor(point(Kind.WRITE).withOccurrence(2))));
    }

    @Test
    void aKillPrefersTheMiddleOfAnUpdate() {
        Visit afterDelete = new Visit("n0", point(Kind.CREATE), Optional.of(point(Kind.DELETE)), false, 0, false, 0);

        assertPrefers(Fault.KILL, afterDelete, at(point(Kind.CREATE)));
        assertPrefers(Fault.KILL, at(point(Kind.WRITE).withOccurrence(2)), at(point(Kind.WRITE)));
    }

    @Test
    void aDiskErrorPrefersASyncAndAPowerFailureAnAnswer() {
        assertPrefers(Fault.DISK_ERROR, at(point(Kind.SYNC)), at(point(Kind.WRITE)));
        assertPrefers(Fault.POWER_FAILURE, at(point(Kind.ANSWER)), at(point(Kind.REQUEST)));
    }

    @Test
    void aQueryGetsFewerKillsThanAnUpdateButAsManyPauses() {
        Visit update = at(point(Kind.REQUEST));
        Visit query = atMinor(point(Kind.REQUEST));

        assertPrefers(Fault.KILL, update, query);
        assertEquals(PointWeights.of(update, Fault.PAUSE), PointWeights.of(query, Fault.PAUSE));
    }
}
