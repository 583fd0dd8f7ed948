package dev.glomers.bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first line names the cause, in words that need no knowledge of anomalies. */
final class VerdictTextTest {
    private static final String SHARED_OFFSET = """
            0 :invoke :send [[:send "k" 1]]
            0 :ok :send [[:send "k" [0 1]]]
            1 :invoke :send [[:send "k" 2]]
            1 :ok :send [[:send "k" [0 2]]]
            """;

    @TempDir
    private Path folder = Path.of("");

    /** @param ops a line for each: process, type, function, value, and other entries */
    private History history(String ops) throws IOException {
        StringBuilder lines = new StringBuilder();
        ops.lines().forEach(line -> {
            String[] parts = line.split(" ", 4);
            lines.append("{:time %d, :process %s, :type %s, :f %s, :value %s}%n"
                    .formatted(lines.length() * 1_000_000L, parts[0], parts[1], parts[2], parts[3]));
        });
        return HistoryFile.read(Files.writeString(folder.resolve("history.edn"), lines));
    }

    private String explained(Checker checker, int messages, String ops) throws IOException {
        History history = history(ops);
        Verdict net = Verdict.of(true, Edn.map("servers", Edn.map("msg-count", messages)));
        Verdict verdict = Verdict.compose(Map.of("workload", checker.check(history), "net", net));
        Scene scene = new Scene("", "", List.of("n0", "n1"), 1, List.of(), history);
        return String.join(" ", VerdictText.of(verdict, Optional.of(scene), List.of(), false));
    }

    @Test
    void jepsensCountOfLostElementsIsToldBesideThatOfAllFinalReads() throws IOException {
        assertEquals(
                "1 element was acknowledged and then lost: 1. Jepsen counts only those that the very last read lacks; 2 are"
                        + " missing in the final read of some node.",
                explained(SetFullChecker.ofMaelstrom("add"), 4, """
                        0 :invoke :add 1
                        0 :ok :add 1
                        1 :invoke :add 2
                        1 :ok :add 2
                        0 :invoke :read nil, :final? true
                        0 :ok :read [1]
                        1 :invoke :read nil, :final? true
                        1 :ok :read [2]
                        """));
    }

    @Test
    void anErrorInALogIsASentenceAndItsNameComesLast() throws IOException {
        assertEquals(
                "Key k: Clients were told that both message 1 and message 2 are at offset 0."
                        + " Anomalies: inconsistent-offsets, unseen.",
                explained(new KafkaChecker(), 4, SHARED_OFFSET));
    }

    @Test
    void anAnomalyOfTransactionsIsASentenceAndItsNameComesLast() throws IOException {
        String text = explained(RwRegisterChecker.of(List.of("strict-serializable")), 4, """
                0 :invoke :txn [[:w 3 4] [:w 3 5]]
                0 :ok :txn [[:w 3 4] [:w 3 5]]
                1 :invoke :txn [[:r 3 nil]]
                1 :ok :txn [[:r 3 4]]
                """);
        assertTrue(
                text.startsWith(
                        "T2 saw 4, which T1 had written to key 3, but T1 went on and wrote to it again. Anomalies: G1b"),
                text);
    }

    @Test
    void theSentenceOfACheckerComesBeforeTheCausesInTheLogs() {
        for (Verdict ofWorkload :
                List.of(Verdict.invalid("No balance changed."), Verdict.unknown("No balance changed."))) {
            Verdict verdict = Verdict.compose(Map.of("workload", ofWorkload));
            assertEquals(
                    List.of("No balance changed.", "Node n0 logged an error."),
                    VerdictText.of(verdict, Optional.empty(), List.of("Node n0 logged an error."), false));
        }
    }

    @Test
    void nodesThatNeverTalkAreTheCause() throws IOException {
        assertEquals(
                "The 2 nodes exchanged no messages through the engine, which does not see their sockets."
                        + " Key k: Clients were told that both message 1 and message 2 are at offset 0."
                        + " Anomalies: inconsistent-offsets, unseen.",
                explained(new KafkaChecker(), 0, SHARED_OFFSET));
    }

    @Test
    void theCheckerOfSetsNamesWhatIsLost() throws IOException {
        assertEquals("3 elements were acknowledged and then lost: 1, 4..5.", explained(new SetChecker(), 4, """
                0 :invoke :add 1
                0 :ok :add 1
                0 :invoke :add 4
                0 :ok :add 4
                0 :invoke :add 5
                0 :ok :add 5
                0 :invoke :read nil
                0 :ok :read []
                """));
    }

    private String duplicate(String id) throws IOException {
        return explained(new UniqueIdsChecker(), 0, """
                0 :invoke :generate nil
                0 :ok :generate %1$s
                1 :invoke :generate nil
                1 :ok :generate %1$s
                """.formatted(id));
    }

    @Test
    void roundingIsOnlySuggestedForIdsThatLookRounded() throws IOException {
        String rounded = "rounding may have made them equal";
        // As JavaScript and Go print the number, and as C does.
        assertTrue(duplicate("7130316800008389000").contains(rounded), "shortest digits");
        assertTrue(duplicate("7130316800008388608").contains(rounded), "all digits");
        assertFalse(duplicate("7130316800008389123").contains(rounded), "all 63 bits");
        assertFalse(duplicate("7").contains(rounded), "a small number");
        assertFalse(duplicate("\"n1-7\"").contains(rounded), "a text");
    }

    @Test
    void aSumThatIsTooLargeShowsTheMistake() throws IOException {
        String added = """
                0 :invoke :add 5
                0 :ok :add 5
                0 :invoke :add -3
                0 :ok :add -3
                0 :invoke :read nil
                0 :ok :read %s, :final? true
                """;
        String why = ", and all positive additions together are only ";
        assertEquals(
                "The final reads gave 8; acceptable is 2" + why + "5.",
                explained(new CounterChecker(), 4, added.formatted("8")));
        assertEquals(
                "The final reads gave 11; acceptable is 8" + why + "8.",
                explained(new CounterChecker(), 4, added.replace("-3", "3").formatted("11")));
        assertEquals(
                "The final reads gave 1; acceptable is 2.", explained(new CounterChecker(), 4, added.formatted("1")));
    }

    @Test
    void aReplyWithOtherStepsComesBeforeWhatTheCheckerMakesOfIt() throws IOException {
        String text = explained(RwRegisterChecker.of(List.of("read-committed")), 4, """
                0 :invoke :txn [[:w 3 4]]
                0 :ok :txn [[:w 3 nil]]
                1 :invoke :txn [[:w 3 5]]
                1 :ok :txn [[:w 3 nil]]
                """);
        assertTrue(
                text.startsWith("2 replies do not match the request, the first one at index 1: the request was"), text);
    }

    @Test
    void aWrongReadIsToldBeforeAnOrderThatCannotBe() throws IOException {
        String text = explained(ListAppendChecker.of(List.of("read-committed")), 4, """
                0 :invoke :txn [[:append 3 1] [:append 3 2] [:r 3 nil]]
                0 :ok :txn [[:append 3 1] [:append 3 2] [:r 3 [2]]]
                1 :invoke :txn [[:r 3 nil]]
                1 :ok :txn [[:r 3 [1 2]]]
                """);
        assertTrue(
                text.startsWith("One transaction read [2], and another [1 2], though a list only grows at its end."
                        + " Anomalies: "),
                text);
    }

    @Test
    void anErrorInsteadOfAnEchoIsNamed() throws IOException {
        assertEquals(
                "1 echo request failed: it ended with the error not-supported: \"no such type\".",
                explained(new EchoChecker(), 0, """
                0 :invoke :echo "Please echo 107"
                0 :fail :echo "Please echo 107", :error [:not-supported "no such type"]
                """));
    }
}
