package dev.glomers.runner.engine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffect;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of our patch on the real Maelstrom, and the same faults when the simulator plays them. */
@Tag("long")
final class MaelstromFaultsIT {
    private static final Path NODES = Path.of("src/test/resources/nemeses").toAbsolutePath();

    private static final String COUNTER = """
            question: What does the fault do?
            workload: g-counter
            options: {node-count: 4, rate: 20, time-limit: 10, nemesis-interval: 1, nemesis: "%s"}
            cases:
            """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void needMaelstrom() {
        needs(Need.MAELSTROM, Need.PYTHON);
    }

    private static String caseOf(String program, String argument) {
        return "  - {name: %s, node: {command: ['%s', %s]}}\n".formatted(argument, NODES.resolve(program), argument);
    }

    private Printed start(String experiment, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("trial.yaml"), experiment);
        List<String> line = new ArrayList<>(
                List.of("run", file.toString(), "--seed=7", "--no-pack", "--results=" + folder.resolve("results")));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    private Run run(String experiment, String... flags) throws IOException {
        Printed printed = start(experiment, flags);
        assertTrue(printed.exitCode() <= 1, printed::toString);
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private static CellRecord cell(Run run, String name) {
        return run.cells().stream()
                .filter(cell -> cell.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void assertReproduced(CellRecord cell) {
        assertTrue(Objects.requireNonNull(cell.replay()).isReproduced(), cell::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "partition, correct, once",
        "partition-one-way, correct, once",
        "duplicate, correct, once",
        "loss, correct, once",
        "slow, correct, impatient",
        "pause, family, impatient",
        "kill, family, once"
    })
    void aFaultHasItsEffectAndTellsAWrongNodeFromACorrectOneOnBothEngines(String name, String correct, String wrong)
            throws IOException {
        String experiment = COUNTER.formatted(name) + caseOf("counter.py", correct) + caseOf("counter.py", wrong);

        Run onMaelstrom = run(experiment, "--engine=local", "--label=maelstrom");
        Run onSimulator = run(experiment, "--faults-from=maelstrom");

        for (Run run : List.of(onMaelstrom, onSimulator)) {
            assertEquals(CellStatus.VALID, cell(run, correct).status(), cell(run, correct)::toString);
            assertEquals(CellStatus.INVALID, cell(run, wrong).status(), cell(run, wrong)::toString);
            Path store = Archive.cellFolder(run.directory(), correct).resolve("store");
            new FaultSigns(Fault.named(name), CounterTrace.read(store)).assertShown();
        }
        FaultEffect real = cell(onMaelstrom, correct).faultEffects().get(0);
        FaultEffect simulated = cell(onSimulator, correct).faultEffects().get(0);
        assertEquals(real.times(), simulated.times());
        double ratio = (double) Objects.requireNonNull(real.messages()) / Objects.requireNonNull(simulated.messages());
        assertTrue(ratio > 0.5 && ratio < 2, real + " against " + simulated);
        // A test that fails runs a second time.
        assertReproduced(cell(onMaelstrom, wrong));
        assertEquals(
                !name.equals("partition"),
                Files.readString(onMaelstrom.directory().resolve("report.md"))
                        .contains("the patch of Glomers adds " + name));
    }

    @Test
    void withMaelstromsRequestsTheSimulatorMeasuresItsLatencyUnderAPartition() throws IOException {
        String experiment = """
                question: Do the engines agree under a partition?
                workload: broadcast
                node: %s
                options:
                  {node-count: 5, latency: 100, rate: 10, time-limit: 4, nemesis: partition, nemesis-interval: 2, nemesis-timing: regular}
                repeats: 3
                """.formatted(NODES.resolve("shares.py"));

        Run onMaelstrom = run(experiment, "--engine=local", "--label=maelstrom");
        Run onSimulator = run(experiment, "--faults-from=maelstrom");

        for (int i = 0; i < 3; i++) {
            Map<String, Double> real = onMaelstrom.cells().get(i).metrics();
            Map<String, Double> simulated = onSimulator.cells().get(i).metrics();
            assertEquals(real.get("ops"), simulated.get("ops"));
            double ratio = Objects.requireNonNull(real.get("stable-latency.p95"))
                    / Objects.requireNonNull(simulated.get("stable-latency.p95"));
            assertTrue(ratio > 0.8 && ratio < 1.25, real + " against " + simulated);
        }
    }

    /** Clients that are never late would send 6,000 requests, and chance adds or takes about 45. */
    @Test
    void clientsAreAsLateOnMaelstromAsOnTheSimulator() throws IOException {
        String experiment = """
                question: How many requests do the clients send?
                workload: echo
                node: {program: echo}
                options: {node-count: 3, rate: 1000, time-limit: 6}
                """;

        for (String engine : List.of("--engine=local", "--engine=simulator")) {
            Double ops = run(experiment, engine).cells().get(0).metrics().get("ops");
            assertEquals(6000 / (1 + EngineRules.LATENESS_SHARE), Objects.requireNonNull(ops), 200, engine);
        }
    }

    @Test
    void theWrongNodesPassWithoutFaults() throws IOException {
        String experiment =
                COUNTER.formatted("none") + caseOf("counter.py", "once") + caseOf("counter.py", "impatient");

        assertEquals(0, start(experiment, "--engine=local").exitCode());
    }

    @Test
    void allFaultsTogetherGiveOneHistoryFromOneSeed() throws IOException {
        String experiment =
                COUNTER.formatted(String.join(",", Fault.labelsOfMaelstrom())) + caseOf("counter.py", "family");

        CellRecord cell = cell(run(experiment, "--engine=local", "--twice"), "family");

        assertEquals(CellStatus.VALID, cell.status(), cell::toString);
        assertReproduced(cell);
    }

    @Test
    void aFaultOfThePatchIsRefusedWithoutItBeforeAnyTest() throws IOException {
        String experiment = COUNTER.formatted("kill") + caseOf("counter.py", "once");

        Printed printed = start(experiment, "--engine=local", MaelstromPatch.FLAG);

        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains(MaelstromPatch.FLAG + " turns it off"), printed::toString);
        assertFalse(Files.exists(folder.resolve("results/trial")));
    }

    /** A thread that spins would have to be preempted, of which a warning says that the test may not reproduce. */
    @ParameterizedTest
    @CsvSource({"crash, CRASHED", "print, UNKNOWN"})
    void aBeginnersMistakeDoesNotMakeMaelstromSpin(String mistake, CellStatus status) throws IOException {
        String experiment = """
                question: What does the mistake cost?
                workload: echo
                options: {node-count: 1, time-limit: 1, rate: 10}
                cases:
                """ + caseOf("mistakes.py", mistake);

        CellRecord cell = cell(run(experiment, "--engine=local"), mistake);

        assertEquals(status, cell.status(), cell::toString);
        assertFalse(cell.warnings().toString().contains("virtual time"), cell::toString);
        assertReproduced(cell);
    }

    @ParameterizedTest
    @CsvSource({"exit, cannot recover", "hang, was started again"})
    void aNodeThatFailsAfterItsRestartGetsTheSameVerdictOnBothEngines(String mistake, String words) throws IOException {
        String experiment = """
                question: Does the node recover?
                workload: echo
                options: {node-count: 1, time-limit: 8, rate: 10, nemesis: kill, nemesis-interval: 1}
                cases:
                """ + caseOf("mistakes.py", mistake);

        CellRecord onMaelstrom = cell(run(experiment, "--engine=local", "--label=maelstrom"), mistake);
        CellRecord onSimulator = cell(run(experiment, "--faults-from=maelstrom"), mistake);

        assertEquals(onSimulator.status(), onMaelstrom.status(), onMaelstrom::toString);
        assertTrue(onMaelstrom.status() != CellStatus.VALID, onMaelstrom::toString);
        assertTrue(onMaelstrom.toString().contains(words), onMaelstrom::toString);
    }
}
