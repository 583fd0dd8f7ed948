package dev.glomers.runner.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.results.CellResult;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read out of stores that the real Maelstrom 0.2.4 wrote. */
final class StoreReaderTest {
    @TempDir
    private Path folder = Path.of("");

    private static CellResult read(String store, int exitCode) throws URISyntaxException {
        Path directory = Path.of(Objects.requireNonNull(StoreReaderTest.class.getResource("/stores/" + store))
                .toURI());
        return new StoreReader(Optional.of(directory), directory.resolve("console.txt")).read(exitCode);
    }

    @Test
    void serviceIsMeasuredInAStoreOfMaelstrom() throws Exception {
        CellResult healthy = read("broadcast-lost", 1);
        assertEquals(0.0, healthy.metrics().get("downtime"), "the wait for the final reads is no outage");
        assertEquals(50, healthy.metrics().getOrDefault("throughput", 0.0), 3);

        CellResult stuck = read("broadcast-never-answers-read", 1);
        assertEquals(5000, stuck.metrics().getOrDefault("longest-outage", 0.0), 100);
    }

    @Test
    void lostElementsAreCountedAndNamed() throws Exception {
        CellResult findings = read("broadcast-lost", 1);

        assertEquals(CellStatus.INVALID, findings.status());
        assertEquals(12.0, findings.metrics().get("lost-count"));
        assertEquals(2.0398407, findings.metrics().get("msgs-per-op"));
        assertEquals(251.0, findings.metrics().get("ops"));
        assertEquals(
                "12 elements were acknowledged and then lost: 16, 28, 35, 36, 57 and others.", findings.explanation());
        double p50 = findings.metrics().getOrDefault("op-latency.p50", Double.NaN);
        double max = findings.metrics().getOrDefault("op-latency.max", Double.NaN);
        assertTrue(0 < p50 && p50 <= max, findings.metrics()::toString);
    }

    @Test
    void theValuesThatASetShowsTwiceAreCountedAlthoughItsResultsSay0() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"),
                "{:valid? true, :workload {:valid? true, :stale-count 0, :duplicated-count 0}}");
        Path console = folder.resolve("console.txt");
        assertFalse(
                new StoreReader(Optional.of(folder), console).read(0).metrics().containsKey("duplicated-count"));

        Files.writeString(folder.resolve("history.edn"), """
                {:index 0, :time 0, :type :invoke, :process 0, :f :broadcast, :value 1}
                {:index 1, :time 1, :type :ok, :process 0, :f :broadcast, :value 1}
                {:index 2, :time 2, :type :invoke, :process 0, :f :read, :value nil}
                {:index 3, :time 3, :type :ok, :process 0, :f :read, :value [1 1 1]}
                """);
        assertEquals(
                1.0,
                new StoreReader(Optional.of(folder), console).read(0).metrics().get("duplicated-count"));
    }

    @Test
    void aNodeIsNotBlamedForACrashIfTheKernelHasKilledAProcess() throws IOException {
        WarningsFile.add(folder, new Warning(Warning.Kind.CRASH, "n0", "Node n0 crashed with exit status 137"));
        StoreReader reader = new StoreReader(Optional.of(folder), folder.resolve("console.txt"));

        assertFalse(reader.outOfMemory("the container ran out").areNodesToBlame());
        assertTrue(reader.read(0).areNodesToBlame(), "unreadable results hide no crash");
    }

    @Test
    void aWrongEchoIsShownWithTheRequest() throws Exception {
        assertTrue(
                read("echo-wrong-value", 1).explanation().contains("sent \"Please echo 2\", got \"Please echo 2!\""));
    }

    @Test
    void idsGivenOutTwiceAreShown() throws Exception {
        assertTrue(read("unique-ids-dup-across-nodes", 1)
                .explanation()
                .startsWith("134 values were given out more than once: 78 (3 times)"));
    }

    @Test
    void aRequestThatNeverSucceedsIsNamedEvenIfTheWorkloadIsUnknown() throws Exception {
        CellResult findings = read("broadcast-never-answers-read", 1);

        assertEquals(CellStatus.INVALID, findings.status());
        assertTrue(
                findings.explanation()
                        .contains("None of 2 read requests succeeded: all ended without a response in time."),
                findings.explanation());
    }

    @Test
    void aRateOfZeroIsUnknown() throws Exception {
        CellResult findings = read("broadcast-rate0", 2);

        assertEquals(CellStatus.UNKNOWN, findings.status());
        assertEquals(
                "No read returned any element, so the checker can't tell whether elements were lost.",
                findings.explanation());
    }

    @Test
    void aValidRunNeedsNoExplanation() throws Exception {
        CellResult findings = read("availability-frac08-ok-error11", 0);

        assertEquals(CellStatus.VALID, findings.status());
        assertEquals("", findings.explanation());
        assertEquals(0.877193, findings.metrics().get("ok-fraction"));
    }

    @Test
    void theOnlyLineOfAHarnessIsQuoted(@TempDir Path folder) throws IOException {
        Path console = Files.writeString(folder.resolve("console.txt"), "\nCan't play that\n");
        assertEquals(
                "The engine crashed with exit code 255: Can't play that",
                new StoreReader(Optional.empty(), console).read(255).explanation());
    }

    @Test
    void aCrashedNodeIsNamedWithItsLastLines() throws Exception {
        CellResult findings = read("availability-crash-exit1", 255);

        assertEquals(CellStatus.CRASHED, findings.status());
        assertEquals(
                List.of("Node n0 crashed with exit status 1. It said: Traceback: boom."),
                CellWarning.texts(findings.warnings()));
        assertEquals(findings.warnings().get(0).text(), findings.explanation());
    }

    @Test
    void anErrorOfAllNodesIsReportedOnce() throws IOException {
        Files.createDirectories(folder.resolve("node-logs"));
        for (int i = 0; i < 25; i++) {
            Files.writeString(folder.resolve("node-logs/n" + i + ".log"), """
                Traceback (most recent call last):
                  File "node.py", line 4, in <module>
                KeyError: 'port'
                """);
        }
        crash("n0", "Node n0 crashed with exit status 1. It said: KeyError: 'port' (node.py:4)");

        assertEquals(
                List.of(
                        "Node n0 crashed with exit status 1. It said: KeyError: 'port' (node.py:4)."
                                + " Its log is store/node-logs/n0.log.",
                        "Nodes n1, n2, n3, n4, n5, n6, n7, n8 and 16 others logged the same error. Its log is store/node-logs/n1.log."),
                CellWarning.texts(new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                        .read(255)
                        .warnings()));
    }

    private void crash(String node, String sentence) throws IOException {
        WarningsFile.add(folder, new Warning(Warning.Kind.CRASH, node, sentence));
    }

    @Test
    void aMissingInterpreterForEnvIsNamedWithTheFix() throws IOException {
        Path node = Files.writeString(folder.resolve("node"), "#!/usr/bin/env no-such-language\nprint(1)\n");
        assertTrue(node.toFile().setExecutable(true));
        Path store = Path.of("src/test/resources/stores/broken/crlf-env");

        CellResult findings = new StoreReader(
                        Optional.of(store),
                        store.resolve("console.txt"),
                        new TestContext(
                                Optional.of(node),
                                false,
                                Optional.empty(),
                                effects -> List.of(),
                                false,
                                TestContext.Rigor.EVIDENCE))
                .read(255);

        assertTrue(
                findings.explanation()
                        .startsWith("Node n0 crashed with exit status 127. " + node
                                + ": its first line asks for the interpreter no-such-language, which is not in"
                                + " the PATH;"),
                findings.explanation());
    }

    @Test
    void aProcessThatANodeStartedKeepsMaelstromRunning() throws IOException {
        String launched = """
            2026-12-18 00:26:11,790{GMT}	INFO	[jepsen node n0] maelstrom.db: Setting up n0
            2026-12-18 00:26:22,232{GMT}	INFO	[jepsen node n0] maelstrom.db: Tearing down n0
            """;
        String left = ", and Maelstrom ended the nodes, but a process that one of them had started kept running and"
                + " held its stdout open: if the node is a shell script, write exec before the program that it starts."
                + " Killed.";

        assertEquals("A node did not answer init as it must" + left, timedOut(launched));
        assertTrue(new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                .timedOut("Killed.")
                .areNodesToBlame());
        assertEquals(
                "The test was over" + left,
                timedOut("2026-12-18 00:26:11,700{GMT}	INFO	[jepsen test runner] jepsen.core: Relative time begins"
                        + " now\n"
                        + launched));
        assertEquals(
                "Killed.",
                timedOut(launched
                        + "2026-12-18 00:26:23,562{GMT}	INFO	[jepsen node n0] maelstrom.net: Shutting down"
                        + " Maelstrom network\n"));
    }

    private String timedOut(String log) throws IOException {
        Files.writeString(folder.resolve("jepsen.log"), log);
        return new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                .timedOut("Killed.")
                .explanation();
    }

    @Test
    void aRefusedArgumentIsQuoted() throws Exception {
        assertEquals(
                "The engine refused its arguments: Unknown option: \"--nope\"",
                read("availability-bad-option", 254).explanation());
    }

    @Test
    void aMutedNodeMakesATestUnknownThoughItsVerdictIsValid() throws IOException {
        Files.writeString(folder.resolve("results.edn"), "{:valid? true}");
        Files.writeString(folder.resolve("jepsen.log"), """
            2026-11-23 10:49:27,340{GMT}	INFO	[jepsen test runner] jepsen.core: Relative time begins now
            2026-11-23 10:49:30,540{GMT}	WARN	[n0 stdout] maelstrom.process: Error!
            clojure.lang.ExceptionInfo: Node n0 printed a line to STDOUT which was not well-formed JSON:
            debug: hello
            Did you mean to encode this line as JSON? Or was this line intended for STDERR? See doc/protocol.md for more guidance.
            """);

        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(0);

        assertEquals(CellStatus.UNKNOWN, findings.status());
        assertEquals(Optional.of(Validity.VALID), findings.stated());
        assertEquals(
                List.of("Node n0 was muted after 3.2 s: it printed \"debug: hello\" to stdout, which is not JSON.\n"
                        + "Fix: print only messages to stdout, and all else to stderr.\n"
                        + "All later output was ignored."),
                CellWarning.texts(findings.warnings()));
    }

    @Test
    void aHarnessWithoutHeapIsOutOfMemoryHoweverItEnded() throws IOException {
        Path console = folder.resolve("console.txt");
        List<String> words = List.of(
                "java.lang.OutOfMemoryError: Java heap space",
                "Caused by: java.lang.OutOfMemoryError: GC overhead limit exceeded",
                "Exception in thread \"jepsen worker 3\" java.lang.OutOfMemoryError: Java heap space",
                "Terminating due to java.lang.OutOfMemoryError: Java heap space",
                "# There is insufficient memory for the Java Runtime Environment to continue.");
        for (String line : words) {
            Files.writeString(console, "INFO jepsen.core Analyzing...\n" + line + "\n");
            for (int exitCode : List.of(1, 2, 3, 255)) {
                assertEquals(
                        CellStatus.OUT_OF_MEMORY,
                        new StoreReader(Optional.of(folder), console)
                                .read(exitCode)
                                .status(),
                        line + ", " + exitCode);
            }
            assertEquals(
                    CellStatus.OUT_OF_MEMORY,
                    new StoreReader(Optional.of(folder), console)
                            .timedOut("It hung.")
                            .status());
        }
        assertTrue(new StoreReader(Optional.of(folder), console)
                .read(3)
                .explanation()
                .startsWith("The engine ran out of memory before the test had ended; --harness-memory"));

        Files.writeString(folder.resolve("history.edn"), "{:type :invoke, :f :echo, :process 0, :time 1, :index 0}\n");
        assertTrue(new StoreReader(Optional.of(folder), console)
                .read(3)
                .explanation()
                .startsWith("The engine ran out of memory in its analysis; --harness-memory"));
    }

    @Test
    void aBenchWithoutHeapIsOutOfMemoryToo() throws IOException {
        WarningsFile.add(folder, new Warning(Warning.Kind.OUT_OF_MEMORY, "", "The bench has no memory left"));
        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(255);
        assertEquals(CellStatus.OUT_OF_MEMORY, findings.status());
        assertEquals(List.of(), findings.warnings());
    }

    @Test
    void aNodeWithoutMemoryIsNotAHarnessWithoutMemory() throws IOException {
        Path console = folder.resolve("console.txt");
        Files.writeString(folder.resolve("results.edn"), "{:valid? true}");
        Files.writeString(console, "java.lang.OutOfMemoryError: Java heap space\n");
        assertEquals(
                CellStatus.VALID,
                new StoreReader(Optional.of(folder), console).read(0).status());

        Files.writeString(console, """
            WARN [2026-11-23 08:39:13,204] jepsen test runner - jepsen.core Test crashed!
            clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1. Before crashing, it wrote to STDOUT:

            And to STDERR:

            java.lang.OutOfMemoryError: Java heap space
            """);
        assertEquals(
                CellStatus.CRASHED,
                new StoreReader(Optional.of(folder), console).read(255).status());
    }

    @Test
    void anExceptionAboutAFileIsReportedWithItsClass() throws IOException {
        Files.writeString(
                folder.resolve("jepsen.log"),
                "2024-11-27 23:18:22,267{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!\n"
                        + "java.nio.file.DirectoryNotEmptyException: store/current\n\tat a.b(c:1)\n");
        assertEquals(
                "The engine crashed with exit code 255: DirectoryNotEmptyException: store/current",
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                        .read(255)
                        .explanation());
    }

    @Test
    void resultsThatAreMissingEmptyOrCutAreUnreadable() throws IOException {
        Path console = folder.resolve("console.txt");
        assertEquals(
                CellStatus.UNREADABLE,
                new StoreReader(Optional.empty(), console).read(0).status());
        assertEquals(
                CellStatus.UNREADABLE,
                new StoreReader(Optional.of(folder), console).read(0).status());
        for (String text : List.of("", "{:valid? tr", "{:valid? true", "[1 2]", "{}", "\"", "{:a 1 :a 2}")) {
            Files.writeString(folder.resolve("results.edn"), text);
            assertEquals(
                    CellStatus.UNREADABLE,
                    new StoreReader(Optional.of(folder), console).read(0).status(),
                    text);
            assertTrue(
                    new StoreReader(Optional.of(folder), console)
                            .read(0)
                            .explanation()
                            .startsWith("results.edn "),
                    text);
        }
    }

    private CellResult readResults(int exitCode, String results) throws IOException {
        Files.writeString(folder.resolve("results.edn"), results);
        return new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(exitCode);
    }

    @Test
    void errorsThatMaelstromAcceptsCauseAWarning() throws IOException {
        Path reference = Path.of("../../checkers/src/test/resources/reference/g-set/add-errors");
        Files.copy(reference.resolve("history.edn"), folder.resolve("history.edn"));

        CellResult result = readResults(0, Files.readString(reference.resolve("results.edn")));

        assertEquals(CellStatus.VALID, result.status());
        assertTrue(result.warnings().toString().contains("add requests got the error"), result.warnings()::toString);
    }

    @Test
    void aCheckerWithoutAnythingToJudgeDidNotFail() throws IOException {
        Checker checker = new CrashSafeChecker(new OnceChecker());
        String nothing = Edn.write(checker.check(new History(List.of())).toEdn());
        assertEquals(
                "There was nothing to judge: no effects were read at the end.",
                readResults(2, "{:workload " + nothing + ", :valid? :unknown}").explanation());
        Checker refusing = new CrashSafeChecker(history -> {
            throw new IllegalArgumentException("expected a number as :value");
        });
        String refused = Edn.write(refusing.check(new History(List.of())).toEdn());
        assertEquals(
                "The history can't be judged: expected a number as :value.",
                readResults(2, "{:workload " + refused + ", :valid? :unknown}").explanation());
    }

    @ParameterizedTest
    @CsvSource({"[:w 9 1], VALID", "[:x 9 1], UNKNOWN"})
    void maelstromsPassNeedsTheEndOfTheStrictChecks(String step, CellStatus status) throws IOException {
        Path store = Path.of("../../bench/src/test/resources/stores/txn-rw-register");
        for (String name : List.of("jepsen.log", "results.edn")) {
            Files.copy(store.resolve(name), folder.resolve(name));
        }
        Files.writeString(
                folder.resolve("history.edn"),
                Files.readString(store.resolve("history.edn")).replace("[:w 9 1]", step));

        CellResult result =
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"), TestContext.IMPORTED).read(0);

        assertEquals(status, result.status(), result::explanation);
        assertEquals(status == CellStatus.UNKNOWN, result.explanation().contains("strict checks could not finish"));
    }

    @Test
    void aRaceInALogIsAWarningOfAValidTest() throws IOException {
        Path log = Files.createDirectories(folder.resolve("node-logs")).resolve("n0.log");
        Files.copy(Path.of("../../simulator/src/test/resources/panics/go-race.txt"), log);
        assertEquals(
                List.of("Node n0 logged an error: DATA RACE (main.go:40).\n"
                        + "Fix: in line 40 of main.go, guard what several threads or goroutines use at the same time,"
                        + " with a mutex.\nIts log is store/node-logs/n0.log."),
                CellWarning.texts(readResults(0, "{:valid? true}").warnings()));
    }

    /** The forms in which Jepsen leaves what its checkers threw: jepsen-io/maelstrom, issues 98 and 92. */
    @Test
    void anAnalysisThatCrashedIsUnknownWithTheCheckersException() throws IOException {
        CellResult kafka = readResults(2, """
            {:stats {:valid? true},
             :workload {:valid? :unknown,
                        :error "java.util.concurrent.ExecutionException: java.lang.IndexOutOfBoundsException\\n at"},
             :valid? :unknown}
            """);
        assertEquals(CellStatus.UNKNOWN, kafka.status());
        assertEquals(
                "The checker failed: java.util.concurrent.ExecutionException: java.lang.IndexOutOfBoundsException.",
                kafka.explanation());

        CellResult linear = readResults(2, """
            {:workload {:valid? :unknown,
                        :results {1 {:linearizable {:valid? true}, :valid? true},
                                  2 {:linearizable {:valid? :unknown,
                                                    :error "java.lang.AssertionError: Assert failed: op\\n at"},
                                     :valid? :unknown}},
                        :failures []},
             :valid? :unknown}
            """);
        assertEquals(CellStatus.UNKNOWN, linear.status());
        assertEquals("The checker failed: java.lang.AssertionError: Assert failed: op.", linear.explanation());

        CellResult all = readResults(2, "{:valid? :unknown, :error \"java.lang.NullPointerException\"}");
        assertEquals(CellStatus.UNKNOWN, all.status());
        assertEquals("The checker failed: java.lang.NullPointerException.", all.explanation());
    }

    @Test
    void resultsThatContradictTheExitCodeAreUnreadable() throws IOException {
        Files.writeString(folder.resolve("results.edn"), "{:valid? true}");

        assertEquals(
                CellStatus.UNREADABLE,
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                        .read(1)
                        .status());
    }

    @Test
    void unusualNumbersAndTagsAreFine() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"),
                "{:valid? true, :availability {:ok-fraction 1/2}, :net {:servers {:msgs-per-op ##NaN}},"
                        + " :workload {:lost-count 99999999999999999999, :x #object[a \"b\"]}, :y #{1 2}}");

        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(0);

        assertEquals(0.5, findings.metrics().get("ok-fraction"));
        assertTrue(!findings.metrics().containsKey("msgs-per-op"));
        assertEquals(1e20, findings.metrics().get("lost-count"));
    }

    @Test
    void clientsOfKafkaThatCrashByThemselvesMadeNoRequest() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"),
                "{:valid? true, :stats {:count 10, :ok-count 8, :by-f {:crash {:count 2}, :send {:count 8}}},"
                        + " :availability {:ok-fraction 0.8}}");
        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(0);
        assertEquals(1, findings.metrics().get("ok-fraction"));
    }

    @Test
    void aLagInSecondsBecomesMilliseconds() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"),
                "{:valid? true, :workload {:worst-realtime-lag {:time 20.5, :process 1, :key \"4\", :lag 0.16}}}");

        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(0);

        assertEquals(160.0, findings.metrics().get("realtime-lag.max"));
    }

    @Test
    void theLongestCutIsSubtractedFromTheWorstLatency() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"), "{:valid? true, :workload {:stable-latencies {0 0, 0.5 9, 1 3700}}}");
        Files.writeString(folder.resolve("history.edn"), """
            {:index 0, :time 1000000000, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}, "n1" #{"n0"}}]}
            {:index 1, :time 4000000000, :type :info, :process :nemesis, :f :stop-partition, :value nil}
            """);

        CellResult findings = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).read(0);

        assertEquals(3000.0, findings.metrics().get("longest-cut"));
        assertEquals(700.0, findings.metrics().get("stable-latency.over-cut"));
    }

    @Test
    void aTruncatedOrMissingHistoryHasNoLongestCut() throws IOException {
        Files.writeString(folder.resolve("results.edn"), "{:valid? true, :workload {:stable-latencies {1 3700}}}");
        Path console = folder.resolve("console.txt");
        assertTrue(!new StoreReader(Optional.of(folder), console)
                .read(0)
                .metrics()
                .containsKey("stable-latency.over-cut"));

        Files.writeString(
                folder.resolve("history.edn"),
                "{:index 0, :time 1000000000, :type :info, :process :nemesis, :f :start-partition, :value [:isol");

        CellResult findings = new StoreReader(Optional.of(folder), console).read(0);
        assertTrue(!findings.metrics().containsKey("longest-cut"), findings.metrics()::toString);
        assertEquals(3700.0, findings.metrics().get("stable-latency.max"));
    }

    @Test
    void theDetailsHaveOpsByFunctionMessagesAndATimeSeries() throws Exception {
        CellDetail detail = read("broadcast-lost", 1).detail();
        assertEquals(
                List.of("broadcast", "read"),
                detail.byFunction().stream()
                        .map(CellDetail.OpCounts::f)
                        .sorted()
                        .toList());
        assertEquals(
                List.of("all", "clients", "servers"),
                detail.network().stream().map(CellDetail.Traffic::among).toList());
        assertEquals(
                251,
                detail.course().curves().stream()
                        .mapToInt(TimeSeries.Curve::ops)
                        .sum());
    }

    @Test
    void theLastLinesOfACrashedNodeAreKept() throws Exception {
        Path logs = Files.createDirectories(folder.resolve("node-logs"));
        Files.writeString(logs.resolve("n1.log"), "early\n".repeat(100) + "x".repeat(10_000_000) + "\nlast words\n");
        Files.writeString(logs.resolve("n2.log"), "alive\n");
        crash("n1", "Node n1 crashed");
        CellDetail detail = new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                .read(255)
                .detail();
        assertEquals(
                List.of("n1"),
                detail.lastWords().stream().map(CellDetail.LastWords::node).toList());
        List<String> lines = detail.lastWords().get(0).lines();
        assertEquals("last words", lines.get(lines.size() - 1));
        assertTrue(lines.stream().allMatch(line -> line.length() < 600), "a line of ten megabytes");
    }

    @Test
    void aNodesNameCantLeadOutOfTheFolderOfLogs() throws Exception {
        Files.writeString(folder.resolve("secret.log"), "secret\n");
        Files.createDirectories(folder.resolve("node-logs"));
        crash("../secret", "Node ../secret crashed");
        assertEquals(
                List.of(),
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                        .read(255)
                        .detail()
                        .lastWords());
    }

    @ParameterizedTest
    @CsvSource({"LATE_START, true", "CRASH, false"})
    void aStoreOfTheBenchTellsALateStartFromACrash(Warning.Kind kind, boolean isLateStart, @TempDir Path store)
            throws IOException {
        WarningsFile.add(store, new Warning(kind, "n0", "Node n0 did not answer init"));
        CellResult findings = new StoreReader(Optional.of(store), store.resolve("console.txt")).left();

        assertEquals(isLateStart, findings.isLateStart(), findings.explanation());
    }
}
