package dev.glomers.checkers.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.HistoryNotation;
import dev.glomers.checkers.ReferenceCase;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BlamedOpsTest {
    private static List<String> found(String part, Checker checker, String... lines) {
        return found(part, checker, HistoryNotation.history(String.join("\n", lines)));
    }

    private static List<String> found(String part, Checker checker, History history) {
        Verdict verdict = Verdict.compose(Map.of(part, checker.check(history)));
        return BlamedOps.of(verdict.toEdn(), verdict.explanations(), history).stream()
                .map(blame -> blame.words() + " "
                        + blame.ops().stream().map(op -> op.index()).toList())
                .toList();
    }

    @Test
    void aLostElementNamesItsAddAndTheFirstReadWithoutIt() {
        assertEquals(
                List.of("1 was acknowledged at 0.0110 s, but is missing in what process 0 read at 0.0420 s. [5, 1]"),
                found(
                        "workload",
                        SetFullChecker.of("add"),
                        "0: |-add 1-| |-read => [1]-| |-read => []-| |-read => []-|"));
    }

    @Test
    void aStaleReadNamesTheNewerValueThatItMissed() {
        History history = HistoryNotation.history("0: |-write [0 1]-| |-write [0 2]-| |-read [0 nil] => [0 1]-|");
        Verdict verdict = Verdict.compose(
                Map.of("workload", LinearizableRegisterChecker.withDefaults().check(history)));
        List<Op> ops = history.ops();
        assertEquals(
                Optional.of(new MissingValue(0L, 2L, ops.get(3), Optional.of(ops.get(5)))),
                BlamedOps.of(verdict.toEdn(), verdict.explanations(), history)
                        .get(0)
                        .missing());
    }

    @Test
    void anOpThatIsNotLinearizableHasAReason() {
        assertEquals(
                List.of(
                        "Key 0 is not linearizable. Process 0 read 1 at 0.0590 s, though the newer write of 2 by process 0"
                                + " had been acknowledged at 0.0330 s. [5, 1, 3]"),
                found(
                        "workload",
                        LinearizableRegisterChecker.withDefaults(),
                        "0: |-write [0 1]-| |-write [0 2]-| |-read [0 nil] => [0 1]-|"));
    }

    @Test
    void duplicateIdsAndWrongAnswersNameTheirOps() {
        assertEquals(
                List.of("7 was given out 2 times: to process 0 at 0.0190 s, and to process 0 at 0.0550 s. [1, 5]"),
                found("workload", new UniqueIdsChecker(), "0: |-generate => 7-| |-generate => 8-| |-generate => 7-|"));
        assertEquals(
                List.of(
                        "Process 0 sent \"a\", and got {:echo \"b\"} back.\nFix: send the value of echo back as it came. [1]"),
                found("workload", new EchoChecker(), "0: |-echo \"a\" => {:echo \"b\"}-|"));
        assertEquals(List.of("No read succeeded. [3]"), found("stats", new StatsChecker(), "0: |-write 1-| |-read-X"));
    }

    @Test
    void anErrorInALogNamesTheOpsThatSawIt() {
        assertEquals(
                List.of("Key k: Clients were told that both message 1 and message 2 are at offset 0. [1, 3]"),
                found(
                        "workload",
                        new KafkaChecker(),
                        "0: |-send [[:send \"k\" 1]] => [[:send \"k\" [0 1]]]-|"
                                + " |-send [[:send \"k\" 2]] => [[:send \"k\" [0 2]]]-|"));
    }

    @Test
    void aWrongCounterNamesTheExpectedSum() {
        Map<Keyword, @Nullable Object> last = Map.of(Keyword.of("final?"), true);
        History history = new History(List.of(
                new Op(0, 0, OpType.INVOKE, 0, "add", 3L, Map.of()),
                new Op(1, 1_000_000, OpType.OK, 0, "add", 3L, Map.of()),
                new Op(2, 2_000_000, OpType.INVOKE, 1, "add", 1L, Map.of()),
                new Op(3, 3_000_000, OpType.INFO, 1, "add", 1L, Map.of()),
                new Op(4, 4_000_000, OpType.INVOKE, 0, "read", null, last),
                new Op(5, 5_000_000, OpType.OK, 0, "read", 7L, last)));
        assertEquals(
                List.of("Process 0 read 7 at 0.0050 s, but the additions sum to 3 to 4. [5]"),
                found("workload", new CounterChecker(), history));
    }

    @Test
    void aValidHistoryHasNoFindings() {
        assertEquals(List.of(), found("workload", new UniqueIdsChecker(), "0: |-generate => 7-| |-generate => 8-|"));
    }

    /** Results of the real Maelstrom. */
    @Test
    void maelstromsInvalidResultsHaveFindingsWithOps() throws IOException {
        List<String> silent = new ArrayList<>();
        for (ReferenceCase each : ReferenceCase.all()) {
            Map<?, ?> results = each.results();
            List<Finding> blames = BlamedOps.of(results, Map.of(), each.history());
            // A test in which nobody asked for anything has none.
            boolean isInvalid = each.history().size() > 0 && Boolean.FALSE.equals(results.get(Keyword.of("valid?")));
            if (isInvalid && blames.stream().allMatch(blame -> blame.ops().isEmpty())) {
                silent.add(each.name());
            }
        }
        assertEquals(List.of(), silent);
    }
}
