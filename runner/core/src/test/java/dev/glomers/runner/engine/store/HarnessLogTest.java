package dev.glomers.runner.engine.store;

import static dev.glomers.runner.archive.CellWarning.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellWarning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is taken out of a harness's log, and what is not. */
final class HarnessLogTest {
    private static final String BEGIN =
            "2026-11-30 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n";
    private static final String UNKNOWN_DEST = """
        java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 7, :src "n0", :dest "%s", :body {:type "hello"}}
        (get queues (:dest m))
        \tat maelstrom.net$validate_msg.invokeStatic(net.clj:160)
        """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void aValidRun() throws IOException {
        Files.writeString(folder.resolve("results.edn"), "{:valid? true}");
    }

    private static String error(int second, String node, String thrown) {
        return "2026-11-30 10:00:%02d,500{GMT}\tWARN\t[%s stdout] maelstrom.process: Error!\n%s"
                .formatted(second, node, thrown);
    }

    private List<String> warnings(String log) throws IOException {
        Files.writeString(folder.resolve("jepsen.log"), log);
        return texts(new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                .read(0)
                .warnings());
    }

    @Test
    void anErrorOfAnyKindMutesTheNode() throws IOException {
        assertEquals(
                List.of(
                        "Node n0 was muted after 1.5 s: it sent a message to \"n7\", but nobody of that name is on the"
                                + " network.\n"
                                + "Fix: send only to clients that have sent a request, and to nodes and services.\n"
                                + "It sent: {\"src\":\"n0\",\"dest\":\"n7\",\"body\":{\"type\":\"hello\"}}. All later output was ignored.",
                        "Node n1 was muted after 2.5 s: it printed a line that made the engine fail:"
                                + " \"java.lang.ClassCastException: class a cannot be cast to class b\".\n"
                                + "Fix: print messages of the form {\"src\": ..., \"dest\": ..., \"body\": {...}}.\n"
                                + "All later output was ignored."),
                warnings(BEGIN
                        + error(1, "n0", UNKNOWN_DEST.formatted("n7"))
                        + error(
                                2,
                                "n1",
                                "java.lang.ClassCastException: class a cannot be cast to class b\n\tat a.b(c:1)\n")));
    }

    @Test
    void onlyTheFirstErrorOfANodeMutesIt() throws IOException {
        assertEquals(
                1,
                warnings(BEGIN
                                + error(1, "n0", UNKNOWN_DEST.formatted("n7"))
                                + error(2, "n0", UNKNOWN_DEST.formatted("n8")))
                        .size());
    }

    @Test
    void errorsAfterTheTestAreIgnored() throws IOException {
        String end = "2026-11-30 10:00:05,000{GMT}\tINFO\t[jepsen node n1] maelstrom.db: Tearing down n1\n";
        String complete =
                "2026-11-30 10:00:05,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Run complete, writing\n";
        String start = "2026-11-30 09:59:59,000{GMT}\tINFO\t[jepsen test runner] jepsen.db: Tearing down DB\n";
        String late = error(6, "n0", UNKNOWN_DEST.formatted("n1"));

        assertEquals(List.of(), warnings(BEGIN + end + late));
        assertEquals(List.of(), warnings(BEGIN + complete + late));
        assertEquals(1, warnings(start + BEGIN + late).size());
    }

    @Test
    void errorsInThreadsOfOtherPipesMuteNoNode() throws IOException {
        assertEquals(
                List.of(),
                warnings(BEGIN
                        + "2026-11-30 10:00:01,000{GMT}\tWARN\t[n0 stdin] maelstrom.process: Error!\n"
                        + "java.lang.Exception: x\n"));
    }

    @Test
    void theConsoleReplacesAMissingLog() throws IOException {
        String console = """
            INFO [2026-11-30 10:00:00,000] jepsen test runner - jepsen.core Relative time begins now
            WARN [2026-11-30 10:00:03,200] n0 stdout - maelstrom.process Error!
            clojure.lang.ExceptionInfo: Node n0 printed a line to STDOUT which was not well-formed JSON:
            debug: hello
            """;
        Files.writeString(folder.resolve("console.txt"), console);
        List<String> said = texts(new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                .read(0)
                .warnings());

        assertEquals(1, said.size());
        assertTrue(said.get(0)
                .startsWith(
                        "Node n0 was muted after 3.2 s: it printed \"debug: hello\" to stdout, which is not JSON."));
    }

    /** An earlier bench tells it in its log, on its console, and in its results, where quotes are escaped. */
    @Test
    void aWarningInThreePlacesIsReportedOnce() throws IOException {
        String warning = "Node n0 was muted: not JSON: Unrecognized token, in the line on stdout: say \"hello\" "
                + "x".repeat(400);
        String results = "{:valid? true, :bench {:warnings [\"" + warning.replace("\"", "\\\"") + "\"]}}";
        Files.writeString(folder.resolve("results.edn"), results);
        Files.writeString(folder.resolve("console.txt"), results + "\nWarning: " + warning + "\n");

        assertEquals(
                List.of(warning + ". All later output was ignored."),
                warnings("T+3.200000\tWARN\t[test runner] " + warning + "\n"));
    }

    @Test
    void aNodesOutputIsNotMistakenForTheHarnesss() throws IOException {
        assertEquals(
                List.of(),
                warnings(BEGIN
                        + "2026-11-30 10:00:01,000{GMT}\tINFO\t[n0 stderr] maelstrom.process: Node n9 was"
                        + " muted: no\n"));
    }

    @Test
    void theWarningAboutABusyMachineIsKnownWhateverItsWords() throws IOException {
        Files.writeString(
                folder.resolve("results.edn"),
                "{:valid? true, :bench {:machine {:warning-index 1}, :warnings [\"One.\" \"Two.\"]}}");

        assertEquals(
                List.of(CellWarning.note("One."), new CellWarning(Warning.Kind.BUSY_MACHINE, "Two.")),
                new StoreReader(Optional.of(folder), folder.resolve("console.txt"))
                        .left()
                        .warnings());
    }
}
