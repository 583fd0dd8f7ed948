package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckUse;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.stored.StoredResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The verdicts, explanations and kinds of failures that the checks of users' workloads give. */
final class GuaranteesTest {
    /** Values as a client sends them, and as a correct service may return them. */
    private static final List<List<String>> JSON_VALUES = List.of(
            List.of("nil", "nil"),
            List.of("false", "false"),
            List.of("1.0", "1"),
            List.of("2", "2.0"),
            List.of("0.25", "0.25"),
            List.of("1.0E21", "1000000000000000000000N"),
            List.of("\"\"", "\"\""),
            List.of("\"text\"", "\"text\""),
            List.of("[]", "[]"),
            List.of("[1.0 \"a\" nil]", "[1 \"a\" nil]"),
            List.of("{}", "{}"),
            List.of("{:b {:c 1} :a [2]}", "{\"a\" [2] \"b\" {\"c\" 1.0}}"));

    /**
     * Histories of correct services, in which SENT and GOT stand for a value. Each also has the value 7, to mix types.
     */
    private static final String CORRECT = """
            queue | 0 enqueue SENT; 0 enqueue 7; 1 dequeue => GOT; 1 dequeue => 7
            total-queue | 0 enqueue SENT; 0 enqueue 7; 1 dequeue => GOT; 1 drain! => [7]; 2 drain! => nil
            {queue-once: {in-order: true}} | 0 enqueue SENT; 0 enqueue 7; 1 dequeue => GOT; 1 drain! => [7]; 2 drain! => {}
            set | 1 read => nil; 0 add SENT; 0 add 7; 1 read! => [7 GOT]
            set-full | 1 read => {}; 0 add SENT; 0 add 7; 1 read! => [7 GOT]
            broadcast | 1 read => nil; 0 broadcast SENT; 0 broadcast 7; 1 read! => [7 GOT]
            set-with-removal | 1 read => nil; 0 add SENT; 0 add 7; 0 remove 7; 1 read! => [GOT]
            append-only | 1 read => nil; 0 append SENT; 0 append 7; 1 read! => [GOT 7]
            causal-reverse | 1 read => nil; 0 write SENT; 0 write 7; 1 read => [7 GOT]
            convergence | 1 read => nil; 0 write 7; 1 read => 7; 0 write SENT; 1 read! => GOT
            {convergence: {max-staleness-ms: 0}} | 0 write ["k" 7]; 1 read => {"k" 7}; 0 write ["k" SENT]; 1 read! => {"k" GOT}
            once | 0 request SENT; 0 request 7; 1 effects! => [GOT 7]
            idempotent | 0 twice 8 => [SENT GOT]; 0 twice 9 => [7 7]
            unique-ids | 0 generate 8 => GOT; 0 generate 9 => 7
            echo | 0 echo SENT => {:echo GOT}
            leader | 0 leader => {:leader SENT :term 1}; 0 leader => {:leader GOT :term 1}; 0 leader => {:leader 7 :term 2}
            owner | 0 acquire ["seat" [SENT]]; 1 list => {"seat" [GOT] "other" nil}; 0 acquire ["other" 7]; 1 acquire ["other" 8] fail
            {linearizable: cas-register} | 1 read => nil; 0 write SENT; 1 read => GOT; 0 cas [SENT 7]; 1 read => 7
            keyed lin-kv | 0 write [1 7]; 1 read [1 nil] => [1 7]; 0 write [1 SENT]; 1 read [1 nil] => [1 GOT]
            {linearizable: set} | 1 read => nil; 0 add SENT; 0 add 7; 1 read => [7 GOT]
            {linearizable: list} | 1 read => nil; 0 append SENT; 0 append 7; 1 read => [GOT 7]
            {linearizable: fifo-queue} | 0 enqueue SENT; 0 enqueue 7; 1 dequeue => GOT; 1 dequeue => 7
            {linearizable: stack} | 0 push SENT; 0 push 7; 1 pop => 7; 1 pop => GOT
            keyed {linearizable: map} | 0 put [1 7]; 1 get [1 nil] => [1 7]; 0 put [1 SENT]; 1 get [1 nil] => [1 GOT]
            list-append | 0 txn [["append" 1 [SENT]] ["append" 1 7]]; 1 txn [["r" 1 nil]] => [["r" 1 [[GOT] 7]]]
            rw-register | 0 txn [["w" 1 [SENT]] ["w" 2 7]]; 1 txn [["r" 1 nil] ["r" 2 nil]] => [["r" 1 [GOT]] ["r" 2 7]]
            """;

    @TempDir
    private Path directory = Path.of("");

    static List<Arguments> cases() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/verdicts/checks.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        List<Arguments> cases = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 3) {
            cases.add(Arguments.of(lines.get(i), lines.get(i + 1), lines.get(i + 2)));
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("cases")
    void aHistoryHasItsVerdictAndItsExplanation(String check, String ops, String expected) throws IOException {
        Verdict verdict = new DefinedCheck(directory, check, ops).verdict();

        String kind =
                FailureKind.of(Verdict.compose(Map.of("workload", verdict))).toString();
        assertEquals(
                kind,
                FailureKind.of(StoredResults.verdict(
                                Verdict.compose(Map.of("workload", verdict)).toEdn(), new History(List.of())))
                        .toString(),
                "in results.edn");
        for (Anomaly anomaly : verdict.anomalies()) {

            assertFalse(anomaly.ops().isEmpty(), anomaly::toString);
        }
        String name = kind.isEmpty() ? verdict.validity().name().toLowerCase(Locale.ROOT) : kind;
        String explanation = Explained.of(verdict.results()).orElse("");
        String found = name + ": " + explanation;
        assertTrue(found.startsWith(expected.contains(":") ? expected : expected + ":"), found);
        assertEquals(verdict.validity() == Validity.VALID, explanation.isEmpty(), found);
    }

    static Stream<String> correctHistories() {
        return CORRECT.lines();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("correctHistories")
    void aCorrectServiceIsValidWithValuesOfEveryJsonType(String line) throws IOException {
        String[] parts = line.split(" \\| ", -1);
        for (List<String> value : JSON_VALUES) {
            String ops = parts[1].replace("SENT", value.get(0)).replace("GOT", value.get(1));
            Verdict verdict = new DefinedCheck(directory, parts[0], ops).verdict();
            assertEquals(Validity.VALID, verdict.validity(), () -> ops + "\n" + verdict.explain());
        }
    }

    /** A shrunk scenario has only the ops that showed a bug. After the fix, it must be valid. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bank                          | 0 read => {\"a\" 50 \"b\" 50}",
                "{linearizable: register}      | 0 read => nil",
                "keyed pn-counter              | 0 add [1 2]; 0 read [1 nil] => [1 2]",
                "{lock: {acquire: take}}       | 0 take",
                "[counter, {set: {read: all}}] | 0 read => 0; 0 all => []"
            })
    void aScenarioNeedsNoEvidence(String check, String ops) throws IOException {
        DefinedCheck judged = new DefinedCheck(directory, check, ops);
        assertEquals(Validity.UNKNOWN, judged.verdict().validity());
        assertEquals(Validity.VALID, judged.verdictOfScenario().validity());
    }

    @Test
    void aScenarioCanBeInvalid() throws IOException {
        DefinedCheck judged = new DefinedCheck(directory, "convergence", "0 write 1; 0 write 2; 1 read! => 1");
        assertEquals(Validity.INVALID, judged.verdictOfScenario().validity());
    }

    @Test
    void eachWorkloadOfMaelstromIsACheck() {
        WorkloadOptions options = WorkloadOptions.forChecker(List.of("serializable"), false);
        for (String workload : Workloads.names()) {
            Checker checker = new CheckUse(
                            CheckDefinition.named(workload).orElseThrow(), Map.of(), options, false, true, true)
                    .guarantee();
            assertEquals(Validity.UNKNOWN, checker.check(new History(List.of())).validity(), workload);
        }
    }
}
