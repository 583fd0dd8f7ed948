package dev.glomers.checkers.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.HistoryNotation;
import dev.glomers.checkers.edn.EdnPath;
import dev.glomers.checkers.history.History;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinearizabilityErrorTest {
    private static LinearizabilityError wrong(String drawing) {
        History history = HistoryNotation.history(drawing);
        Map<?, ?> results = (Map<?, ?>) Objects.requireNonNull(EdnPath.at(
                LinearizableRegisterChecker.withDefaults().check(history).toEdn(), "results"));
        return new LinearizabilityError.Finder(history)
                .find(0L, EdnPath.at(results.get(0L), "linearizable"))
                .orElseThrow();
    }

    private static void assertWords(String words, String drawing) {
        assertEquals(words, wrong(drawing).words());
    }

    @Test
    void theSentenceSaysWhatCameAfterTheValueThatWasFound() {
        assertWords(
                "Process 1 read 4 at 0.0990 s, though the newer write of 5 by process 0 had been acknowledged at 0.0340 s.",
                """
                0: |-write [0 4]-|  |-write [0 5]-|
                1:                                   |-read [0 nil] => [0 5]-|       |----read [0 nil] => [0 4]----|
                """);
        assertWords(
                "Process 1 read 4 at 0.0610 s, though the newer write of 5 by process 0 had been acknowledged at 0.0340 s.",
                """
                0: |-write [0 4]-|  |-write [0 5]-|
                1:                                   |-read [0 nil] => [0 4]-|
                """);
        assertWords(
                "Process 1 changed 4 to 6 at 0.0530 s, though the newer write of 5 by process 0 had been acknowledged at 0.0340 s.",
                """
                0: |-write [0 4]-|  |-write [0 5]-|
                1:                                   |-cas [0 [4 6]]-|
                """);
    }

    @Test
    void orThatNobodyHadWrittenIt() {
        assertWords("Process 1 read 7 at 0.0430 s, though nobody had written 7 by then.", """
                0: |-write [0 4]-|                              |-write [0 7]-|
                1:                 |-read [0 nil] => [0 7]-|
                """);
    }

    @Test
    void aNumberThatComesBackAsAStringIsPointedOut() {
        assertWords(
                "Process 1 read \"4\" at 0.0450 s, though nobody had written \"4\" by then. The number 4 was written,"
                        + " but the read returned a string.",
                """
                0: |-write [0 4]-|
                1:                 |-read [0 nil] => [0 "4"]-|
                """);
    }

    @Test
    void whereNoWriteCameSurelyAfterItOthersShowThatItWasGone() {
        assertWords(
                "Process 1 changed 1 to 3 at 0.0370 s, though the cas from 1 to 2 by process 0 had been acknowledged at 0.0360 s,"
                        + " and nobody wrote 1 again.",
                """
                0: |-write [0 1]-|  |-cas [0 [1 2]]-|
                1:                   |-cas [0 [1 3]]-|
                """);
        assertWords(
                "Process 1 read 1 at 0.0720 s, though process 0 had already read 2 at 0.0440 s, and nobody wrote 1"
                        + " after that.",
                """
                0: |-write [0 1]-|  |-read [0 nil] => [0 2]-|
                1:  |-write [0 2]-|                             |-read [0 nil] => [0 1]-|
                """);
        assertWords(
                "Process 1 read 1 at 0.0470 s, though process 0 read 2 at 0.0460 s, and nobody wrote during these two ops.",
                """
                0: |-write [0 1]-|    |-read [0 nil] => [0 2]-|
                1:  |-write [0 2]-|    |-read [0 nil] => [0 1]-|
                """);
    }

    @Test
    void whereNoSingleCallTellsItSaysThatNoOrderDoes() {
        assertWords("Process 1 changed 1 to 3 at 0.0680 s, though no order of the ops until then allows that.", """
                0: |-write [0 1]-|                |-write [0 1]-|  |-cas [0 [1 2]]-|
                1:                |-write [0 3]-|                   |-cas [0 [1 3]]-|
                """);
    }

    @Test
    void anOpThatIsNotInTheHistoryIsNotExplained() {
        History history = HistoryNotation.history("0: |-write [0 1]-|");
        assertEquals(Optional.empty(), new LinearizabilityError.Finder(history).find(0L, Map.of()));
        assertEquals(Optional.empty(), new LinearizabilityError.Finder(history).find(1L, null));
    }
}
