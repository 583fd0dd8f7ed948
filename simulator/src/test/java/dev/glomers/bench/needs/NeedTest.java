package dev.glomers.bench.needs;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

final class NeedTest {
    @Test
    void aTestRunsIfTheMachineHasWhatItNeeds() {
        assertDoesNotThrow(() -> needs(Need.program("sh"), Need.program("/bin/sh"), Need.program("/bin")));
    }

    @Test
    void theReasonForASkipNamesEachMissingThingOnceWithItsPackage() {
        Need absent = Need.program("no-such-program");

        TestAbortedException skip = assertThrows(
                TestAbortedException.class,
                () -> needs(absent, Need.program("sh"), Need.program("/nowhere/go"), absent));

        assertEquals("""
                no-such-program is missing. On Debian or Ubuntu, run: apt-get install no-such-program
                go is missing. On Debian or Ubuntu, run: apt-get install golang-go""", skip.getMessage());
    }
}
