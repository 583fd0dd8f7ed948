package dev.glomers.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bench check} explains each verdict that is not valid, and calls no history invalid because of a guess. */
class JudgementTest {
    private static final Path CASES = Path.of("src/test/resources/verdicts").toAbsolutePath();

    @TempDir
    Path directory;

    private BenchRun checkCase(String name, String... flags) throws IOException {
        return checkText(Files.readString(CASES.resolve(name).resolve("history.edn")), flags);
    }

    private BenchRun checkText(String history, String... flags) throws IOException {
        Files.writeString(directory.resolve("history"), history);
        List<String> arguments = new ArrayList<>(List.of("check", "history"));
        arguments.addAll(List.of(flags));
        return BenchRun.of(directory, arguments);
    }

    /**
     * Ops of one process: {@code read | nil | 3} asks for nil and gets 3. A fourth word is the type of the completion.
     */
    private BenchRun check(String ops, String... flags) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String op : ops.split(" ; ", -1)) {
            String[] words = op.strip().split(" \\| ", -1);
            String line = "{:process 0 :type :%s :f :%s :value %s}%n";
            lines.append(line.formatted("invoke", words[0], words[1]));
            lines.append(line.formatted(words.length > 3 ? words[3] : "ok", words[0], words[2]));
        }
        return checkText(lines.toString(), flags);
    }

    private static void assertEnds(int exitCode, String text, BenchRun run) {
        assertEquals(exitCode, run.exitCode(), run::toString);
        assertTrue(run.console().contains(text), run::toString);
        assertFalse(run.console().contains("java."), run::toString);
    }

    @Test
    void aRegisterThatStartsAtZeroIsUnknownUntilItsInitialValueIsGiven() throws IOException {
        String name = "register-starts-at-zero";
        assertEnds(2, "but it is linearizable with --initial-value 0.", checkCase(name));
        assertEnds(0, "{:valid? true", checkCase(name, "--initial-value", "0"));
        assertEnds(1, "nobody had written 0", checkCase(name, "--initial-value", "nil"));
        assertEnds(1, "nobody had written 0", checkCase(name, "--initial-value", "7"));
        assertEnds(1, "Process 0 read 0", checkCase(name, "-w", "lin-kv"));
        assertEnds(254, "Must be a value in EDN", checkCase(name, "--initial-value", "[0"));
        assertEnds(2, "expected ops with keys", checkCase(name, "--initial-values", "{1 0}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            --initial-value  ! 7            ! cas | [7 1] | [7 1] ; read | nil | 1
            --initial-value  ! false        ! read | nil | false ; write | true | true
            --initial-value  ! ""           ! read | [1 nil] | [1 ""] ; write | [2 5] | [2 5] ; read | [3 nil] | [3 ""]
            --initial-values ! {1 5, 2 7}   ! read | [1 nil] | [1 5] ; read | [2 nil] | [2 7] ; write | [1 0] | [1 0]
            --initial-value  ! 0            ! get | [1 nil] | [1 0] ; put | [1 5] | [1 5] ; get | [2 nil] | [2 0]
            --initial-value  ! "a"          ! get | nil | "a" ; append | "b" | "b" ; get | nil | "ab"
            """)
    void theFlagThatTheSentenceNamesMakesTheHistoryValid(String flag, String value, String ops) throws IOException {
        assertEnds(2, "linearizable with " + flag + " " + ShellWords.quoted(value) + ".", check(ops));
        assertEnds(0, "{:valid? true", check(ops, flag, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            counter        ! 100        ! add | 1 | 1 ; read | nil | 101
            set            ! [1]        ! add | 2 | 2 ; read | nil | #{1 2}
            list           ! [1]        ! append | 2 | 2 ; read | nil | [1 2]
            fifo-queue     ! [1]        ! enqueue | 2 | 2 ; dequeue | nil | 1
            mutex          ! true       ! release | nil | nil
            register       ! none       ! read | nil | "none"
            multi-register ! {:x 0}     ! txn | [[:read :x nil]] | [[:read :x 0]]
            """)
    void everyModelTakesAnInitialValue(String model, String value, String ops) throws IOException {
        assertEnds(0, "{:valid? true", check(ops, "--model", model, "--initial-value", value));
        assertEnds(1, "; Wrong: ", check(ops, "--model", model, "--initial-value", "nil"));
    }

    @Test
    void aStaleReadIsBlamedRatherThanTheReadOfTheInitialValue() throws IOException {
        BenchRun run = check("read | nil | 0 ; write | 1 | 1 ; write | 2 | 2 ; read | nil | 1");
        assertEnds(1, "process 0 read 1 at index 7, though the newer write of 2", run);
        assertEnds(1, "--initial-value 0.", run);
        assertEnds(1, "nobody had written 0", check("write | 1 | 1 ; read | nil | 0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            has deposit ops          ! transfer | {} | {} ; read | nil | {0 5} ; deposit | 1 | 1 ; read | nil | {0 6}
            with another value, 17   ! write | 1 | 17 ; read | nil | 1
            "1" (a string)           ! write | 1 | 1 ; read | nil | "1"
            such as [4 1]            ! write | 1 | 1 ; read | nil | [4 1]
            valid with --independent ! write | [1 5] | [1 5] ; write | [2 6] | [2 6] ; read | nil | [1 5]
            never succeeded          ! write | 1 | 1 ; read | nil | nil | fail
            may not start at 0       ! read | nil | 100 ; add | 1 | 1 ; read | nil | 101
            --negative-balances      ! transfer | {} | {} ; read | nil | {0 -1, 1 6}
            queues have push         ! push | 1 | 1 ; push | 2 | 2 ; pop | nil | 1
            several locks            ! acquire | :a | :a ; acquire | :b | :b
            reentrant                ! acquire | nil | nil ; acquire | nil | nil
            a list, not a string     ! append | 1 | 1 ; get | nil | [1]
            not the body             ! echo | "a" | "a"
            no transaction depends   ! txn | [[:w 1 1]] | [[:w 1 1]]
            """)
    void aHistoryThatDoesNotFitTheGuessIsUnknownUntilTheGuessIsConfirmed(String sign, String ops) throws IOException {
        BenchRun guessed = check(ops);
        assertEnds(2, sign, guessed);
        Matcher flags = Pattern.compile("If the guess is right, add (.*)\\.").matcher(guessed.console());
        assertTrue(flags.find(), guessed::toString);
        assertEnds(1, "; Wrong: ", check(ops, flags.group(1).split(" ", -1)));
    }

    @Test
    void aRegisterWhoseCasNeverMatchedIsValidAsForKnossos() throws IOException {
        assertEnds(0, "{:valid? true", check("write | 1 | 1 ; cas | [2 3] | [2 3] | fail ; read | nil | 1"));
    }

    @Test
    void theDeepestValuesOfAHistoryCanBePrintedAsJson() throws IOException {
        String deep = "[".repeat(505) + "]".repeat(505);
        assertEnds(
                1,
                "\"valid\" : false",
                check("write | 1 | 1 ; read | nil | " + deep, "-w", "lin-kv", "--format", "json"));
    }

    @Test
    void aHistoryThatIsValidOnlyAgainstItsTimesHasNoVerdict() throws IOException {
        String history = """
                {:process 0 :type :invoke :f :write :value 1 :time 1} {:process 0 :type :ok :f :write :value 1 :time 2}
                {:process 0 :type :invoke :f :read :value nil :time 5} {:process 0 :type :ok :f :read :value 1 :time 6}
                {:process :nemesis :type :info :f :start}
                {:process 1 :type :invoke :f :write :value 2 :time 3} {:process 1 :type :ok :f :write :value 2 :time 4}
                """;
        assertEnds(2, "invalid if its ops are sorted by :time", checkText(history));
        assertEnds(2, "invalid if its ops are sorted by :time", checkText(history, "--checker", "linearizable"));
        assertEnds(0, ":valid? true", checkText(history.replace(":time 4", ":time 7")));
    }

    @Test
    void theLogsOfClientsOneAfterAnotherAreNotInvalid() throws IOException {
        String history = """
                {:process 0 :type :invoke :f :write :value 1 :time 1} {:process 0 :type :ok :f :write :value 1 :time 2}
                {:process 0 :type :invoke :f :write :value 2 :time 5} {:process 0 :type :ok :f :write :value 2 :time 6}
                {:process 1 :type :invoke :f :read :value nil :time 3} {:process 1 :type :ok :f :read :value 1 :time 4}
                """;
        assertEnds(2, "valid if its ops are sorted by :time", checkText(history));
        assertEnds(
                1, "; Wrong: ", checkText(history.replace(":time 3", ":time 7").replace(":time 4", ":time 8")));
    }

    @Test
    void completionsAreJudgedByModelsWithoutRealTime() throws IOException {
        String name = "only-completions";
        String sentence = "; Wrong: G1c: T2 saw 30, which T1 had written to key :b, but T1 wrote 20 to key :a";
        assertEnds(1, sentence, checkCase(name, "--consistency-models", "serializable"));
        assertEnds(1, sentence, checkCase(name, "--checker", "list-append"));
        assertEnds(0, "{:valid? true", checkCase(name, "--consistency-models", "read-uncommitted"));
        assertEnds(
                2,
                "; Unknown: The history has no invocations, so the real-time order",
                checkCase(name, "--consistency-models", "strict-serializable"));
        String register = "{:process 0 :type :ok :f :write :value 1} {:process 1 :type :ok :f :read :value 2}";
        assertEnds(2, "needs to know when each op began", checkText(register));
        String bank = "{:process 0 :type :ok :f :read :value {0 5}} {:process 1 :type :ok :f :read :value {0 6}}";
        assertEnds(1, ":wrong-total", checkText(bank, "--checker", "bank"));
        String twice = "{:process 0 :type :ok :value [[:append 1 1]]} {:process 1 :type :ok :value [[:append 1 1]]}";
        assertEnds(2, "each element to be appended once", checkText(twice));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            -w g-set                       ! add | 1 | 1 ; remove | 1 | 1
            -w lin-kv                      ! write | 1 | 1 ; cas | [] | []
            -w g-counter                   ! add | 9223372036854775807 | 9223372036854775807 ; add | 1 | 1 ; read | nil | 1
            --checker bank --independent   ! read | nil | 5
            --checker linearizable         ! put | [1] | [1] ; remove | 1 | 1
            --checker linearizable         ! txn | [[:read]] | [[:read]]
            """)
    void aHistoryThatDoesNotFitItsCheckerGetsASentenceWithoutJava(String flags, String ops) throws IOException {
        BenchRun run = check(ops, flags.split(" ", -1));
        assertEnds(2, "; Unknown: The history can't be judged: expected ", run);
        assertFalse(run.console().contains("Op["), run::toString);
    }

    @Test
    void theSentenceNeedsNoPictures() throws IOException {
        String name = "check-says-no-sentence";
        String sentence =
                "Wrong: The register is not linearizable. Process 1 read 10 at 0.0060 s, though the newer write"
                        + " of 20 by process 0 had been acknowledged at 0.0040 s.";
        assertEnds(1, "; " + sentence + System.lineSeparator(), checkCase(name));
        String json = checkCase(name, "--format", "json").console();
        assertEquals(sentence, Json.parse(json).path("findings").path(0).stringValue());
        assertEnds(1, sentence + " See independent/nil/linear.html", checkCase(name, "--out", "found"));
    }

    @Test
    void aSentenceQuotesNoTimeThatTheHistoryLacks() throws IOException {
        BenchRun run = check("write | 1 | 1 ; write | 2 | 2 ; read | nil | 1", "--out", "found");
        assertEnds(
                1,
                "read 1 at index 5, though the newer write of 2 by process 0 had been acknowledged at index 3.",
                run);
    }

    @Test
    void aSentenceNamesTheRightOpIfIndicesHaveGaps() throws IOException {
        String history = """
                {:index 1 :process 0 :type :invoke :f :add :value 1} {:index 2 :process 0 :type :ok :f :add :value 1}
                {:index 3 :process 1 :type :invoke :f :read :final? true} {:index 4 :process 1 :type :ok :f :read :value 9 :final? true}
                {:index 5 :process 2 :type :invoke :f :read :final? true} {:index 6 :process 2 :type :ok :f :read :value 1 :final? true}
                """;
        assertEnds(1, "Wrong: Process 1 read 9,", checkText(history));
    }

    @Test
    void theFaultsOfOtherJepsenTestsGetNoRemarks() throws IOException {
        BenchRun run = checkText("""
                {:process :nemesis :type :info :f :kill :value nil} {:process :nemesis :type :info :f :kill :value {"n1" ""}}
                {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                """);
        assertEquals(0, run.exitCode(), run::toString);
        assertFalse(run.console().contains("Warning"), run::toString);
    }

    @Test
    void anUnknownSystemGetsNoAdviceForMaelstromNodes() throws IOException {
        BenchRun run = check("add | 1 | 1 ; read | nil | [1 1]");
        assertEnds(0, "; Warning: 1 read shows a value more than once", run);
        assertFalse(run.console().contains("Fix:"), run::toString);
    }

    @Test
    void aJepsenTestMayNameItsWorkloadWithAString() throws IOException {
        Files.writeString(
                directory.resolve("jepsen.log"),
                "INFO [2023-03-01 10:31:29,700] main - jepsen.core Running test:\n{:workload \"register\"}\n2023-03-01 end\n");
        assertEnds(0, "; Guessed from the ops", check("write | 1 | 1 ; read | nil | 1"));
    }

    @Test
    void aFileBeyondTheLimitsOfItsParserIsRefusedWithTheLimit() throws IOException {
        String deep = "[".repeat(1001) + "]".repeat(1001);
        String json = "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":%s}";
        for (BenchRun run : List.of(
                checkText(json.formatted(deep)),
                checkText("{:process 0 :type :invoke :f :write :value " + deep + "}"),
                checkText("0 :invoke :write " + deep))) {
            assertEnds(254, "512", run);
            assertTrue(run.console().matches("history:1:\\d+: [^`]*\\R"), run::toString);
        }
        assertEnds(254, "maximum allowed (1000)", checkText(json.formatted("1".repeat(1001))));
    }
}
