package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broken nodes that Maelstrom's checkers accept do not pass, unless the user asks for Maelstrom's verdict. */
class StrictVerdictsIT {
    private static final Path NODES = Path.of("src/test/resources/nodes/strict").toAbsolutePath();
    private static final String STRICTER = "Glomers is stricter here.";

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void requirePythonAndVirtualTime() {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
    }

    private Printed test(Path node, String flags) {
        List<String> line = new ArrayList<>(List.of("test", "--node=" + node, "--seed=1", "--results=" + folder));
        line.addAll(List.of(flags.split(" ", -1)));
        return Printed.asTyped(line);
    }

    private static void assertEnds(int exitCode, Printed printed, String... phrases) {
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        for (String phrase : phrases) {
            assertTrue(printed.out().replaceAll("\\s+", " ").contains(phrase), printed::toString);
        }
    }

    private CellRecord onlyCell() throws IOException {
        try (Stream<Path> manifests = Files.find(folder, 4, (path, attributes) -> path.endsWith("run.json"))) {
            return Archive.read(manifests.findFirst().orElseThrow().resolveSibling(""))
                    .cells()
                    .get(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulator", "local"})
    void aNodeThatGuessesItsValuesFailsOnEachEngine(String engine) throws IOException {
        boolean isMaelstrom = engine.equals("local");
        if (isMaelstrom) {
            needs(Need.MAELSTROM);
        }
        Path experiment = Files.writeString(folder.resolve("e.yaml"), """
                question: Does it pass?
                workload: broadcast
                node: %s
                options: {node-count: 2, time-limit: 2, rate: 10}
                """.formatted(NODES.resolve("guesses.py")));

        Printed printed = Printed.asTyped(List.of(
                "run", experiment.toString(), "--engine=" + engine, "--no-shrink", "--results=" + folder.resolve("r")));

        assertEnds(1, printed, "nobody had added it", STRICTER);
        assertTrue(onlyCell().explanation().matches("(?s).*Node n\\d: \\d+ was read.*"), printed::toString);
        assertEquals(CellStatus.INVALID, onlyCell().status());
        assertEquals(isMaelstrom ? CellStatus.VALID : null, onlyCell().maelstromVerdict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            txn-rw-register          | Node n0: T1 read "null" from key
            txn-rw-register -- short | Node n0: T1 requested [[
            g-counter                | Node n0: Process 0 read 100
            """)
    void anInventedValueIsNamedWithItsNodeAndGetsNoUnrelatedCause(String flags, String words) {
        Printed printed = test(NODES.resolve("invents.py"), "--node-count 1 --rate 20 --time-limit 2 " + flags);

        assertEnds(1, printed, words);
        assertFalse(printed.out().contains("Hint: "), printed::toString);
    }

    @Test
    void anErrorWithoutACodeFails() {
        Path node = NODES.resolve("invents.py");
        String flags = "g-counter --node-count 1 --rate 30 --time-limit 2 -- no-code";

        assertEnds(1, test(node, flags), "malformed-response", "an error without an integer as its code");
    }

    @Test
    void aStoreThatForgetsItsWritesIsNotLinearizable() {
        Path node = NODES.resolve("forgetful.py");
        String flags = "lin-kv --node-count 1 --concurrency 2 --rate 20 --time-limit 3";

        assertEnds(1, test(node, flags), "Node n0: Process", "found nothing at key 0", STRICTER);
        assertEnds(0, test(node, flags + " --no-strict"));
    }

    @Test
    void aHistoryInWhichAWriteVanishesIsInvalid() throws IOException {
        String history = Files.writeString(folder.resolve("history.json"), """
                {"process": 0, "type": "invoke", "f": "write", "value": 1}
                {"process": 0, "type": "ok", "f": "write", "value": 1}
                {"process": 0, "type": "invoke", "f": "read", "value": null}
                {"process": 0, "type": "ok", "f": "read", "value": 1}
                {"process": 0, "type": "invoke", "f": "read", "value": null}
                {"process": 0, "type": "ok", "f": "read", "value": null}
                """).toString();

        assertEnds(1, Printed.asTyped(List.of("check", history)), "empty-read");
        assertEnds(1, Printed.asTyped(List.of("check", history, "--strict")));
        assertEnds(0, Printed.asTyped(List.of("check", history, "--no-strict")));
    }

    @Test
    void nodesThatStopServingDoNotPass() {
        Path node = NODES.resolve("stops.py");
        String flags = "broadcast --node-count 3 --rate 10 --time-limit 8";

        assertEnds(1, test(node, flags), "Nodes n1 and n2 stopped serving without a fault", STRICTER);
        assertEnds(0, test(node, flags + " --no-strict"));
    }

    @Test
    void eachNodeOwesItsFinalRead() {
        Printed printed = test(NODES.resolve("stops.py"), "broadcast --node-count 3 --rate 10 --time-limit 1");

        assertEnds(1, printed, "Nodes n1 and n2 gave no final read", STRICTER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            simulator | blocks.py       | nemesis: partition | UNKNOWN | 4
            local     | blocks.py       | nemesis: partition | UNKNOWN | 4
            simulator | blocks.py, slow | strict: false      | VALID   | 0
            local     | blocks.py, slow | strict: false      | VALID   | 0
            """)
    void mutedNodesDoNotFailAfterAFaultOrWithMaelstromsVerdict(
            String engine, String node, String option, CellStatus status, int exitCode) throws IOException {
        if (engine.equals("local")) {
            needs(Need.MAELSTROM);
        }
        Path experiment = Files.writeString(folder.resolve("e.yaml"), """
                question: Does it pass?
                workload: g-counter
                node: {command: [%s]}
                seeds: [1]
                options: {node-count: 3, time-limit: 20, rate: 10, %s}
                """.formatted(NODES.resolve(node), option));

        Printed printed = Printed.asTyped(List.of(
                "run", experiment.toString(), "--engine=" + engine, "--no-shrink", "--results=" + folder.resolve("r")));

        assertEnds(exitCode, printed, "muted", "Fix: answer within that time");
        assertEquals(status, onlyCell().status());
    }

    /** Without a warm-up, the partition keeps every read from succeeding. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --nemesis partition                                | 4 | a fault delayed its responses
            --nemesis partition --nemesis-warmup 2             | 4 | No final read succeeded
            --nemesis partition --no-strict                    | 1 | never-succeeded
            -- slow                                            | 1 | No final read succeeded
            --nemesis partition --nemesis-warmup 10 -- slow    | 1 | No final read succeeded
            --nemesis partition --nemesis-warmup 2 -- inflates | 1 | invalid
            --nemesis partition --nemesis-warmup 2 -- init     | 1 | init
            """)
    void onlyAFaultExcusesALateResponseAndItExcusesNothingElse(String flags, int exitCode, String phrase) {
        Printed printed =
                test(NODES.resolve("blocks.py"), "g-counter --node-count 3 --rate 10 --time-limit 20 " + flags);

        assertEnds(exitCode, printed, "muted", phrase);
    }

    @Test
    void aPowerFailureThatCannotReachTheDataTestsNothing() throws IOException {
        Path node =
                Files.copy(NODES.resolve("unsynced.py"), folder.resolve("node.py"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createDirectory(folder.resolve("data"));

        Printed printed = test(
                node,
                "broadcast --node-count 1 --rate 20 --time-limit 10 --nemesis power-failure --nemesis-interval 1");

        assertEnds(4, printed, "The fault power-failure had no effect", "data/log");
    }
}
