package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores as Maelstrom leaves them after Ctrl-C or a crash, and histories that were shortened. */
final class StoppedTestsTest {
    private static final String STOP =
            entry("Jepsen shutdown hook", "jepsen.core: Downloading DB logs before JVM shutdown...");
    private static final String END = entry("jepsen test runner", "jepsen.core: Run complete, writing");
    private static final String ECHO = ops("0 :invoke :echo \"a\"", "0 :ok :echo {:echo \"a\"}");
    private static final String ADD = ops("0 :invoke :add 1", "0 :ok :add 1");
    private static final String READ_OF_ZERO = ops("1 :invoke :read nil", "1 :ok :read 0");
    private static final String HISTORY = """
            {:type :invoke, :f :echo, :value "a", :process 0, :time 1, :index 0}
            {:type :ok, :f :echo, :value {:echo "a"}, :process 0, :time 2, :index 1}
            """;

    @TempDir
    private Path folder = Path.of("");

    private static String entry(String thread, String text) {
        return "2027-01-01 10:00:00,000{GMT}\tINFO\t[" + thread + "] " + text + "\n";
    }

    private static String ops(String... ops) {
        return Stream.of(ops)
                .map(op -> entry("jepsen worker 0", "jepsen.util: " + op))
                .collect(Collectors.joining());
    }

    private Path store(String workload, String log) throws IOException {
        Path store = Files.createDirectories(folder.resolve("store/" + workload + "/20270101T100000.000Z"));
        String options = """
                jepsen.core: Running test:
                {:workload :%s
                 :concurrency 2
                 :nodes ["n0" "n1"]
                 :availability :total}
                """.formatted(workload);
        Files.writeString(store.resolve("jepsen.log"), entry("jepsen test runner", options) + log);
        return store;
    }

    private List<CellRecord> imported() {
        Path results = folder.resolve("results");
        Printed printed = Printed.by(List.of("import", folder.resolve("store").toString(), "--results=" + results));
        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        return Archive.read(Archive.open(results).runs().get(0)).cells();
    }

    private static void assertChecked(ExitCode expected, String words, Path history) {
        Printed printed = Printed.by(List.of("check", history.toString(), "--format=json"));
        assertEquals(expected.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains(words), printed::toString);
    }

    @Test
    void aStoppedTestIsUndecidedAndHasOnlyItsCounts() throws IOException {
        Path echo = store("echo", ECHO + ops("0 :invoke :echo \"b\"") + STOP);
        Files.writeString(Files.createDirectory(echo.resolve("node-logs")).resolve("n0.log"), """
                Traceback (most recent call last):
                  File "node.py", line 3, in <module>
                KeyboardInterrupt
                """);
        String partitioned = ops(
                ":nemesis :info :start-partition :one",
                ":nemesis :info :start-partition [:isolated {\"n0\" #{\"n1\"}, \"n1\" #{\"n0\"}}]",
                "0 :invoke :broadcast 1",
                "0 :ok :broadcast 1",
                "1 :invoke :read nil",
                "1 :ok :read []");
        List<Path> stores =
                List.of(echo, store("broadcast", partitioned + STOP), store("g-counter", ADD + READ_OF_ZERO + STOP));

        List<CellRecord> cells = imported();

        assertEquals(3, cells.size());
        for (CellRecord cell : cells) {
            assertEquals(CellStatus.UNKNOWN, cell.status(), cell::toString);
            assertEquals(Outcome.UNDECIDED, cell.outcome());
            assertTrue(cell.explanation().startsWith("The test was stopped"), cell::toString);
            assertEquals(
                    Set.of("ops", "ok-count", "fail-count", "info-count"),
                    cell.metrics().keySet());
            assertEquals(0.0, cell.metrics().get("info-count"));
            assertEquals(List.of(), cell.faultEffects());
        }
        stores.forEach(store -> assertChecked(ExitCode.NOT_JUDGED, "The test was stopped", store));
    }

    @Test
    void aStoppedTestFailsForAWrongResponse() throws IOException {
        Path store = store("echo", ops("0 :invoke :echo \"a\"", "0 :ok :echo {:type \"echo_ok\", :echo \"b\"}") + STOP);

        CellRecord cell = imported().get(0);

        assertEquals(CellStatus.INVALID, cell.status());
        assertTrue(cell.explanation().contains("was stopped"), cell::toString);
        assertTrue(cell.explanation().contains("sent \"a\", and got \"b\" back"), cell::toString);
        assertChecked(ExitCode.MISSED, "wrong-echo", store);
    }

    @Test
    void aStoppedTestOfTheSimulatorHasNoHistoryAndNoVerdict() throws IOException {
        Files.writeString(folder.resolve("jepsen.log"), """
                T+0.000000\tINFO\t[test runner] Running test:
                {:workload :echo}
                T+0.100000\tINFO\t[jepsen worker] 0 :invoke :echo "a"
                """);

        assertChecked(ExitCode.NOT_JUDGED, "It left no history", folder);
    }

    @Test
    void aLineThatWasCutProvesNothing() throws IOException {
        String ids =
                ops("0 :invoke :generate nil", "0 :ok :generate 1", "0 :invoke :generate nil", "0 :ok :generate 12");

        assertChecked(ExitCode.NOT_JUDGED, "cut short", store("unique-ids", ids.substring(0, ids.length() - 2)));
    }

    @Test
    void theLogOfAWholeTestIsJudgedByItsFinalReadsAndMeasuresNoTimes() throws IOException {
        String rest = entry("jepsen worker nemesis", "jepsen.generator.interpreter: Waiting for recovery...");
        store("g-counter", ADD + rest + READ_OF_ZERO + END);
        store("echo", ECHO + END);

        List<CellRecord> cells = imported();

        assertEquals(
                List.of(CellStatus.VALID, CellStatus.INVALID),
                cells.stream().map(CellRecord::status).toList());
        assertEquals(
                Set.of(
                        "ops",
                        "ok-count",
                        "fail-count",
                        "info-count",
                        "ok-fraction",
                        "info-fraction",
                        "served-fraction"),
                cells.get(0).metrics().keySet());
    }

    @Test
    void theHistoryOfACrashedTestGetsNoPassAndShowsNoService() throws IOException {
        Path store = store("echo", ECHO + END);
        Files.writeString(store.resolve("history.edn"), HISTORY);
        assertChecked(ExitCode.MET, "valid", store);
        store("echo", ECHO + END + entry("main", """
                jepsen.core: Test crashed!
                clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1."""));

        assertChecked(ExitCode.NOT_JUDGED, "The test crashed", store);

        // An import fails unless some test has a verdict.
        store("g-counter", ADD + STOP);
        CellRecord cell = imported().get(0);
        assertEquals(CellStatus.CRASHED, cell.status());
        assertEquals(
                Set.of("op-latency.p50", "op-latency.p95", "op-latency.p99", "op-latency.max"),
                cell.metrics().keySet());
    }

    @Test
    void aHistoryWithFewerOpsThanItsResultsCountGetsNoPass() throws IOException {
        Path store = store("echo", ECHO + ECHO + END);
        Files.writeString(store.resolve("history.edn"), HISTORY);
        Files.writeString(store.resolve("results.edn"), "{:valid? true, :stats {:count 2}}");

        assertChecked(ExitCode.NOT_JUDGED, "only 1 of the 2 operations", store.resolve("history.edn"));
    }
}
