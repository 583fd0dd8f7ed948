package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.Shrinking;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.PowerFailure;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Full, failing, slow and corrupt disks, from flags, scenarios and Java. */
class DiskFaultsIT {
    private static final String LOG = DiskRuns.store("log_store.py");
    private static final String TWO_ADDS = "1000 client 0 add 1\n1100 client 0 add 2\n";

    @TempDir
    Path directory;

    private static Simulation logStore(String bug) {
        return Simulation.of(DiskRuns.WORKLOAD, DiskRuns.PYTHON, LOG, bug).nodes(1);
    }

    @Test
    void aFullDiskRefusesWhatExt4Refuses() throws IOException {
        Path file = Files.writeString(
                directory.resolve("full.txt"),
                "1000 client 0 echo \"prepare\"\n1100 start-disk-full n0\n1200 client 0 echo \"try\"");

        BenchRun run = BenchRun.of(
                directory,
                "test -w echo --node-count 1 --scenario " + file + " --bin " + DiskRuns.PYTHON + " -- "
                        + DiskRuns.fixture("full_disk.py"));

        List<String> lines = run.text("node-logs/n0.log").lines().toList();
        assertEquals(8, lines.size(), lines::toString);
        lines.forEach(line -> assertTrue(line.matches(".*: (\\w+); on ext4 it \\1"), line));
    }

    @ParameterizedTest
    @CsvSource({"none, 0", "ignore-sync-error, 1"})
    void aNodeMayExitAfterAFailedSyncButMustNotIgnoreIt(String bug, int exitCode) {
        String events = "1000 client 0 add 1\n1100 start-disk-error n0 {:sync-percent 100}\n1200 client 0 add 2\n"
                + "1300 stop-disk-error\n1400 start-power-failure n0\n1500 stop-power-failure\n";

        BenchRun run = DiskRuns.scenario(directory, events, LOG, bug);

        assertEquals(exitCode, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
        assertEquals(DiskEvent.Kind.FAILED_SYNC, DiskRuns.events(run).get(0).kind());
    }

    @Test
    void aResponseThatASlowDiskHasDelayedDoesNotMuteItsNode() {
        String events = "1000 start-disk-slow n0 {:delay-ms 8000}\n1100 client 0 add 1\n2000 stop-disk-slow\n"
                + "7000 client 0 add 2\n20000 client 0 read nil {:final? true}\n";

        logStore("none").scenario(Scenario.read("late", events)).run().assertValid();
    }

    @Test
    void aSlowDiskAddsToTheDelayOfSyncsAlsoAfterARestart() {
        String events = "1000 start-disk-slow n0 {:delay-ms 100}\n1100 kill n0\n1200 start n0\n2000 client 0 add 1\n"
                + "3000 client 0 add 2\n3500 stop-disk-slow\n4000 client 0 add 3\n";

        Outcome outcome = logStore("none")
                .syncDelay(Duration.ofMillis(20))
                .scenario(Scenario.read("slow", events))
                .run();

        List<Long> tensOfMillis = outcome.history()
                .clientOps()
                .map(op -> op.timeNanos() / 10_000_000)
                .toList();
        assertEquals(List.of(300L, 312L, 400L, 402L), tensOfMillis.subList(2, 6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bit-flip", "truncation"})
    void corruptionDamagesSyncedData(String fault) {
        String events = TWO_ADDS + "1200 start-" + fault + " n0 {:file \"wal/0001\", :offset 800}\n1300 stop-" + fault;

        BenchRun run = DiskRuns.scenario(directory, events + "\n", LOG);

        assertEquals("1", run.result("workload", "lost-count"), run::toString);
        assertEquals(800, DiskRuns.events(run).get(0).offset());
    }

    @Test
    void aNodeThatRefusesACorruptFileHasNotCrashed() {
        String events = TWO_ADDS + "1200 start-truncation n0 {:offset 2}\n1300 stop-truncation\n";

        BenchRun run = DiskRuns.scenario(directory, events, DiskRuns.store("snapshot_store.py"));

        assertTrue(run.text("history.edn").contains(":init-failed"), run::toString);
        assertEquals(1, run.warnings().size(), run::toString);
        assertTrue(run.warnings().toString().contains("logged an error: json.decoder"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"3, minority, 1", "2, minority, 0", "2, all, 2"})
    void randomCorruptionStaysWithinOneMinority(int nodes, String scope, int victims) {
        String flags = "--node-count " + nodes + " --rate 30 --time-limit 2 --seed 1 --nemesis bit-flip"
                + " --nemesis-interval 0.2 --nemesis-timing messages --corrupt-nodes " + scope;

        BenchRun run = DiskRuns.test(directory, flags, LOG);

        long corrupted =
                DiskRuns.events(run).stream().map(DiskEvent::node).distinct().count();
        assertEquals(victims, corrupted, run::toString);
    }

    @Test
    void aRecordedScenarioReplaysAimedPowerFailures() {
        Simulation simulation = logStore("acknowledge-before-sync")
                .clients(20)
                .rate(20)
                .timeLimit(Duration.ofSeconds(2))
                .nemesis(Fault.POWER_FAILURE)
                .nemesisInterval(Duration.ofMillis(400))
                .seed(1);
        Outcome first = simulation.run();

        Scenario recorded = Scenario.read("recorded", simulation.decided().text());
        assertEquals(
                first.history().ops(),
                simulation.scenario(recorded).run().history().ops());
    }

    @Test
    void shrinkingAimsAtAnEarlierSync() {
        Scenario scenario = Scenario.read(
                "late",
                "1000 client 0 add 1\n2000 start-power-failure n0 {:during-sync 2}\n"
                        + "2100 client 0 add 2\n2200 client 0 add 3\n3000 stop-power-failure\n13000 client 0 read nil {:final? true}");
        Outcome first = Simulation.of(
                        DiskRuns.WORKLOAD, DiskRuns.PYTHON, DiskRuns.fixture("reply_before_sync.py"), "afterwards")
                .nodes(1)
                .scenario(scenario)
                .run();

        Shrinking shrinking = new Shrinking(
                first.plan(), Optional.of(scenario), FailureCriterion.ONCE, run -> {}, trials -> trials < 36);

        assertTrue(shrinking.failure().isPresent());
        List<FaultParameters> aims = shrinking.run().scenario().events().stream()
                .filter(event -> event.f().equals(Fault.POWER_FAILURE.begins()))
                .map(event -> FaultParameters.of(event.value()))
                .toList();
        assertEquals(List.of(FaultParameters.NONE.with(PowerFailure.DURING_SYNC, 1)), aims);
    }

    @Test
    void aScriptCanFailSyncsAndCutThePowerDuringOne() {
        Outcome outcome = logStore("none").clients(5).drive(simulation -> {
            simulation.client("n0").call("add", 1L);
            simulation.failSyncs("n0");
            simulation.clients().get(1).invoke("add", 2L);
            simulation.runFor(Duration.ofMillis(10));
            simulation.repairDisks();
            simulation.client("n0").call("add", 3L);
            simulation.slowDisk(Duration.ofMillis(50), "n0");
            simulation.clients().get(2).invoke("add", 4L);
            simulation.clients().get(3).invoke("add", 5L);
            simulation.cutPowerDuringSync(1, "n0");
            assertThrows(IllegalArgumentException.class, () -> simulation.flipBit("n0", "../../outside", 0));
            simulation.recoverAndFinish();
        });

        outcome.assertValid();
        List<Op> faults = outcome.history().nemesisOps();
        assertFalse(faults.stream().allMatch(op -> DiskEvent.of(op).isEmpty()), faults::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk-error", "disk-slow", "bit-flip", "truncation"})
    void aTestOfAJavaProtocolIsNotValidWithAFaultThatItsStorageLacks(String fault) {
        BenchRun run = BenchRun.of(
                directory,
                "test -w g-set --program g-set --node-count 3 --time-limit 5 --nemesis-interval 0.5 --seed 1 --nemesis "
                        + fault + " --strict");

        assertTrue(run.text("history.edn").contains(":not-supported"), run::toString);
        assertEquals(2, run.exitCode(), run::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start-power-failure n0 {:during-sync 0}",
                "start-power-failure n0 {:offset 1}",
                "start-disk-error n0 {:sync-percent 101}",
                "start-bit-flip n0 {:file 3}",
                "start-disk-slow [:some {:delay-ms 5}]",
                "kill n0 {:restart true}",
                "kill n0 {:before-change 2, :skip-writes 1}",
                "start-disk-full n0 {:seed 1}"
            })
    void aScenarioWithAWrongParameterIsRefused(String fault) {
        assertThrows(ScenarioException.class, () -> Scenario.read("wrong", "1000 " + fault));
    }
}
