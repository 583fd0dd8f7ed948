package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class UnreadInputTest {
    private final NodeProcess.UnreadInput unreadInput = new NodeProcess.UnreadInput(100, 1000);

    /** How many bytes are waiting when the node is ended, if it reads one of so many messages. */
    private long addUntilGivenUp(int messagesPerRead) {
        for (int i = 1; i <= 100_000; i++) {
            if (unreadInput.add(1)) {
                return unreadInput.waiting();
            }
            if (i % messagesPerRead == 0) {
                unreadInput.read(1);
            }
        }
        return 0;
    }

    @Test
    void aNodeThatReadsNothingIsFoundAtTheLimit() {
        assertEquals(102, addUntilGivenUp(Integer.MAX_VALUE));
    }

    @Test
    void aSlowNodeMayUseAllTheRoom() {
        assertEquals(1001, addUntilGivenUp(20));
    }

    @Test
    void aFastNodeIsNeverEnded() {
        assertEquals(0, addUntilGivenUp(1));
    }

    @Test
    void aNodeThatStopsReadingLaterIsFound() {
        for (int i = 0; i < 300; i++) {
            assertFalse(unreadInput.add(1));
            if (i % 2 == 0) {
                unreadInput.read(1);
            }
        }
        boolean givenUp = false;
        for (int i = 0; i < 102 && !givenUp; i++) {
            givenUp = unreadInput.add(1);
        }
        assertTrue(givenUp);
    }
}
