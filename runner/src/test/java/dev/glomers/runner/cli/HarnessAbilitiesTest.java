package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.run.Preflight;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an experiment may ask of a harness, before anything runs. */
final class HarnessAbilitiesTest {
    private static final String START = "question: q\nworkload: echo\nnode: echo\n";

    private static Experiment experiment(String yaml) {
        ReadResult result =
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), START + yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
    }

    private static String problems(String yaml, String harness) {
        return Preflight.problems(experiment(yaml), abilities(harness, false)).stream()
                .map(Problem::toString)
                .collect(Collectors.joining("\n"));
    }

    private static Preflight.Harness abilities(String harness, boolean isHere) {
        return EngineChoice.abilities(
                harness,
                isHere,
                () -> harness.startsWith("bench") ? Fault.labels() : List.of("partition"),
                "it is off");
    }

    @Test
    void aMaelstromIsOnlyAskedForItsFaultsIfItNeedsMoreThanPartitions() {
        List<String> asked = new ArrayList<>();
        Preflight.Harness newer = EngineChoice.abilities(
                "maelstrom 0.2.5",
                false,
                () -> {
                    asked.add("faults");
                    return List.of("kill", "partition", "pause");
                },
                "");
        assertEquals(List.of(), Preflight.problems(experiment("matrix: {nemesis: [none, partition]}\n"), newer));
        assertEquals(List.of(), asked);
        assertEquals(List.of(), Preflight.problems(experiment("options: {nemesis: \"pause,kill\"}\n"), newer));
        assertEquals(
                "a fault that maelstrom 0.2.5 has: none, kill, partition, pause",
                Preflight.problems(experiment("options: {nemesis: \"kill,loss\"}\n"), newer)
                        .get(0)
                        .expected());
    }

    @Test
    void aFaultThatMaelstromLacksIsRefusedWithTheReason() {
        assertEquals(
                """
                x.yaml:5:24: nemesis: found "reset", which the engine does not support; remove it, or choose --engine simulator, which has it
                    expected a fault that maelstrom 0.2.4 has: none, partition
                x.yaml:5:31: nemesis: found "kill, partition,slow", which the engine does not support; the patch of Glomers adds this fault, but it is off. --engine simulator has the fault too
                    expected a fault that maelstrom 0.2.4 has: none, partition""",
                problems(
                        "matrix:\n  nemesis: [partition, reset, \"kill, partition,slow\", none]\n", "maelstrom 0.2.4"));
    }

    @Test
    void maelstromCanNotBeToldHowLateNodesAreAndTheBenchCan() {
        String yaml = "options: {jitter: 3, stall: 80, stall-interval: 20, clock-drift: 50}\n";
        assertEquals("""
                x.yaml:4:66: clock-drift: found "50", which the engine does not support; remove it, or choose --engine simulator, which has it
                    expected no clock-drift, which maelstrom 0.2.4 does not have""", problems(yaml, "maelstrom 0.2.4").lines().limit(2).collect(Collectors.joining("\n")));
        assertEquals(8, problems(yaml, "maelstrom 0.2.4").lines().count());
        assertEquals("", problems(yaml, "bench 1.0.0"));
    }

    @Test
    void onlyTheBenchInThisJvmPlaysScenarios(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("x.yaml");
        Files.writeString(folder.resolve("s.txt"), "100 client 0 echo \"a\"\n");
        Files.writeString(file, START + "scenario: s.txt\n");
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file);
        Experiment experiment = assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
        assertEquals(List.of(), Preflight.problems(experiment, abilities("bench 1.0.0", true)));
        for (String harness : List.of("bench 1.0.0", "maelstrom 0.2.4")) {
            List<Problem> problems = Preflight.problems(experiment, abilities(harness, false));
            assertEquals(1, problems.size());
            assertEquals(
                    "no scenario: " + harness + " can't run one",
                    problems.get(0).expected());
        }
    }

    @Test
    void maelstromHasThreeOfTheDistributions() {
        assertEquals("", problems("options: {latency: 5, latency-dist: exponential}\n", "maelstrom 0.2.4"));
        assertEquals(
                "x.yaml:4:37: latency-dist: found \"stragglers\", which the engine does not support; remove it, or choose"
                        + " --engine simulator, which has it\n"
                        + "    expected a distribution that maelstrom 0.2.4 has: constant, uniform,\n      exponential",
                problems("options: {latency: 5, latency-dist: stragglers}\n", "maelstrom 0.2.4"));
    }

    @Test
    void cellsThatAreNotPickedAskForNothing() {
        Experiment whole = experiment("matrix:\n  nemesis: [none, kill]\n");
        Experiment some = whole.only(whole.cells().subList(0, 1));

        assertEquals(List.of(), Preflight.problems(some, abilities("maelstrom 0.2.4", false)));
        assertEquals(
                1,
                Preflight.problems(whole, abilities("maelstrom 0.2.4", false)).size());
    }

    @Test
    void maelstromMayBeAskedForPartitionsOrNothing() {
        assertEquals("", problems("matrix:\n  nemesis: [partition, none]\n", "maelstrom 0.2.4"));
        assertEquals("", problems("", "maelstrom 0.2.4"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench 1.0.0", "bench development"})
    void theBenchHasThemAllWhicheverEngineRunsIt(String harness) {
        assertEquals("", problems("options: {nemesis: \"" + String.join(",", Fault.labels()) + "\"}\n", harness));
    }

    @Test
    void anExperimentKnowsEveryFaultOfTheBenchAndNoOther() {
        for (String fault : Fault.labels()) {
            experiment("options: {nemesis: " + fault + "}\n");
        }
        ReadResult refused = new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("x.yaml"), START + "options: {nemesis: murder}\n");
        List<Problem> problems =
                assertInstanceOf(ReadResult.Rejected.class, refused).problems();
        assertEquals(
                "none, or one of " + String.join(", ", Fault.labels()) + ", or some of them, separated by commas",
                problems.get(0).expected());
    }

    @Test
    void thePlanOfTheEmbeddedEngineTakesThem(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), START + "options: {nemesis: kill}\n");
        StringWriter err = new StringWriter();
        int exitCode = Main.run(
                List.of("run", file.toString(), "--engine", "simulator", "--dry-run"),
                new PrintWriter(new StringWriter()),
                new PrintWriter(err, true));
        assertEquals(0, exitCode, err::toString);
        assertEquals("", err.toString());
    }
}
