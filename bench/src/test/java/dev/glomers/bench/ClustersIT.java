package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters of real servers, which talk over TCP and UDP. */
class ClustersIT {
    private static BenchRun run(Path directory, String node, String options) {
        return BenchRun.of(
                directory,
                "test --clock virtual --node-count 3 --latency 2 " + options + " --bin "
                        + Path.of(node).toAbsolutePath().normalize());
    }

    /** Those that must be the same each time. */
    private static SortedMap<String, String> files(BenchRun run) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        for (String name : new String[] {"history.edn", "node-logs/n0.log", "node-logs/n1.log", "node-logs/n2.log"}) {
            files.put(name, run.text(name));
        }
        return files;
    }

    @Test
    @Tag("long")
    void etcdIsLinearizableAndATestOfItRepeats(@TempDir Path directory) throws IOException {
        needs(Need.NAMESPACES, Need.program("etcd"));
        // So many faults may leave no majority, so only the warm-up is sure to have ops that succeed.
        String options = "-w lin-kv --concurrency 4n --rate 30 --time-limit 15 --seed 3"
                + " --nemesis partition,kill,pause,reset --nemesis-interval 3 --nemesis-warmup 3";
        BenchRun first = run(
                Files.createDirectory(directory.resolve("1")),
                "../experiments/hunts/servers/etcd/adapters/etcd.py",
                options);
        BenchRun second = run(
                Files.createDirectory(directory.resolve("2")),
                "../experiments/hunts/servers/etcd/adapters/etcd.py",
                options);

        assertEquals(0, first.exitCode(), first::toString);
        assertEquals(files(first), files(second));
        assertTrue(first.text("node-logs/n0.log").contains("elected leader"), first::toString);
    }

    @Test
    @Tag("long")
    void grpcClientsOfEtcdDontTakeATimeoutForAFailure(@TempDir Path directory)
            throws IOException, InterruptedException {
        needs(Need.NAMESPACES, Need.program("etcd"));
        needs(Need.pythonModule("grpc"));
        BenchRun run = run(
                directory,
                "../experiments/hunts/servers/etcd/adapters/etcd-grpc.py",
                // This seed's partitions leave no majority, so only the warm-up is sure to have ops that succeed.
                "-w lin-kv --concurrency 2n --rate 30 --time-limit 10 --seed 2"
                        + " --nemesis partition --nemesis-interval 3 --nemesis-warmup 3");

        assertEquals(0, run.exitCode(), run::toString);
        List<String> writes = run.text("history.edn")
                .lines()
                .filter(line -> line.contains("DEADLINE_EXCEEDED") && !line.contains(":f :read"))
                .toList();
        assertFalse(writes.isEmpty(), run::toString);
        assertTrue(writes.stream().allMatch(line -> line.contains(":type :info")), writes::toString);
    }

    @Test
    @Tag("long")
    void redisLosesWhatItHasAcknowledged(@TempDir Path directory) throws IOException {
        needs(Need.NAMESPACES, Need.program("redis-server"));
        // Only a failover loses writes, and some seeds give none, as when the sentinels elect no leader.
        int seed = 0;
        BenchRun run;
        do {
            seed++;
            run = run(
                    Files.createDirectory(directory.resolve("seed-" + seed)),
                    "../experiments/hunts/servers/redis/sentinel/redis_sentinel.py",
                    "-w g-set --rate 20 --time-limit 40 --nemesis partition --seed " + seed);
        } while (run.exitCode() == 0 && seed < 5);

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.text("results.edn").matches("(?s).*:lost-count [1-9].*"), run::toString);
    }

    @Test
    @Tag("long")
    @Tag("release")
    void aWriteThatRedisLostIsDrawnWithItsFailover(@TempDir Path directory) throws IOException {
        needs(Need.NAMESPACES, Need.program("redis-server"));
        BenchRun run = BenchRun.of(
                directory,
                "shrink -w g-set --clock virtual --node-count 3 --rate 20 --time-limit 20 --seed 1 --nemesis partition"
                        + " --trials 8 --budget 600 --bin "
                        + Path.of("../experiments/hunts/servers/redis/sentinel/redis_sentinel.py")
                                .toAbsolutePath()
                                .normalize());

        assertEquals(0, run.exitCode(), run::toString);
        String scenario = Files.readString(directory.resolve("shrunk.txt"));
        assertTrue(scenario.lines().filter(line -> line.contains(" client ")).count() <= 10, scenario);
        String picture = Files.readString(directory.resolve("shrunk.svg"));
        assertTrue(picture.contains("SADD numbers") && picture.contains(" took over at "), picture);
    }

    @Test
    void datagramsAreLostAndRepeated(@TempDir Path directory) {
        BenchRun run = run(
                directory,
                "src/test/resources/nodes/gossip-set.py",
                "-w g-set --rate 20 --time-limit 10 --seed 1 --nemesis loss,duplicate,partition --nemesis-interval 2");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.text("results.edn").contains("udp"), run::toString);
    }
}
