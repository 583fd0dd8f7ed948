package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.compat.MovedExamples;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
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

/** Stored plans and scenarios still find the examples that have moved. */
class ReleasedExperimentsTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path FORMER_SERVERS = PROJECT.resolve("experiments/servers");
    private static final Path SERVERS = PROJECT.resolve("experiments/hunts/servers");
    private static final Path REDIS = SERVERS.resolve("redis/sentinel/redis_sentinel.py");

    @Test
    void aScenarioOfAnEarlierManualFindsItsWorkloadAndItsNode(@TempDir Path directory) throws IOException {
        Path scenario = Files.writeString(directory.resolve("lost.txt"), """
                test -w experiments/servers/acknowledged.yaml --bin experiments/servers/redis.py --node-count 3 --first-boot
                1000 client 1 add 0
                """);

        TestPlan plan = SavedTests.read(scenario, PROJECT, new TestDraft()).plan();

        assertEquals(
                SERVERS.resolve("python/acknowledged.yaml").toString(),
                plan.workload().flag());
        assertEquals(REDIS, ((Launch.AsProcess) plan.nodeRoles().get(0).launch()).executable());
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
    void aUsersFileAtAnOldPathComesFirst(@TempDir Path directory) throws IOException {
        Path moved = Files.createFile(
                Files.createDirectories(directory.resolve("servers/etcd")).resolve("etcd-http.yaml"));
        Path own = directory.resolve("servers/etcd-http.yaml");
        assertEquals(Optional.of(moved), MovedExamples.find(own));

        assertEquals(Optional.empty(), MovedExamples.find(Files.createFile(own)));
    }

    @Test
    void theServersHaveNoLooseFiles() throws IOException {
        try (Stream<Path> entries = Files.list(SERVERS)) {
            assertTrue(entries.noneMatch(file -> file.toString().matches(".*\\.(yaml|py|txt)")));
        }
    }
}
