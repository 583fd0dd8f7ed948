package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.Launch;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.run.CellTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class OwnNodesTest {
    private static final Path MINE = Path.of("/mine/node");

    private static final String SUITE = """
        question: q
        workload: broadcast
        node: {program: broadcast, args: {strategy: star}}
        cases:
          - {name: 1-echo, workload: echo, node: echo}
          - {name: 3a-single-node, options: {node-count: 1}}
          - {name: 3d-efficient, options: {node-count: 25}, expectations: {msgs-per-op: "< 30"}}
          - {name: 3d-efficient-flood, node: {program: broadcast, args: {strategy: flood}},
             options: {node-count: 25}, expectations: {msgs-per-op: "< 30"}}
          - {name: 3e-efficient, options: {node-count: 25}}
          - {name: 30-more, options: {node-count: 30}}
        """;

    private static Experiment experiment(String yaml) {
        ReadResult result =
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
    }

    private static OwnNodes suite(OwnNodes.Replacement... nodes) {
        return OwnNodes.in(experiment(SUITE), List.of(nodes));
    }

    private static List<String> ids(OwnNodes own) {
        return own.experiment().cells().stream().map(Cell::id).toList();
    }

    @Test
    void oneNodeGetsEveryTest() {
        OwnNodes own = suite(new OwnNodes.Replacement("", MINE));

        assertEquals(
                List.of("1-echo", "3a-single-node", "3d-efficient", "3d-efficient-flood", "3e-efficient", "30-more"),
                ids(own));
        assertEquals(Optional.empty(), own.leftOut(cell -> true));
        Cell cell = own.experiment().cells().get(2);
        assertEquals(new NodeSpec.Command(MINE, List.of()), cell.node());
        assertEquals(Map.of("command", "node", "node-count", "25", "workload", "broadcast"), cell.parameters());
        assertEquals(2, cell.expectations().size());
        assertTrue(cell.origins().keySet().stream().noneMatch("strategy"::equals));
    }

    @Test
    void theVariablesAndArgumentsOfAUsersProgramReachTheNewOne() {
        Experiment experiment = experiment("""
            question: q
            workload: echo
            node: {command: [/bin/cat, -u], args: {size: 1, mode: a}, env: {LEVEL: 2}, build: make}
            matrix: {env.RETRY: [0, 1], args.delay: [5, 6]}
            """);
        NodeSpec.Command mine = new NodeSpec.Command(MINE, List.of("--mode", "b"));

        OwnNodes own = OwnNodes.in(experiment, List.of(new OwnNodes.Replacement("", mine)));

        assertEquals(experiment.cells().stream().map(Cell::id).toList(), ids(own));
        Launch.AsProcess last = (Launch.AsProcess)
                own.experiment().cells().get(3).test(0).plan().roles().get(0).launch();
        assertEquals(MINE, last.executable());
        assertEquals(List.of("--mode", "b", "--delay", "6", "--size", "1"), last.arguments());
        assertEquals(Map.of("LEVEL", "2", "RETRY", "1"), last.environment());
        ReplacedNode replaced = new ReplacedNode(experiment.cells().get(0), mine);
        assertEquals(List.of(), replaced.droppedAxes());
        assertEquals(
                List.of("the argument mode", "the arguments in the key command", "the key build"),
                replaced.droppedSettings());
    }

    @Test
    void equalTestsShareTheirSeedForEachOfSeveralPrograms() {
        NodeSpec.Command node = new NodeSpec.Command(MINE, List.of());
        List<OwnNodes.Variant> programs = List.of(new OwnNodes.Variant("a", node), new OwnNodes.Variant("b", node));

        Map<String, Long> seeds =
                OwnNodes.in(OwnNodes.withSharedSeeds(experiment(SUITE)), cell -> programs).experiment().cells().stream()
                        .collect(Collectors.toMap(Cell::id, cell -> CellTask.seedOf(cell, 1)));

        assertEquals(seeds.get("3d-efficient,program=a"), seeds.get("3e-efficient,program=a"));
        assertEquals(seeds.get("3d-efficient,program=b"), seeds.get("3e-efficient,program=b"));
        assertNotEquals(seeds.get("3e-efficient,program=a"), seeds.get("3e-efficient,program=b"));
    }

    @Test
    void aChallengeWithoutANodeIsLeftOut() {
        OwnNodes own = suite(new OwnNodes.Replacement("3", MINE));

        assertEquals(List.of("3a-single-node", "3d-efficient", "3d-efficient-flood", "3e-efficient"), ids(own));
        assertEquals(
                "skipped, because there is no --node for them: 1-echo, 30-more",
                own.leftOut(cell -> true).orElseThrow());
        assertEquals(
                Optional.of("skipped, because there is no --node for it: 1-echo"), own.leftOut(cell -> cell.isOf("1")));
        assertEquals(Optional.empty(), own.leftOut(cell -> cell.isOf("3a")));
    }

    @Test
    void theNarrowestChallengeChoosesTheNode() {
        Path other = Path.of("/other/node");
        Path last = Path.of("/last/node");
        OwnNodes own = suite(
                new OwnNodes.Replacement("3d", other),
                new OwnNodes.Replacement("", MINE),
                new OwnNodes.Replacement("3", other),
                new OwnNodes.Replacement("3", last));

        List<Path> nodes = own.experiment().cells().stream()
                .map(cell -> ((NodeSpec.Command) cell.node()).executable())
                .toList();
        assertEquals(List.of(MINE, last, other, other, last, MINE), nodes);
    }

    @Test
    void cellsThatDifferInOurProgramsArgumentsAreOne() {
        OwnNodes own = OwnNodes.in(experiment("""
            question: q
            workload: broadcast
            node: broadcast
            matrix:
              strategy: [star, flood]
              node-count: [5, 25]
            repeats: 2
            """), List.of(new OwnNodes.Replacement("", MINE)));

        assertEquals(
                List.of(
                        "node-count=5,repeat=1",
                        "node-count=5,repeat=2",
                        "node-count=25,repeat=1",
                        "node-count=25,repeat=2"),
                ids(own));
        assertEquals(Optional.empty(), own.leftOut(cell -> true));

        OwnNodes one = OwnNodes.in(experiment("""
            question: q
            workload: broadcast
            node: broadcast
            matrix: {strategy: [star, flood]}
            """), List.of(new OwnNodes.Replacement("", MINE)));
        assertEquals(List.of("broadcast"), ids(one));
    }
}
