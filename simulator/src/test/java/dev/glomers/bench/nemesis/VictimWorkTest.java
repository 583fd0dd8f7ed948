package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.HistoryFile;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four clients talk to n0 and n1. The node db has none. */
class VictimWorkTest {
    private static final ClientAssignment CLIENTS = new ClientAssignment(List.of("n0", "n1"), 4);

    /** Steps such as {@code ok 2}, an op of the process 2, or {@code killed n0}, a result of the nemesis. */
    private static TestedFaults effects(String steps) {
        StringBuilder ops = new StringBuilder();
        for (String step : steps.split(", ", -1)) {
            String[] words = step.split(" ", -1);
            ops.append(
                    words[1].matches("\\d+")
                            ? """
                              {:type :invoke, :process %2$s, :f :read}
                              {:type :%1$s, :process %2$s, :f :read}
                              """.formatted(words[0], words[1])
                            : """
                              {:type :info, :process :nemesis, :f :%1$s, :value :all}
                              {:type :info, :process :nemesis, :f :%1$s, :value {"%3$s" :%2$s}}
                              """.formatted(words[0].equals("killed") ? "kill" : "start", words[0], words[1]));
        }
        return new TestedFaults(FaultEffects.ofSchedule(HistoryFile.read(new StringReader(ops.toString()), "history")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ok 0, killed n0, started n0, ok 0                         | 1
            ok 2, killed n0, info 2, started n0, ok 6                 | 1
            ok 0, killed n0, already-running n0, ok 0                 | 1
            killed n0, started n0, ok 0                               | 0
            ok 1, killed n0, started n0, ok 0                         | 0
            ok 0, killed n0, started n0, ok 1                         | 0
            ok 0, killed n0, started n0, info 0, ok 1                 | 0
            ok 0, killed n0, fail 0, ok 1                             | 0
            ok 0, killed n0, init-failed n0, fail 0, ok 1             | 0
            ok 0, killed n0, started n0, fail 0, ok 1                 | 1
            ok 0, killed n0, started n0, fail 0                       | 0
            killed n0, started n0, ok 0, killed n0, started n0, ok 0  | 1
            ok 0, killed n0, started n0, killed n0, started n0, ok 0  | 2
            ok 0, killed db, started db, ok 1                         | 1
            ok 0, killed db, ok 1                                     | 0
            killed db, started db, ok 1                               | 0
            """)
    void aKillCountsIfItsVictimWorkedBeforeItAndAfterARestart(String steps, long tested) {
        assertEquals(tested, effects(steps).withoutIdleKills(CLIENTS).count(Fault.KILL, 3));
        assertEquals(List.of(), effects(steps).missed(List.of("kill"), 3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            killed n0, started n0, ok 0 | nemesis-warmup
            ok 0, killed n0, ok 1       | nemesis-interval
            """)
    void theReasonNamesTheOptionThatHelps(String steps, String option) {
        TestedFaults.Missed missed = effects(steps)
                .withoutIdleKills(CLIENTS)
                .missed(List.of("kill"), 3)
                .get(0);

        assertTrue(missed.isChance() && missed.why().fix().contains(option), missed::text);
    }
}
