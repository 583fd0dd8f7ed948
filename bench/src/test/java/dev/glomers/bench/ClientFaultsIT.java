package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partitions and resets between the built-in clients and a correct server. */
class ClientFaultsIT {
    /** It applies each add at once, and responds 30 ms later. */
    private static final String SERVER = """
            import http.server, json, time
            numbers = []
            class Handler(http.server.BaseHTTPRequestHandler):
                protocol_version = "HTTP/1.1"
                def do_GET(self):
                    body = json.dumps(numbers).encode()
                    self.wfile.write(b"HTTP/1.1 200 OK\\r\\nContent-Length: %d\\r\\n\\r\\n%s" % (len(body), body))
                def do_PUT(self):
                    numbers.append(int(self.path[1:]))
                    time.sleep(0.03)
                    self.do_GET()
            http.server.ThreadingHTTPServer(("", 8080), Handler).serve_forever()
            """;

    private static final String HTTP = """
            services: {app: {command: [python3, server.py]}}
            workload:
              timeout: 100 ms
              requests:
                add: {value: $unique, http: PUT /$value}
                read: {read-only: true, at-end: only, http: GET /, reply: [int]}
              check: set
            """;

    private static final String REDIS = """
            services: {app: {use: redis}}
            workload:
              timeout: 100 ms
              requests:
                add: {value: $unique, redis: app, command: [SADD, numbers, $value]}
                read: {read-only: true, at-end: only, redis: app, command: [SMEMBERS, numbers]}
              check: set
            """;

    private static final String SQL = """
            services: {app: {use: postgres}}
            workload:
              timeout: 100 ms
              setup: {sql: app, query: CREATE TABLE numbers (n int)}
              requests:
                add: {value: $unique, sql: app, query: INSERT INTO numbers VALUES ($value)}
                read: {read-only: true, at-end: only, sql: app, query: SELECT n FROM numbers}
              check: set
            """;

    @TempDir
    Path directory;

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private BenchRun test(String system, String fault, String workload) throws IOException {
        Files.writeString(directory.resolve("server.py"), SERVER);
        Files.writeString(directory.resolve("system.yaml"), system);
        String flags =
                "test --system system.yaml --rate 30 --concurrency 2 --time-limit 2 --seed 1 --nemesis-interval 0.2"
                        + " --scenario-out recorded.txt";
        List<String> words = new ArrayList<>(List.of(flags.split(" ", -1)));
        words.addAll(List.of("-w", workload, "--nemesis", fault, "--nemesis-targets", fault + ": clients -> app"));
        return BenchRun.of(directory, words);
    }

    private void assertLostResponsesAreIndeterminate(BenchRun run) {
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        List<Op> ends = run.completions();
        List<?> stored = List.copyOf(ends.get(ends.size() - 1).elements("the final read"));
        List<OpType> ofStored = ends.stream()
                .filter(op -> stored.contains(op.value()))
                .map(Op::type)
                .toList();
        String history = run.text("history.edn");
        assertTrue(ofStored.contains(OpType.INFO), history);
        assertFalse(ofStored.contains(OpType.FAIL), history);
        assertEquals(
                history, BenchRun.of(directory, "test --scenario recorded.txt").text("history.edn"));
    }

    @ParameterizedTest
    @CsvSource({"partition", "reset"})
    void anHttpRequestWhoseResponseIsLostIsIndeterminate(String fault) throws IOException {
        assertLostResponsesAreIndeterminate(test(HTTP, fault, "system.yaml"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"redis", "postgres"})
    void aRequestToADatabaseWhoseResponseIsLostIsIndeterminate(String database) throws IOException {
        needs(database.equals("redis") ? Need.REDIS : Need.POSTGRESQL);
        BenchRun run = test(database.equals("redis") ? REDIS : SQL, "partition", "system.yaml");
        assertLostResponsesAreIndeterminate(run);
    }

    @Test
    void aWorkloadOfMaelstromHasNoLinkToItsClients() throws IOException {
        BenchRun run = test(HTTP, "partition", "echo");
        assertEquals(Bench.CRASHED, run.exitCode(), run::toString);
        assertTrue(run.console().contains("only if the workload sends HTTP"), run::toString);
    }
}
