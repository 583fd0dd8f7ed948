package dev.glomers.bench.check.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.evidence.VerdictBasis.FaultCount;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A valid result says what it rests on. */
final class VerdictBasisIT {
    @TempDir
    private Path folder = Path.of("");

    private String bench(String flags) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> argv = List.of(("test --seed 1 --rate 10 " + flags).split(" "));
        Bench.run(argv, folder, new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private VerdictBasis stored() {
        return StoredBasis.read(folder.resolve("store/latest"), Optional.empty())
                .orElseThrow();
    }

    private String line(String history, CheckScope scope) throws IOException {
        Path file = Files.writeString(folder.resolve("history.edn"), history);
        History ops = HistoryFile.read(file, "history.edn");
        TestChecks checks = new TestChecks(List.of(scope), List.of(), new Availability.Any());
        return BasisText.of(new BasisFacts(ops, new TestedFaults(FaultEffects.ofSchedule(ops)), 3).basis(checks));
    }

    @Test
    void theBenchCountsTheMessagesThatFaultsHit() throws IOException {
        String said = bench("-w broadcast --program broadcast --node-count 3 --time-limit 8 --nemesis partition,loss"
                + " --nemesis-interval 1");
        VerdictBasis basis = stored();
        assertTrue(said.contains(BasisText.of(basis) + "\nEverything looks good!"), said);
        assertTrue(said.contains(" Not tested: crashes.\n"), said);
        assertEquals(
                List.of("loss", "partition"),
                basis.faults().stream().map(FaultCount::fault).toList());
        assertTrue(basis.faults().stream().allMatch(fault -> fault.messages() != null && fault.messages() > 0), said);
        long invoked = Files.readAllLines(folder.resolve("store/latest/history.edn")).stream()
                .filter(op -> op.contains(":type :invoke"))
                .count();
        assertEquals(invoked, basis.checks().get(0).operations().total());
    }

    @Test
    void messageLossBetweenNodesThatNeverTalkIsNotTested() {
        String said = bench("-w unique-ids --program unique-ids --node-count 3 --time-limit 8 --nemesis partition,loss"
                + " --nemesis-interval 1 --availability total");
        assertTrue(said.contains("Checked: unique ids and total availability on "), said);
        assertTrue(said.contains(" that dropped no messages. Not tested: crashes, message loss.\n"), said);
    }

    @Test
    void aRequestThatNoCheckLooksAtIsNotTested() throws IOException {
        Files.writeString(folder.resolve("own.yaml"), """
                workload:
                  requests:
                    broadcast: {value: $unique, send: {type: broadcast, message: $value}}
                    read: {send: {type: read}, reply: {messages: [any]}, read-only: true, at-end: also}
                    topology: {send: {type: topology, topology: $topology}}
                  check: set-full
                """);
        String said = bench("-w own.yaml --program broadcast --node-count 1 --time-limit 3");
        assertTrue(said.contains("Checked: set-full on "), said);
        assertTrue(said.contains("Not tested: topology (no check looks at it), more than one node, crashes."), said);
    }

    @Test
    void aTestThatIsNotValidHasNoBasis() {
        String said = bench("-w echo --program broadcast --node-count 1 --time-limit 1");
        assertFalse(said.contains("Checked:"), said);
        assertFalse(Files.exists(folder.resolve("store/latest/basis.edn")));
    }

    @Test
    void onlyWhatHappenedCounts() throws IOException {
        String history = """
                {:type :invoke, :process 0, :f :add, :value 1}
                {:type :info, :process 0, :f :add, :value 1}
                {:type :info, :process :nemesis, :f :start-partition, :value :one}
                {:type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}}]}
                {:type :info, :process :nemesis, :f :kill, :value :minority}
                {:type :info, :process :nemesis, :f :kill, :value {}}
                {:type :invoke, :process 1, :f :read}
                {:type :ok, :process 1, :f :read, :value 7}
                {:type :invoke, :process 1, :f :read, :final? true}
                {:type :ok, :process 1, :f :read, :value 1, :final? true}
                {:type :invoke, :process 2, :f :read, :final? true}
                {:type :fail, :process 2, :f :read, :final? true}
                """;
        assertEquals(
                "Checked: final counter values on 3 operations (1 indeterminate, 1 failed), under 1 partition. Not tested:"
                        + " add (it never succeeded), reads before the final ones, part of the final state (1 of 2 final"
                        + " reads did not succeed), crashes, message loss.",
                line(history, TestChecks.ofMaelstrom("g-counter").orElseThrow()));
    }

    @Test
    void aStoreOfMaelstromHasABasisToo() {
        VerdictBasis basis = StoredBasis.read(Path.of("src/test/resources/stores/txn-rw-register"), Optional.empty())
                .orElseThrow();
        String rest =
                " operations, without faults. Not tested: partitions, crashes, message loss, races between threads.";
        assertEquals("Checked: read-committed transactions and 50 % availability on 41" + rest, BasisText.of(basis));
        assertEquals(
                "Checked in 2 valid tests: read-committed transactions and 50 % availability on 82" + rest,
                BasisText.ofCells(List.of(basis, basis)));
    }

    @Test
    void everyWorkloadOfMaelstromHasAScope() {
        Workloads.names()
                .forEach(name -> assertTrue(TestChecks.ofMaelstrom(name).isPresent(), name));
    }

    @Test
    void aRepeatedFlagGetsAWarning() {
        String said = bench("-w echo --program echo --node-count 1 --time-limit=9 --time-limit 1 --rate 10");
        assertTrue(
                said.contains(
                        "--time-limit is given more than once, so the test uses the last value, 1, and ignores 9."),
                said);
        assertFalse(said.contains("--rate is given"), said);
    }
}
