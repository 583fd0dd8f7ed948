package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.compat.MovedExamples;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The paths that experiments and their files had in any release still lead to them. */
class ReleasedExperimentsTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path FORMER_SERVERS = PROJECT.resolve("experiments/servers");
    private static final Path SERVERS = PROJECT.resolve("experiments/hunts/servers");
    private static final Path REDIS = SERVERS.resolve("redis/sentinel/redis_sentinel.py");
    private static final ExperimentFiles FILES = new ExperimentFiles(PROJECT.resolve("experiments"));

    @Test
    void eachIsFoundAndKeepsTheNameOfItsDirectoryInTheArchive() throws IOException {
        for (String path : Files.readAllLines(Path.of("src/test/resources/released-experiments.txt"))) {
            if (!path.startsWith("#")) {
                assertEquals(
                        Optional.of(ExperimentFiles.nameOf(Path.of(path))),
                        FILES.find("experiments/" + path, PROJECT).map(found -> ExperimentFiles.nameOf(found.file())),
                        path);
            }
        }
    }

    @Test
    void aScenarioOfAnEarlierManualFindsItsWorkloadAndItsNode(@TempDir Path directory) throws IOException {
        Path scenario = Files.writeString(directory.resolve("lost.txt"), """
                test -w experiments/servers/acknowledged.yaml --bin experiments/servers/redis.py --node-count 3
                1000 client 1 add 0
                """);

        TestPlan plan = SavedTests.read(scenario, PROJECT, new TestDraft()).plan();

        assertEquals(
                SERVERS.resolve("python/acknowledged.yaml").toString(),
                plan.workload().flag());
        assertEquals(REDIS, ((Launch.AsProcess) plan.nodeRoles().get(0).launch()).executable());
    }

    @Test
    void theTextThatARunHasRecordedFindsItsFiles() {
        ReadResult result = new ExperimentReader(FILES).read(FORMER_SERVERS.resolve("lost-writes.yaml"), """
                question: Which writes are lost?
                workload: ./acknowledged.yaml
                scenario: redis-cut-off.txt
                node: ./redis.py
                options: {node-count: 3, concurrency: 3}
                """);

        assertInstanceOf(ReadResult.Accepted.class, result, result::toString);
    }

    @Test
    void aStoredLaunchFindsItsScriptAndItsModules() {
        Launch.AsProcess launch = MovedExamples.current(new Launch.AsProcess(
                Path.of("/usr/bin/python3"),
                List.of("../redis.py", "--wait"),
                Optional.of(FORMER_SERVERS.resolve("redis")),
                new TreeMap<>(Map.of("PYTHONPATH", "..")),
                PROJECT));

        assertEquals(List.of(REDIS.toString(), "--wait"), launch.arguments());
        assertEquals(Map.of("PYTHONPATH", SERVERS.resolve("python").toString()), launch.environment());
    }

    @Test
    void eachExperimentForHuntsIsFoundWhereItWasUpToVersion17() throws IOException {
        Path hunts = PROJECT.resolve("experiments/hunts");
        try (Stream<Path> files = Files.walk(hunts, 4)) {
            List<Path> experiments =
                    files.filter(file -> file.toString().endsWith(".yaml")).toList();
            assertTrue(experiments.size() > 100);
            for (Path file : experiments) {
                assertEquals(
                        Optional.of(file),
                        FILES.find("experiments/" + hunts.relativize(file), PROJECT)
                                .map(ExperimentFiles.Found::file));
            }
        }
    }

    @Test
    void aUsersFileAtAnOldPathComesFirst(@TempDir Path directory) throws IOException {
        Path moved = Files.createFile(
                Files.createDirectories(directory.resolve("servers/etcd")).resolve("etcd-http.yaml"));
        Path own = directory.resolve("servers/etcd-http.yaml");
        assertEquals(moved, MovedExamples.current(own));

        assertEquals(own, MovedExamples.current(Files.createFile(own)));
    }

    @Test
    void theServersHaveNoLooseFiles() throws IOException {
        try (Stream<Path> entries = Files.list(SERVERS)) {
            assertTrue(entries.noneMatch(file -> file.toString().matches(".*\\.(yaml|py|txt)")));
        }
    }
}
