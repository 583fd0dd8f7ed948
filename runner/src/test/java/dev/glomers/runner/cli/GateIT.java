package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code glomers run --against}. */
final class GateIT {
    /** Sends COPIES messages to the other node for each request. */
    private static final String NODE = """
            #!/usr/bin/python3 -BS
            import json, sys
            COPIES = 3
            for line in sys.stdin:
                message = json.loads(line)
                body, own = message["body"], message["dest"]
                if body["type"] != "note":
                    reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                    print(json.dumps({"src": own, "dest": message["src"], "body": reply}), flush=True)
                for _ in range(COPIES if body["type"] == "echo" else 0):
                    other = "n1" if own == "n0" else "n0"
                    print(json.dumps({"src": own, "dest": other, "body": {"type": "note"}}), flush=True)
            """;

    private static final String GIT = "git -c user.name=Test -c user.email=test@example.com ";

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeAnExperiment() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON, Need.GIT);
        write(NODE);
        Files.writeString(directory.resolve("perf.yaml"), """
                question: Is it worse?
                workload: echo
                node: ./node.py
                options: {node-count: 2, rate: 20, time-limit: 1}
                """);
    }

    private void write(String node) throws IOException {
        assertTrue(
                Files.writeString(directory.resolve("node.py"), node).toFile().setExecutable(true));
    }

    /** Returns the output. The script finds the launcher as glomers in its PATH. */
    private String shell(int exitCode, String script) throws Exception {
        Path bin = Files.createDirectories(directory.resolve(".bin"));
        Files.writeString(bin.resolve(".gitignore"), "*");
        Path launcher = Files.writeString(
                bin.resolve("glomers"), "#!/bin/sh\nexec " + ShellWords.quoted(RunnerProcess.LAUNCHER) + " \"$@\"\n");
        assertTrue(launcher.toFile().setExecutable(true));
        Path output = bin.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script.replace("git ", GIT));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("PATH", bin + ":", (path, own) -> own + path);
        Process process = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new RunnerProcess(process, output).expect(exitCode);
    }

    private void commit() throws Exception {
        shell(0, "git init -q -b main; git add -A; git commit -qm Change");
    }

    private String gate(int exitCode, String base, String... flags) {
        return gateIn(directory, exitCode, base, flags);
    }

    private String gateIn(Path project, int exitCode, String base, String... flags) {
        List<String> line = new ArrayList<>(List.of("run", project + "/perf.yaml", "--against", base));
        line.addAll(List.of("--results", directory + "/results"));
        line.addAll(List.of(flags));
        Printed printed = Printed.asTyped(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return (printed.out() + printed.err()).replaceAll("\\s+", " ");
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aThirdMoreMessagesFailAndTheBaseIsCheckedOutOnlyOnce() throws Exception {
        commit();
        assertHas("Nothing has changed since main", gate(0, "main"));
        assertEquals(1, Archive.open(directory.resolve("results")).runs().size());

        write(NODE.replace("COPIES = 3", "COPIES = 4"));
        String first = gate(1, "main", "--threshold", "10%");
        assertHas("1.33 × messages per operation", first);
        assertHas("check out main", first);
        assertHas("| 1.33 × |", Files.readString(directory.resolve("results/comment.md")));

        commit();
        String second = gate(1, "auto");
        assertHas("compared with HEAD~1", second);
        assertFalse(second.contains("check out"), second);
        assertHas("No regression beyond 50 %", gate(0, "auto", "--threshold", "50%"));
        assertHas("with 2 seeds", gate(4, "auto", "--repeats", "2"));
    }

    @Test
    void aNewFailureEndsTheGateAfterItsFirstSeeds() throws Exception {
        commit();
        write(NODE.replace("dict(body, ", "dict(body, echo=1, "));

        assertHas("with 3 seeds", gate(1, "HEAD", "--no-shrink"));
        assertTrue(Files.readString(directory.resolve("results/comment.md")).startsWith("### ✗ perf: "));
    }

    @Test
    void aNodeThatFailsItsTestFailsTheGateWhateverItsBaseDoes() throws Exception {
        String broken = NODE.replace("dict(body, ", "dict(body, echo=1, ");
        Path comment = directory.resolve("results/comment.md");
        write(broken);
        commit();

        assertHas("Nothing has changed since HEAD", gate(1, "auto", "--no-shrink"));
        assertTrue(Files.readString(comment).startsWith("### ✗ perf: Nothing has changed"));

        write(broken + "# edited\n");
        assertHas("fails its tests, and so does the base", gate(1, "auto", "--no-shrink", "--repeats=1"));
        assertTrue(Files.readString(comment).startsWith("### ✗ perf: The working tree fails"));
    }

    @Test
    void theBaseIsBuiltAgainIfItsCompilerMayHaveChanged() throws Exception {
        commit();
        write(NODE + "# edited\n");
        Path compiler = Files.writeString(directory.resolve(".bin/compiler"), "s/COPIES = 3/COPIES = 2/");
        String build = "--build=sed -f " + compiler + " node.py >built && chmod +x built";
        Path experiment = directory.resolve("perf.yaml");
        Files.writeString(
                experiment, Files.readString(experiment).replace("./node.py", "{command: [./built], build: 'true'}"));
        gate(0, "HEAD", build);

        Files.writeString(compiler, "s/COPIES = 3/COPIES = 4/");

        gate(0, "HEAD", build);
    }

    @Test
    void aBaseThatCannotBeTestedIsAnErrorThatNamesTheFix() throws Exception {
        assertHas("run git init", gate(2, "HEAD"));
        shell(0, "git init -q -b main");
        assertHas("commit your node first", gate(2, "HEAD"));
        assertHas("without a comparison", gate(0, "auto", "--dry-run"));

        shell(0, "git add perf.yaml; git commit -qm Experiment");
        assertHas("HEAD lacks your node node.py", gate(2, "HEAD"));
        assertHas("which git does not know", gate(2, "origin/main"));

        commit();
        shell(0, "git clone -q --depth 1 \"file://$PWD\" shallow");
        assertHas("git fetch --unshallow", gateIn(directory.resolve("shallow"), 2, "auto"));
        assertHas("--shard: found --against beside it", gate(2, "HEAD", "--shard", "1/2"));
    }

    @Test
    void aBuildThatStartsTheGateDoesNotStartAnotherBuild() throws Exception {
        commit();

        String build = "--build 'glomers run perf.yaml --against unknown'";
        assertHas("meets its expectations", shell(0, "glomers run perf.yaml " + build));
    }

    @Test
    @Tag("long")
    void theProjectOfInitFailsItsBuildForAThirdMoreMessages() throws Exception {
        needs(Need.program("mvn"));
        shell(0, "rm node.py perf.yaml; glomers init 3b");
        // The official test has five JVMs.
        Files.writeString(
                directory.resolve("experiment.yaml"),
                "options: {node-count: 2, rate: 100, time-limit: 2}\n",
                StandardOpenOption.APPEND);
        commit();
        Path main = directory.resolve(StarterProject.MAIN);
        String send = "node.send(peer, Node.body(\"gossip\").put(\"message\", value));";
        Files.writeString(main, Files.readString(main).replace(send, send + " if (value % 3 == 0) " + send));

        String output = shell(1, "MAVEN_OPTS=\"$MAVEN_OPTS -XX:TieredStopAtLevel=1\" mvn -B -q verify");

        assertTrue(output.matches("(?s).*✗ regression +1\\.3\\d × +messages per operation.*"), output);
    }
}
