package dev.glomers.checkers;

import static dev.glomers.checkers.HistoryNotation.history;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatsCheckerTest {
    private static Verdict check(String drawing) {
        return new StatsChecker().check(history(drawing));
    }

    @Test
    void opsAreCountedByHowTheyEndedAndByFunctionInTheOrderOfTheirNames() {
        assertEquals(
                "{:valid? true, :count 4, :ok-count 2, :fail-count 1, :info-count 1, :by-f {"
                        + ":add {:valid? true, :count 2, :ok-count 1, :fail-count 0, :info-count 1}, "
                        + ":read {:valid? true, :count 2, :ok-count 1, :fail-count 1, :info-count 0}}}",
                Edn.write(check("""
                        0: |-read => []-|  |-add 1-|  |-read-.
                        1:   |-add 2-?
                        2:   |-read-X
                        """).toEdn()));
    }

    @Test
    void oneFunctionWithoutAnyOkOpMakesARunInvalid() {
        assertEquals(Validity.INVALID, check("0: |-add 1-|  |-read-X  |-read-?").validity());
    }

    @Test
    void kafkasCrashesNeedNeverBeOkThoughTheirOwnCountsSayInvalid() {
        Verdict verdict = check("0: |-crash-?  |-debug-topic-partitions-?");
        assertEquals(Validity.VALID, verdict.validity());
        assertEquals(
                true,
                Edn.write(verdict.toEdn())
                        .contains(":crash {:valid? false, :count 1, :ok-count 0, :fail-count 0, :info-count 1}"));
    }

    @ParameterizedTest
    @CsvSource({"timeout, UNKNOWN", "crash, INVALID"})
    void aScenarioMayLeaveANodeNoAnswerButATimeout(String error, Validity expected) {
        History history = new History(List.of(
                new Op(0, 0, OpType.INVOKE, 0, "txn", null, Map.of()),
                new Op(1, 100, OpType.INFO, 0, "txn", null, Edn.map("error", List.of(Keyword.of(error), "why")))));

        assertEquals(expected, new StatsChecker().ofScenario().check(history).validity());
        assertEquals(Validity.INVALID, new StatsChecker().check(history).validity());
    }

    /** Words such as {@code 3 kill} and {@code 5 read 6}: a read that failed. */
    private static Validity withFaults(String events) {
        SortedMap<Integer, Op> ops = new TreeMap<>();
        for (String event : events.split(", ", -1)) {
            String[] words = event.split(" ", -1);
            for (int i = 0; i < words.length; i += 2) {
                int second = Integer.parseInt(words[i]);
                boolean isClient = words.length == 3;
                OpType type = !isClient ? OpType.INFO : i == 0 ? OpType.INVOKE : OpType.FAIL;
                Op op = new Op(0, second * 1_000_000_000L, type, isClient ? 0 : Op.NEMESIS, words[1], null, Map.of());
                assertNull(ops.put(second, op), events);
            }
        }
        List<Op> all = new ArrayList<>();
        ops.values()
                .forEach(op ->
                        all.add(new Op(all.size(), op.timeNanos(), op.type(), op.process(), op.f(), null, Map.of())));
        return new StatsChecker().check(new History(all)).validity();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UNKNOWN | 1 kill, 2 read 3, 4 start, 5 read 6",
                "UNKNOWN | 1 start-partition, 30 read 31, 32 stop-partition, 33 read 34",
                "UNKNOWN | 1 pause, 2 kill, 3 start, 20 read 21",
                "INVALID | 1 read 2, 3 kill, 4 read 5",
                "INVALID | 1 read 5, 3 pause",
                "INVALID | 1 kill, 2 start, 3 read 4, 12 read 13",
                "INVALID | 1 start-partition, 2 stop-partition, 12 read 13",
                "INVALID | 1 start, 2 stop, 12 read 13"
            })
    void nothingIsProvenIfFaultsLeftClientsNoChance(Validity expected, String events) {
        assertEquals(expected, withFaults(events));
    }

    @Test
    void withoutOpsItIsValid() {
        assertEquals(
                "{:valid? true, :count 0, :ok-count 0, :fail-count 0, :info-count 0, :by-f {}}",
                Edn.write(check("").toEdn()));
    }
}
