package dev.glomers.runner.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.engine.DockerDaemon;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is told of a machine before anything runs on it. */
final class MachineChecksTest {
    @Test
    void aMachineWithEnoughOfEverythingIsGood() {
        MemoryLimits memoryLimits = MemoryLimits.shareOf(8192);

        assertEquals(
                "8 GiB, 6 GiB free; a test may use 5.8 GiB, including 3 GiB for the engine's heap and 2 GiB for its"
                        + " nodes",
                MachineChecks.memory(memoryLimits, OptionalLong.of(6 * 1024)).text());
        assertTrue(MachineChecks.memory(memoryLimits, OptionalLong.empty()).good());
        assertTrue(MachineChecks.cores(2, "fix").good());
        assertTrue(MachineChecks.load(0.4, 2, true).good());
        assertTrue(MachineChecks.disk(50L << 30, Path.of("results"), 100).good());
        assertTrue(MachineChecks.clock(0.3, true).good());
    }

    @Test
    void aProblemIsToldWithItsFix() {
        MemoryLimits small = MemoryLimits.shareOf(2048);
        MachineChecks.Check memoryLimits = MachineChecks.memory(small, OptionalLong.of(1500));
        assertFalse(memoryLimits.good());
        assertEquals(
                "memory: 2 GiB, 1.5 GiB free; Maelstrom with 25 nodes needs about 3 GiB: end other"
                        + " programs, or run an example node on --engine simulator, in virtual time",
                memoryLimits.warning());
        assertFalse(MachineChecks.memory(MemoryLimits.shareOf(16384), OptionalLong.of(900))
                .good());
        assertFalse(MachineChecks.cores(1, "fix").good());
        assertTrue(MachineChecks.load(1.25, 2, true)
                .text()
                .startsWith("1.3 of 2 cores busy with other things, which disturbs"));
        assertFalse(MachineChecks.load(1.25, 2, true).good());
        assertTrue(MachineChecks.load(1, 1, true)
                .text()
                .startsWith("1.0 of 1 core busy with other things, which disturbs"));
        MachineChecks.Check disk = MachineChecks.disk(3L << 30, Path.of("results"), 1000);
        assertFalse(disk.good());
        assertTrue(disk.text().contains("this may take 4.2 GB: free some space with glomers clean"), disk::text);
        assertFalse(MachineChecks.clock(12, true).good());
    }

    private static DockerDaemon daemon(int cores, long memoryLimits, DockerDaemon.Limit... limits) {
        return new DockerDaemon("tcp://box:2375", "27", cores, memoryLimits, false, Set.of(limits), false);
    }

    @Test
    void aDaemonElsewhereIsJudgedByWhatItHas() {
        DockerDaemon large = daemon(8, 16 * 1024, DockerDaemon.Limit.values());
        DockerDaemon small = daemon(1, 2 * 1024, DockerDaemon.Limit.MEMORY, DockerDaemon.Limit.CORES);

        assertTrue(MachineChecks.daemon(large, MemoryLimits.shareOf(large)).stream()
                .allMatch(MachineChecks.Check::good));
        assertEquals(
                List.of(
                        "memory: 2 GiB; Maelstrom with 25 nodes needs about 3 GiB: give the daemon's machine more, or"
                                + " run an example node on --engine simulator, in virtual time",
                        "cores: 1, which the engine and the nodes share, so latencies include the engine's work:"
                                + " give the daemon's machine more, or run an example node on --engine simulator, in"
                                + " virtual time",
                        "limits: the daemon can't limit swap, processes, so a node may starve the engine and other"
                                + " programs; docker info says what the kernel lacks"),
                MachineChecks.daemon(small, MemoryLimits.shareOf(small)).stream()
                        .map(MachineChecks.Check::warning)
                        .toList());
    }

    @Test
    void whatThisMachineDoesIsNoFaultWhereCellsRunElsewhere() {
        assertEquals(
                "1.9 of 2 cores busy with other things; tests in Docker run on another machine",
                MachineChecks.load(1.9, 2, false).text());
        assertTrue(MachineChecks.load(1.9, 2, false).good());
        assertTrue(MachineChecks.clock(12, false).good());
    }

    private static List<Cell> cells(String workload, String program) {
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("x.yaml"), "question: q\nworkload: " + workload + "\nnode: " + program + "\n");
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .cells();
    }

    @Test
    void withoutGraphvizALocalMaelstromCanNotTellAnomalies() {
        List<Cell> transactions = cells("txn-list-append", "txn-list-append");
        String warning =
                "no dot on the PATH: Maelstrom can't draw anomalies of transactions or logs, and then says unknown"
                        + " instead of invalid; install graphviz";

        assertEquals(List.of(warning), MachineChecks.tools("local", "maelstrom 0.2.4", transactions, false));
        assertEquals(List.of(warning), MachineChecks.tools("local", "maelstrom 0.2.4", cells("kafka", "kafka"), false));
        assertEquals(List.of(), MachineChecks.tools("local", "maelstrom 0.2.4", transactions, true));
        assertEquals(List.of(), MachineChecks.tools("local", "maelstrom 0.2.4", cells("echo", "echo"), false));
    }

    @Test
    void theBenchNeedsNone() {
        List<Cell> transactions = cells("txn-list-append", "txn-list-append");

        assertEquals(List.of(), MachineChecks.tools("local", "bench 1.0.0", transactions, false));
        assertEquals(List.of(), MachineChecks.tools("embedded", "bench 1.0.0", transactions, false));
    }

    @Test
    void anImageThatIsNotOursMayLackThem() {
        List<String> warnings = MachineChecks.tools("docker", "unknown harness", cells("echo", "echo"), true);

        assertEquals(1, warnings.size());
        assertEquals("the image does not say what is in it", warnings.get(0).split(":", 2)[0]);
        assertEquals(List.of(), MachineChecks.tools("docker", "maelstrom 0.2.4", cells("echo", "echo"), false));
    }
}
