package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Set;
import org.junit.jupiter.api.Test;

class RunScopeTest {
    private final RunScope.Key<Set<String>> seen = RunScope.set();

    @Test
    void aRunBeginsEmptyAndLeavesNothingEvenIfItFails() {
        seen.current().add("outer");

        assertThrows(
                IllegalStateException.class,
                () -> RunScope.run(() -> {
                    assertEquals(Set.of(), seen.current());
                    seen.current().add("inner");
                    throw new IllegalStateException();
                }));
        assertEquals(Set.of("outer"), seen.current());
    }

    @Test
    void aThreadStaysInItsRunWhileAnotherRunIsUnderWay() throws InterruptedException {
        Set<String> ofFirstRun = RunScope.call(() -> {
            Thread worker = new Thread(() -> seen.current().add("worker"));
            Set<String> ofSecondRun = RunScope.call(() -> {
                worker.start();
                worker.join();
                return seen.current();
            });
            assertEquals(Set.of(), ofSecondRun);
            return seen.current();
        });

        assertEquals(Set.of("worker"), ofFirstRun);
    }
}
