package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in languages that the image does not have by default. */
@NeedsDocker
@Tag("release")
final class LanguagesIT {
    static final Path NODES =
            Command.project().resolve("runner/src/test/resources/nodes").toAbsolutePath();
    private static final String TAG = "glomers-it:languages";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        Command.glomers("image", "build", "--target", "bench", "--languages", "--tag", TAG)
                .run()
                .expect(0);
    }

    @AfterAll
    static void removeIt() throws IOException, InterruptedException {
        Command.docker("rmi", TAG).run();
    }

    /** What becomes of an experiment's cells on an image. */
    private Map<String, CellStatus> run(String image, String cases) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("echo.yaml"), """
                question: Does it echo, whatever it is written in?
                workload: echo
                # On a busy machine, Elixir needs more than the usual 10 s to start.
                options: {node-count: 1, time-limit: 2, startup-timeout: 60}
                cases:
                """ + cases);
        Path results = folder.resolve("results");
        List<String> line = new ArrayList<>(List.of("run", file.toString(), "--engine", "docker", "--image", image));
        line.addAll(List.of("--results", results.toString()));
        Command.glomers(line.toArray(String[]::new)).run();
        Map<String, CellStatus> statuses = new TreeMap<>();
        Archive.read(Archive.open(results).runs().get(0))
                .cells()
                .forEach(cell -> statuses.put(cell.title(), cell.status()));
        return statuses;
    }

    @Test
    void anImageWithLanguagesRunsNodesInEachOfThem() throws Exception {
        StringBuilder cases = new StringBuilder();
        Map<String, CellStatus> expected = new TreeMap<>();
        for (String node : List.of("echo.py", "echo.rb", "echo.js", "echo.exs")) {
            cases.append("  - {name: %s, node: %s}\n".formatted(node, NODES.resolve(node)));
            expected.put(node, CellStatus.VALID);
        }

        cases.append(
                "  - {name: env, node: {command: [/usr/bin/env, ruby, %s]}}\n".formatted(NODES.resolve("echo.rb")));
        expected.put("env", CellStatus.VALID);

        assertEquals(expected, run(TAG, cases.toString()));
    }

    @Test
    void onMacOsANodeRunsInVirtualTimeInTheImage() throws Exception {
        DockerState before = DockerState.now();
        Path file = Files.writeString(folder.resolve("mac.yaml"), """
                question: Does the same seed give the same history?
                workload: echo
                node: %s
                options: {node-count: 1, time-limit: 300}
                seeds: [7]
                cases: [{name: first}, {name: second}]
                """.formatted(NODES.resolve("echo.py")));
        Path results = folder.resolve("results, on macOS");

        Command.Ended ended = Command.glomers("run", file.toString(), "--engine", "simulator", "--image", TAG)
                .with("GLOMERS_RESULTS", results.toString())
                .with("JDK_JAVA_OPTIONS", "\"-Dos.name=Mac OS X\"")
                .run()
                .expect(0);

        assertTrue(ended.output().contains("in virtual time"), ended.output());
        List<String> histories =
                histories(Archive.read(Archive.open(results).runs().get(0)));
        assertTrue(histories.get(0).contains("echo"), histories.get(0));
        assertEquals(List.of(histories.get(0), histories.get(0)), histories);
        assertEquals(DockerState.NOTHING, before.leftSince());
    }

    private List<String> histories(Run run) throws IOException {
        List<String> histories = new ArrayList<>();
        for (CellRecord cell : run.cells()) {
            Path store = Archive.cellFolder(run.directory(), cell.id()).resolve("store");
            Path history = StoreFile.history(store).orElseThrow();
            assertEquals(Files.getOwner(folder), Files.getOwner(history));
            try (InputStream text = StoreFile.open(history)) {
                histories.add(new String(text.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return histories;
    }
}
