package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Correct HTTP services must pass, whatever their style. */
class HttpServicesIT {
    private static final Path CASES = Path.of("src/test/resources/verdicts").toAbsolutePath();

    @TempDir
    Path directory;

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    /** The paths are relative to the directory of the cases. */
    private BenchRun run(String workload, String command) {
        return BenchRun.of(
                directory,
                "test --node-count 1 --concurrency 3 --rate 15 --time-limit 2 --seed 1 -w " + CASES.resolve(workload)
                        + " --bin " + CASES.resolve(command));
    }

    private String changed(String workload, String from, String to) throws IOException {
        String text = Files.readString(CASES.resolve(workload)).replace(from, to);
        return Files.writeString(directory.resolve("changed.yaml"), text).toString();
    }

    private static void assertAllOpsSucceed(BenchRun run) {
        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(
                run.history().clientOps().allMatch(op -> op.type() == OpType.INVOKE || op.type() == OpType.OK),
                run::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "empty-reply-with-html-type, store.yaml, store.py -- $ADDRESS text/html",
        "names-that-become-null, path.yaml, store.py",
        "names-that-become-null, header.yaml, orders.py",
        "mock-misses-the-order, shop.yaml, form.py",
        "mock-misses-the-order, shop.yaml, text.py",
        "list-of-objects, test.yaml, orders.py"
    })
    void aCorrectServicePasses(String name, String workload, String command) {
        assertAllOpsSucceed(run(name + "/" + workload, name + "/" + command));
    }

    @Test
    void aServerThatServesOneConnectionAtATimeAnswersAllClients() {
        assertAllOpsSucceed(run("names-that-become-null/path.yaml", "../nodes/one-connection.py"));
    }

    @Test
    void aStoreThatRefusesWritesWithStatus200Passes() {
        BenchRun run = run("error-with-status-200/store.yaml", "error-with-status-200/store.py -- $ADDRESS");
        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.console().contains("a field succeeded that does not match reply"), run::toString);
    }

    @Test
    void aRequestWhoseReplyNeverMatchesLeavesTheTestWithoutAVerdict() throws IOException {
        String wrong = changed("error-with-status-200/store.yaml", "{value: any}", "{val: any}");
        BenchRun run = run(wrong, "error-with-status-200/store.py -- $ADDRESS");
        assertTrue(run.text("messages.svg").contains("</svg>"), "the last picture is complete when the test returns");
        String text = run.console().replaceAll("\\s+", " ");
        assertTrue(text.contains("no verdict, because the request read never succeeded"), text);
        assertTrue(text.contains("correct reply: below read"), text);
    }

    @Test
    void aServerDecodesWhatTheClientMeantToSend() {
        BenchRun run = run("what-the-client-sends/test.yaml", "what-the-client-sends/echo.py");
        assertEquals(
                "GOT /orders?name=salt%20%26%20pepper%20%231%20100%25 application/x-www-form-urlencoded"
                        + " name=salt+%26+pepper+%231+100%25 COOKIES None",
                run.text("node-logs/n0.log")
                        .lines()
                        .filter(line -> line.startsWith("GOT"))
                        .reduce((first, last) -> last)
                        .orElseThrow());
    }

    @Test
    void aBusyStoreIsNotSaidToHaveNoValue() {
        BenchRun run = run("advice-absent-429/before.yaml", "advice-absent-429/busy.py");
        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.console().contains("write refused: 429 below read"), run::toString);
        assertFalse(run.console().contains("absent"), run::toString);
    }

    @Test
    void aResponseOfOneGigabyteIsRefusedWithTheNamesOfNodeAndRequest() {
        BenchRun run = BenchRun.of(
                directory,
                "test --node-count 1 --rate 1 --time-limit 1 --seed 1 -w %s --bin %s -- 1000"
                        .formatted(
                                CASES.resolve("large-answer/download.yaml"), CASES.resolve("large-answer/server.py")));
        assertTrue(run.console().contains("Node n0 answered read with a body of more than 16 MiB"), run::toString);
    }

    @Test
    void aVariableThatNeverResolvesEndsTheTestWithoutAVerdict() throws IOException {
        String workload = changed("names-that-become-null/header.yaml", "$headers.Location", "$reply.id");
        BenchRun run = run(workload, "names-that-become-null/orders.py");
        assertEquals(Bench.CRASHED, run.exitCode(), run::toString);
        assertTrue(run.console().contains("$reply.id in the result of buy never resolved"), run::toString);
    }
}
