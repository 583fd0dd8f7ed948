package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sockets wait, time out and fail across the simulated network as they do on Linux. */
class TcpIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();

    @TempDir
    Path directory;

    private BenchRun runAnyOutcome(String node, String events) throws IOException {
        Files.writeString(
                directory.resolve("scenario.txt"),
                "test -w echo --node-count 2 --concurrency 1 --bin " + NODES.resolve(node) + "\nseed 1\n\n" + events);
        return BenchRun.of(directory, "test --scenario scenario.txt");
    }

    private BenchRun run(String node, String events) throws IOException {
        BenchRun run = runAnyOutcome(node, events);
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
        return run;
    }

    /** Has n0 call these functions of its program at 1 s, and ends the test an hour later. */
    private BenchRun call(String functions, String... faults) throws IOException {
        return run(
                "tcp-peers.py",
                "1000 client 0 echo \"" + functions + "\"\n" + String.join("\n", faults)
                        + "\n3600000 client 0 echo \"\"\n");
    }

    private static List<String> log(BenchRun run, String node) {
        return run.text("node-logs/" + node + ".log").lines().sorted().toList();
    }

    @Test
    void everyTimeoutExpiresInAPartition() throws IOException {
        BenchRun run = call(
                "keepalive user_timeout unacknowledged late_connect one_syn_retry connect_timeout",
                "1500 start-partition n0 | n1");

        // All but keepalive first sleep for a second.
        assertEquals(
                List.of(
                        "connect_timeout: EINPROGRESS after 3.0 s",
                        "keepalive: ETIMEDOUT after 6.0 s",
                        "late_connect: ETIMEDOUT after 128.0 s",
                        "one_syn_retry: ETIMEDOUT after 4.0 s",
                        "unacknowledged: ETIMEDOUT after 925.6 s",
                        "user_timeout: ETIMEDOUT after 3.2 s"),
                log(run, "n0"));
    }

    @Test
    void keepaliveFindsOutThatAPeerHasLostItsPower() throws IOException {
        BenchRun run = call("keepalive", "1500 start-power-failure n1", "1800 stop-power-failure");

        assertEquals(List.of("keepalive: ECONNRESET after 2.0 s"), log(run, "n0"));
    }

    @Test
    void aPausedPeerSlowsItsSenderDownButTimesNothingOut() throws IOException {
        BenchRun run = call("fill keepalive user_timeout one_syn_retry", "1500 pause n1", "20000 resume n1");

        List<String> sender = log(run, "n0");
        assertEquals(List.of("fill: 1 after 2.0 s", "one_syn_retry: True after 20.0 s"), sender.subList(0, 2));
        assertEquals(3, sender.size(), sender::toString);
        assertEquals(List.of(sender.get(2).replace("sent", "read")), log(run, "n1"));
    }

    @Test
    void aSenderThatIsCutOffHasToWaitAndLosesNothing() throws IOException {
        BenchRun run = call("fill", "1500 start-partition n0 | n1", "9000 stop-partition");

        List<String> sender = log(run, "n0");
        assertEquals("fill: 1 after 2.0 s", sender.get(0));
        assertEquals(List.of(sender.get(1).replace("sent", "read")), log(run, "n1"));
    }

    @Test
    void blockingCallsEndWhenAllIsDoneOrAtATimeoutOrASignal() throws IOException {
        BenchRun run = call("large_send wait_all wait_all_unpeeked send_timeout closed_window interrupted_send");

        assertEquals(
                List.of(
                        "closed_window: ETIMEDOUT after 4.2 s",
                        "interrupted_send: True after 3.0 s",
                        "large_send: 5000000 after 1.0 s",
                        "send_timeout: EAGAIN after 5.0 s",
                        "wait_all: b'abcdefghabcdefgh' after 0.5 s",
                        "wait_all_unpeeked: b'abcdefgh' after 0.5 s"),
                log(run, "n0"));
        assertEquals(List.of("read: 5000000"), log(run, "n1"));
    }

    @Test
    void aClosedPortRefusesDatagramsAndAKillResetsConnectionsWithUnreadData() throws IOException {
        BenchRun run = call("closed_port unacknowledged all_read", "3000 kill n1");

        assertEquals(
                List.of(
                        "all_read: b'' after 2.0 s",
                        "closed_port: ECONNREFUSED after 0.0 s",
                        "unacknowledged: ECONNRESET after 2.0 s"),
                log(run, "n0"));
    }

    @Test
    void tcpInfoHasNoRealTimes() throws IOException {
        BenchRun run = call("tcp_info");

        assertEquals(List.of("tcp_info: (201000, 0, 1000, 500, 10) after 1.0 s"), log(run, "n0"));
    }

    @Test
    void aNodeThatAsksForTheTimestampsOfPacketsGetsAWarning() throws IOException {
        BenchRun run = runAnyOutcome("tcp-peers.py", "1000 client 0 echo \"timestamps\"\n");

        assertEquals(1, run.warnings().size(), run::toString);
        assertTrue(run.console().contains("setsockopt"), run::toString);
    }

    @Test
    void dataThatArrivedDuringAPauseIsUnreadAtAKill() throws IOException {
        BenchRun run = call("all_read", "1500 pause n1", "3000 kill n1");

        assertEquals(List.of("all_read: ECONNRESET after 2.0 s"), log(run, "n0"));
    }

    @Test
    void theKernelOfAKilledNodeStillSendsWhatIsInItsBuffer() throws IOException {
        BenchRun run = call("fill_and_wait", "1500 pause n1", "4000 kill n0", "5000 resume n1", "6000 start n0");

        assertEquals(List.of(log(run, "n0").get(1).replace("sent", "read")), log(run, "n1"));
    }

    @Test
    void aMutedNodeKeepsItsSocketsAndTimers() throws IOException {
        BenchRun run = runAnyOutcome("tcp-peers.py", "1000 client 0 echo \"muted\"\n9000 client 0 echo \"\"\n");

        assertTrue(run.warnings().get(0).startsWith("Node n0 was muted"), run::toString);
        assertEquals(List.of("muted: b'abcdefgh' after 1.7 s"), log(run, "n0"));
        assertEquals(List.of("read: 1"), log(run, "n1"));
    }

    @Test
    void randomSocketCallsHaveTheSameResultsAsOnRealLoopback() throws Exception {
        int seeds = SeedCount.atLeast(12);
        Path real = directory.resolve("loopback.txt");
        Process loopback = new ProcessBuilder(NODES.resolve("socket-calls.py").toString(), "loopback", "1", "" + seeds)
                .redirectErrorStream(true)
                .redirectOutput(real.toFile())
                .start();
        try {
            assertTrue(loopback.waitFor(10, TimeUnit.MINUTES));
        } finally {
            loopback.destroyForcibly();
        }
        BenchRun run = run(
                "socket-calls.py",
                "1000 client 0 echo \"1 " + seeds + "\"\n" + seeds * 20_000L + " client 0 echo \"\"\n");

        List<String> expected = Files.readAllLines(real);
        List<String> simulated = run.text("node-logs/n0.log").lines().toList();
        for (int i = 0; i < Math.min(expected.size(), simulated.size()); i++) {
            assertEquals(expected.get(i), simulated.get(i));
        }
        assertEquals(expected.size(), simulated.size());
        assertTrue(simulated.size() > 20 * seeds, simulated::toString);
    }
}
