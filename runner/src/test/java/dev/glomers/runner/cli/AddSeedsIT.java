package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ProcessArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Comparisons of real runs on the simulator. */
final class AddSeedsIT {
    private static final String RAFT = """
            question: Does an election timeout that is one millisecond shorter make Raft worse?
            workload: lin-kv
            node: {program: lin-kv, args: {strategy: raft, election-timeout: %s}}
            options: {rate: 50, time-limit: 15, nemesis-interval: 3, concurrency: 2n, nemesis: partition}
            matrix:
              node-count: [3]
              latency: [10, 100]
            repeats: 2
            """;

    private static final String EPOCHS = """
            question: What do shorter epochs cost?
            workload: broadcast
            node: {program: broadcast, args: {strategy: epoch, max-latency: %s}}
            options: {node-count: 3, rate: 20, time-limit: 10, nemesis: partition, nemesis-interval: 2}
            """;

    private static final String ECHO = """
            import json, sys, time
            from delay import SECONDS
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                time.sleep(SECONDS)
                reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
            """;

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Printed glomers(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--results=" + folder.resolve("results"));
        ProcessArguments.set(line);
        return Printed.by(line);
    }

    /** Each version overwrites the experiment's file, as it does when a user edits it. */
    private Run run(String label, String experiment, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("trial.yaml"), experiment);
        List<String> line = new ArrayList<>(List.of("run", file.toString(), "--seed", "7", "--label", label));
        line.addAll(List.of(flags));
        Printed printed = glomers(line.toArray(String[]::new));
        assertEquals(0, printed.exitCode(), printed::toString);
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    @Test
    void aMillisecondOfTheElectionTimeoutIsNeitherARegressionNorAnImprovement() throws IOException {
        run("ms800", RAFT.formatted("800ms"));
        run("ms799", RAFT.formatted("799ms"));
        Printed printed = glomers("compare", "ms800", "ms799", "--threshold", "5%");
        assertEquals(4, printed.exitCode(), printed::toString);
        assertTrue(printed.out().startsWith("Undecided: "), printed.out());
        assertFalse(printed.out().contains("✗") || printed.out().contains("✓"), printed.out());
    }

    @Test
    @Tag("long")
    void thePrintedCommandAddsSeedsToBothVersionsUntilItFindsTheRegression() throws IOException {
        Run before = run("before", EPOCHS.formatted("600ms"));
        run("after", EPOCHS.formatted("400ms"));
        Printed undecided = glomers("compare", "before", "after", "--threshold", "5%", "--metric", "msgs-per-op");
        assertEquals(4, undecided.exitCode(), undecided::toString);
        String command = undecided
                .out()
                .replace("\\\n", "")
                .lines()
                .filter(line -> line.contains("--add-seeds"))
                .findFirst()
                .orElseThrow();
        List<String> words = ShellWords.split(command.strip()).orElseThrow();

        Printed decided = Printed.by(words.subList(1, words.size()));

        assertEquals(1, decided.exitCode(), decided::toString);
        assertTrue(decided.out().startsWith("1 regression beyond 5 %."), decided.out());
        List<CellRecord> cells = Archive.read(before.directory()).cells();
        assertTrue(cells.size() >= 3 && cells.size() < 24, cells.size() + " cells");
        assertEquals(before.cells().get(0), cells.get(0));
        assertTrue(cells.stream().allMatch(cell -> cell.argv().contains("600ms")), "the base keeps its version");

        CellRecord added = cells.get(2);
        CellRecord again = run("again", EPOCHS.formatted("600ms"), "--cell", added.id())
                .cells()
                .get(0);
        assertEquals(added.metrics(), again.metrics(), "an added cell can be run again");
    }

    @Test
    @Tag("long")
    void twelvePercentMoreMessagesDoNotPassTheGateWithThreeRepeats() throws IOException {
        Path files = Path.of("src/test/resources/verdicts/plain-regression-passes");
        String experiment = Files.readString(files.resolve("mine.yaml"));
        Path node = Files.copy(files.resolve("node.py"), folder.resolve("node.py"));
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        String file = Files.writeString(folder.resolve("mine.yaml"), experiment).toString();
        glomers("run", file, "--label=before", "--seed=1");
        Files.writeString(node, Files.readString(node).replace("INTERVAL = 0.30", "INTERVAL = 0.26"));
        glomers("run", file, "--label=after", "--seed=1");

        Printed printed = glomers("compare", "before", "after", "--threshold", "5%");

        // So small a change takes six seeds to be clear.
        assertEquals(4, printed.exitCode(), printed::toString);
        assertTrue(
                printed.out().matches("(?s).*messages per operation[^\n]*\\s+in nemesis=none, ?node-count=3.*"),
                printed.out());
    }

    @Test
    void theOptionRepeatsGivesTheCellsOfTheKeyRepeats() throws IOException {
        String echo =
                "question: Same?\nworkload: echo\nnode: {program: echo}\nmatrix: {latency: [1], time-limit: [1]}\n";
        List<Long> listed = run("listed", echo + "repeats: 3\n").cells().stream()
                .map(CellRecord::seed)
                .toList();
        Run added = run("added", echo + "repeats: 2\n", "--repeats", "3");
        assertEquals(listed, added.cells().stream().map(CellRecord::seed).toList());
    }

    @Test
    @Tag("long")
    void aNodeThatHasChangedSinceItsRunGetsNoSeeds() throws IOException {
        Path node = Files.writeString(folder.resolve("node.py"), "#!/usr/bin/python3 -B\n" + ECHO);
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        String echo = "question: Slower?\nworkload: echo\noptions: {node-count: 1, rate: 5, time-limit: 2}\n";
        Files.writeString(folder.resolve("delay.py"), "SECONDS = 0.010\n");
        Run before = run("before", echo, "--node", node.toString());
        Files.writeString(folder.resolve("delay.py"), "SECONDS = 0.013\n");
        run("after", echo, "--node", node.toString());

        Printed otherModule = glomers("compare", "before", "after", "--add-seeds");
        assertEquals(2, otherModule.exitCode(), otherModule::toString);
        assertTrue(otherModule.err().contains("./delay.py has changed"), otherModule.err());

        Files.writeString(node, Files.readString(node) + "# edited\n");
        Printed otherFile = glomers("compare", "before", "after", "--add-seeds");
        assertTrue(otherFile.err().contains("./node.py has changed"), otherFile.err());
        assertEquals(before, Archive.read(before.directory()));

        run("edited", echo, "--node", node.toString());
        String advice = glomers("compare", "before", "edited").out().replaceAll("\\s+", " ");
        assertTrue(advice.contains("the node node.py was replaced") && !advice.contains("--add-seeds"), advice);
    }

    @Test
    @Tag("long")
    void theBaseGetsItsSeedsWithTheVariablesThatItsNodeHad() throws IOException {
        Files.writeString(folder.resolve("node.py"), ECHO);
        Files.writeString(folder.resolve("delay.py"), "import os\nSECONDS = float(os.environ['DELAY'])\n");
        String echo = """
                question: Slower?
                workload: echo
                node: {command: [python3, -B, node.py], env: {DELAY: %s, LICENCE: a1b2c3d4e5}}
                options: {node-count: 1, rate: 5, time-limit: 2}
                """;
        Run before = run("before", echo.formatted("0.010"));
        run("after", echo.formatted("0.013"));

        Printed printed = glomers("compare", "before", "after", "--add-seeds", "--max-repeats", "2");

        List<CellRecord> cells = Archive.read(before.directory()).cells();
        assertEquals(2, cells.size(), printed::toString);
        assertTrue(
                cells.get(1).argv().containsAll(List.of("DELAY=[secret:node.env.DELAY]", "--fault-model")),
                cells::toString);
        assertFalse(before.manifest().source().contains("0.010"));
        assertFalse(Archive.rawExperiment(before.directory()).orElseThrow().contains("a1b2c3d4e5"));
    }
}
