package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.program.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes in virtual time that talk to each other over TCP. */
class ServersIT {
    @TempDir
    Path directory;

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private BenchRun run(String more) {
        Path node = Path.of("src/test/resources/nodes/http-set.py").toAbsolutePath();
        return BenchRun.of(
                directory,
                "test --clock virtual -w g-set --node-count 3 --rate 10 --time-limit 10 --nemesis partition,reset"
                        + " --nemesis-interval 2 --seed 3 --log-net-send --bin " + node + more);
    }

    @Test
    void aTestIsTheSameWhetherOrNotItBeganWithoutANetwork() {
        // Another command than that of other tests, so nobody knows yet that it needs one.
        List<String> first = texts(run(" -- --new"));
        assertTrue(first.get(0).contains("\"type\":\"PUT /set/3\""), "nodes talk over HTTP");
        assertTrue(first.get(1).contains(":reset"), "a connection was reset");
        assertEquals(first, texts(run(" -- --new")));
    }

    private static List<String> texts(BenchRun run) {
        assertEquals(0, run.exitCode(), run::toString);
        return Stream.of("jepsen.log", "history.txt", "node-logs/n0.log", "node-logs/n1.log")
                .map(run::text)
                .toList();
    }

    private void writeShop() throws IOException {
        Files.writeString(directory.resolve("shop.yaml"), """
                workload:
                  keys: 5
                  requests:
                    read: {read-only: true, http: GET /items/$key, reply: {value: any}}
                    write: {value: $0..9, http: PUT /items/$key, send: {value: $value}}
                  check: {linearizable: register}
                """);
    }

    /** Its nodes confirm what only they have, or what a majority has. */
    private BenchRun runShop(String more) throws IOException {
        writeShop();
        Path node = Path.of("src/test/resources/nodes/shop.py").toAbsolutePath();
        return BenchRun.of(
                directory,
                "test -w shop.yaml --node-count 3 --rate 30 --time-limit 10 --nemesis partition"
                        + " --nemesis-interval 3 --seed 1 --bin " + node
                        + " -- $ADDRESS:8080 $PEERS:8080 " + more);
    }

    @Test
    @Tag("long")
    void aWorkloadWithHttpFindsThatAShopForgetsWhatItHasConfirmed() throws IOException {
        BenchRun wrong = runShop("1");
        assertEquals(1, wrong.exitCode(), wrong::toString);
        assertEquals(wrong.text("history.edn"), runShop("1").text("history.edn"));
        BenchRun right = runShop("2");
        assertEquals(0, right.exitCode(), right::toString);
    }

    private BenchRun runOrders(String more) throws IOException {
        Files.writeString(directory.resolve("orders.yaml"), """
                workload:
                  mocks:
                    payments:
                      charge:
                        http: POST /charges
                        value: $body.order
                        same-for: $headers.idempotency-key
                        status: 201
                        sometimes: [silent, 503]
                  requests:
                    buy: {value: $unique, http: POST /orders, send: {id: $value}}
                  check: {once: {request: buy, effects: charge}}
                """);
        Path node = Path.of("src/test/resources/nodes/orders.py").toAbsolutePath();
        return BenchRun.of(
                directory,
                "test -w orders.yaml --node-count 1 --rate 5 --time-limit 10 --seed 1 --bin " + node + " -- $ADDRESS "
                        + more);
    }

    @Test
    @Tag("short")
    void aPaymentWithoutAnAnswerIsMadeTwiceUnlessItHasAName() throws IOException {
        BenchRun wrong = runOrders("");
        assertEquals(1, wrong.exitCode(), wrong::toString);
        assertTrue(wrong.console().contains(" had its effect 2 times."), wrong::toString);
        BenchRun right = runOrders("named");
        assertEquals(0, right.exitCode(), right::toString);
    }

    @ParameterizedTest
    @CsvSource({"shop.yaml, shop.py $ADDRESS:8080 $ADDRESS:8080 1", "echo, echo.sh"})
    void nodesThatAreKilledBeforeTheyCanAnswerAreNotToBlame(String workload, String node) throws IOException {
        writeShop();
        String options =
                "test -w %s --node-count 1 --rate 5 --time-limit 5 --seed 1 --nemesis kill --nemesis-interval 0.1"
                        + " --nemesis-warmup 0 --strict --bin /bin/sh -- -c";
        List<String> arguments =
                new ArrayList<>(List.of(options.formatted(workload).split(" ", -1)));
        arguments.add("sleep 2; exec " + Path.of("src/test/resources/nodes").toAbsolutePath() + "/" + node);
        BenchRun run = BenchRun.of(directory, arguments);
        assertEquals(Bench.UNKNOWN, run.exitCode(), run::toString);
        assertTrue(run.console().contains(" succeeded. Each one overlapped with a fault "), run::toString);
    }

    @Test
    void aServerAtAnotherPortIsFound() throws IOException {
        Files.writeString(
                directory.resolve("files.yaml"),
                "workload: {ready: {http: GET /, within: 3 s}, requests: {read: {http: GET /}}, check: unique-ids}");
        String python = SearchPath.ours().find("python3").orElseThrow().toString();
        BenchRun run =
                BenchRun.of(directory, "test -w files.yaml --node-count 1 --bin " + python + " -- -m http.server 3000");
        assertEquals(Bench.CRASHED, run.exitCode(), run::toString);
        assertTrue(
                run.console()
                        .contains(
                                "Node n0 was not ready within 3 s: at port 8080, the connection was refused, but it listens"
                                        + " at port 3000.\nFix: write port: 3000 below workload."),
                run::toString);
    }

    @Test
    void aScenarioDecidesAboutWhatNodesSend() {
        Path scenario = directory.resolve("run.txt");
        String recorded = run(" --scenario-out " + scenario).text("history.edn");
        BenchRun played = BenchRun.of(directory, "test --scenario " + scenario);
        assertEquals(0, played.exitCode(), played::toString);
        assertEquals(recorded, played.text("history.edn"));
    }
}
