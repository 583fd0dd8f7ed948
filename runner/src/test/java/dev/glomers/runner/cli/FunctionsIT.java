package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same operations in each language, on the file that {@code glomers library} prints. They call a mock. */
class FunctionsIT {
    private static final Path SOURCES = Path.of("src/test/resources/functions");

    private static final String SYSTEM = """
            question: Is each order charged once?
            services:
              db: {command: [sleep, 1000]}
              shopper: {command: [%s], env: {CHARGES: 1}}
            workload:
              client: shopper
              timeout: 500 ms
              mocks: {payments: {charge: {http: POST /charges, value: $body.order}}}
              requests:
                buy: {value: $unique, call: [buy, $value]}
                echo: {read-only: true, call: [echo, {text: "\\"é\\n", more: [-1, 1.5, true, null, {}]}]}
              check: {once: {request: buy, effects: charge}}
            options: {time-limit: 2, rate: 40, concurrency: 4, nemesis: kill, nemesis-interval: 0.2}
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void needsVirtualTime() {
        needs(Need.NAMESPACES);
    }

    @Test
    @Tag("short")
    void functionsInPythonAreOperations() throws IOException {
        writePython();
        assertOutcomes("operations.py");
    }

    @Test
    void functionsInPythonChangeTheMembers() throws IOException {
        writePython();
        Files.writeString(directory.resolve("members.py"), """
                import glomers
                def init(node_id, node_ids): pass
                def remove_member(node): print("removes", node, "of", len(glomers.initial_members()))
                def add_member(node_id): print("adds", node_id)
                glomers.serve(init, remove_member, add_member)
                """);

        assertChangesMembers("python3, -B, members.py");
    }

    @Test
    void functionsInJavaScriptAreOperations() throws IOException {
        needs(Need.NODE_JS);
        write("javascript", "glomers.cjs", "operations.mjs", "node, operations.mjs");
        assertOutcomes("operations.mjs");

        Files.writeString(directory.resolve("members.cjs"), """
                const { serve, initialMembers } = require('./glomers.cjs');
                serve({
                  remove_member: node => console.log('removes', node, 'of', initialMembers().length),
                  add_member: node => console.log('adds', node),
                });
                """);
        assertChangesMembers("node, members.cjs");
    }

    @Test
    @Tag("long")
    void methodsInJavaAreOperations() throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        write("java", "Glomers.java", "Operations.java", java + ", -XX:TieredStopAtLevel=1, -cp, ., Operations");
        Files.writeString(directory.resolve("Members.java"), """
                import glomers.Glomers;
                public class Members {
                    public void remove_member(String node) {
                        System.out.printf("removes %s of %s%n", node, Glomers.initialMembers().size());
                    }
                    public void add_member(String node) { System.out.printf("adds %s%n", node); }
                    public static void main(String[] args) throws Exception { Glomers.serve(Members.class, Members::new); }
                }
                """);
        String here = directory.toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-Xlint",
                                "-Werror",
                                "-d",
                                here,
                                here + "/Glomers.java",
                                here + "/Members.java",
                                here + "/Operations.java"));
        assertOutcomes("Operations.java");
        assertChangesMembers(java + ", -XX:TieredStopAtLevel=1, -cp, ., Members");
    }

    @Test
    @Tag("long")
    void aDoubleChargeShrinksToOneCall() throws IOException {
        writePython();
        edit("CHARGES: 1", "CHARGES: 2");
        Printed run = test();
        assertEquals(1, run.exitCode(), run::toString);

        Printed shrunk = Printed.by(
                "shrink",
                store().toString(),
                "--scenario-out",
                directory + "/shrunk.txt",
                "--results",
                directory + "/results");

        assertTrue(shrunk.out().contains("trials: 1 op, 0 fault events"), shrunk::toString);
    }

    @Test
    @Tag("long")
    void aServerIsNotSaidToHaveAcknowledgedWhatAFunctionDid() throws IOException {
        writePython();
        Files.writeString(directory.resolve("operations.py"), """
                import glomers, socket
                def add(number): socket.create_connection(("db", 8000)).close()
                def read(): return []
                glomers.serve(add, read)
                """);
        Files.writeString(directory.resolve("system.yaml"), """
                question: Does the server keep the numbers?
                services:
                  db: {command: [python3, -m, http.server, 8000], ready: 8000}
                  shopper: {command: [python3, -B, operations.py]}
                workload:
                  client: shopper
                  requests: {add: {value: $unique, call: [add, $value]}, read: {read-only: true, at-end: only, call: read}}
                  check: set
                options: {time-limit: 1}
                """);

        Printed run = test();

        assertTrue(run.out().contains("shopper's call succeeded at"), run::toString);
        assertFalse(run.out().contains("db acknowledged"), run::toString);
    }

    @Test
    @Tag("long")
    void aMisspelledFunctionEndsTheTestWithTheNamesThatExist() throws IOException {
        writePython();
        edit("call: [echo", "call: [ecko");

        Printed run = test();

        assertTrue(run.out().contains("shopper has no function ecko: it serves calls of buy, echo"), run::toString);
    }

    @Test
    void aSetupThatThrowsEndsTheTestWithItsException() throws IOException {
        writePython();
        edit("timeout: 500 ms", "setup: {call: [buy, 1]}");

        Printed run = test();

        assertTrue(run.out().contains("Failed: sold out"), run::toString);
        assertFalse(run.out().contains("no response"), run::toString);
    }

    @Test
    void aServerErrorThatAFunctionReportsCanFailTheTest() throws IOException {
        writePython();
        edit(", nemesis: kill", "");
        edit("timeout: 500 ms", "server-errors: fail");

        Printed run = test();

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.out().contains("buy requests got the status 500 without any fault"), run::toString);
    }

    @Test
    void theExamplesHaveTheCurrentLibrary() throws IOException {
        assertEquals(
                Printed.by("library", "python").out(),
                Files.readString(Path.of("../experiments/hunts/servers/python/glomers.py")));
    }

    private void writePython() throws IOException {
        needs(Need.PYTHON);
        write("python", "glomers.py", "operations.py", "python3, -B, operations.py");
    }

    private void write(String language, String library, String source, String command) throws IOException {
        Files.writeString(
                directory.resolve(library), Printed.by("library", language).out());
        Files.copy(SOURCES.resolve(source), directory.resolve(source));
        Files.writeString(directory.resolve("system.yaml"), SYSTEM.formatted(command));
    }

    private Printed test() {
        return Printed.by("test", directory + "/system.yaml", "--seed", "1", "--results", directory + "/results");
    }

    private Path store() {
        return directory.resolve("results/tests/store/latest");
    }

    private void edit(String before, String after) throws IOException {
        Path system = directory.resolve("system.yaml");
        Files.writeString(system, Files.readString(system).replace(before, after));
    }

    /** The fourth node begins outside the cluster. */
    private void assertChangesMembers(String command) throws IOException {
        Files.writeString(directory.resolve("system.yaml"), """
                question: Do the members change?
                services:
                  kv: {command: [%s], count: 4}
                workload:
                  requests: {greet: {read-only: true, call: [add_member, nobody]}}
                  check: {none: greet}
                faults: {membership: all}
                options: {rate: 5, time-limit: 3, nemesis-interval: 0.3}
                """.formatted(command));
        Printed run = test();

        assertEquals(0, run.exitCode(), run::toString);
        StringBuilder logs = new StringBuilder();
        for (int node = 1; node <= 4; node++) {
            logs.append(Files.readString(store().resolve("node-logs/kv-" + node + ".log")));
        }
        assertTrue(logs.toString().matches("(?s).*removes kv-\\d of 3.*"), logs::toString);
        assertTrue(logs.toString().contains("adds kv-4"), logs::toString);
    }

    private void assertOutcomes(String source) throws IOException {
        Printed run = test();

        assertEquals(0, run.exitCode(), run::toString);
        assertFalse((run.out() + run.err()).contains("logged an error"), run::toString);
        History history = HistoryFile.read(store().resolve("history.edn"));
        String faults = Edn.write(history.nemesisOps().stream().map(Op::value).toList());
        assertTrue(faults.contains("\"db\" :killed"), faults);
        assertFalse(faults.contains("\"shopper\" :killed"), faults);
        String log = Files.readString(store().resolve("node-logs/shopper.log"));
        assertTrue(log.contains("buying") && log.contains("closed") && log.contains("no receipt"), log);

        List<String> lines = Files.readAllLines(directory.resolve(source));
        Map<Integer, Long> callsByProcess = new TreeMap<>();
        Set<String> seen = new TreeSet<>();
        for (Op op :
                history.clientOps().filter(op -> op.type() != OpType.INVOKE).toList()) {
            // A process ends with its first indeterminate op, and so must the state of its client.
            long calls = callsByProcess.merge(op.process(), 1L, Long::sum);
            if (op.f().equals("echo")) {
                assertEquals(calls, Edn.at(op.value(), 0), op::toString);
                seen.add(Edn.write(Edn.at(op.value(), 1)));
            } else if (op.f().equals("buy")) {
                long order = (Long) Objects.requireNonNull(op.value());
                String outcome = op.type() + " " + Edn.write(Edn.at(op.extra(), "error"));
                assertEquals(order % 5 == 4 ? 500L : null, Edn.at(op.extra(), "server-error"), op::toString);
                seen.add(order % 5 + " " + outcome.replaceAll(": \\w+:", ":"));
            }
        }
        assertEquals(
                List.of(
                        "0 OK nil",
                        "1 FAIL [:abort \"" + source + ":" + lineOf("sold out", lines) + ": sold out\"]",
                        "2 INFO [:crash \"" + source + ":" + lineOf("no receipt", lines) + ": no receipt\"]",
                        "3 INFO :net-timeout",
                        "4 INFO [:crash \"" + source + ":" + lineOf("deadlock", lines) + ": 500 deadlock\"]",
                        "{\"text\" \"\\\"é\\n\", \"more\" [-1 1.5M true nil {}]}"),
                List.copyOf(seen));
    }

    private static int lineOf(String text, List<String> lines) {
        return (int) lines.stream().takeWhile(line -> !line.contains(text)).count() + 1;
    }
}
