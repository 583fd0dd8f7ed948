package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeepCommandIT {
    /** A counter whose instances each count for themselves, unless SHARED names another service that does. */
    private static final String SERVER = """
        import json, os, urllib.request
        from http.server import BaseHTTPRequestHandler, HTTPServer
        total = 0
        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                global total
                if "SHARED" in os.environ:
                    body = urllib.request.urlopen("http://db:8080" + self.path).read()
                else:
                    total += int(self.path[1:])
                    body = json.dumps({"value": total}).encode()
                self.send_response(200)
                self.end_headers()
                self.wfile.write(body)
        HTTPServer(("", 8080), Handler).serve_forever()
        """;

    private static final String SYSTEM = """
        question: Does it count?
        services:
          db: {command: [python3, server.py], ready: 8080}
          app: {command: [python3, server.py], count: 3, ready: 8080, serves-clients: true, env: {}}
        workload:
          requests:
            add: {value: $1..5, http: GET /$value}
            read: {read-only: true, http: GET /0, reply: {value: int}, at-end: only}
          check: counter
        options: {rate: 3, time-limit: 1}
        """;

    @TempDir
    private Path directory;

    /** In the line, {@code @} stands for the temporary directory. */
    private Printed glomers(int exitCode, String line) {
        List<String> words =
                new ArrayList<>(List.of(line.replace("@", directory.toString()).split(" ", -1)));
        words.addAll(1, List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(words);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private void replace(String file, String before, String after) throws IOException {
        String text = Files.readString(directory.resolve(file));
        assertTrue(text.contains(before), text);
        Files.writeString(directory.resolve(file), text.replace(before, after));
    }

    private static void assumePython() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
    }

    @Test
    @Tag("short")
    void aKeptFailureIsACellThatFailsUntilItsNodeIsRight() throws IOException {
        glomers(1, "test echo --program unique-ids --node-count 1 --time-limit 1 --rate 10");
        String keep = "keep @/results/tests/store/latest --directory @/kept --variations 1";

        glomers(0, keep + " --name refused");
        assertTrue(glomers(2, keep + " --name refused").err().startsWith("--name"));
        String run = glomers(1, "run @/kept").out();
        assertTrue(run.contains("glomers logs") && run.contains("variations"), run);

        replace("kept/refused.txt", "--program unique-ids", "--program echo");
        glomers(0, "replay @/kept/refused.txt");
    }

    @Test
    void aTestThatPassesLeavesNoFile() {
        glomers(0, "test echo --program echo --node-count 1 --time-limit 1");

        glomers(4, "keep @/results/tests/store/latest --directory @/kept");

        assertFalse(Files.exists(directory.resolve("kept")));
    }

    @Test
    void aMistakeInAFileStopsTheRunAndNamesItsLine() throws IOException {
        Path kept = Files.createDirectory(directory.resolve("kept"));
        String script = "test -w echo --program echo\n1 client 0 echo \"a\"\n";
        Files.writeString(kept.resolve("a.txt"), "#: bug crash\n#: variations many\n" + script);
        assertTrue(glomers(2, "run @/kept").err().contains("a.txt:2: "));

        Files.writeString(kept.resolve("a.txt"), "#: bug crash\n" + script);
        Files.writeString(kept.resolve("b.txt"), script);
        assertTrue(glomers(2, "run @/kept").err().contains("b.txt: "));
    }

    @Test
    @Tag("long")
    void theTestOfASystemFollowsItsFileInAnotherCheckout() throws IOException {
        assumePython();
        Path project = Files.createDirectories(directory.resolve("first/.git")).resolveSibling("");
        Files.writeString(project.resolve("server.py"), SERVER);
        Files.writeString(project.resolve("count.yaml"), SYSTEM);
        glomers(1, "test @/first/count.yaml");
        glomers(0, "keep @/results/tests/store/latest --directory @/first/kept --name count --trials 8 --variations 1");
        Files.move(project, directory.resolve("second"));

        assertTrue(glomers(1, "run @/second/kept").out().contains("invalid"));

        replace("second/count.yaml", "env: {}", "env: {SHARED: 1}");
        assertFalse(glomers(0, "run @/second/kept").out().contains("warning"));
    }

    @Test
    @Tag("long")
    void aRunBuildsTheNodeOfAKeptTest() throws IOException {
        assumePython();
        Files.createDirectory(directory.resolve(".git"));
        Files.writeString(directory.resolve("source.py"), """
            import json, sys
            for line in sys.stdin:
                m = json.loads(line)
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"], "echo": "wrong"}
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);
        Files.writeString(directory.resolve("echo.yaml"), """
            question: Does it echo?
            workload: echo
            node: {build: cp source.py built.py, command: [python3, built.py], env: {MODE: a=b}}
            options: {node-count: 1, time-limit: 1}
            """);
        glomers(1, "test @/echo.yaml");
        glomers(0, "keep @/results/tests/store/latest --directory @/kept --trials 5 --variations 1");
        Files.delete(directory.resolve("built.py"));

        assertTrue(glomers(1, "run @/kept").out().contains("invalid"));

        replace("source.py", "\"wrong\"", "m[\"body\"].get(\"echo\")");
        glomers(0, "run @/kept");
    }

    @Test
    @Tag("long")
    void aReplayBuildsAKeptNodeThatRanInACopy() throws IOException {
        assumePython();
        Files.createDirectory(directory.resolve(".git"));
        Files.writeString(directory.resolve("source.py"), """
            import json, sys
            for line in sys.stdin:
                m = json.loads(line)
                echo = "wrong" if "MODE" == "bad" else m["body"].get("echo")
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"], "echo": echo}
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);
        Files.writeString(directory.resolve("echo.yaml"), """
            question: Does it echo?
            workload: echo
            node: {build: 'sed "s/MODE/$MODE/" source.py > built.py', command: [python3, built.py]}
            options: {node-count: 1, time-limit: 1}
            matrix: {env.MODE: [bad, good]}
            """);
        glomers(1, "run @/echo.yaml");
        glomers(0, "keep @/echo.yaml --cell env.MODE=bad --directory @/kept --name echo --trials 5 --variations 1");
        assertFalse(Files.readString(directory.resolve("kept/echo.txt")).contains(".glomers"));

        // The directory has the build of the other value.
        glomers(1, "replay @/kept/echo.txt");

        replace("source.py", "\"bad\"", "\"never\"");
        glomers(0, "replay @/kept/echo.txt");
    }
}
