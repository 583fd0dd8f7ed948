package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Nodes that do not work yet, as those have who are new to this, and the line that such a user sees first. Who reads
 * only that line knows what to do next.
 */
@Execution(ExecutionMode.CONCURRENT)
class BrokenNodesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();

    private static BenchRun run(Path directory, String bin, String... arguments) {
        List<String> words = new ArrayList<>(List.of("test", "-w", "echo", "--bin", bin, "--node-count", "1"));
        words.addAll(List.of("--rate", "10", "--time-limit", "2"));
        words.addAll(List.of(arguments));
        return BenchRun.of(directory, words);
    }

    private static BenchRun broken(Path directory, String kind) {
        return run(directory, NODES.resolve("broken.sh").toString(), "--", kind);
    }

    private static String firstLine(BenchRun run) {
        return run.told()
                .takeWhile(line -> !line.isBlank() && !line.matches("  The simulator ignores .*|Store: .*|\\{.*"))
                .limit(Sentences.LINES)
                .map(String::strip)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            text           | Node n0 did not answer init: it printed "Listening on port 8080" to stdout, which is not JSON. Fix: print only messages to stdout, and all else to stderr.
            pretty         | Node n0 did not answer init: it printed "{" to stdout, which is incomplete JSON. Fix: print each message on one line, without line breaks in it (Python: json.dumps without indent; JavaScript: JSON.stringify).
            unknown-dest   | Node n0 did not answer init: it sent the response for c0 to "client". Fix: send each response to the src of its request. It sent: {"src":"n0","dest":"client","body":{"type":"init_ok","in_reply_to":1}}
            unknown-src    | Node n0 did not answer init: it sent a message as "server", but nobody of that name is on the network. Fix: "src" must be its own id. It sent: {"src":"server","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}
            no-newline     | Node n0 did not answer init within 10 s, Maelstrom's limit: it printed 66 bytes without a line break, so no message was complete. Fix: end each message with \\n. It printed: {"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}
            stuck          | Node n0 did not answer init within 10 s, Maelstrom's limit: it runs, but printed nothing to stdout. Hint: flush stdout after each message (Python: print(..., flush=True); Ruby: $stdout.sync = true), or find out what the node waits for. On stderr it said: waiting for a lock
            no-reply-to    | Node n0 did not answer init as it must: its init_ok has no in_reply_to in its body. Fix: copy the msg_id of the request as it is into in_reply_to. It sent: {"src":"n0","dest":"c0","body":{"type":"init_ok","msg_id":1}}
            text-reply-to  | Node n0 did not answer init as it must: the in_reply_to of its init_ok is "1", a string, instead of 1. Fix: copy the msg_id of the request as it is into in_reply_to. It sent: {"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":"1"}}
            other-reply-to | Node n0 did not answer init as it must: the in_reply_to of its init_ok is 0 instead of 1. Fix: copy the msg_id of the request as it is into in_reply_to. It sent: {"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":0}}
            to-itself      | Node n0 did not answer init as it must: it sent init_ok to n0 instead of c0. Fix: send each response to the src of its request. It sent: {"src":"n0","dest":"n0","body":{"type":"init_ok","in_reply_to":1}}
            gossip         | Node n0 did not answer init within 10 s, Maelstrom's limit: it sent no init_ok, but other messages. Fix: answer init with init_ok first. The last one: {"src":"n0","dest":"n0","body":{"type":"hello"}}
            wrong-type     | Node n0 answered init with a message of type "init". Fix: answer it with init_ok. Its body: {"type":"init","in_reply_to":1}
            error          | Node n0 refused init with error 13 (crash): not today. Fix: answer it with init_ok.
            ends           | Node n0 crashed with exit status 0. It ended as if its work were done. It had printed nothing to stdout. It wrote nothing to STDERR.
            missing-module | Node n0 crashed with exit status 1. It said: ModuleNotFoundError: No module named 'maelstrom' (node.py:3). It had printed nothing to stdout. Fix: in line 3 of node.py, correct the name maelstrom, or install that module for this Python. Its stack and last lines on STDERR:
            segfault       | Node n0 crashed with exit status 139. SIGSEGV ended it: it used memory that is not its own. It had printed nothing to stdout. It wrote nothing to STDERR.
            """)
    void whatANodeThatNeverGetsGoingDidIsToldInTheFirstLine(String kind, String line, @TempDir Path directory) {
        BenchRun run = broken(directory, kind);
        assertEquals(255, run.exitCode(), run::toString);
        assertEquals("Test crashed! " + line, firstLine(run), run::toString);
        assertTrue(
                Sentences.onOneLine(run.text("jepsen.log")).contains("\tWARN\t[test runner] Test crashed! " + line),
                "the log has it too");
    }

    @Test
    @Tag("long")
    void aNodeThatIsBusyIsNotTakenForOneThatKeepsItsOutputBack(@TempDir Path directory) {
        BenchRun run = run(directory, NODES.resolve("broken.sh").toString(), "--compute-limit", "1", "--", "busy");
        String line = firstLine(run);
        assertTrue(
                line.matches(
                        "Test crashed! Node n0 did not answer init within 10 s, Maelstrom's limit: (it started too slowly, or"
                                + " is in an endless loop: it printed nothing to stdout in [0-9.]+ s of CPU time.*"
                                // On a machine that is busy with other tests.
                                + "|the machine was too busy, and the node waited [0-9.]+ s for a CPU\\. Fix: stop other"
                                + " programs, or use fewer nodes, and run it again\\.)"),
                run::toString);
    }

    @Test
    void itsLastWordsAreShownAndThePathOfItsLogIsThere(@TempDir Path directory) throws IOException {
        BenchRun run = broken(directory, "stuck");
        assertTrue(run.console().contains("\n\nIts last lines on STDERR:\n\n    waiting for a lock\n"), run::toString);
        assertEquals("waiting for a lock\n", Files.readString(directory.resolve(logLocation(run.console()))));
        assertEquals("node-logs/n0.log", logLocation(run.text("jepsen.log")), "as the log moves with its store");
        assertTrue(broken(directory, "error").console().contains("\n\nIt wrote nothing to STDERR.\n"));
    }

    private static String logLocation(String text) {
        String before = "\nFull STDERR logs are available in ";
        assertTrue(text.contains(before), text);
        return text.substring(text.indexOf(before) + before.length()).split("\n", 2)[0];
    }

    @Test
    void whoIsMutedBehindInitIsToldOfAtOnceAndOnceMoreInTheEnd(@TempDir Path directory) {
        BenchRun run = broken(directory, "text-behind");
        assertEquals(1, run.exitCode(), run::toString);
        String line = "Node n0 was muted: it printed \"n0 is ready\" to stdout, which is not JSON.\n"
                + "Fix: print only messages to stdout, and all else to stderr.";
        assertTrue(
                firstLine(run).matches("At \\d+(\\.\\d+)? s: .*")
                        && firstLine(run).endsWith(": " + Sentences.onOneLine(line)),
                run::toString);
        assertTrue(run.console()
                .contains("\n  The simulator ignores everything that a muted node prints, like Maelstrom.\n"));
        assertTrue(run.console().contains("\nWarning: " + Sentences.indented(line) + "\n"), run::toString);
        assertEquals(line, run.warnings().get(0));
        String log = run.text("jepsen.log");
        assertEquals(log.indexOf(line), log.lastIndexOf(line), "once");
        // Not before the first request: the node may have answered init, and be slow to print its next line.
        assertTrue(log.indexOf(line) < log.indexOf(":net-timeout"), "when it happened, not in the end");
    }

    @Test
    void whatStandsBehindAMessageOnItsLineIsToldOnce(@TempDir Path directory) {
        BenchRun run = broken(directory, "two-on-a-line");
        assertEquals(0, run.exitCode(), run::toString);
        String line = "Node n0 printed more than a message on one line, whose rest is ignored, as in Maelstrom.\n"
                + "Fix: print a line break after each message.\nThe rest: {\"src\":\"n0\"}";
        assertTrue(firstLine(run).endsWith(Sentences.onOneLine(line)), run::toString);
        assertEquals(line, run.warnings().get(0));
        assertFalse(run.warnings().subList(1, run.warnings().size()).contains(line));
    }

    @Test
    void whoDiesWithinAMessageHasDiedAndWasNotMutedBefore(@TempDir Path directory) {
        BenchRun run = broken(directory, "dies-within-message");
        assertEquals(255, run.exitCode(), run::toString);
        assertTrue(firstLine(run).contains(": Node n0 died with exit status 3. It said: no room left."), run::toString);
        assertTrue(
                run.console().contains("\nTest crashed! Node n0 crashed with exit status 3. It said: no room left.\n"),
                run::toString);
        assertFalse(run.console().contains("muted"), run::toString);
    }

    @Test
    void whoDiesMidwayIsToldOfAtOnceWithItsPanicHoweverLongItsStack(@TempDir Path directory) {
        BenchRun run = broken(directory, "dies-midway");
        assertEquals(255, run.exitCode(), run::toString);
        String panic = "panic: runtime error: index out of range [5] with length 3";
        String fix = "Fix: in line 8 of main.go, check the index, which is 5 for a length of 3.";
        String line = "Node n0 died with exit status 2. It said: " + panic + " (main.go:8). " + fix;
        assertTrue(firstLine(run).contains(line), run::toString);
        assertTrue(
                run.console()
                        .contains("\nTest crashed! Node n0 crashed with exit status 2. It said: " + panic
                                + " (main.go:8).\n" + fix + "\nIts stack and last lines on STDERR:\n"),
                run::toString);
        assertTrue(run.console().contains("STDERR:\n  main.main()\n  /srv/main.go:8 +0x1d\n"), run::toString);
        String log = run.text("jepsen.log");
        assertFalse(log.contains(":net-timeout"), "the test ends with its only node");
    }

    private static Path script(Path directory, String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        assertTrue(file.toFile().setExecutable(true));
        return file;
    }

    @Test
    void aScriptWithoutAFirstLineForItsInterpreterIsNamed(@TempDir Path directory) throws IOException {
        script(directory, "node.py", "import sys\nfor line in sys.stdin: print(line)\n");
        String line = firstLine(run(directory, "./node.py"));
        assertTrue(
                line.matches("Test crashed! Node n0 crashed with exit status \\d+\\. node.py"
                        + " can't run as it is: it has no #! line, so /bin/sh ran it; begin it with #!/usr/bin/env python3\\."
                        + " It said: .*"),
                line);
    }

    @Test
    void aRelativePathBehindTheDashesIsLookedForWhereTheNodeRuns(@TempDir Path directory) throws IOException {
        Files.copy(NODES.resolve("broken.sh"), directory.resolve("my-node.sh"));
        BenchRun run = run(directory, "bash", "--", "my-node.sh");
        List<String> lines = run.console().lines().toList();
        assertTrue(
                lines.get(0)
                        .matches(
                                "Warning: --bin bash: there is no such file here, so the test runs /\\S*/bash from the PATH."
                                        + " Maelstrom does not look there: give it the whole path\\."),
                run::toString);
        assertTrue(
                lines.get(2)
                        .startsWith("Test crashed! Node n0 crashed with exit status 127. It runs in "
                                + System.getProperty("java.io.tmpdir")
                                + ", where there is no my-node.sh: use the absolute path "
                                + directory.resolve("my-node.sh") + ". It said: "),
                run::toString);
    }

    @Test
    void aProgramOnThePathRuns(@TempDir Path directory) {
        BenchRun run = run(directory, "bash", "--", NODES.resolve("echo.sh").toString());
        assertEquals(0, run.exitCode(), run::toString);
    }

    @Test
    void aSlowStartIsLoggedWithItsTime(@TempDir Path directory) {
        BenchRun run = broken(directory, "right");
        assertTrue(
                run.text("jepsen.log")
                        .matches("(?s).*\tINFO\t\\[test runner\\] Node n0 (answered init after|took) [0-9.]+ s\n.*"),
                run::toString);
    }

    @Test
    void aLaunchThatCantWorkIsToldWithItsMend(@TempDir Path directory) throws IOException {
        Path windows = script(directory, "windows.sh", "#!/usr/bin/env bash\r\necho\r\n");
        Path gone = script(directory, "gone.py", "#!/opt/nowhere/interpreter\n");
        Path typo = script(directory, "typo.sh", "#!/usr/bin/env bsah\n");
        Path text = Files.writeString(directory.resolve("text.sh"), "#!/bin/sh\n");
        Path source = Files.writeString(directory.resolve("main.go"), "package main\n", StandardCharsets.UTF_8);
        List<List<String>> cases = List.of(
                List.of(
                        "windws.sh",
                        "windws.sh",
                        "there is no such file; did you mean windows.sh, which is in that directory?"),
                List.of("no/node.sh", "no/node.sh", "there is no such file, nor the directory " + directory + "/no"),
                List.of(
                        "./text.sh --port 1",
                        "text.sh --port 1",
                        "there is no such file, but there is text.sh: write --bin " + text
                                + ", and its arguments at the end of the command: -- --port 1"),
                List.of(
                        windows.toString(),
                        "windows.sh",
                        "it has Windows line breaks, so its first line asks for an interpreter named \"bash\\r\"; to fix it,"
                                + " run sed -i 's/\\r$//' " + windows),
                List.of(
                        gone.toString(),
                        "gone.py",
                        "its first line asks for the interpreter /opt/nowhere/interpreter, which is not there; install it, or"
                                + " use another one"),
                List.of(text.toString(), "text.sh", "it is not executable; to fix it, run chmod +x " + text),
                List.of(
                        source.toString(),
                        "main.go",
                        "it is source code: build it with go build -o mynode ., and use the program that this makes"));
        for (List<String> each : cases) {
            BenchRun run = run(directory, each.get(0));
            assertEquals(255, run.exitCode(), run::toString);
            assertEquals(
                    "Test crashed! Cannot run program \"" + directory.resolve(each.get(1)) + "\": " + each.get(2),
                    firstLine(run));
        }
        String folder = firstLine(run(directory, directory.toString()));
        assertEquals(
                "Test crashed! Cannot run program \"" + directory + "\": it is a directory; use the program in it: "
                        + directory.getFileName() + "/gone.py, " + directory.getFileName() + "/typo.sh, "
                        + directory.getFileName() + "/windows.sh",
                folder);
        String mistyped = firstLine(run(directory, typo.toString()));
        assertTrue(
                mistyped.matches(
                        ".*: its first line asks for the interpreter bsah, which is not in the PATH; there is /\\S*/bash:"
                                + " begin the file with #!/usr/bin/env bash"),
                mistyped);
    }
}
