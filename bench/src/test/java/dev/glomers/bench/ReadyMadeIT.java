package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.input.system.ReadyMade;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each ready-made service acknowledges a write, is killed, and still has the write. The property glomers.use limits the
 * test to one service, and glomers.image runs that service in an image.
 */
class ReadyMadeIT {
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path CLIENT =
            Path.of("src/test/resources/nodes/ready_made_client.py").toAbsolutePath();
    private static final Map<String, String> DRIVERS = Map.of(
            "mariadb", "pymysql",
            "mysql", "pymysql",
            "mongodb", "pymongo",
            "redis", "redis",
            "zookeeper", "kazoo",
            "kafka", "kafka");

    @TempDir
    Path directory;

    static List<String> services() {
        return ReadyMade.names().stream()
                .filter(name -> name.matches(System.getProperty("glomers.use", ".*")))
                .toList();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("services")
    void aWriteSurvivesAKill(String use) throws IOException, InterruptedException {
        needs(Need.NAMESPACES, Need.PYTHON);
        String driver = DRIVERS.getOrDefault(use, "json");
        needs(Need.pythonModule(driver));
        String image = System.getProperty("glomers.image", "");
        Files.writeString(directory.resolve("schema.sql"), "CREATE TABLE numbers (\n  n int\n);\n");
        Files.writeString(directory.resolve("system.yaml"), """
                services:
                  db: {use: %s, env: {SCHEMA: schema.sql, POSTGRES_USER: shop, MYSQL_USER: shop, MYSQL_PASSWORD: "it's mine", MYSQL_DATABASE: my-shop}%s}
                  app: {command: [%s, "%s", %1$s], after: [db], ready: 8080, serves-clients: true}
                workload:
                  requests:
                    add: {value: $unique, http: POST /n, send: $value, timeout: 5 s}
                    read: {read-only: true, http: GET /n, reply: [int], timeout: 5 s}
                  check: set-full
                """.formatted(
                        use, image.isEmpty() ? "" : ", image: " + image, PYTHON, CLIENT));
        Files.writeString(directory.resolve("kill.txt"), """
                test -w system.yaml --system system.yaml
                0 client 0 add 1
                4000 kill db
                4100 start db
                12000 client 0 add 2
                12000 client 0 read nil
                """);

        BenchRun run = BenchRun.of(directory, "test --scenario kill.txt");

        assumeFalse(run.console().contains("which is not installed"), use + " is not installed");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(
                List.of("OK 1", "OK 2", "OK [1 2]"),
                run.completions().stream()
                        .map(op -> op.type().name() + " " + Edn.write(op.value()))
                        .toList(),
                () -> run.text("node-logs/db.log") + run.text("node-logs/app.log"));
        assertTrue(run.text("history.edn").contains(":killed"));
    }

    @Test
    void theManualListsExactlyTheseServices() throws IOException {
        String page = Files.readString(Path.of("../docs/experiment-file.md"));
        int start = page.indexOf("## Ready-made services");
        List<String> rows = Pattern.compile("(?m)^\\| `([a-z]+)` \\|")
                .matcher(page.substring(start, page.indexOf("\n#", start)))
                .results()
                .map(row -> row.group(1))
                .filter(name -> !name.equals("use"))
                .distinct()
                .toList();

        assertEquals(ReadyMade.names(), rows);
    }
}
