package dev.glomers.bench.nemesis.episode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.Fault;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class AftermathTest {
    private static AfterFault likeliest(Fault fault, DuringFault during, boolean hasReplicas, boolean isTorn) {
        return Collections.max(
                List.of(AfterFault.values()),
                Comparator.comparingInt(new Aftermath(fault, during, hasReplicas, isTorn)::weightOf));
    }

    @Test
    void aSingleNodeMostlyGetsASecondCrashOnlyIfItsFilesMayBeDamaged() {
        assertEquals(AfterFault.ONLY_READS, likeliest(Fault.POWER_FAILURE, DuringFault.BRIEF, false, false));
        assertEquals(AfterFault.CRASH_BEFORE_WRITE, likeliest(Fault.POWER_FAILURE, DuringFault.BRIEF, false, true));
        assertEquals(AfterFault.CRASH_BEFORE_WRITE, likeliest(Fault.DISK_ERROR, DuringFault.WORK, false, false));
    }

    @Test
    void aReplicaIsMostlyKeptFromItsRepair() {
        assertEquals(AfterFault.ISOLATION, likeliest(Fault.POWER_FAILURE, DuringFault.BRIEF, true, true));
        assertEquals(AfterFault.CRASH_IN_RECOVERY, likeliest(Fault.PARTITION, DuringFault.PEERS_RESTART, true, false));
    }
}
