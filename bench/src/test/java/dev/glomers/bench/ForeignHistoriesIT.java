package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Histories of other tests and frameworks: {@code bench check} reads them, and gives no verdict that rests on a guess.
 */
class ForeignHistoriesIT {
    private static final String KEYED = "; Assumed from values of the form [key value]: --independent.";

    @TempDir
    Path directory;

    private BenchRun check(String file, String text, String flags) throws IOException {
        Files.writeString(directory.resolve(file), text);
        return BenchRun.of(directory, "check " + file + " " + flags);
    }

    /** Ops one after another, each by its own process: {@code add | [1 nil] | [1 5]}. */
    private static String ops(String joined) {
        StringBuilder lines = new StringBuilder();
        int process = 0;
        for (String op : joined.split(" ; ", -1)) {
            String[] words = op.strip().split(" \\| ", -1);
            String type = words.length > 3 ? words[3] : "ok";
            String line = "{:process %d :type :%s :f :%s :value %s}%n";
            lines.append(line.formatted(process, "invoke", words[0], words[1]));
            lines.append(line.formatted(process++, type, words[0], words[2]));
        }
        return lines.toString();
    }

    private static void assertExit(int expected, BenchRun run) {
        assertEquals(expected, run.exitCode(), run::toString);
    }

    private static void assertSays(String expected, BenchRun run) {
        assertTrue(run.console().contains(expected), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            add | [1 10] | [1 10] ; add | [2 20] | [2 20] ; read | [1 nil] | [1 #{10}] ; read | [2 nil] | [2 [20]]
            add | [3 40] | [3 40] ; add | [3 -7] | [3 -7] ; read :final? true | [3 nil] | [3 33]
            add | [3 40] | [3 40] ; add | [4 1] | [4 1] ; read | [3 nil] | [3 40] ; read | [4 nil] | [4 1]
            enqueue | [1 7] | [1 7] ; enqueue | [2 7] | [2 7] ; dequeue | [1 nil] | [1 7] ; dequeue | [2 nil] | [2 7]
            """)
    void eachKeyIsJudgedByItself(String correct) throws IOException {
        String flags = correct.startsWith("enqueue") ? "--checker total-queue" : "";
        BenchRun run = check("history.edn", ops(correct), flags);
        assertExit(0, run);
        assertSays(KEYED, run);
        assertFalse(run.console().contains("Warning: 2 values were read"), run::toString);
        String wrong = correct.startsWith("enqueue")
                ? "dequeue | [1 nil] | [1 8]"
                : "read :final? true | [3 nil] | [3 99] ; read | [1 nil] | [1 #{}]";
        if (!correct.contains("#{10}")) {
            wrong = wrong.replaceFirst(" ; .*", "");
        } else {
            wrong = wrong.replaceFirst(".* ; ", "");
        }
        assertExit(1, check("history.edn", ops(correct + " ; " + wrong), flags));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            --checker set-full        ! add | [1 1] | [1 1] ; add | [2 5] | [2 5] ; read | [1 nil] | [1 #{1}] ; read | [2 nil] | [2 #{5}]
            --checker set             ! add | [1 1] | [1 1] ; add | [2 5] | [2 5] ; read | [1 nil] | [1 #{1}] ; read | [2 nil] | [2 #{5}]
            --checker queue           ! enqueue | [1 7] | [1 7] ; dequeue | [1 nil] | [1 7]
            --checker bank            ! read | [1 nil] | [1 {:a 5}] ; read | [2 nil] | [2 {:b 7}]
            --checker causal-reverse  ! write | [1 7] | [1 7] ; write | [2 8] | [2 8] ; read | [2 nil] | [2 #{8}]
            -w g-set                  ! add | [1 1] | [1 1] ; add | [2 5] | [2 5] ; read | [1 nil] | [1 #{1}] ; read | [2 nil] | [2 #{5}]
            """)
    void independentWorksForEveryChecker(String flags, String ops) throws IOException {
        assertExit(0, check("history.edn", ops(ops), flags + " --independent"));
    }

    /** Every checker that the question names can judge the file. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            write | 1 | 1 ; write | 2 | 2 ; read | nil | #{1 2}
            write | [7 1] | [7 1] ; write | [7 2] | [7 2] ; read | [7 nil] | [7 [1 2]]
            write | 1 | 1 ; write | 2 | 2 ; read :final? true | nil | #{1 2}
            write | 1 | 1 ; read | nil | [1]
            write | 1 | 1 ; read | nil | [1] ; write | 2 | 2 ; read | nil | [2 1]
            enqueue | 1 | 1 ; dequeue | nil | 1
            """)
    void aGuessThatTheReadsRefuteIsAQuestion(String ops) throws IOException {
        BenchRun question = check("history.edn", ops(ops), "");
        assertExit(254, question);
        List<String> flags = Pattern.compile("--checker [a-z-]+(?=[:,])|-w lin-kv")
                .matcher(question.console())
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(flags.isEmpty(), question::toString);
        for (String flag : flags) {
            BenchRun answer = check("history.edn", ops(ops), flag);
            assertTrue(answer.exitCode() < 2, answer::toString);
        }
    }

    @Test
    void theAccountsOfABankAreThoseOfItsReads() throws IOException {
        String transfer = "transfer | {:from 0 :to 1 :amount 2} | {:from 0 :to 1 :amount 2} ; ";
        String reads = "read | nil | {0 3, 1 2} ; read | nil | {0 3, 1 2, 2 0}";
        BenchRun run = check("history.edn", ops(transfer + reads), "");
        assertExit(0, run);
        assertSays("--accounts 0,1,2, --total 5.", run);
        assertExit(1, check("history.edn", ops(transfer + reads + " ; read | nil | {0 3, 1 3}"), ""));
    }

    /** The warning's advice is followed on the same file. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            add | 5 | 5 ; read | nil | 5
            add | 5 | 5 ; add | -2 | -2 ; read | nil | 3
            """)
    void theCheckerThatAWarningRecommendsJudgesTheFile(String ops) throws IOException {
        BenchRun warned = check("history.edn", ops(ops), "-w pn-counter");
        List<String> advice = Pattern.compile("use glomers check (--checker [a-z-]+)")
                .matcher(warned.console())
                .results()
                .map(found -> found.group(1))
                .toList();
        assertEquals(1, advice.size(), warned::toString);
        assertExit(0, check("history.edn", ops(ops), advice.get(0)));
        assertExit(1, check("history.edn", ops(ops + " ; read | nil | 9"), advice.get(0)));
    }

    @Test
    void onlyTheStrictChecksRejectLostData() throws IOException {
        for (String lost : List.of(
                "write | 1 | 1 ; read | nil | nil",
                "write | [3 1] | [3 1] ; read | [3 nil] | [3 nil]",
                "write | [3 1] | [3 1] ; read :error [:key-does-not-exist \"gone\"] | [3 nil] | [3 nil] | fail"
                        + " ; write | [3 1] | [3 1] ; read | [3 nil] | [3 1]",
                "write | 1 | 1 ; read :error \"key not found\" | nil | nil | fail ; read | nil | 1",
                "write | 1 | 1 ; read :error {:code 404 :message \"No such key\"} | nil | nil | fail ; read | nil | 1",
                "write | 0 | 0 ; read | nil | nil ; cas | [0 1] | [0 1]")) {
            BenchRun run = check("history.edn", ops(lost), "-w lin-kv");
            assertExit(0, run);
            BenchRun strict = check("history.edn", ops(lost), "-w lin-kv --strict");
            assertExit(1, strict);
            assertSays("though a write there had been acknowledged", strict);
        }
        String map = ops("put | [3 1] | [3 1] ; get | [3 nil] | [3 nil]");
        assertExit(0, check("history.edn", map, ""));
        assertExit(1, check("history.edn", map, "--strict"));
        for (String fine : List.of(
                "read | nil | nil ; write | 1 | 1",
                "write | 1 | 1 ; read :error \"leader not found\" | nil | nil | fail ; read | nil | 1",
                "write | 1 | 1 ; read :error [:timeout \"key not found in time\"] | nil | nil | fail ; read | nil | 1",
                "write | 1 | 1 | info ; read | nil | nil ; write | 2 | 2",
                "write | 1 | 1 ; write | nil | nil ; read | nil | nil",
                "write | [3 1] | [3 1] ; read | [4 nil] | [4 nil]")) {
            BenchRun run = check("history.edn", ops(fine), "-w lin-kv --strict");
            assertExit(0, run);
            assertFalse(run.console().contains("Warning"), run::toString);
        }
    }

    @Test
    void aFailedWriteThatWasReadIsNamed() throws IOException {
        String ops = "write | 5 | 5 ; write | 8 | 8 | fail ; read | nil | 8";
        assertSays(
                "though the write of 8 by process 1 had failed. An op that may still happen must end as info",
                check("history.edn", ops(ops), "--out found"));
        for (String other : List.of(
                "write | 5 | 5 ; write | 8 | nil | fail ; read | nil | 8",
                "write | 5 | 5 ; cas | [5 8] | [5 8] | fail ; read | nil | 8",
                "write | [:x 5] | [:x 5] ; write | [:x 8] | [:x 8] | fail ; read | [:x nil] | [:x 8]")) {
            assertSays(
                    "8 by process 1 had failed. An op that may still happen must end as info",
                    check("history.edn", ops(other), "--out found" + other.hashCode()));
        }
        String refused =
                "write | 5 | 5 ; cas :error [:precondition-failed \"\"] | [1 8] | [1 8] | fail ; read | nil | 8";
        assertSays("though nobody had written 8 by then", check("history.edn", ops(refused), "--out other"));
    }

    private static final String JSON = """
            {"process":0,"type":"invoke","f":"txn","value":[["append","x",1]]}
            {"process":0,"type":"ok","f":"txn","value":[["append","x",1]]}
            {"process":1,"type":"invoke","value":[["r","x",null]]}
            {"process":1,"type":"ok","value":[["r","x",[1]]]}
            """;

    @Test
    void historiesCanBeJson() throws IOException {
        BenchRun lines = check("history.jsonl", JSON, "");
        assertExit(0, lines);
        assertSays("; Guessed from the ops: --workload txn-list-append.", lines);
        String array = "[" + String.join(",\n", JSON.lines().toList()) + "]";
        assertExit(0, check("history.json", array, ""));
        assertExit(1, check("history.json", array.replace("[1]]]", "[]]]"), ""));
        BenchRun bank = check("bank.json", """
                [{"type": "invoke", "f": "read", "process": 0, "time": 11, "index": 0},
                 {"type": "ok", "f": "read", "process": 0, "time": 12, "value": {"0": 100, "7": -1}, "index": 1}]
                """, "--checker bank --negative-balances");
        assertExit(0, bank);
        assertSays("--accounts 0,7, --total 99.", bank);
        assertEquals(
                "history.json:2:1: expected one of :invoke, :ok, :fail, :info as :type of the op, found :done",
                check("history.json", array.replace("\"ok\"", "\"done\""), "")
                        .console()
                        .strip());
        BenchRun cut = check("history.json", array.substring(0, 90), "");
        assertExit(254, cut);
        assertTrue(cut.console().startsWith("history.json:2:"), cut::toString);
    }

    /** As Go, Rust and Python may write them. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            "invoke"                  ! "Invoke"
            "ok"                      ! "OK"
            "f":"txn"                 ! "f":"Txn"
            "r"                       ! "read"
            "append"                  ! "Append"
            "process":(\\d)            ! "process":"client $1"
            all                       ! []
            """)
    void jsonOfOtherLanguagesIsRead(String from, String to) throws IOException {
        boolean isArray = to.startsWith("[");
        String ops = String.join(isArray ? ",\n" : "\n", JSON.lines().toList());
        String changed = isArray ? "[" + ops + "]" : ops.replaceAll(from, to);
        assertFalse(changed.equals(ops));
        BenchRun run = check("history.json", changed, "");
        assertExit(0, run);
        assertSays("; Guessed from the ops: --workload txn-list-append.", run);
        assertExit(1, check("history.json", changed.replace("[1]]]", "[]]]"), ""));
    }

    @Test
    void blanksOfWebPagesAndEditorsAreBlanks() throws IOException {
        String ops = ops("write | 1 | 1 ; read | nil | 1");
        for (String blank : List.of("\u00a0", "\u202f", "\u200b ", "\ufeff ", " \u2060")) {
            assertExit(0, check("history.edn", blank + ops.replace(" ", blank), ""));
        }
        String kept = ops("write | \"a\u00a0b\" | \"a\u00a0b\" ; read | nil | \"a b\"");
        assertExit(1, check("history.edn", kept, ""));
    }

    /** Only the steps of transactions have names. */
    @Test
    void textsInValuesStayTexts() throws IOException {
        String tuples = """
                {"process":0,"type":"invoke","f":"add","value":["a","b"]}
                {"process":0,"type":"ok","f":"add","value":["a","b"]}
                {"process":0,"type":"invoke","f":"read"}
                {"process":0,"type":"ok","f":"read","value":[["a","b"]]}
                """;
        assertExit(0, check("history.json", tuples, ""));
        assertExit(1, check("history.json", tuples.replace("[[\"a\",\"b\"]]", "[[\"A\",\"b\"]]"), ""));
    }

    @Test
    void aReadThatAsksWithOnlyItsKeyIsAQuestion() throws IOException {
        String keyed = "write | [1 5] | [1 5] ; write | [2 6] | [2 6] ; read | 1 | [1 5]";
        BenchRun question = check("history.edn", ops(keyed), "");
        assertExit(254, question);
        assertSays("if 1 is a key, let it request [1 nil], else -w lin-kv", question);
        assertExit(0, check("history.edn", ops(keyed.replace("| 1 |", "| [1 nil] |")), ""));
    }

    @Test
    void aRegisterThatBeginsWithAValueIsAQuestion() throws IOException {
        for (String begins : List.of(
                "read | nil | 0 ; write | 5 | 5 ; read | nil | 5",
                "read | [1 nil] | [1 \"\"] ; write | [1 5] | [1 5] ; read | [1 nil] | [1 5]",
                "read | nil | false ; cas | [false true] | [false true] ; read | nil | true")) {
            BenchRun question = check("history.edn", ops(begins), "");
            assertExit(2, question);
            assertSays("but it is linearizable with --initial-value ", question);
            String value = begins.replaceAll("(?s)read \\| .*? \\| (.*?) ;.*", "$1");
            assertExit(1, check("history.edn", ops(begins), "-w lin-kv"));
            assertExit(0, check("history.edn", ops("write | %s | %s ; ".replace("%s", value) + begins), ""));
        }
        assertExit(2, check("history.edn", ops("read | nil | 0 ; write | 0 | 0"), ""));
    }

    /** Ops of one map have the same form as those of several objects. */
    @Test
    void aMapIsJudgedKeyByKey() throws IOException {
        String ops = "put | [1 7] | [1 7] ; put | [2 8] | [2 8] ; get | [1 nil] | [1 7] ; get | [2 nil] | [2 8]";
        assertExit(0, check("history.edn", ops(ops), ""));
        assertExit(1, check("history.edn", ops(ops.replace("[2 8] | [2 8]", "[2 9] | [2 9]")), ""));
    }

    @Test
    void opsWithoutAProcessAreThoseOfOne() throws IOException {
        String ops = ops("write | 1 | 1 ; read | nil | 1");
        BenchRun run = check("history.edn", ops.replaceAll(":process \\d ", ""), "");
        assertExit(0, run);
        assertSays("4 of 4 ops have no :process, so they are those of process 0, one after another", run);
        BenchRun mixed = check("history.edn", ops.replaceFirst("(?s)(.*):process \\d ", "$1"), "");
        assertExit(254, mixed);
        assertSays("history.edn:4:1: expected a whole number from 0 to 2147483647 as :process of the op", mixed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            INFO [2023-03-01 10:31:29,707] jepsen worker 1 - jepsen.util
            2019-06-10 10:31:29,707{GMT}	INFO	[jepsen worker 1] jepsen.util:
            INFO  jepsen.util -
            2024-01-26 11:22:02,900{GMT}	INFO	[jepsen worker 0] jepsen.util:
            2023-03-01T10:31:29.7070000Z INFO [2023-03-01 10:31:29,707] jepsen worker 1 - jepsen.util
            jepsen-control  | INFO [2023-03-01 10:31:29,707] jepsen worker 1 - jepsen.util
            web | \u001b[32mINFO\u001b[0m [2023-03-01 10:31:29,707] jepsen worker 1 - jepsen.util
            """)
    void aLogHasAllOps(String prefix) throws IOException {
        String start = prefix.strip() + " ";
        List<String> ops = Arrays.asList(
                start.replaceFirst("jepsen.util.*", "jepsen.cli Test options:"),
                " {:concurrency 5}",
                start + "1\t:invoke\t:write\t1",
                start + "1\t:ok\t:write\t1",
                "WARN [2023-03-01 10:31:29,701] jepsen worker 2 - jepsen.client Reconnecting",
                start + ":nemesis\t:info\t:start\tnil",
                start + "2\t:invoke\t:read\tnil",
                start + "2\t:ok\t:read\t1");
        BenchRun run = check("jepsen.log", String.join("\n", ops), "");
        assertExit(0, run);
        assertSays(":count 2,", run);
        assertExit(0, BenchRun.of(directory, "check ."));
        assertExit(1, check("jepsen.log", String.join("\n", ops).replace(":ok\t:read\t1", ":ok\t:read\t2"), ""));
    }

    /** The two formats in the tests of Porcupine. */
    @Test
    void theFilesOfPorcupinesTestsAreRead() throws IOException {
        String log = """
                INFO  jepsen.util - 0	:invoke	:write	4
                INFO  jepsen.util - 1	:invoke	:read	nil
                INFO  jepsen.util - 0	:info	:write	:timed-out
                INFO  jepsen.util - 1	:ok	:read	4
                INFO  jepsen.util - 2	:invoke	:write	5
                INFO  jepsen.util - 2	:ok	:write	5
                """;
        assertExit(0, check("etcd.log", log, ""));
        String texts = """
                {:process 9, :type :invoke, :f :append, :key "0", :value "x 9 0 y"}
                {:process 9, :type :ok, :f :append, :key "0", :value "x 9 0 y"}
                {:process 1, :type :invoke, :f :put, :key "1", :value "a"}
                {:process 1, :type :ok, :f :put, :key "1", :value "a"}
                {:process 1, :type :invoke, :f :append, :key "0", :value "b"}
                {:process 1, :type :ok, :f :append, :key "0", :value "b"}
                {:process 2, :type :invoke, :f :get, :key "0", :value nil}
                {:process 2, :type :ok, :f :get, :key "0", :value "x 9 0 yb"}
                """;
        BenchRun run = check("kv.txt", texts, "");
        assertExit(0, run);
        assertSays("; Assumed from the ops: --model text.", run);
        assertExit(1, check("kv.txt", texts.replace("yb\"", "y\""), ""));
    }

    @Test
    void aVerdictOnHardlyAnyResultHasAWarning() throws IOException {
        String ops = "txn | [[:append 1 1]] | [[:append 1 1]] ; txn | [[:r 1 nil]] | [[:r 1 [1]]]"
                + " ; txn | [[:r 1 nil]] | [[:r 1 nil]] | fail".repeat(50);
        for (String flags : List.of("", "--checker list-append")) {
            BenchRun run = check("history.edn", ops(ops), flags);
            assertExit(0, run);
            assertSays("; Warning: Only 2 of 52 ops succeeded, so the verdict says very little.", run);
        }
    }

    @Test
    void transactionsThatNobodyReadsProveNothing() throws IOException {
        for (String write : List.of("append", "w")) {
            String ops = "txn | [[:%s 1 1]] | [[:%s 1 1]] ; txn | [[:%s 1 2]] | [[:%s 1 2]]".replace("%s", write);
            String warning = "; Warning: There was nothing to judge: no transaction with a read succeeded.";
            assertSays(warning, check("history.edn", ops(ops), ""));
            String read = ops + " ; txn | [[:r 1 nil]] | [[:r 1 " + (write.equals("w") ? "2" : "[1 2]") + "]]";
            assertFalse(check("history.edn", ops(read), "").console().contains(warning));
        }
    }

    /** Two clients of two nodes write for 4 s, and then without an answer from {@code silent} for 26 s. */
    private static String falling(String silent, String error) {
        StringBuilder ops = new StringBuilder();
        for (int second = 0; second < 30; second++) {
            for (int node = 0; node < 2; node++) {
                boolean isSilent = second > 3 && silent.contains("" + node);
                String end = isSilent ? error : ":ok";
                String op = "{:process %d :type %s :f :write :value [1 %d] :time %d}%n";
                ops.append(op.formatted(node, ":invoke", second, second * 1_000_000_000L + node));
                ops.append(op.formatted(node, end, second, second * 1_000_000_000L + 500_000_000L));
            }
        }
        return ops.toString();
    }

    @Test
    void nodesThatFallSilentAreNamed() throws IOException {
        String all =
                "; Warning: The system gave no definite response after 3.5000 s of 29.5000 s, and the history records no fault";
        for (String error : List.of(":info", ":fail :error :timeout", ":fail :error \"timed out\"")) {
            assertSays(all, check("history.edn", falling("01", error), ""));
        }
        String options = "INFO [2023-03-01 10:31:29,700] main - jepsen.core Running test:\n"
                + "{:workload :lin-kv\n :nodes [\"n0\" \"n1\"]\n :concurrency 2}\n2023-03-01 end\n";
        Files.writeString(directory.resolve("jepsen.log"), options);
        assertSays(
                "; Warning: Node n0 gave no definite response after", check("history.edn", falling("01", ":info"), ""));
        BenchRun one = check("history.edn", falling("1", ":info"), "");
        assertSays("; Warning: Node n1 gave no definite response after 3.5000 s of 29.5000 s", one);
        String fault = "{:process :nemesis :type :info :f :start-partition :value nil :time 0}\n";
        for (String fine :
                List.of(falling("", ""), falling("1", ":fail :error :other"), fault + falling("1", ":info"))) {
            assertFalse(check("history.edn", fine, "").console().contains(" no definite response "));
        }
    }

    @Test
    void aModelThatNothingChecksIsRefused() throws IOException {
        String ops = ops("txn | [[:append 1 1]] | [[:append 1 1]] ; txn | [[:r 1 nil]] | [[:r 1 [1]]]");
        BenchRun run = check("history.edn", ops, "--consistency-models view-serializable");
        assertExit(254, run);
        assertSays("nothing checks view-serializable; the nearest model that is checked is serializable", run);
        assertExit(0, check("history.edn", ops, "--consistency-models serializable,causal"));
        assertSays(
                "; Warning: The verdict on monotonic-view is one on read-committed",
                check("history.edn", ops, "--consistency-models monotonic-view"));
    }
}
