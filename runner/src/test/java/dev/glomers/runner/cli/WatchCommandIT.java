package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.common.ExitCode;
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

/** Somebody writes a node while {@code glomers watch} runs. */
final class WatchCommandIT {
    private static final String RIGHT = "\"echo\":\"$echo\"";
    private static final String WRONG = "\"eccho\":\"$echo\"";

    @TempDir
    private Path folder = Path.of("");

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private String echo(String answer) {
        return """
                #!/bin/sh
                while read -r line; do
                  src=$(printf %%s "$line" | sed 's/.*"src":"\\([^"]*\\)".*/\\1/')
                  id=$(printf %%s "$line" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
                  echo=$(printf %%s "$line" | sed 's/.*"echo":"\\([^"]*\\)".*/\\1/')
                  case $line in
                    *'"type":"init"'*) body='"type":"init_ok"' ;;
                    *) body="\\"type\\":\\"echo_ok\\",%s" ;;
                  esac
                  printf '{"src":"n0","dest":"%%s","body":{%%s,"in_reply_to":%%s}}\\n' "$src" "$body" "$id"
                done
                """.formatted(answer.replace("\"", "\\\""));
    }

    private Path save(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }

    private String suite() throws IOException {
        return Files.writeString(folder.resolve("suite.yaml"), """
                        question: Does it answer?
                        workload: echo
                        node: echo
                        options: {node-count: 1, time-limit: 1, rate: 10}
                        cases: [{name: first}, {name: second, options: {rate: 20}}]
                        """).toString();
    }

    private static void await(RunnerProcess watch, String text) throws IOException, InterruptedException {
        while (!Files.readString(watch.output()).contains(text)) {
            assertTrue(watch.process().isAlive(), Files.readString(watch.output()));
            Thread.sleep(50);
        }
    }

    @Test
    void eachSavedFileIsTestedUntilCtrlC() throws Exception {
        Path node = save("node.sh", echo(WRONG));
        Path results = folder.resolve("results");
        RunnerProcess watch = RunnerProcess.start(
                folder.resolve("output"),
                "watch",
                node.toString(),
                "--experiment",
                suite(),
                "--results",
                results.toString());
        started.add(watch.process());
        await(watch, "2 failed");
        String page = results + "/index.html";
        await(watch, page);
        assertTrue(Files.exists(Path.of(page)), "and stays in later rounds, unlike the page of this one");
        save("node.sh", echo(RIGHT));
        await(watch, "node.sh saved at ");
        await(watch, "both passed");
        List<Path> runs = Archive.open(results).runs();
        watch.process().destroy();
        watch.expect(ExitCode.TERMINATED.code());
        assertEquals(1, runs.size(), "only the newest results stay");
        assertEquals(runs, Archive.open(results).runs());
        assertFalse(Archive.isBeingWritten(runs.get(0)));
        String index = Files.readString(results.resolve("index.html"));
        assertTrue(index.contains(String.valueOf(runs.get(0).getFileName())), "the archive's page leads to them");
    }

    @Test
    void theResultsOfAnEarlierRunHoldUntilTheNodeChanges() throws Exception {
        needs(Need.VIRTUAL_TIME);
        String node = save("node.sh", echo(RIGHT)).toString();
        String results = "--results=" + folder.resolve("results");
        RunnerProcess.start(folder.resolve("run.log"), "run", suite(), "--node", node, results)
                .expect(ExitCode.MET.code());

        RunnerProcess watch =
                RunnerProcess.start(folder.resolve("watch.log"), "watch", node, "--experiment", suite(), results);
        started.add(watch.process());
        await(watch, "both passed");
        await(watch, "Ctrl-C"); // in the last sentence of a round
        String firstRound = Files.readString(watch.output());
        save("node.sh", echo(WRONG));

        assertTrue(firstRound.contains("2 are unchanged"), firstRound);
        await(watch, "2 failed");
        watch.process().destroy();
        watch.expect(ExitCode.TERMINATED.code());
    }

    @Test
    void anEditedNodeGetsTheVariablesThatItNowReads() throws Exception {
        Path node = save("node.sh", echo(RIGHT));
        Path output = folder.resolve("output.log");
        ProcessBuilder command = new ProcessBuilder(
                        RunnerProcess.LAUNCHER, "watch", node.toString(), "--experiment", suite())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("REPLY_SUFFIX", "-wrong");
        RunnerProcess watch = new RunnerProcess(command.start(), output);
        started.add(watch.process());
        await(watch, "both passed");

        save("node.sh", echo(RIGHT.replace("$echo", "$echo$REPLY_SUFFIX")));

        await(watch, "2 failed");
        watch.process().destroy();
        watch.expect(ExitCode.TERMINATED.code());
    }

    @Test
    @Tag("long")
    void aFailedBuildShowsItsOutputAndTheNextOneIsTested() throws Exception {
        save("source.txt", "broken");
        save("good", echo(RIGHT));
        String build = "grep -q fine source.txt || { echo source.txt:1: not fine; exit 1; }; cp good node";
        RunnerProcess watch = RunnerProcess.startIn(
                folder,
                folder.resolve("output"),
                "watch",
                "./node",
                "--build",
                build,
                "--experiment",
                suite(),
                "--results",
                folder.resolve("results").toString());
        started.add(watch.process());
        await(watch, "The build failed");
        await(watch, "  source.txt:1: not fine");
        assertFalse(Files.exists(folder.resolve("results")), "nothing ran");
        save("source.txt", "fine");
        await(watch, "both passed");
        watch.process().destroy();
        watch.expect(ExitCode.TERMINATED.code());
    }
}
