package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.PlainTempDir;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An experiment's {@code nodes}. */
final class NodesTest {
    private static final String HEAD = """
        question: q
        workload: broadcast
        """;

    @TempDir(factory = PlainTempDir.class)
    private Path folder = Path.of("");

    private ReadResult read(String yaml) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(folder.resolve("x.yaml"), HEAD + yaml);
    }

    private List<Cell> cells(String yaml) {
        ReadResult result = read(yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .cells();
    }

    private List<String> ids(String yaml) {
        return cells(yaml).stream().map(Cell::id).toList();
    }

    private String problem(String yaml) {
        ReadResult result = read(yaml);
        List<Problem> problems = assertInstanceOf(ReadResult.Rejected.class, result, result::toString)
                .problems();
        assertEquals(1, problems.size(), problems::toString);
        return problems.get(0).toString().replaceAll("\\s+", " ");
    }

    private void executable(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        assertTrue(Files.writeString(file, "#!/bin/sh\n").toFile().setExecutable(true));
    }

    @Test
    void aNameIsFoundHoweverItsAccentIsStored() {
        List<Cell> cells = cells("""
            nodes: {Jose\u0301: broadcast, Ana: broadcast}
            matrix: {node-count: [5, 25]}
            exclude: [{node: Jos\u00e9, node-count: 25}]
            expectations: [{when: {node: Jos\u00e9}, ops: "> 1"}]
            """);
        assertEquals(3, cells.size(), cells::toString);
        List<Cell> limited = cells.stream()
                .filter(cell -> cell.expectations().stream()
                        .anyMatch(each -> each.metric().equals("ops")))
                .toList();
        assertEquals(1, limited.size(), limited::toString);
    }

    private static NodeSpec.Command command(Cell cell) {
        return assertInstanceOf(NodeSpec.Command.class, cell.node());
    }

    private static NodeSetup setup(Cell cell) {
        return command(cell).workplace().orElseThrow();
    }

    @Test
    void aNameInAnyScriptFindsItsCellsHoweverItIsTyped() {
        List<Cell> cells =
                cells("nodes: {\u5f20\u4f1f: broadcast, Zoe\u0308: broadcast, Zoe: broadcast, \u05d3\u05e0\u05d4:"
                        + " broadcast}\n");
        Map<String, String> nodes = Map.of(
                "\u5f20\u4f1f", "\u5f20\u4f1f",
                "node=\u5f20\u4f1f", "\u5f20\u4f1f",
                "*\u5f20*", "\u5f20\u4f1f",
                "Zo\u00eb", "Zoe\u0308",
                "node=Zoe\u0308", "Zoe\u0308",
                "node=Zoe", "Zoe",
                "\u05d3\u05e0\u05d4\u200f", "\u05d3\u05e0\u05d4");
        nodes.forEach((pattern, node) -> assertEquals(
                List.of(node),
                cells.stream()
                        .filter(cell -> cell.matches(pattern))
                        .map(cell -> cell.parameters().get("node"))
                        .toList(),
                pattern));
        assertEquals("node=\u5f20\u4f1f", cells.get(0).planned().readableId());
        // Archives have folders of this name.
        assertEquals("node=__-051aa681", cells.get(0).id());
    }

    @Test
    void namesThatLookTheSameAreRefused() throws IOException {
        String expected = "two names that look the same: \"Zo\u00eb\" and \"Zoe\\u0308\"";
        assertTrue(
                problem("nodes: {Zo\u00eb: broadcast, Zoe\u0308: broadcast}\n").contains(expected));
        assertTrue(
                problem("nodes: {bob: broadcast, \"bo\u200bb\": broadcast}\n").contains("\"bo\\u200bb\""));
        executable("hand/Zo\u00eb/run");
        executable("hand/Zoe\u0308/run");
        assertTrue(problem("nodes: {from: hand/*/}\n").contains("two names that look the same"));
    }

    private void zip(String... names) throws IOException {
        try (ZipOutputStream zip =
                new ZipOutputStream(Files.newOutputStream(folder.resolve("hand.zip")), StandardCharsets.UTF_8)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("#!/bin/sh\n".getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    @Test
    void aZipFromWindowsIsUnpackedWithItsNamesAndItsProgramsCanRun() throws IOException {
        zip("class\\Zo\u00eb\\run", "class\\bob\\run", "__MACOSX\\class\\bob\\._run");
        List<Cell> cells = cells("nodes: {from: hand.zip}\n");
        assertEquals(
                List.of("Zo\u00eb", "bob"),
                cells.stream().map(cell -> cell.parameters().get("node")).toList());
        assertTrue(Files.isExecutable(folder.resolve("hand/class/Zo\u00eb/run")));
        assertEquals(2, cells("nodes: {from: hand.zip}\n").size(), "a second time");
    }

    @Test
    void aZipWithFilesOutsideOfItIsRefused() throws IOException {
        zip("bob/run", "bob/../../../evil");
        assertTrue(problem("nodes: {from: hand.zip}\n").contains("is not a name that stays inside it"));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(folder.resolve("hand.zip")), files.toList());
        }
    }

    @Test
    void filesThatLostTheirPermissionAreNamedInOneCommand() throws IOException {
        for (String name : List.of("ann", "bob's", "__MACOSX")) {
            executable("students/" + name + "/run");
            assertTrue(folder.resolve("students/" + name + "/run").toFile().setExecutable(false));
        }
        ReadResult result = read("nodes: {from: students/*/}\n");
        String warning = assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .warnings()
                .toString();
        assertTrue(
                warning.contains("2 files that are not executable; allow it with chmod +x " + folder
                        + "/students/ann/run '" + folder + "/students/bob'\\''s/run'"),
                warning);
    }

    @Test
    void everyNodeRunsEveryCellAndTheCellsAreSortedByNode() {
        assertEquals(
                List.of(
                        "3a,node=b,node-count=5",
                        "3a,node=b,node-count=25",
                        "3b,node=b",
                        "3a,node=a,node-count=5",
                        "3a,node=a,node-count=25",
                        "3b,node=a"),
                ids("""
                    nodes: {b: broadcast, a: {program: broadcast, args: {strategy: star}}}
                    cases:
                      - {name: 3a, matrix: {node-count: [5, 25]}}
                      - {name: 3b}
                    """));
    }

    @Test
    void nodesAreAnAxisOfTheMatrix() {
        List<Cell> cells = cells("""
            nodes: {a: broadcast, b: broadcast, c: broadcast}
            matrix: {node-count: [5, 25]}
            exclude: [{node: a, node-count: 25}, {node: c}]
            include: [{node-count: 50}, {node: b, node-count: 100}]
            expectations: [{when: {node: b}, msgs-per-op: "< 3"}]
            """);
        assertEquals(
                List.of(
                        "node=a,node-count=5",
                        "node=a,node-count=50",
                        "node=b,node-count=5",
                        "node=b,node-count=25",
                        "node=b,node-count=50",
                        "node=b,node-count=100",
                        "node=c,node-count=50"),
                cells.stream().map(Cell::id).toList());
        assertEquals(
                Map.of("node", "a", "node-count", "5", "workload", "broadcast"),
                cells.get(0).parameters());
        assertEquals(1, cells.get(0).expectations().size());
        assertEquals(2, cells.get(2).expectations().size());
        assertEquals(List.of("3a,node=a", "3b,node=a", "3b,node=b"), ids("""
            nodes: {a: broadcast, b: broadcast}
            cases: [{name: 3a, matrix: {node: [a]}}, {name: 3b}]
            """));
    }

    @Test
    void nodeAndNodesTogetherAreRefused() {
        assertTrue(problem("nodes: {a: broadcast}\nnode: broadcast\n")
                .contains("node: found node beside nodes; remove node, or give it a name in nodes expected one of"
                        + " them, since every configuration is made for each of nodes"));
        assertTrue(problem("nodes: {a: broadcast}\nexclude: [{node: b}]\n").contains("matches no combination"));
        assertTrue(
                problem("nodes: {alice: broadcast}\ninclude: [{node: alcie}]\n").contains("did you mean alice?"));
        assertTrue(problem("nodes: {a: broadcast, a: echo}\n").contains("nodes.a: found a duplicate key"));
        assertTrue(problem("nodes: {}\n").contains("found an empty map"));
        assertTrue(problem("nodes: {'': echo}\n").contains("found an empty name"));
    }

    @Test
    void nodesCanHaveAnyNameAndTheIdsOfTheirCellsAreFileNames() {
        List<Cell> cells = cells("""
            nodes:
              ../../etc: broadcast
              .._.._etc: broadcast
              "<b>x y</b>": broadcast
              "<b>x/y</b>": broadcast
              "a\\nb": broadcast
              .hidden: broadcast
            """);
        List<String> ids = cells.stream().map(Cell::id).toList();
        assertEquals(6, new HashSet<>(ids).size(), ids::toString);
        assertTrue(ids.stream().allMatch(id -> id.matches("node=[A-Za-z0-9._-]+")), ids::toString);
        assertEquals("../../etc", cells.get(0).parameters().get("node"));
        assertEquals("a\nb", cells.get(4).parameters().get("node"));
    }

    @Test
    void anExecutableRunsInItsFolderAndAnInterpreterInTheExperiments() throws IOException {
        executable("alice/run");
        executable("bob/node.py");
        List<Cell> cells = cells("""
            nodes:
              alice: ./alice/run
              bob: {command: [sh, bob/node.py, -v], env: {PYTHONUNBUFFERED: 1}, cwd: bob}
              carl: {command: [sh, bob/node.py]}
            """);
        assertEquals(Path.of("./run"), command(cells.get(0)).executable());
        assertEquals(
                new NodeSetup("alice", folder.resolve("alice"), new TreeMap<>(), Optional.empty()),
                setup(cells.get(0)));
        assertEquals(Path.of("sh"), command(cells.get(1)).executable());
        assertEquals(List.of("./node.py", "-v"), command(cells.get(1)).arguments());
        assertEquals(Map.of("PYTHONUNBUFFERED", "1"), setup(cells.get(1)).environment());
        assertEquals(
                Optional.of(folder.resolve("bob/node.py")),
                command(cells.get(1)).ownFile());
        assertEquals(folder, setup(cells.get(2)).folder());
        assertEquals(List.of("bob/node.py"), command(cells.get(2)).arguments());
    }

    @Test
    void aMissingFileIsAMistakeUnlessThereIsABuild() throws IOException {
        assertTrue(problem("nodes: {alice: ./alice/run}\n")
                .contains("nodes.alice: found no file at " + folder.resolve("alice/run")));
        assertTrue(problem("nodes: {alice: {command: sh, cwd: gone}}\n")
                .contains("nodes.alice.cwd: found no directory at " + folder.resolve("gone")));
        assertTrue(problem("nodes: {alice: {cwd: .}}\n").contains("found no command; add command: ./your-node"));
        assertTrue(problem("nodes: {alice: {command: sh, env: {A B: 1}}}\n").contains("found \"A B\""));
        Files.createDirectories(folder.resolve("carol"));
        Cell cell = cells("""
            build-timeout: 90 s
            nodes: {carol: {build: make, cwd: carol, command: [./bin/x]}}
            """).get(0);
        assertEquals(
                Optional.of(new NodeBuild(Optional.empty(), "make", Duration.ofSeconds(90))),
                setup(cell).build());
        assertEquals(Path.of("./bin/x"), command(cell).executable());
    }

    @Test
    void aNodeCanHaveACommandForEachChallenge() throws IOException {
        executable("kafka");
        List<Cell> cells = cells("""
            nodes:
              bob: {challenges: {5a: ./kafka, "3": broadcast}}
              eve: {command: ./kafka, challenges: {3b-fault: broadcast}}
            cases: [{name: 3a}, {name: 3b-fault}, {name: 5a-one}, {name: 5b}]
            """);
        assertEquals(
                List.of("broadcast", "broadcast", "kafka", "not-handed-in", "kafka", "broadcast", "kafka", "kafka"),
                cells.stream().map(cell -> cell.node().label()).toList());
        assertEquals(
                new NodeSpec.Missing(CellStatus.NOT_HANDED_IN, "bob has nothing for 5b, only for 5a, 3."),
                cells.get(3).node());
        assertTrue(problem("""
            nodes: {bob: {challenges: {5z: ./kafka}}}
            cases: [{name: 5a}]
            """).contains("nodes.bob.challenges.5z: found the challenge \"5z\", which has no case"));
    }

    @Test
    void aPatternFindsTheFoldersOfNodes() throws IOException {
        executable("students/bob the <b>/run");
        executable("students/alice/run");
        executable("run");
        Files.createDirectories(folder.resolve("students/zoe"));
        Files.createDirectories(folder.resolve("students/.git"));
        Files.writeString(folder.resolve("students/notes.txt"), "");
        List<Cell> cells = cells("nodes: {from: students/*/, env: {A: b}}\n");
        assertEquals(
                List.of("alice", "bob the <b>", "zoe"),
                cells.stream().map(cell -> cell.parameters().get("node")).toList());
        assertEquals(folder.resolve("students/alice"), setup(cells.get(0)).folder());
        assertEquals(Map.of("A", "b"), setup(cells.get(1)).environment());
        assertEquals(
                new NodeSpec.Missing(CellStatus.NOT_HANDED_IN, "zoe has no ./run."),
                cells.get(2).node());
        List<Cell> built = cells("nodes: {from: students/*/, build: make, command: ./out}\n");
        assertEquals(3, NodeSetup.toBuild(built).size());

        assertTrue(problem("nodes: {from: students}\n").contains("write students/*/ for the directories in it"));
        assertTrue(problem("nodes: {from: 'pupils/*/'}\n").contains("which matches no directory"));
        assertTrue(problem("nodes: {from: '[/'}\n").contains("which matches no directory"));
        executable("second/alice/run");
        assertTrue(problem("nodes: {from: [students/*/, second/*/]}\n")
                .contains("found two directories with the name alice: " + folder.resolve("students/alice") + " and "
                        + folder.resolve("second/alice")));
    }

    @Test
    void anUnknownRevisionIsReportedWithTheFix() {
        assertTrue(problem("nodes: {old: {git: HEAD~1, command: ./x}}\n")
                .contains("nodes.old.git: found \"HEAD~1\", and no git repository; move the experiment into it"
                        .replace("into it", "into the repository")));
    }

    @Test
    void theCasesCanBeThoseOfAnotherExperimentWithoutItsNodes() throws IOException {
        Files.writeString(folder.resolve("suite.yaml"), """
            question: Do ours pass?
            workload: broadcast
            options: {rate: 10}
            node: {program: broadcast, args: {strategy: star}}
            cases:
              - {name: 1-echo, workload: echo, node: echo}
              - {name: 3d-one, expectations: {msgs-per-op: "< 30"}}
              - {name: 3d-other, node: broadcast, expectations: {msgs-per-op: "< 30"}}
              - {name: 3e-one, options: {rate: 20}}
            """);
        List<Cell> cells = cells("options: {latency: 5}\ncases: suite.yaml\nnodes: {a: broadcast}\n");
        assertEquals(
                List.of("1-echo,node=a", "3d-one,node=a", "3e-one,node=a"),
                cells.stream().map(Cell::id).toList());
        assertEquals(Map.of("latency", "5"), cells.get(1).options());
        assertEquals(new NodeSpec.Program("broadcast", List.of()), cells.get(1).node());
        assertEquals(2, cells.get(1).expectations().size());

        assertEquals(3, cells("cases: suite\nnodes: {a: broadcast}\n").size());

        assertTrue(problem("cases: suit.yaml\nnodes: {a: broadcast}\n")
                .contains("cases: found \"suit.yaml\", and no such file; did you mean suite.yaml?"));
        Files.writeString(folder.resolve("loop.yaml"), HEAD + "cases: loop.yaml\nnodes: {a: broadcast}\n");
        assertTrue(problem("cases: loop.yaml\nnodes: {a: broadcast}\n").contains("which can't be read: "));
    }
}
