package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.nodes.OwnedRegisters;
import dev.glomers.bench.nodes.TxnExecutions;
import dev.glomers.bench.nodes.TxnNode;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Protocol;
import dev.glomers.protocol.linkv.WrongLinKv;
import dev.glomers.protocol.raft.WrongRaft;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios as a user plays and writes them, and the examples of docs/faults.md. */
class ScenarioFilesIT {
    private static final Path EXAMPLES = Path.of("../docs/scenarios").toAbsolutePath();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"stale-read", "write-skew", "unheard-commit", "figure-8", "two-removals"})
    void ourProgramsStandTheExamples(String name) {
        BenchRun run = BenchRun.of(directory, "test --scenario " + EXAMPLES.resolve(name + ".txt"));
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    @Test
    void aDeposedLeaderThatAnswersIsCaught() {
        Path scenario = EXAMPLES.resolve("stale-read.txt");
        registers(OwnedRegisters::twoLeaders, scenario).assertInvalid();
        registers(OwnedRegisters::right, scenario).assertValid();
    }

    /** All of them send entry by entry, or the old term's entry would come with one of the new term. */
    @Test
    void figure8CatchesWhoCountsTheEntriesOfOldTerms() {
        Path scenario = EXAMPLES.resolve("figure-8.txt");
        figure8(WrongRaft.COUNTS_OLD_TERMS, scenario).assertInvalid();
        figure8(WrongRaft.RIGHT, scenario).assertValid();
    }

    @Test
    void twoRemovalsCatchWhoChangesTheMembersTooEarly() {
        Path scenario = EXAMPLES.resolve("two-removals.txt");
        figure8(WrongRaft.CHANGES_MEMBERS_TOO_EARLY, scenario).assertInvalid();
        figure8(WrongRaft.RIGHT, scenario).assertValid();
    }

    private static Outcome figure8(WrongRaft raft, Path scenario) {
        return Simulation.of(
                        "lin-kv",
                        WrongLinKv.entryByEntry(
                                raft, "--election-timeout=100ms", "--heartbeat-interval=50ms", "--batch-delay=1ms"))
                .nodes(5)
                .clients(10)
                .scenario(scenario)
                .run();
    }

    private static Outcome registers(Supplier<Protocol> nodes, Path scenario) {
        return Simulation.of("lin-kv", nodes)
                .nodes(3)
                .clients(6)
                .scenario(scenario)
                .run();
    }

    @Test
    void snapshotIsolationIsCaughtByWriteSkew() {
        Path scenario = EXAMPLES.resolve("write-skew.txt");
        transactions(TxnExecutions::writeSkew, scenario).assertInvalid();
        transactions(TxnExecutions::right, scenario).assertValid();
    }

    private static Outcome transactions(Supplier<TxnNode.Execution> execution, Path scenario) {
        return Simulation.of("txn-list-append", () -> new TxnNode(execution.get()))
                .nodes(1)
                .clients(2)
                .scenario(scenario)
                .run();
    }

    @Test
    void theManualShowsTheFirstExampleAsItIs() throws IOException {
        String manual = Files.readString(EXAMPLES.resolveSibling("faults.md"));
        assertTrue(manual.contains("```txt\n" + Files.readString(EXAMPLES.resolve("stale-read.txt")) + "```\n"));
    }

    @Test
    void aTestThatIsWrittenDownIsPlayedAgainWithoutItsFlagsAndItsSeed() throws IOException {
        BenchRun drawn = BenchRun.of(
                directory,
                "test -w broadcast --program broadcast --node-count 5 --time-limit 3 --rate 20 --latency 10"
                        + " --nemesis partition,kill --nemesis-interval 1 --seed 5 --scenario-out run.txt"
                        + " -- --strategy gossip");
        String history = drawn.text("history.edn");
        assertTrue(history.contains(":start-partition"), drawn::toString);
        BenchRun played = BenchRun.of(directory, "test --scenario=run.txt");
        assertEquals(history, played.text("history.edn"), played::toString);
        assertEquals(drawn.exitCode(), played.exitCode());
        String other = BenchRun.of(directory, "test --scenario run.txt --node-count 6 -- --strategy flood")
                .text("history.edn");
        assertTrue(!other.equals(history), "flags of the command line count before those of the file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "100 client 6 read [0 nil] => there is no client 6: the test has 6, counted from 0",
                "100 kill n7 :one => there is no n7, only n0, n1, n2",
                "n0 -> n9 lost => there is no n9, only n0, n1, n2, lin-kv",
                "100 client 0 raed [0 nil] => this workload has no op like \"raed [0 nil]\"; its ops look like \"cas [0 [",
                "100 client 0 write => this workload has no op like \"write\"; its ops look like",
                "100 client 0 write [0 \"x\"] => this workload has no op like"
            })
    void whatDoesNotFitTheTestIsAnErrorWithItsLine(String lineAndError) throws IOException {
        String[] parts = lineAndError.split(" => ", -1);
        Files.writeString(directory.resolve("s.txt"), "# wrong\n" + parts[0] + "\n");
        BenchRun run = BenchRun.of(
                directory, "test -w lin-kv --program lin-kv --node-count 3 --concurrency 6 --scenario s.txt");
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode(), run::toString);
        assertTrue(run.console().contains("s.txt:2:1: " + parts[1]), run::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"test -w echo --program echo --scenario none.txt", "test --scenario none.txt"})
    void aFileThatIsNotThereIsAnError(String line) {
        BenchRun run = BenchRun.of(directory, line);
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode());
        assertTrue(
                run.console().contains("Failed to read \"--scenario none.txt\": there is no such file"), run::toString);
    }

    @Test
    void aScenarioCanBeSavedAsAnyUnicodeAndOtherEncodingsAreErrors() throws IOException {
        String text = "# caf\u00e9\ntest -w echo --program echo --node-count 1\n100 client 0 echo \"caf\u00e9\"\n";
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            for (String mark : encoding.equals("UTF-8") ? List.of("", "\ufeff") : List.of("\ufeff")) {
                Files.write(directory.resolve("s.txt"), (mark + text).getBytes(Charset.forName(encoding)));
                BenchRun run = BenchRun.of(directory, "test --scenario s.txt");
                assertEquals(Bench.VALID, run.exitCode(), run::toString);
                assertTrue(run.text("history.edn").contains("caf\u00e9"), run::toString);
            }
        }
        Files.write(directory.resolve("s.txt"), text.getBytes(Charset.forName("windows-1252")));
        BenchRun run = BenchRun.of(directory, "test --scenario s.txt");
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode());
        assertTrue(
                run.console()
                        .contains(
                                "Failed to read \"--scenario s.txt\": expected UTF-8, found bytes in another encoding,"
                                        + " such as Windows-1252 or UTF-16 in line 1; save it as UTF-8"),
                run::toString);
    }

    @Test
    void aNodeOfOnesOwnPlaysAScenarioOnTheRealClockAsCloselyAsTimeAllows() throws IOException {
        Files.writeString(
                directory.resolve("s.txt"),
                "test -w echo --program echo --node-count 2 --concurrency 2\n100 client 1 echo \"a\"\n400 client 0 echo \"b\"\n");
        Path node = Path.of("src/test/resources/nodes/echo.sh").toAbsolutePath();
        BenchRun run = BenchRun.of(directory, "test --scenario s.txt --bin " + node);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        List<Object> asked = run.history().ops().stream()
                .filter(op -> op.type() == OpType.INVOKE)
                .<Object>map(Op::value)
                .toList();
        assertEquals(List.of("a", "b"), asked);
    }

    @Test
    void theRealClockWritesNoScenario() {
        BenchRun run = BenchRun.of(directory, "test -w echo --program echo --clock real --scenario-out run.txt");
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode(), run::toString);
        assertTrue(run.console().contains("--scenario-out needs virtual time"), run::toString);
    }
}
