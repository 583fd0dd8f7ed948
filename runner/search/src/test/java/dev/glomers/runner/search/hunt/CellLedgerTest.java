package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.runner.archive.InjectionFile;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CellLedgerTest {
    private final CellLedger ledger = new CellLedger();

    private static List<InjectionFile.Count> injections(long count) {
        return List.of(new InjectionFile.Count("db syncs log", "db syncs", "kill", count));
    }

    private long knownTo(int test) throws InterruptedException {
        return ledger.awaitFor(test).byHash().values().stream().findFirst().orElse(0L);
    }

    @Test
    void whatATestLearnsDoesNotDependOnTheOrderInWhichOthersEndOrAsk() throws InterruptedException {
        assertEquals(0, knownTo(1));
        for (int test : List.of(4, 2, 0, 3, 1, 1)) {
            ledger.add(test, injections(1L << test));
        }

        assertEquals(0b1, knownTo(2));
        assertEquals(0b1111, knownTo(6));
        assertEquals(0b111, knownTo(5));
        assertEquals(0b11111, knownTo(8));
    }

    @Test
    void aTestWaitsForThoseThatItLearnsFrom() {
        ledger.add(1, injections(1));
        Thread.currentThread().interrupt();

        assertThrows(InterruptedException.class, () -> ledger.awaitFor(3));
    }

    @Test
    void aPointThatWasOnlyPassedIsArchivedOnce() {
        assertEquals(injections(0), ledger.toArchive(injections(0)));
        assertEquals(List.of(), ledger.toArchive(injections(0)));
        assertEquals(injections(1), ledger.toArchive(injections(1)));
    }
}
