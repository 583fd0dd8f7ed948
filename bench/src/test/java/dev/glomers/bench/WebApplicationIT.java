package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that needs a setup of several requests and a login through a form, and whose list has pages. */
class WebApplicationIT {
    private static final Path APP =
            Path.of("src/test/resources/nodes/web_notes.py").toAbsolutePath();

    private static final String SYSTEM = """
            services: {app: {command: [/usr/bin/python3, "%s"]}}
            workload:
              setup:
                - {http: POST /accounts, capture: {account: $reply.token}}
                - {http: POST /projects, headers: {Authorization: $account}, capture: {project: $reply.id}}
              login:
                - {http: GET /login, capture: {token: $html.token}}
                - {http: POST /login, headers: {Content-Type: application/x-www-form-urlencoded}, send: {token: $token}, ok: 302}
              requests:
                add: {value: $unique, http: POST /projects/$project, send: $value}
                read: {read-only: true, at-end: only, http: GET /projects/$project, reply: [int]}
              check: set
            """.formatted(APP);

    @TempDir
    Path directory;

    private BenchRun test(String yaml) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.writeString(directory.resolve("w.yaml"), yaml);
        return BenchRun.of(
                directory, "test -w w.yaml --system w.yaml --time-limit 1 --rate 20 --concurrency 3 --seed 1");
    }

    @Test
    @Tag("short")
    void allNotesAreFoundAndTheLogShowsTheSetupAndTheLogins() throws IOException {
        BenchRun run = test(SYSTEM);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        List<Op> ops = run.completions();
        assertTrue(ops.stream().allMatch(op -> op.type() == OpType.OK), run::toString);
        assertTrue(
                ops.get(ops.size() - 1).value() instanceof List<?> notes && notes.size() > 10,
                "the list has three pages");
        String log = run.text("jepsen.log");
        assertEquals(
                1,
                log.lines()
                        .filter(line -> line.contains("POST /projects succeeded, $project = "))
                        .count());
        assertEquals(
                3,
                log.lines()
                        .filter(line -> line.contains("POST /login succeeded"))
                        .count());
    }

    @Test
    void aSetupThatFailsEndsTheTestAndNamesItsRequest() throws IOException {
        BenchRun run = test(SYSTEM.replace("Authorization: $account", "Authorization: nobody"));
        assertNotEquals(Bench.VALID, run.exitCode());
        assertTrue(run.console().contains("setup[1], POST /projects: 403 Forbidden"), run::toString);
    }
}
