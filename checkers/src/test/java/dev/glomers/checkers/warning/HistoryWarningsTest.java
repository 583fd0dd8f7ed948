package dev.glomers.checkers.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.StringReader;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryWarningsTest {
    private static History history(String ops) {
        StringBuilder lines = new StringBuilder();
        int[] index = {0};
        ops.lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> lines.append(line.strip()
                                .replaceFirst("\\{", "{:index " + index[0] + ", :time " + index[0]++ + ", "))
                        .append('\n'));
        return HistoryFile.read(new StringReader(lines.toString()), "history");
    }

    /** The warnings that hold for any checker. */
    private static String remarks(String ops) {
        return oneLineEach(
                HistoryWarnings.of(history(ops)).stream().map(Warning::text).toList());
    }

    private static String onFinalReads(Checker checker, String ops) {
        return CheckerWarnings.onFinalReads(history(ops), checker)
                .map(Warning::text)
                .orElse("");
    }

    private static String oneLineEach(List<String> remarks) {
        return remarks.stream().map(Sentences::onOneLine).collect(Collectors.joining("\n"));
    }

    private static final Checker SET = SetFullChecker.of("add");
    private static final String ADD = """
            {:type :invoke, :process 0, :f :add, :value 1}
            {:type :ok, :process 0, :f :add, :value 1}
            """;
    private static final String READ = """
            {:type :invoke, :process 1, :f :read, :value nil%1$s}
            {:type :%2$s, :process 1, :f :read, :value %3$s%1$s}
            """;
    private static final String NO_READ =
            "No final read succeeded, so the last acknowledged values and late losses were not checked.";

    @Test
    void ofCountersAndBroadcastTheMarkedReadsAreTheFinalOnes() {
        assertEquals("", onFinalReads(new CounterChecker(), ADD + READ.formatted(", :final? true", "ok", "1")));
        assertEquals(
                NO_READ,
                onFinalReads(
                        new CounterChecker(),
                        READ.formatted("", "ok", "1") + ADD + READ.formatted(", :final? true", "info", "nil")));
    }

    @Test
    void ofASetTheReadsAfterTheLastAddAreTheFinalOnes() {
        assertEquals("", onFinalReads(SET, ADD + READ.formatted("", "ok", "[1]")));
        assertEquals(NO_READ, onFinalReads(SET, READ.formatted("", "ok", "[]") + ADD));
    }

    @Test
    void ofALogThePollsAfterTheLastSeekAreTheFinalOnes() {
        String poll = """
                {:type :invoke, :process 0, :f :poll, :value [[:poll]]}
                {:type :%s, :process 0, :f :poll, :value [[:poll {}]]}
                """;
        String seek = """
                {:type :invoke, :process 0, :f :assign, :value ["1"], :seek-to-beginning? true}
                {:type :ok, :process 0, :f :assign, :value ["1"], :seek-to-beginning? true}
                """;
        String missing = "No final poll succeeded, so the last acknowledged values and late losses were not checked.";
        assertEquals("", onFinalReads(new KafkaChecker(), seek + poll.formatted("ok")));
        assertEquals(missing, onFinalReads(new KafkaChecker(), poll.formatted("ok") + seek + poll.formatted("fail")));
        assertEquals(missing, onFinalReads(new KafkaChecker(), poll.formatted("ok")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ["1"]      | 1 value was read that nobody sent: found "1" (a string) where 1 was sent. Fix: send values back as they came; as a key of a JSON object, a number becomes a string.
            [1.0]      | 1 value was read that nobody sent: found 1.0 (a number with a fraction) where 1 was sent. Fix: send values back as they came.
            [[1]]      | 1 value was read that nobody sent: found [1] (a list) where 1 was sent. Fix: send values back as they came.
            [{"a" 1}]  | 1 value was read that nobody sent: found {"a" 1} (a map) where 1 was sent. Fix: send values back as they came.
            [1 7]      | 1 value was read that nobody sent: found 7.
            ["a" 5 6 7 "1"] | 5 values were read that nobody sent: found "a", 5, 6, and 2 more. Fix: send values back as they came; as a key of a JSON object, a number becomes a string.
            [1 nil]    | ``
            """)
    void whatASetShowsThoughNobodySentItIsHeldAgainstWhatWas(String read, String remark) {
        assertEquals(remark, remarks(ADD + READ.formatted("", "ok", read)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write | [0 3]           | read | [0 "3"]
            cas   | [0 [1 3]]       | read | [0 "3"]
            txn   | [[:append 1 3]] | txn  | [[:r 1 ["3"]]]
            txn   | [[:w 1 3]]      | txn  | [[:r 1 "3"]]
            send  | [[:send "1" 3]] | poll | [[:poll {"1" [[0 "3"]]}]]
            """)
    void soIsWhatLooksLikeWhatWasSentInOtherWorkloads(String write, String written, String read, String found) {
        String ops = """
                {:type :invoke, :process 0, :f :%1$s, :value %2$s}
                {:type :ok, :process 0, :f :%1$s, :value %2$s}
                {:type :invoke, :process 1, :f :assign, :value ["1"], :seek-to-beginning? true}
                {:type :ok, :process 1, :f :assign, :value ["1"], :seek-to-beginning? true}
                {:type :invoke, :process 1, :f :%3$s, :value %5$s}
                {:type :ok, :process 1, :f :%3$s, :value %4$s}
                """;
        if (!write.equals("send")) {
            ops = ops.replaceAll(".*:assign.*\n", "");
        }
        String asked = found.replace("\"3\"", "nil");
        assertEquals(
                "1 value was read that nobody sent: found \"3\" (a string) where 3 was sent. Fix: send values back as they came; as a key of a JSON object, a number becomes a string.",
                remarks(ops.formatted(write, written, read, found, asked)));
        assertEquals(
                "",
                remarks(ops.formatted(write, written, read, found.replace("\"3\"", "4"), asked)),
                "the checker tells of what was never written");
    }

    @Test
    void malformedAnswersAreCounted() {
        String exception = ":exception {:data {:type :malformed-rpc-response}}";
        assertEquals(
                "1 of 2 responses was malformed. The first one is at index 3 (echo); these ops are indeterminate.",
                remarks("""
                        {:type :invoke, :process 0, :f :echo, :value "a"}
                        {:type :ok, :process 0, :f :echo, :value {:echo "a"}}
                        {:type :invoke, :process 0, :f :echo, :value "a"}
                        {:type :info, :process 0, :f :echo, :value "a", %s}
                        """.formatted(exception)));
    }

    @Test
    void whatIsWrongWithAMalformedAnswerIsSaid() {
        String cause =
                "Malformed RPC response. ...\\n\\nThis is malformed because:\\n\\n{:value (not (integer? \\\"5\\\"))}\\n\\nSee doc/"
                        + "protocol.md for more guidance.";
        assertEquals(
                "1 of 1 response was malformed: value is \"5\", not an integer. The first one is at index 1 (read); these ops are indeterminate.",
                remarks("""
                        {:type :invoke, :process 0, :f :read, :value nil}
                        {:type :info, :process 0, :f :read, :value nil, :exception {:cause "%s", :data {:type :malformed-rpc-response}}}
                        """.formatted(cause)));
    }

    @Test
    void whatWasWrongWithMalformedAnswersIsSaid() {
        String op =
                "{:type :info, :process 0, :f :read, :value nil, :exception {:via [{:type clojure.lang.ExceptionInfo,"
                        + " :message \"Malformed RPC response. ...\\n\\nThis is malformed because:\\n\\n%s\\n\\nSee doc/protocol.md for"
                        + " more guidance.\"}], :data {:type :malformed-rpc-response}}}\n";
        String invoke = "{:type :invoke, :process 0, :f :read, :value nil}\n";
        String missing = invoke + op.formatted("{:value missing-required-key}");
        String text = invoke + op.formatted("{:value (not (integer? \\\"5\\\")), :node disallowed-key}");
        String object = invoke + op.formatted("{:value (not (#object[a.B 0x1 \\\"b\\\"] 5))");

        assertTrue(
                remarks(missing).startsWith("1 of 1 response was malformed: value is missing. The first"),
                remarks(missing));
        assertTrue(
                remarks(text + missing + missing)
                        .startsWith(
                                "3 of 3 responses were malformed: value is missing (2), value is \"5\", not an integer and node"
                                        + " does not belong there (1). The first one is at index 1 (read);"),
                remarks(text + missing + missing));
        assertTrue(
                remarks(object).startsWith("1 of 1 response was malformed: {:value (not (#object[a.B"),
                remarks(object));
    }

    @Test
    void answersThatDoNotMatchAreCountedAndTheFirstIsShown() {
        assertEquals(
                "1 reply does not match the request, the first one at index 1: the request was [[:r 1 nil] [:w 1 2]],"
                        + " and the response was [[:r 1 nil]].",
                HistoryWarnings.onMismatchedAnswers(history("""
                        {:type :invoke, :process 0, :f :txn, :value [[:r 1 nil] [:w 1 2]]}
                        {:type :ok, :process 0, :f :txn, :value [[:r 1 nil]]}
                        {:type :invoke, :process 0, :f :txn, :value [[:r 1 nil]]}
                        {:type :ok, :process 0, :f :txn, :value [[:r 1 2]]}
                        """)).orElseThrow());
    }

    @Test
    void whatAStrictCheckerRejectsIsNotCalledAllowed() {
        String ops = ADD + READ.formatted("", "ok", "[1 1]");
        assertEquals(List.of(), new UncheckedAnomalies(history(ops), SET.strict()).withFixes());
    }

    @Test
    void theKeysOfSetsAreNoValuesThatNobodySent() {
        assertEquals("", remarks("""
                {:type :invoke, :process 0, :f :add, :value [3 1]}
                {:type :ok, :process 0, :f :add, :value [3 1]}
                {:type :invoke, :process 1, :f :read, :value [3 nil]}
                {:type :ok, :process 1, :f :read, :value [3 [1]]}
                """));
    }
}
