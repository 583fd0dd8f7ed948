package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Schemas;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --node}, as a user types it. */
final class NodeOptionIT {
    private static final Path NODES =
            Path.of("..", "bench", "src", "test", "resources", "nodes").toAbsolutePath();
    private static final String SUITE =
            Path.of("..", "experiments", "gossip-glomers.yaml").toAbsolutePath().toString();

    @TempDir
    private Path folder = Path.of("");

    private record Said(int exitCode, String text) {}

    private Said glomers(String... line) {
        StringWriter out = new StringWriter();
        int exitCode = Main.run(Printed.verbose(List.of(line)), new PrintWriter(out), new PrintWriter(out));
        return new Said(exitCode, out.toString());
    }

    private Said plan(String... flags) {
        List<String> line = new ArrayList<>(List.of("run", "--dry-run", SUITE, "--engine", "simulator"));
        line.addAll(Arrays.asList(flags));
        return glomers(line.toArray(String[]::new));
    }

    private String refusal(String... flags) {
        Said said = plan(flags);
        assertEquals(ExitCode.BAD_INPUT.code(), said.exitCode(), said.text());
        return said.text().strip();
    }

    private static String echo() {
        return NODES.resolve("echo.sh").toString();
    }

    @Test
    void theChallengesAreRunWithOnesOwnNode() throws IOException {
        Path results = folder.resolve("results");
        Path suite = Files.writeString(folder.resolve("suite.yaml"), """
                question: Do our programs pass?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1, rate: 10}
                cases:
                  - {name: 1a-echo, expectations: {msgs-per-op: "< 2", ok-count: "> 1"}}
                  - {name: 1b-again, options: {rate: 20}}
                  - {name: 2-unique-ids, workload: unique-ids, node: unique-ids}
                """);
        Said said = glomers(
                "run",
                suite.toString(),
                "--engine",
                "simulator",
                "--node",
                "1=" + echo(),
                "--results",
                results.toString());
        assertEquals(ExitCode.MET.code(), said.exitCode(), said.text());
        assertTrue(said.text().startsWith("Do our programs pass? (node: echo.sh)"), said.text());
        assertTrue(said.text().contains("skipped, because there is no --node for it: 2-unique-ids"), said.text());
        assertTrue(
                said.text().contains("1a-echo: msgs-per-op is 0, expected < 2: 100 % to spare")
                        || said.text().contains("1a-echo: ok-count is "),
                said.text());
        assertTrue(said.text().contains("Both tests meet their expectations."), said.text());
        assertTrue(said.text().contains("Checked in 2 valid tests: echoed payloads on "), said.text());
        Path run = Archive.open(results).runsOf("suite").get(0);
        assertEquals(List.of(), Schemas.complaints(run));
        String basis = Archive.read(run).cells().get(0).basisInWords();
        assertTrue(basis.endsWith("without faults. Not tested: more than one node, crashes."), basis);
    }

    @Test
    void aChallengeIsNamedAsItsAuthorsDo() {
        Said said = plan("--node", echo(), "--only", "3d", "--only", "4");
        assertEquals(ExitCode.MET.code(), said.exitCode(), said.text());
        assertTrue(said.text().contains("3d-efficient-I  about"), said.text());
        assertTrue(said.text().contains("4-g-counter  about"), said.text());
        assertTrue(said.text().contains("3 tests on the simulator"), said.text());
    }

    @Test
    void whatIsNoNodeIsToldWithItsMend() throws IOException {
        Path locked = Files.writeString(folder.resolve("locked"), "#!/bin/sh\n");
        assertTrue(refusal("--node", "7=" + echo())
                .startsWith("--node 7=" + echo() + ": found no challenge \"7\" in " + SUITE
                        + "; expected one of 1, 2, 3a"));
        assertTrue(refusal("--node", folder.toString())
                .startsWith("--node " + folder + ": found no Maelstrom node in " + folder));
        assertTrue(refusal("--node", "").startsWith("--node \"\": found an empty path"));
        assertEquals(
                "--node " + locked + ": found a file that may not be executed; chmod +x " + locked
                        + "\n    expected an executable",
                refusal("--node", locked.toString()));
        Path source = Files.writeString(folder.resolve("main.go"), "package main\n");
        assertTrue(source.toFile().setExecutable(true));
        assertEquals(
                "--node " + source + ": found no program; it is source code: build it with go build -o mynode ., and"
                        + " use the program that this makes\n    expected an executable",
                refusal("--node", source.toString()));
        String gone = folder.resolve("gone").toString();
        assertEquals(
                "--node 3d=" + gone + ": found no file at " + gone
                        + "; build it first if it is built\n    expected an executable",
                refusal("--node", "3d=" + gone));
    }

    private String script(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        assertTrue(file.toFile().setExecutable(true));
        return file.toString();
    }

    @Test
    void twoNodesForTheSameCellsAreRefused() throws IOException {
        String echo = script("echo", "#!/bin/sh\n");
        String broadcast = script("broadcast", "#!/bin/sh\n");
        String refusal = refusal("--node", echo, "--node", broadcast);
        assertTrue(refusal.contains("as in --node 1=" + echo + " --node 3=" + broadcast), refusal);
        refusal = refusal("--node", "3c,3d=" + echo, "--node", "3d=" + broadcast);
        assertTrue(refusal.contains("found a second node for 3d, after --node 3c,3d=" + echo), refusal);
        assertEquals(0, plan("--node", echo, "--node", echo).exitCode());
    }

    @Test
    void aListOfChallengesGetsTheSameNode() {
        Said said = plan("--node", "3d,3e=" + echo());
        assertTrue(said.text().contains("3d-efficient-I  about"), said.text());
        assertTrue(said.text().contains("3e-efficient-II  about"), said.text());
        assertTrue(said.text().contains("2 tests on the simulator"), said.text());
        assertTrue(refusal("--node", "3d,9z=" + echo()).contains("found no challenge \"9z\""));
    }

    @Test
    void aScriptWithoutAShebangIsExplainedBelowNodesToo() throws IOException {
        script("node.py", "for line in sys.stdin:\n    print(line)\n");
        Path suite = Files.writeString(folder.resolve("class.yaml"), """
                question: Who passes the first challenge?
                workload: echo
                options: {node-count: 1, time-limit: 1}
                nodes: {alice: {command: ./node.py, env: {MODE: fast}}}
                """);
        Said said = glomers("run", suite.toString(), "--engine=simulator", "--results=" + folder.resolve("results"));
        assertTrue(said.text().contains("node.py can't run as it is: it has no #! line"), said.text());
    }

    /**
     * One program for all challenges; a script for an interpreter; a path with everything that a shell would take
     * apart.
     */
    @Test
    void aCommandLineIsANode() throws IOException {
        Path odd = Files.createDirectories(folder.resolve("my $(nodes) it's"));
        Path all = Files.writeString(odd.resolve("all echo"), "#!/bin/sh\n");
        assertEquals(
                "--node " + all + ": found a file that may not be executed; chmod +x '"
                        + all.toString().replace("'", "'\\''") + "'\n    expected an executable",
                refusal("--node", all.toString()));
        Files.writeString(folder.resolve("all"), "#!/bin/sh\n[ \"$1 $2\" = 'echo me' ] && exec " + echo() + "\n");
        assertTrue(folder.resolve("all").toFile().setExecutable(true));
        Path suite = Files.writeString(folder.resolve("suite.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1, rate: 10}
                cases: [{name: 1-echo}, {name: 2-echo, options: {rate: 20}}]
                """);
        Said said = glomers(
                "run",
                suite.toString(),
                "--engine",
                "simulator",
                "--node",
                "1=" + folder.resolve("all") + " echo 'me'",
                "--node=2=bash " + echo(),
                "--results=" + folder.resolve("results"));
        assertEquals(ExitCode.MET.code(), said.exitCode(), said.text());
        assertFalse(said.text().contains("invalid"), said.text());
    }
}
