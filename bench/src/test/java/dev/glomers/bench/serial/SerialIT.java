package dev.glomers.bench.serial;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check serial finds the bugs of a shop whose workload states no rule, and accuses no correct variant of it. */
class SerialIT {
    static final Path SHOP = Path.of("src/test/resources/nodes/web_shop.py").toAbsolutePath();

    private static final String WORKLOAD = """
            workload:
              login: {http: POST /login}
              requests:
                product: {http: POST /products, send: {name: p$unique}}
                rename: {http: POST /products/$product.id, send: {name: p$unique}}
                coupon: {http: POST /coupons, send: {code: c$unique}, capture: {code: c$unique}}
                order: {http: POST /orders, send: {product: $product.id, quantity: 2}}
                redeem: {http: POST /orders, send: {product: $product.id, quantity: 1, coupon: $code}}
                restock: {http: POST /products/$product.id/restock, send: {key: k$unique}}
                pay: {http: POST /orders/$order.id/pay}
                cancel: {http: POST /orders/$order.id/cancel}
                get-product: {read-only: true, http: GET /products/$product.id}
                get-coupon: {read-only: true, http: GET /coupons/$code}
                get-order: {read-only: true, http: GET /orders/$order.id}
                orders: {read-only: true, http: GET /orders}
              check: serial
            """;

    @TempDir
    Path directory;

    private void install(String mode, String bug, String workload) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        String db = "  db: {command: [/usr/bin/python3, '%s', db], ready: {port: 5432}}\n".formatted(SHOP);
        String app = "  app: {command: [/usr/bin/python3, '%s', %s, %s], serves-clients: true%s}\n"
                .formatted(SHOP, mode, bug, mode.equals("remote") ? ", after: [db]" : "");
        Files.writeString(
                directory.resolve("shop.yaml"), "services:\n" + (mode.equals("remote") ? db : "") + app + workload);
    }

    /** @param pairs such as {@code pay + cancel} */
    private BenchRun run(String... pairs) throws IOException {
        StringBuilder scenario = new StringBuilder("test --system ./shop.yaml --date auto\nseed 1\n");
        for (int time = 0; time < pairs.length; time++) {
            String[] requests = pairs[time].split(" \\+ ", -1);
            for (int client = 0; client < requests.length; client++) {
                scenario.append("%d client %d %s\n".formatted(time, client, requests[client]));
            }
        }
        Files.writeString(directory.resolve("pairs.txt"), scenario);
        return BenchRun.of(directory, "test --scenario pairs.txt");
    }

    static void assertShows(BenchRun run, String text) {
        assertTrue(run.console().replaceAll("\\s+", " ").contains(text), run::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "remote, coupon-twice oversell, redeem + redeem, get-product.stock | 2 | 2 | 1",
        "remote, half-order, order, order looked neither done nor not done",
        "remote, early-job, pay, get-order.invoice | sent | queued",
        "remote, stale-cache, get-product + rename, get-product.name | p<B> | p<B> | p<product>",
        "remote, late-key, restock + restock {:equal true}, get-product.stock | 4 | 4 | 4 | 5",
        "embedded, half-order, order, order looked neither done nor not done",
        "embedded, lost-job, pay, although it had been acknowledged"
    })
    void aBugIsFoundAndExplained(String mode, String bugs, String pair, String explanation) throws IOException {
        install(mode, bugs.replace(" ", ", "), WORKLOAD);
        BenchRun run = run(pair);
        assertEquals("false", run.result("workload", "valid?"), run::toString);
        assertShows(run, explanation);
    }

    @Test
    void theFirstTestOfAHuntFindsSeveralRacesAtTheirLikeliestPoints() throws IOException {
        install(
                "remote",
                "oversell, cancel-paid",
                WORKLOAD.replaceAll("(?m)^ +(rename|restock|redeem|coupon|get-coupon):.*\n", ""));
        BenchRun run = BenchRun.of(directory, "test --system ./shop.yaml --date auto --seed 1 --time-limit 60");
        assertShows(run, "Together, order (A) and order (B) ended as neither serial order does");
        assertShows(run, "request-race in cancel + pay");
    }

    @Test
    @Tag("short")
    void aRaceShrinksToItsPairWhichPassesAfterTheFix() throws IOException {
        install("embedded", "oversell", WORKLOAD);
        String row = "get-product.stock | 1 | 1 | -1";
        assertShows(run("coupon + coupon {:equal true}", "order + order"), row);
        assertShows(BenchRun.of(directory, "check " + directory.resolve("store/latest")), row);
        assertShows(BenchRun.of(directory, "shrink --scenario pairs.txt --trials 5"), "2 ops");
        assertShows(BenchRun.of(directory, "test --scenario shrunk.txt"), row);

        install("embedded", "none", WORKLOAD);
        BenchRun fixed = run("order + order");
        assertEquals(Bench.VALID, fixed.exitCode(), fixed::toString);
    }

    @Test
    void conflictsLateJobsRandomFieldsNoticesAndAFullPageRaiseNoAlarm() throws IOException {
        install("remote", "none", WORKLOAD);
        BenchRun run = run(
                "order + redeem",
                "pay + cancel",
                "rename",
                "restock + restock {:equal true}",
                "redeem + redeem {:own \"coupon\"}",
                "pay");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(
                6,
                ResultMap.fields(Edn.at(run.results(), "workload", "tried-pairs"))
                        .size(),
                run::toString);
        assertTrue(run.history().nemesisOps().size() > 0, "the job was not cut off");
    }

    @Test
    void aListOfAllRoundsShowsARaceAlsoIfItNeedsTheUserOfItsRound() throws IOException {
        String list = "    orders: {read-only: true, http: GET /orders, headers: {User: $product.id}}\n";
        install("embedded", "oversell", WORKLOAD.replaceAll("(.*read-only.*\n)+", Matcher.quoteReplacement(list)));
        assertShows(run("order + order"), "orders.total | 1 | 1 | 2");
    }

    @Test
    void whatTheReadsAfterACrashChangeRaisesNoAlarm() throws IOException {
        install("embedded", "none", """
                workload:
                  login: {http: POST /login}
                  requests:
                    coupon: {http: POST /coupons, send: {code: c$unique}}
                    delete: {http: POST /coupons/$coupon.id/delete}
                    open: {read-only: true, http: GET /coupons/$coupon.id/open}
                  check: serial
                """);
        BenchRun run = run("delete");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.history().nemesisOps().size() > 0, "the deletion was not cut off");
    }

    @Test
    void aWorkloadWithoutReadsHasNoEvidence() throws IOException {
        install("embedded", "oversell", WORKLOAD.replaceAll(".*read-only.*\n", ""));
        BenchRun run = run("restock + restock");
        assertNotEquals(Bench.VALID, run.exitCode(), run::toString);
        assertShows(run, "no read shows what restock does");
    }
}
