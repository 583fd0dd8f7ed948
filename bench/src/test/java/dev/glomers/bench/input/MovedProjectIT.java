package dev.glomers.bench.input;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure is shrunk from its store, the project moves, and the failure is replayed from an unrelated directory. */
final class MovedProjectIT {
    private static final Path PYTHON = Path.of("/usr/bin/python3");

    private Path root;
    private Path project;

    @BeforeEach
    void createProject(@TempDir Path temporary) throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        root = temporary.toRealPath();
        project = Files.createDirectories(root.resolve("home/my project"));
        for (String node : List.of("lost-updates.py", "orders.py")) {
            Files.copy(
                    Path.of("src/test/resources/nodes", node),
                    project.resolve(node),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    void aPythonNodeFailsInTheSameWay() throws IOException {
        Files.writeString(project.resolve("race.txt"), """
                test -w lin-kv --bin lost-updates.py --node-count 1 --concurrency 2
                seed 1
                0 client 0 write [0 1]
                10 client 0 cas [0 [1 2]]
                10 client 1 cas [0 [1 3]]
                50 client 1 read [1 nil]
                * -> * 0.5ms
                """);
        assertEquals(
                Bench.INVALID, BenchRun.of(project, "test --scenario race.txt").exitCode());
        Files.delete(project.resolve("race.txt"));
        assertShrunkFailureSurvivesMove("--bin ../lost-updates.py");
    }

    @Test
    void anHttpServiceWithItsOwnWorkloadFailsInTheSameWay() throws IOException {
        Files.writeString(project.resolve("orders.yaml"), """
                workload:
                  mocks:
                    payments:
                      charge: {http: POST /charges, value: $body.order, status: 201, sometimes: [silent]}
                  requests:
                    buy: {value: $unique, http: POST /orders, send: {id: $value}}
                  check: {once: {request: buy, effects: charge}}
                """);
        BenchRun failed = BenchRun.of(
                project,
                List.of(
                        "test",
                        "--workload=orders.yaml",
                        "--node-count=1",
                        "--time-limit=4",
                        "--seed=1",
                        "--bin=" + PYTHON,
                        "--",
                        project.resolve("orders.py").toString(),
                        "$ADDRESS"));
        assertEquals(Bench.INVALID, failed.exitCode(), failed::toString);
        assertShrunkFailureSurvivesMove("-w ../orders.yaml --bin /usr/bin/python3");
    }

    private void assertShrunkFailureSurvivesMove(String flags) throws IOException {
        String history = Files.readString(project.resolve("store/latest/history.edn"));
        BenchRun shrunk = BenchRun.of(project, "shrink store/latest --trials 1 --scenario-out tests/shrunk.txt");
        assertEquals(Bench.VALID, shrunk.exitCode(), shrunk::toString);
        String scenario = Files.readString(project.resolve("tests/shrunk.txt"));
        assertTrue(scenario.contains(flags) && !scenario.contains(root.toString()), scenario);

        Path moved = Files.move(project, root.resolve("checkout"));
        Path unrelated = Files.createDirectories(root.resolve("a/b"));
        BenchRun replayed = BenchRun.of(unrelated, "test --scenario " + moved.resolve("tests/shrunk.txt"));
        assertEquals(Bench.INVALID, replayed.exitCode(), replayed::toString);
        assertFalse(replayed.console().contains(" refers to "), replayed::toString);

        BenchRun whole = BenchRun.of(unrelated, "test --plan " + moved.resolve("store/latest"));
        assertEquals(history, whole.text("history.edn"), whole::toString);
    }
}
