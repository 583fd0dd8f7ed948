package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the screen says about programs that once passed without evidence, or failed with a false explanation. */
class ExplanationsIT {
    private static final Path CASES = Path.of("src/test/resources/verdicts").toAbsolutePath();
    private static final Path MUTED_NODE =
            Path.of("core/src/test/resources/nodes/mutes-itself.py").toAbsolutePath();
    private static final Path SERVERS = CASES.resolve("servers-never-start");
    private static final String MISSING = "The checkers found no error, but the test is inconclusive. ";
    private static final String ABSENT = MISSING + "Nodes n1 and n2 served no client: 0 of ";

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void requireVirtualTime() {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
    }

    private String glomers(String command, String workload, String node, String options, String... flags)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("test.yaml"),
                "question: What is said?\nworkload: %s\nnode: {command: [%s]}\noptions: %s\n"
                        .formatted(workload, node, options));
        List<String> arguments = new ArrayList<>(List.of(command, file.toString(), "--results", results()));
        arguments.addAll(List.of(flags));
        return Printed.by(arguments.toArray(String[]::new)).out();
    }

    private String run(String workload, String node, String options) throws IOException {
        return glomers("run", workload, node, options, "--seed", "1");
    }

    private String runChallenge(String challenge, String node) {
        String experiment = "../experiments/gossip-glomers.yaml";
        return Printed.by("run", experiment, "--node", node, "--only", challenge, "--seed", "1", "--results", results())
                .out();
    }

    private String results() {
        return folder.resolve("results").toString();
    }

    private static String node(String name) {
        return CASES.resolve(name).resolve("node.py").toString();
    }

    private static void assertSays(String screen, String... parts) {
        assertAll(Stream.of(parts).map(part -> () -> assertTrue(screen.contains(part), part + " in\n" + screen)));
    }

    private static void assertOmits(String screen, String... parts) {
        assertAll(Stream.of(parts).map(part -> () -> assertFalse(screen.contains(part), part + " in\n" + screen)));
    }

    @Test
    void mutedNodesMissTheirExpectationsAndShareOneWarning() throws IOException {
        String screen = runChallenge("3b", MUTED_NODE.toString());

        assertSays(
                screen,
                "✗ unknown",
                MISSING + "4 of 5 nodes were muted",
                " were muted: each printed a body without src, dest and body around it.\n    Fix: print messages of the form");
        assertEquals(1, screen.split("muted:", -1).length - 1, screen);
        assertOmits(screen, "✓");
    }

    @Test
    void silentNodesThatGoOnReadingAreNotToldToRead() throws IOException {
        Path node = Path.of("src/test/resources/nodes/forgets.py").toAbsolutePath();
        String options = "{node-count: 2, latency: 20, rate: 10, time-limit: 4}";

        String screen = glomers("test", "broadcast", node.toString(), options, "--seed", "1");

        assertSays(screen, "have sent nothing since their requests");
        assertOmits(screen, "loop that reads");
    }

    @Test
    void mutedNodesAreNotSaidToWait() throws IOException {
        String options = "{node-count: 5, time-limit: 8, rate: 10, nemesis: partition}";
        String screen = run("broadcast", MUTED_NODE.toString(), options);

        assertSays(screen, " were muted: ");
        assertOmits(screen, "waits for", "has sent nothing since", "send it again");
    }

    @Test
    void aHuntFindsMutedNodes() throws IOException {
        String options = "{node-count: 2, time-limit: 1, rate: 10}";
        String screen = glomers("hunt", "broadcast", MUTED_NODE.toString(), options, "--seeds", "2", "--no-shrink");

        assertSays(screen, "muted-nodes");
    }

    @Test
    void anImportedTestOfMaelstromWithAMutedNodeIsUnknown() {
        String store = "core/src/test/resources/stores/broken/print-midway";
        String screen = Printed.by("import", store, "--results", results()).out();

        assertSays(screen, "unknown", MISSING, "Node n0 was muted after 0.6 s");
    }

    @Test
    void aNodeThatIsUnavailableInAPartitionGetsNoExcuse() throws IOException {
        String experiment =
                CASES.resolve("advice-excuses-the-node/available.yaml").toString();
        String screen = Printed.by("run", experiment, "--seed", "1", "--results", results())
                .out();

        assertSays(
                screen,
                "✗ invalid",
                "8 of 8 requests failed, which is more than the required availability allows",
                "without a response in time, while n1 was cut off from n0.");
        // The command line of the test has the flag, but no advice may name the option.
        String said = screen.replaceFirst("(?m)^txn-rw-register: test -w .*", "");
        assertOmits(said, "nemesis-interval", "empty-transaction-graph", "Only 0.0");
    }

    @Test
    void aSingleFailedRequestIsNamedWithItsTimeNodeAndFault() throws IOException {
        String options = "{node-count: 1, rate: 100, time-limit: 2, availability: total}";
        String screen = run("unique-ids", node("ok-rounds-to-one"), options);

        assertSays(
                screen,
                "unique-ids: 1 of ",
                "The generate request to n0 at ",
                "temporarily-unavailable, while no fault was active.");
    }

    @Test
    void aValueInBinaryTrafficIsNotSaidToHaveStayed() throws IOException {
        Files.writeString(
                folder.resolve("scenario.txt"), "500 client 0 add 77\n12000 client 1 read nil {:final? true}\n");
        String screen = run("g-set", node("false-story"), "{node-count: 2}\nscenario: scenario.txt");

        assertSays(screen, "What happened to 77: n0 acknowledged it at 0.50 s; missing in n1's reads from 12.00 s on.");
    }

    @Test
    void aNodeThatNeverRetransmitsIsToldToDoSo() throws IOException {
        String screen = runChallenge("3c", node("never-resends-blamed-on-answer"));

        assertSays(screen, " once, but it never arrived.\n    Fix: send it again on a timer, until n");
    }

    @Test
    void aTracedCauseComesBeforeAHarmlessError() throws IOException {
        String options = "{node-count: 2, time-limit: 2, rate: 10, nemesis: partition, nemesis-interval: 0.5}";
        String screen = run("broadcast", node("harmless-error-hides-the-cause"), options);

        assertSays(
                screen,
                " once, but it never arrived.\n    Fix: send it again on a timer, until n",
                "logged an error: KeyError");
        assertTrue(screen.indexOf("never arrived") < screen.indexOf("KeyError"), screen);
        assertOmits(screen, "correct the key");
    }

    @Test
    void aTracedCauseNamesTheNodesOfASkippedMessage() throws IOException {
        String options = "{node-count: 2, concurrency: 2n, rate: 30, time-limit: 3}";
        String screen = run("kafka", node("skipped-message-names-no-node"), options);

        assertSays(screen, " acknowledged message ", ", but sent it to no other node, and n", "'s poll lacks it.");
    }

    @Test
    void transactionsWithoutReplicationAreUndecidedAndTheCsvSaysWhy() throws IOException {
        String options = "{node-count: 2, rate: 200, time-limit: 1, consistency-models: read-committed}";
        String screen = run("txn-rw-register", node("transactions-pass-without-replication"), options);

        String warning = "No node ever read a value that was written through another node";
        assertSays(screen, "? unknown", "1 undecided", warning);
        try (Stream<Path> files = Files.walk(Path.of(results()))) {
            assertSays(
                    Files.readString(files.filter(file -> file.endsWith("cells.csv"))
                            .findFirst()
                            .orElseThrow()),
                    warning);
        }
    }

    private String runServers(String failure, String faults) throws IOException {
        String command = SERVERS.resolve("server.py") + ", $NODE, " + failure;
        return run(
                SERVERS.resolve("ids.yaml").toString(),
                command,
                "{node-count: 3, rate: 10, time-limit: 12" + faults + "}");
    }

    @Test
    void aClusterInWhichTwoServersNeverRespondIsUnknown() throws IOException {
        assertSays(runServers("hangs", ""), "✗ unknown", ABSENT);
    }

    @Test
    @Tag("long")
    void restartsDoNotExcuseServersThatNeverServe() throws IOException {
        assertSays(runServers("refuses", ", nemesis: kill, nemesis-interval: 2"), "✗ unknown", ABSENT);
        assertSays(runServers("works", ", nemesis: kill, nemesis-interval: 2"), "✓ valid");
    }

    @Test
    void allServersThatExitAtTheStartAreNamedWithoutAdviceAboutStdin() throws IOException {
        String screen = runServers("exits", "");

        assertSays(screen, "Nodes n1 and n2 crashed.");
        assertOmits(screen, "stdin", "✓");
    }

    @Test
    void adaptersWhoseServersNeverStartedAreUnknown() throws IOException {
        Path adapter = Path.of("../experiments/hunts/servers/python").toAbsolutePath();
        String screen = run(
                "unique-ids",
                SERVERS.resolve("adapted.py") + ", " + adapter,
                "{node-count: 3, rate: 10, time-limit: 3}");

        assertSays(screen, "✗ unknown", ABSENT);
    }

    /** The page must count each message between the nodes and lin-kv, since a request has one response. */
    @Test
    void thePageOfATestCountsItsRequestsToServices() throws IOException {
        Path node =
                Path.of("../bench/src/test/resources/nodes/solvers/kafka.py").toAbsolutePath();
        run("kafka", node + ", list-none", "{node-count: 2, concurrency: 2n, time-limit: 1, rate: 300, latency: 5}");

        CellDetail detail = Archive.detail(
                        onlyRun().directory(), onlyRun().cells().get(0).id())
                .orElseThrow();
        long requests = detail.services().stream()
                .mapToLong(CellDetail.ServiceRequests::count)
                .sum();
        assertEquals(detail.network().get(2).sent(), 2 * requests, detail.services()::toString);
        assertTrue(
                detail.services().stream()
                        .anyMatch(each ->
                                each.type().equals("cas") && each.outcome().equals("precondition-failed")),
                detail.services()::toString);
    }

    @Test
    void anAssignThatWaitsForAPausedNodeCountsAsARequest() throws IOException {
        Path file = Files.writeString(folder.resolve("test.yaml"), """
                question: How many requests meet a pause?
                workload: kafka
                node: kafka
                options: {node-count: 1, concurrency: 400, rate: 150, time-limit: 4, nemesis: pause, nemesis-interval: 2, nemesis-timing: regular}
                """);
        Printed.by("run", file.toString(), "--seed", "7", "--no-pack", "--results", results());

        CellRecord cell = onlyRun().cells().get(0);
        History history = HistoryFile.read(
                Archive.cellFolder(onlyRun().directory(), cell.id()).resolve("store/history.edn"));
        // Without the pause, a request takes about a millisecond.
        List<String> waited = Operation.of(history).stream()
                .filter(each -> each.invocation().isClient() && each.latencyNanos() > 10_000_000)
                .map(each -> each.invocation().f())
                .toList();
        assertTrue(waited.contains("assign"), waited::toString);
        assertTrue(Objects.requireNonNull(cell.metric(Metric.FAULT_REQUESTS)) >= waited.size(), cell::toString);
    }

    private Run onlyRun() throws IOException {
        try (Stream<Path> runs = Files.list(Path.of(results(), "test"))) {
            return Archive.read(runs.filter(run -> Files.isDirectory(run.resolve("cells")))
                    .findFirst()
                    .orElseThrow());
        }
    }
}
