package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.edn.EdnPath;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts, requests, hops and the first kill have the times that they have on Maelstrom 0.2.4, where the figures here were measured. */
class LikeMaelstromIT {
    private static final long MILLI = 1_000_000;
    private static final String GOSSIP =
            "test -w broadcast --rate 50 --concurrency 25 --time-limit 15 --latency 100 --seed 7 ";

    @TempDir
    Path directory;

    private BenchRun run(String command) {
        return BenchRun.of(directory, command);
    }

    private static String node(String name) {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        return " --bin " + Path.of("src/test/resources/like-maelstrom", name).toAbsolutePath();
    }

    private static double medianStableMillis(BenchRun run) {
        assertEquals(0, run.exitCode(), run::toString);
        Map<?, ?> quantiles =
                (Map<?, ?>) Objects.requireNonNull(EdnPath.at(run.results(), "workload", "stable-latencies"));
        return Double.parseDouble(String.valueOf(quantiles.get(0.5)));
    }

    private static void assertClose(double expected, double found) {
        assertTrue(found < 1.25 * expected && expected < 1.25 * found, found + " is not close to " + expected);
    }

    @Tag("short")
    @ParameterizedTest
    @CsvSource({"5, 39", "15, 65", "25, 43"})
    void gossipIsAsFastAsOnMaelstrom(int nodes, double millis) {
        assertClose(
                millis,
                medianStableMillis(
                        run(GOSSIP + "--node-count " + nodes + " --program broadcast -- --strategy gossip")));
    }

    /** The figures are for two quiet cores. The first is the median of five tests, and has their 25 final reads. */
    @Tag("short")
    @ParameterizedTest
    @CsvSource({
        "-w broadcast --program broadcast --node-count 25 --latency 100 --rate 100 --time-limit 20, 1960",
        "-w unique-ids --program unique-ids --node-count 3 --rate 1000 --time-limit 30, 27435"
    })
    void clientsSendAsManyRequestsAsOnThePlainMaelstrom(String options, double ops) {
        BenchRun run = run("test --seed 1 " + options);

        assertEquals(ops, Double.parseDouble(run.result("stats", "count")), 0.04 * ops);
    }

    /** The plain Maelstrom gave 20.2 to 21.6 in five tests. Clients that are never late bring it below 20. */
    @Test
    void gossipOnATimerMissesTheLimitOfChallenge3eAsOnThePlainMaelstrom() {
        BenchRun run = run("test -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --seed 1"
                + node("rounds.py"));

        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(20.9, Double.parseDouble(run.result("net", "servers", "msgs-per-op")), 0.7);
    }

    /** A request waits behind the next message of any peer, so this latency shows how far apart the nodes tick. */
    @Test
    void requestsToRelaysWaitAsLongAsOnMaelstrom() {
        History history = run(GOSSIP + "--node-count 15 --program broadcast -- --strategy relay")
                .history();

        List<Long> nanos = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .map(op -> op.timeNanos() - history.invocation(op).orElseThrow().timeNanos())
                .sorted()
                .toList();
        assertClose(11.8, (double) nanos.get(nanos.size() / 2) / MILLI);
    }

    @Test
    void aProcessGainsNothingByStaggeringItsTimersItself() {
        String test = GOSSIP + "--node-count 5" + node("gossip.py");
        double staggered = medianStableMillis(run(test + " -- --stagger 3"));

        assertTrue(medianStableMillis(run(test + " -- --stagger 0")) < 1.25 * staggered);
    }

    @Test
    void processesBootAMillisecondApartAtTimesThatFollowFromTheSeed() {
        List<Long> boots = bootNanos(1);

        for (int i = 1; i < boots.size(); i++) {
            long gapNanos = boots.get(i) - boots.get(i - 1);
            assertTrue(gapNanos > MILLI / 2 && gapNanos < 2 * MILLI, boots::toString);
        }
        assertEquals(boots, bootNanos(1));
        assertNotEquals(boots, bootNanos(2));
    }

    private List<Long> bootNanos(long seed) {
        BenchRun run = run("test -w echo --node-count 3 --rate 0 --time-limit 1 --seed " + seed + node("boot_time.py"));
        return IntStream.range(0, 3)
                .mapToObj(
                        i -> Long.parseLong(run.text("node-logs/n" + i + ".log").strip()))
                .toList();
    }

    @Tag("short")
    @Test
    void aNodeThatStartsLateGetsInitBeforeTheMessagesOfItsPeers() {
        List<String> greeted = new ArrayList<>();

        Simulation.of("echo", () -> node -> {
                    node.on("hello", hello -> greeted.add(node.id()));
                    node.peers().forEach(peer -> node.send(peer, Json.body("hello")));
                })
                .nodes(5)
                .rate(0)
                .timeLimit(Duration.ofSeconds(1))
                .seed(1)
                .run();

        assertEquals(5 * 4, greeted.size());
    }

    @Test
    void twoHopsOf100MillisTakeLessThan200() {
        History history = run("test -w echo --node-count 2 --concurrency 1 --rate 3 --time-limit 10 --latency 100"
                        + " --seed 1" + node("hop.py"))
                .history();

        List<Long> nanos = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .map(op -> op.timeNanos() - history.invocation(op).orElseThrow().timeNanos())
                .sorted()
                .toList();
        assertEquals(198, nanos.get(nanos.size() / 2) / MILLI);
    }

    @Tag("short")
    @ParameterizedTest
    @CsvSource({
        "kill --time-limit 20, kill, 5000",
        "kill --time-limit 20 --nemesis-interval 2, kill, 2000",
        "kill --time-limit 20 --nemesis-warmup 1, kill, 1000",
        "kill --time-limit 20 --nemesis-warmup 0, kill, 0",
        "pause --time-limit 20, pause, 0",
        "'kill,partition --time-limit 20', start-partition, 0"
    })
    void onlyTheScheduleOfKillsWaitsForSomeWork(String flags, String f, long millis) {
        Op first = run("test -w echo --program echo --node-count 3 --seed 1 --nemesis " + flags)
                .history()
                .nemesisOps()
                .get(0);

        assertEquals(f + " " + millis, first.f() + " " + first.timeNanos() / MILLI);
    }

    @Test
    void aNodeThatRepeatsItsIdsAfterARestartNeverPassesUnderKills() {
        String test = "test -w unique-ids --node-count 3 --rate 10 --time-limit 20 --nemesis kill" + node("ids.py");

        List<Integer> exitCodes = IntStream.rangeClosed(1, 6)
                .mapToObj(seed -> run(test + " --strict --seed " + seed).exitCode())
                .toList();

        assertTrue(exitCodes.contains(1) && !exitCodes.contains(0), exitCodes::toString);
    }

    @Test
    void aKillBeforeAnyWorkGivesNoVerdictAndAWarningWithTheFix() {
        BenchRun run = run("test -w unique-ids --node-count 1 --rate 10 --time-limit 20 --nemesis kill"
                + " --nemesis-warmup 0 --seed 2 --strict" + node("ids.py"));

        assertEquals(2, run.exitCode(), run::toString);
        assertTrue(run.warnings().stream().anyMatch(text -> text.contains("nemesis-warmup")), run::toString);
    }
}
