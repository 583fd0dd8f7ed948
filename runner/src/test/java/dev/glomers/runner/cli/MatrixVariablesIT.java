package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code env.NAME} as an axis of a matrix. */
final class MatrixVariablesIT {
    private static final String NODE = """
            import json, os, sys
            print("BATCH_MS is", os.environ["BATCH_MS"], len(os.environ["TOKEN"]), file=sys.stderr)
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    @TempDir
    private Path folder = Path.of("");

    private Printed glomers(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--results=" + folder.resolve("results"));
        Printed printed = Printed.by(line);
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed;
    }

    private Run newestRun() {
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private String experiment(String node, String axis) throws IOException {
        return Files.writeString(folder.resolve("sweep.yaml"), """
                question: What does the batch interval change?
                workload: echo
                options: {node-count: 1, time-limit: 1}
                node: %s
                matrix: {%s: [10, 100]}
                """.formatted(node, axis))
                .toString();
    }

    @Test
    void aNodeWhoseBuildIgnoresTheVariableIsBuiltOnceAndGetsEachValue() throws IOException {
        needs(Need.PYTHON);
        Files.writeString(folder.resolve("echo.py"), NODE);
        String node =
                "{command: [python3, echo.py], build: 'echo once >> builds', env: {BATCH_MS: 7, TOKEN: x7k2m9q4z}}";

        glomers("run", experiment(node, "env.BATCH_MS"), "--engine=simulator");

        Path run = newestRun().directory();
        assertEquals(List.of("once"), Files.readAllLines(folder.resolve("builds")));
        assertEquals(List.of("10", "100"), RunTable.read(run).column("env.BATCH_MS"));
        for (String value : List.of("10", "100")) {
            Path test = Archive.cellFolder(run, "env.BATCH_MS=" + value);
            assertEquals(
                    List.of("BATCH_MS is " + value + " 9"), Files.readAllLines(test.resolve("store/node-logs/n0.log")));
            String record = Files.readString(test.resolve("cell.json"));
            assertTrue(record.contains("\"BATCH_MS=" + value + "\"") && !record.contains("x7k2m9q4z"), record);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "echo, env.BATCH_MS, 2, no environment variables",
        "/bin/cat, env.BATCH-MS, 2, digits and underscores",
        "/bin/cat, env.DB_PASSWORD, 0, suggests a secret"
    })
    void aVariableThatWouldTestNothingOrShowASecretIsReported(String node, String axis, int exitCode, String reason)
            throws IOException {
        Printed printed = Printed.by(List.of("run", experiment(node, axis), "--engine=simulator", "--dry-run"));

        assertEquals(exitCode, printed.exitCode(), printed::toString);
        assertTrue(printed.err().contains(reason), printed::toString);
    }
}
