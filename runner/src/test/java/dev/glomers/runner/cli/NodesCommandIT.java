package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.experiment.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An experiment with {@code nodes}, as a user runs it, on the embedded engine. */
final class NodesCommandIT {
    private static final Path NODES = Path.of("..", "bench", "src", "test", "resources", "nodes");

    /** An echo only in its own folder and with its own environment. */
    private static final String HOMELY = """
            [ -f here.txt ] && [ "$GREETING" = "a 'b' \\$c" ] || exit 9
            exec ./echo.sh
            """;

    @TempDir
    private Path folder = Path.of("");

    @TempDir
    private Path elsewhere = Path.of("");

    @BeforeEach
    void handIn() throws IOException {
        Path home = Files.createDirectories(folder.resolve("in/bob & co"));
        Files.writeString(home.resolve("here.txt"), "");
        Files.writeString(home.resolve("node.sh"), Files.readString(NODES.resolve("node.sh")));
        executable(home.resolve("echo.sh"), Files.readString(NODES.resolve("echo.sh")));
        Files.writeString(home.resolve("homely.sh"), HOMELY);
    }

    private static void executable(Path file, String text) throws IOException {
        assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
    }

    private Printed glomers(String command, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("class.yaml"), """
                question: Who echoes?
                workload: echo
                options: {node-count: 1, time-limit: 1, rate: 10}
                nodes:
                  bob/<i>:
                    command: [sh, homely.sh]
                    cwd: in/bob & co
                    env: {GREETING: "a 'b' $c"}
                    challenges: {2: ./echo.sh}
                  carol: {build: "echo no compiler; exit 1", command: ./carol}
                  dan: {challenges: {1: echo}}
                cases: [{name: 1-echo}, {name: 2-echo}]
                """);
        List<String> line = new ArrayList<>(List.of(command, file.toString(), "--engine", "simulator"));
        line.addAll(List.of(more));
        return Printed.by(line);
    }

    @Test
    void nodesRunInTheirFoldersWithTheirEnvironment() throws IOException {
        Path results = folder.resolve("results");
        Printed said = glomers("run", "--results", results.toString());
        assertEquals(ExitCode.MISSED.code(), said.exitCode(), said.out() + said.err());
        assertTrue(said.out().contains("Building carol: echo no compiler; exit 1"), said.out());

        Run run = Archive.read(Archive.open(results).runsOf("class").get(0));
        Map<String, String> ends = new TreeMap<>();
        for (CellRecord cell : run.cells()) {
            ends.put(
                    cell.parameters().get("node") + " " + cell.name(),
                    cell.status().label());
        }
        assertEquals(
                Map.of(
                        "bob/<i> 1-echo", "valid",
                        "bob/<i> 2-echo", "valid",
                        "carol 1-echo", "not-built",
                        "carol 2-echo", "not-built",
                        "dan 1-echo", "valid",
                        "dan 2-echo", "not-handed-in"),
                ends,
                said.out());
        assertTrue(run.manifest().provenance().containsKey("node bob/<i>-sha256"));
    }

    @Test
    void whatIsNotHandedInDoesNotMakeARunFail() throws IOException {
        Path results = folder.resolve("results");
        Printed said = glomers("run", "--only", "*node=dan*", "--results", results.toString());
        assertEquals(ExitCode.MET.code(), said.exitCode(), said.out() + said.err());
    }

    @Test
    void aPlanShowsNodesAndBuilds() throws IOException {
        String said = glomers("run", "--dry-run").out();
        assertTrue(said.contains("Before them, carol is built: echo no compiler; exit 1"), said);
        assertTrue(said.contains("2-echo,node=dan  not-handed-in\n    dan has nothing for 2-echo, only for 1."), said);
    }

    @Test
    void anHuntRunAndANodeOfTheCommandLineRefuseInOneLine() throws IOException {
        Printed explored =
                Printed.by("hunt", file("nodes: {dan: {challenges: {1: echo}}}\ncases: [{name: 1}, {name: 2}]"));
        assertEquals(ExitCode.BAD_INPUT.code(), explored.exitCode());
        assertTrue(explored.err().contains("found no node for the configuration 2,node=dan"), explored.err());
        Printed own = Printed.by(
                "run",
                "--dry-run",
                file("nodes: {dan: echo}"),
                "--engine",
                "simulator",
                "--node",
                NODES.resolve("echo.sh").toString());
        assertEquals(ExitCode.BAD_INPUT.code(), own.exitCode());
        assertTrue(own.err().contains("which has nodes of its own; add yours to its nodes"), own.err());
    }

    private String git(String... arguments) {
        List<String> line = new ArrayList<>(List.of("-c", "user.name=x", "-c", "user.email=x@localhost"));
        line.addAll(List.of(arguments));
        return Git.ask(folder, line.toArray(String[]::new)).orElseThrow();
    }

    @Test
    void aRevisionIsBuiltAndRunThoughItsFilesAreGone() throws IOException {
        needs(Need.GIT);
        git("init", "-q");
        git("add", ".");
        git("commit", "-qm", "one");
        String commit = git("rev-parse", "HEAD");
        Files.delete(folder.resolve("in/bob & co/echo.sh"));
        git("commit", "-qam", "two");
        String file = file("options: {node-count: 1, time-limit: 1, rate: 10}\n"
                + "nodes: {old: {git: HEAD~1, build: mv echo.sh e.sh, cwd: in/bob & co, command: ./e.sh}}");
        String before = git("status", "--porcelain", "--ignored");

        Printed said = Printed.by("run", file, "--engine", "simulator", "--results", elsewhere.toString());
        assertEquals(ExitCode.MET.code(), said.exitCode(), said.out() + said.err());
        Run run = Archive.read(Archive.open(elsewhere).runsOf("y").get(0));
        assertEquals(commit, run.manifest().provenance().get("node old-commit"));
        assertEquals(before, git("status", "--porcelain", "--ignored"));
        Printed unknown = Printed.by("run", "--dry-run", file("nodes: {old: {git: HEAD~7, command: ./e.sh}}"));
        assertTrue(
                unknown.err()
                        .contains("nodes.old.git: found \"HEAD~7\", which git does not know; git log --oneline lists"),
                unknown.err());
    }

    private String file(String nodes) throws IOException {
        return Files.writeString(folder.resolve("y.yaml"), "question: q\nworkload: echo\n" + nodes + "\n")
                .toString();
    }
}
