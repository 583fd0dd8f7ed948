package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** {@code bench check --checker}, and histories that belong to no workload of Maelstrom. */
class LibraryCheckersTest {
    @TempDir
    Path directory;

    /**
     * Ops one after another: {@code read | nil | 3} asks for nil and gets 3; a fourth word is the type of the
     * completion.
     */
    private String write(String... ops) throws IOException {
        StringBuilder lines = new StringBuilder();
        int process = 0;
        for (String op : ops) {
            String[] words = op.split(" \\| ", -1);
            String type = words.length > 3 ? words[3] : "ok";
            String line = "{:process %d :type :%s :f :%s :value %s}%n";
            lines.append(line.formatted(process, "invoke", words[0], words[1]));
            lines.append(line.formatted(process++, type, words[0], words[2]));
        }
        Files.writeString(directory.resolve("history.txt"), lines);
        return "history.txt";
    }

    private BenchRun check(String flags, String... ops) throws IOException {
        return BenchRun.of(directory, "check " + write(ops) + " " + flags);
    }

    private static void assertSays(String expected, BenchRun run) {
        assertTrue(run.console().contains(expected), run::toString);
    }

    /** @param start ops of a valid history; with {@code end}, it is invalid */
    private record Example(List<String> start, String end) {}

    private static Example example(LibraryChecker checker) {
        return switch (checker) {
            case QUEUE -> new Example(List.of("enqueue | 1 | 1", "dequeue | nil | 1"), "dequeue | nil | 1");
            case TOTAL_QUEUE -> new Example(List.of("enqueue | 1 | 1", "drain | nil | [1]"), "enqueue | 2 | 2");
            case QUEUE_ONCE ->
                new Example(List.of("enqueue | 1 | 1", "dequeue | nil | 1", "drain | nil | []"), "drain | nil | [1]");
            case COUNTER -> new Example(List.of("add | 1 | 1", "read | nil | 1"), "read | nil | 0");
            case SET -> new Example(List.of("add | 1 | 1", "read | nil | [1]"), "read | nil | #{}");
            case SET_FULL -> new Example(List.of("add | 1 | 1", "read | nil | [1]"), "read | nil | []");
            case SET_WITH_REMOVAL ->
                new Example(List.of("add | 1 | 1", "read :final? true | nil | [1]"), "read :final? true | nil | []");
            case LOCK ->
                new Example(
                        List.of("acquire | [1 nil] | [1 5]", "acquire | [2 nil] | [2 4]"), "acquire | [1 nil] | [1 6]");
            case OWNER ->
                new Example(
                        List.of("acquire | [1 nil] | [1 nil]", "list | nil | {1 \"c0\"}"),
                        "acquire | [1 nil] | [1 nil]");
            case APPEND_ONLY ->
                new Example(
                        List.of("append | :a | :a", "read | nil | [:a]", "read :final? true | nil | [:a]"),
                        "read | nil | [:b]");
            case CONVERGENCE ->
                new Example(List.of("write | 1 | 1", "read :final? true | nil | 1"), "read :final? true | nil | 2");
            case ONCE -> new Example(List.of("request | 1 | 1", "effects | nil | [1]"), "effects | nil | [1 1]");
            case SAME ->
                new Example(List.of("request | 1 | 1", "first | nil | [1]", "second | nil | [1]"), "second | nil | []");
            case CRUD -> new Example(List.of("create | :a | 1", "list | nil | [:a]"), "list | nil | []");
            case NONE -> new Example(List.of("write | 1 | 1", "read | nil | []"), "read | nil | [1]");
            case FRESH ->
                new Example(
                        List.of("write :time 0 | 1 | 1", "read :time 2000000000 | nil | 1"),
                        "read :time 3000000000 | nil | nil");
            case IDEMPOTENT -> new Example(List.of("pay :answers [7 7] | 1 | 7"), "pay :answers [7 8] | 2 | 7");
            case LEADER ->
                new Example(
                        List.of("leader | nil | {:leader \"n1\" :term 1}", "leader | nil | {:leader \"n2\" :term 2}"),
                        "leader | nil | {:leader \"n2\" :term 1}");
            case BANK ->
                new Example(List.of("read | nil | {0 5, 1 5}", "read | nil | {0 3, 1 7}"), "read | nil | {0 4, 1 5}");
            case LONG_FORK ->
                new Example(
                        List.of(
                                "txn | [[:w 1 1]] | [[:w 1 1]]",
                                "txn | [[:r 1 nil] [:r 2 nil]] | [[:r 1 1] [:r 2 nil]]"),
                        "txn | [[:r 1 nil] [:r 2 nil]] | [[:r 1 nil] [:r 2 1]]");
            case CAUSAL_REVERSE ->
                new Example(List.of("write | 1 | 1", "write | 2 | 2", "read | nil | [1 2]"), "read | nil | [2]");
            case LIST_APPEND ->
                new Example(
                        List.of(
                                "txn | [[:append 1 1]] | [[:append 1 1]]",
                                "txn | [[:r 1 nil]] | [[:r 1 [1]]]",
                                "txn | [[:append 1 2]] | [[:append 1 2]] | fail"),
                        "txn | [[:r 1 nil]] | [[:r 1 [1 2]]]");
            case RW_REGISTER ->
                new Example(
                        List.of(
                                "txn | [[:w 1 1]] | [[:w 1 1]]",
                                "txn | [[:r 1 nil]] | [[:r 1 1]]",
                                "txn | [[:w 1 2]] | [[:w 1 2]] | fail"),
                        "txn | [[:r 1 nil]] | [[:r 1 2]]");
            case LINEARIZABLE ->
                new Example(
                        List.of("acquire | nil | nil", "release | nil | nil", "acquire | nil | nil"),
                        "acquire | nil | nil");
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachCheckerAcceptsACorrectHistoryAndFindsAnError(LibraryChecker checker) throws IOException {
        Example example = example(checker);
        String flag = "--checker " + checker.label();
        BenchRun valid = check(flag, example.start().toArray(String[]::new));
        assertEquals(0, valid.exitCode(), valid::toString);
        List<String> longer = new ArrayList<>(example.start());
        longer.add(example.end());
        BenchRun invalid = check(flag, longer.toArray(String[]::new));
        assertEquals(1, invalid.exitCode(), invalid::toString);
        BenchRun drawn = check(flag + " --out found", longer.toArray(String[]::new));
        assertEquals(1, drawn.exitCode(), drawn::toString);
        assertFalse(drawn.console().contains("could not be drawn"), drawn::toString);
    }

    @Test
    void aReadOfNothingIsAnErrorOfARegisterThatHasAValue() throws IOException {
        String[] ops = {"write | 1 | 1", "read | nil | nil"};
        BenchRun unknown = check("--checker linearizable --model cas-register", ops);
        assertEquals(0, unknown.exitCode(), unknown::toString);
        BenchRun lost = check("--checker linearizable --model register", ops);
        assertEquals(1, lost.exitCode(), lost::toString);
        BenchRun empty = check("--checker linearizable --model register", "read | nil | nil", "write | 1 | 1");
        assertEquals(0, empty.exitCode(), empty::toString);
    }

    /** A history of another test, or one in which nothing succeeded, proves nothing. */
    @ParameterizedTest
    @EnumSource
    void nothingIsValidBecauseNothingWasJudged(LibraryChecker checker) throws IOException {
        String model = checker == LibraryChecker.LINEARIZABLE ? " --model mutex" : "";
        BenchRun run = check("--checker " + checker.label() + model, "echo | 1 | 1 | fail");
        assertEquals(2, run.exitCode(), run::toString);
        assertSays("nothing to judge", run);
    }

    @ParameterizedTest
    @CsvSource({"echo", "unique-ids", "g-counter", "pn-counter", "lin-kv"})
    void aWorkloadWarnsIfNothingWasJudged(String workload) throws IOException {
        BenchRun run = check("-w " + workload, "foo | [1 1] | [1 1] | info");
        assertSays("; Warning: There was nothing to judge: no ", run);
    }

    @Test
    void ifSeveralCheckersFitTheErrorListsThem() throws IOException {
        BenchRun run = check("", "enqueue | 137 | 137", "dequeue | nil | 137", "dequeue | nil | 137");
        assertEquals(254, run.exitCode(), run::toString);
        assertEquals("""
                history.txt: expected a --checker, since several judge dequeue, enqueue; choose one:
                    --checker queue: what leaves a queue was put in before
                    --checker total-queue: what was put into a queue leaves it, at the latest with a drain
                    --checker linearizable: an object does its ops one after another, each between its call and its return
                """, run.console().replace("\r\n", "\n"));
    }

    @Test
    void aLockIsRecognized() throws IOException {
        BenchRun run = check("", "acquire | nil | nil", "acquire | nil | nil");
        assertEquals(1, run.exitCode(), run::toString);
        assertSays("; Guessed from the ops: --checker linearizable.", run);
        assertSays("; Assumed from the ops: --model mutex.", run);
    }

    /** The workload's checker only judges reads that are marked as final. */
    @Test
    void aCounterWithoutFinalReadsIsJudged() throws IOException {
        String[] ops = {"add | 1 | 1", "add | 1 | 1", "read | nil | 1"};
        BenchRun run = check("", ops);
        assertEquals(2, run.exitCode(), run::toString);
        assertSays("; Guessed from the ops: --checker counter.", run);
        assertSays("its only errors are stale reads", run);
        BenchRun asMaelstrom = check("-w g-counter", ops);
        assertEquals(0, asMaelstrom.exitCode(), asMaelstrom::toString);
        assertSays("; Warning: No read of this counter is marked :final?, and the others are not judged.", asMaelstrom);
        BenchRun shrinking = check("", "add | -1 | -1", "read | nil | 5");
        assertSays("; Warning: No read of this counter is marked :final?", shrinking);
    }

    /** {@code ["id" 3]} and {@code 3} are different values of one register, not key and value. */
    @Test
    void aPairCanBeThePlainValueOfARegister() throws IOException {
        BenchRun run = check("", "write | 3 | 3", "read | nil | [\"id\" 3]", "write | 0 | 0");
        assertEquals(2, run.exitCode(), run::toString);
        assertSays("the values have no keys", run);
        BenchRun valid = check("", "write | [1 3] | [1 3]", "read | nil | [1 3]", "read | nil | [1 3]");
        assertEquals(0, valid.exitCode(), valid::toString);
    }

    @Test
    void aHistoryThatACheckerCannotJudgeHasAReasonAndNoStackTrace() throws IOException {
        for (String flag :
                List.of("-w g-counter", "-w lin-kv", "--checker counter", "--checker linearizable --model set")) {
            BenchRun run = check(flag, "add | \"x\" | \"x\"", "read | nil | \"x\"");
            assertEquals(2, run.exitCode(), run::toString);
            assertSays("expected ", run);
            assertFalse(run.console().contains(".java"), run::toString);
        }
    }

    @Test
    void optionsHaveAnEffect() throws IOException {
        String[] negative = {"read | nil | {:a 5, :b -1}"};
        assertEquals(1, check("--checker bank", negative).exitCode());
        assertEquals(0, check("--checker bank --negative-balances", negative).exitCode());
        assertEquals(
                1,
                check("--checker bank --negative-balances --total 5", negative).exitCode());
        assertEquals(
                1,
                check("--checker bank --negative-balances --accounts :a", negative)
                        .exitCode());
        String[] skew = {"txn | [[:w 1 1]] | [[:w 1 1]]", "txn | [[:r 1 nil]] | [[:r 1 nil]]"};
        String weak = "--checker rw-register --consistency-models read-uncommitted ";
        assertEquals(0, check(weak, skew).exitCode());
        assertEquals(
                1,
                check(weak + "--assume linearizable-keys --anomalies G-single-realtime,cyclic-versions", skew)
                        .exitCode());
        String[] locks = {"acquire | [1 nil] | [1 nil]", "acquire | [2 nil] | [2 nil]"};
        assertSays("values of the form [key value]: --independent.", check("--checker linearizable", locks));
        assertEquals(0, check("--checker linearizable --independent", locks).exitCode());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--checker queues | Failed to validate \"--checker queues\": did you mean queue? Must be one of queue, total-queue,",
                "--checker echo | Failed to validate \"--checker echo\": it is a workload; write -w echo",
                "-w queue | Failed to validate \"--workload queue\": it is a checker; write --checker queue",
                "-w echo --checker queue | Found --workload and --checker: expected one of them",
                "--checker queue --total 5 | --total belongs to --checker bank, not to queue; remove it",
                "--total 5 | --total belongs to --checker bank; write that, too",
                "--checker bank --total much | Failed to validate \"--total much\": Must be a whole number",
                "--checker linearizable --model queue | Failed to validate \"--model queue\": Must be one of cas-register,",
                "--checker linearizable | history.txt: expected the ops of one object, found others; name it with --model: one of",
                "--checker queue --availability 1 | --availability belongs to workloads, not to --checker queue; remove it",
                "--format xml | Failed to validate \"--format xml\": Must be one of edn, json",
            })
    void wrongFlagsAreRefused(String flags, String message) throws IOException {
        BenchRun run = check(flags, "foo | nil | nil");
        assertEquals(254, run.exitCode(), run::toString);
        assertTrue(run.console().startsWith(message), run::toString);
    }

    @Test
    void everyVerdictCanBeJson() throws IOException {
        BenchRun run = check("--checker queue --format json", "enqueue | :a | :a", "dequeue | nil | :b");
        assertEquals(1, run.exitCode(), run::toString);
        JsonNode json = Json.parse(run.console());
        assertEquals(
                List.of("valid", "checker", "notes", "warnings", "findings", "results"),
                json.properties().stream().map(Map.Entry::getKey).toList());
        assertFalse(json.path("valid").booleanValue());
        assertEquals("queue", json.path("checker").stringValue());
        assertEquals(
                "can't dequeue :b",
                json.path("results").path("workload").path("error").stringValue());
        JsonNode echo = Json.parse(
                check("-w echo --format json", "echo | \"a\" | {:echo \"a\"}").console());
        assertEquals("echo", echo.path("workload").stringValue());
        assertEquals(
                1,
                echo.path("results")
                        .path("stats")
                        .path("by-f")
                        .path("echo")
                        .path("ok-count")
                        .intValue());
    }

    @Test
    void aStoreWithOnlyAHistoryTxtCanBeChecked() throws IOException {
        Files.createDirectory(directory.resolve("store"));
        Files.writeString(directory.resolve("store/history.txt"), """
                :nemesis\t:info\t:start\tnil
                0\t:invoke\t:write\t1
                0\t:ok\t:write\t1
                1\t:invoke\t:read\tnil
                1\t:info\t:read\tnil\tjava.io.IOException: connection
                  reset
                2  :invoke  :read  nil
                2  :ok  :read  2
                """);
        BenchRun run = BenchRun.of(directory, "check store");
        assertEquals(1, run.exitCode(), run::toString);
        assertSays(":count 3,", run);
        Files.writeString(directory.resolve("cut.txt"), "0 :invoke :read nil\n0 :ok :re");
        BenchRun cut = BenchRun.of(directory, "check cut.txt");
        assertEquals(
                "cut.txt:2:1: expected an op such as 0 :invoke :read nil, as the lines before, found 0 :ok :re",
                cut.console().strip());
    }
}
