package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.ReferenceCase;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnPath;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What nodes answer, right or wrong, and what the bench makes of it. They are written in bash, and run in virtual time
 * where this machine has it.
 */
@Execution(ExecutionMode.CONCURRENT)
class NodeAnswersIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();

    private static BenchRun run(Path directory, String workload, String node, String options) {
        return test(directory, "-w " + workload + " --bin " + NODES.resolve(node + ".sh") + " --seed 1 " + options);
    }

    private static BenchRun test(Path directory, String arguments) {
        return BenchRun.of(directory, "test " + arguments);
    }

    @Test
    void aWrongEchoIsCaught(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "wrong-echo", "--node-count 1 --rate 50 --time-limit 1");
        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.result("workload", "errors").contains("\"not Please echo "), run::toString);
    }

    @Test
    void aLostBroadcastIsCaught(@TempDir Path directory) {
        BenchRun run = run(directory, "broadcast", "lossy-broadcast", "--node-count 1 --rate 60 --time-limit 2");
        assertEquals(1, run.exitCode(), run::toString);
        long broadcasts = run.completions().stream()
                .filter(op -> op.f().equals("broadcast"))
                .count();
        assertEquals(Long.toString(broadcasts / 10), run.result("workload", "lost-count"), run::toString);
    }

    @Test
    void aRepeatedIdIsCaught(@TempDir Path directory) {
        BenchRun run = run(directory, "unique-ids", "repeating-ids", "--node-count 1 --rate 60 --time-limit 3");
        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.result("workload", "duplicated").contains("\"n0-"), run::toString);
    }

    /** Tried on the real Maelstrom: the client has left the network, so its id is an unknown destination. */
    @Test
    void aReplyToAClientThatHasLeftMutesTheNode(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "late-echo", "--node-count 1 --rate 10 --time-limit 9");
        assertEquals(0, run.exitCode(), run::toString);
        List<Op> ops = run.completions();
        assertEquals(OpType.OK, ops.get(0).type());
        assertEquals(":net-timeout", Edn.write(BenchRun.error(ops.get(1))));
        assertEquals(OpType.OK, ops.get(2).type(), "until the late reply comes all is well again");
        assertEquals(":net-timeout", Edn.write(BenchRun.error(ops.get(ops.size() - 1))));
        String late = "Node n0 was muted: it answered c\\d+'s echo 1[0-9.]* s after the client's timeout of 5 s\\.\n"
                + "Fix: answer within that time, if only with an error\\.";
        assertTrue(run.warnings().get(0).matches(late), run::toString);
        assertTrue(
                run.told()
                        .limit(2)
                        .map(String::strip)
                        .collect(Collectors.joining("\n"))
                        .matches("At [0-9.]+ s: " + late),
                run::toString);
    }

    @Test
    void aBadLineMutesItsNodeAndTheWarningSaysWhy(@TempDir Path directory) {
        Map<String, String> reasons = new TreeMap<>();
        reasons.put("not-json", "it printed \"Hello, I am a node!\" to stdout, which is not JSON.");
        reasons.put("blank", "it printed a blank line to stdout, ");
        reasons.put("no-dest", "it printed a message without \"dest\".");
        reasons.put("unknown-dest", "it sent a message to \"n77\", but nobody of that name is on the network.");
        reasons.put("wrong-src", "it sent a message as \"n77\", but nobody of that name is on the network.");
        reasons.put("extra-key", "it printed a message with \"time\" beside its body.");
        reasons.put("text-body", "it printed a message whose \"body\" is a string, not an object.");
        List<String> fine = List.of("no-body", "trailing");
        BenchRun run = run(
                directory,
                "echo",
                "bad-line",
                "--strict --rate 100 --time-limit 2 --nodes " + String.join(",", reasons.keySet()) + ","
                        + String.join(",", fine));
        assertEquals(2, run.exitCode(), run::toString);
        assertEquals("true", run.result("valid?"));
        // One more tells of the text behind a message that is one.
        assertEquals(8, run.warnings().size(), run::toString);
        reasons.forEach((node, reason) -> {
            String warning = "Node " + node + " was muted: " + reason;
            assertTrue(run.console().contains("\nWarning: " + warning), () -> warning + "\n" + run);
            assertTrue(run.text("jepsen.log").contains("\tWARN\t[test runner] " + warning), warning);
        });
        // Processes p, p + 9, ... talk to node p mod 9.
        long timeouts = run.completions().stream()
                .filter(op -> ":net-timeout".equals(Edn.write(BenchRun.error(op))))
                .peek(op -> assertTrue(op.process() % 9 < 7, "those that are not muted answer: " + op))
                .count();
        assertEquals(7, timeouts);
    }

    @Test
    void aNodeThatDiesAtItsStartIsToldAtOnceWithItsLastWords(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "stillborn", "--node-count 3 --time-limit 1");
        assertEquals(255, run.exitCode(), run::toString);
        // Whichever of them died first.
        assertTrue(
                run.console()
                        .lines()
                        .anyMatch(line -> line.matches("Test crashed! Node n[012] crashed with exit status 7\\."
                                + " It said: can't find my configuration\\. It had printed nothing to stdout\\..*")),
                run::toString);
        assertFalse(Files.exists(run.file("history.edn")));
        assertFalse(Files.exists(run.file("results.edn")));
    }

    @Test
    void aNodeThatNeverAnswersInitIsACrash(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "mute", "--node-count 2 --time-limit 1");
        assertEquals(255, run.exitCode(), run::toString);
        assertTrue(
                run.console()
                        .contains(
                                "Test crashed! Node n0 did not answer init within 10 s, Maelstrom's limit: it runs, but printed"
                                        + " nothing to stdout."),
                run::toString);
    }

    @Test
    void aNodeThatRefusesInitIsACrash(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "refusing-init", "--node-count 2 --time-limit 1");
        assertEquals(255, run.exitCode(), run::toString);
        assertTrue(
                run.console().contains("Test crashed! Node n0 refused init with error 13 (crash): not today"),
                run::toString);
    }

    @Test
    void aProgramThatIsNotThereOrCantBeRunIsNamed(@TempDir Path directory) throws IOException {
        Path text = Files.writeString(directory.resolve("node.txt"), "not a program");
        for (String bin : List.of("nowhere", text.toString(), directory.toString())) {
            BenchRun run = test(directory, "-w echo --time-limit 1 --node-count 2 --bin " + bin);
            assertEquals(255, run.exitCode(), run::toString);
            assertTrue(
                    run.console().contains("Test crashed! Cannot run program \"" + directory.resolve(bin)),
                    run::toString);
            assertFalse(run.console().contains("\tat "), run::toString);
        }
    }

    @Test
    void aRelativeProgramIsLookedForInTheWorkingDirectory(@TempDir Path directory) throws IOException {
        Files.createSymbolicLink(directory.resolve("nodes"), NODES);
        BenchRun run = test(directory, "-w echo --time-limit 1 --node-count 1 --bin ./nodes/echo.sh");
        assertEquals(0, run.exitCode(), run::toString);
    }

    @Test
    void anErrorReplyFailsTheOpIfItIsDefiniteAndIsIndeterminateElse(@TempDir Path directory) {
        Map<String, String> endings = new TreeMap<>();
        endings.put("err-11", "FAIL [:temporarily-unavailable \"code 11\"]");
        endings.put("err-13", "INFO [:crash \"code 13\"]");
        endings.put("err-1234", "INFO [:unknown \"code 1234\"]");
        endings.put("no-text", "FAIL [:temporarily-unavailable nil]");
        endings.put("no-code", "INFO [:unknown nil]");
        endings.put("text-code", "INFO [:unknown \"a string\"]");
        BenchRun run = run(
                directory, "echo", "errors", "--rate 100 --time-limit 1 --nodes " + String.join(",", endings.keySet()));
        assertEquals(1, run.exitCode(), run::toString);
        List<String> nodes = new ArrayList<>(endings.keySet());
        Map<String, String> found = new TreeMap<>();
        for (Op op : run.completions()) {
            String node = nodes.get(op.process() % nodes.size());
            String ending = op.type() + " " + Edn.write(BenchRun.error(op));
            assertEquals(found.getOrDefault(node, ending), ending);
            found.put(node, ending);
        }
        assertEquals(endings, found);
    }

    @Test
    void aReplyWithAFieldTooManyIsExplainedAsTheRealOneExplainsIt(@TempDir Path directory) throws IOException {
        BenchRun run = run(directory, "echo", "extra-field", "--node-count 1 --rate 30 --time-limit 1");
        assertEquals(1, run.exitCode(), run::toString);
        Op first = run.completions().get(0);
        assertEquals(OpType.INFO, first.type());
        String text = withoutNumber(String.valueOf(BenchRun.error(first)));
        assertTrue(text.startsWith("indeterminate: Malformed RPC response. Maelstrom sent node n0"), text);
        assertTrue(text.endsWith("{:extra disallowed-key}\n\nSee doc/protocol.md for more guidance."), text);
        Op real = realExtraField();
        assertEquals(withoutNumber(String.valueOf(BenchRun.error(real))), text);
        for (Object[] path : List.of(
                new Object[] {"cause"},
                new Object[] {"data"},
                new Object[] {"via", 0, "type"},
                new Object[] {"via", 0, "message"},
                new Object[] {"via", 0, "data"})) {
            assertEquals(exception(real, path), exception(first, path));
        }
        List<Integer> processes = run.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .map(Op::process)
                .toList();
        assertEquals(
                Stream.iterate(0, process -> process + 1)
                        .limit(processes.size())
                        .toList(),
                processes,
                "each process is replaced by the next");
    }

    private static String exception(Op op, Object... path) {
        return withoutNumber(Edn.write(EdnPath.at(op.extra().get(Keyword.of("exception")), path)));
    }

    private static String withoutNumber(String text) {
        return text.replaceAll("Please echo \\d+", "Please echo N");
    }

    private static Op realExtraField() throws IOException {
        return new ReferenceCase("availability/extra-field", Path.of("src/test/resources/extra-field"))
                .history()
                .ops()
                .get(1);
    }
}
