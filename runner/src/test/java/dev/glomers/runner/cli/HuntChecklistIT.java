package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Obligation.Kind;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntItem;
import dev.glomers.runner.archive.HuntItem.Status;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.report.hunt.HuntJUnitXml;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.report.hunt.ReportedFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A hunt passes only what its tests have observed, and no excuse clears a suspicion. */
final class HuntChecklistIT {
    private static final Path PROGRAMS = Path.of("src/test/resources/hunted").toAbsolutePath();

    @TempDir
    private Path folder = Path.of("");

    private String screen = "";

    @BeforeEach
    void needsVirtualTime() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private void journal(String atEnd, String traits) throws IOException {
        Files.writeString(folder.resolve("x.yaml"), """
                question: Does it come back?
                node: {command: [/usr/bin/python3, -BS, "%s", %s]}
                workload:
                  requests:
                    add: {value: $unique, send: {type: add, element: $value}}
                    read: {read-only: true, send: {type: read}, reply: {value: [int]}, %s}
                  check: set-full
                options: {node-count: 1, concurrency: 4, time-limit: 6, rate: 20, nemesis: kill, nemesis-interval: 1}
                """.formatted(
                        PROGRAMS.resolve("journal.py"), traits, atEnd.isEmpty() ? "" : "at-end: " + atEnd));
    }

    private void journalWithFailover(String trait) throws IOException {
        journal("only", "nothing");
        Path file = folder.resolve("x.yaml");
        String requests = "failover: {value: 1, send: {type: failover}, " + trait + "}\n    add: {weight: 15, ";
        Files.writeString(file, Files.readString(file).replace("add: {", requests));
    }

    private void shop(String traits, String more) throws IOException {
        Files.writeString(folder.resolve("x.yaml"), """
                question: Does it race?
                services:
                  db: {command: [/usr/bin/python3, -BS, "%1$s", db], ready: 8000}
                  app: {command: [/usr/bin/python3, -BS, "%1$s", "%2$s"], serves-clients: true}
                workload:
                  port: 8000
                  check: {serial: {kills: false}}
                  requests:
                    product: {http: POST /products}
                    buy: {http: POST /products/$product.id/buy}
                    get-product: {read-only: true, http: GET /products/$product.id}
                    %3$s
                """.formatted(
                        PROGRAMS.resolve("shop.py"), traits.replace(" ", "\", \""), more));
    }

    private void glomers(int exitCode, String command, String file, String flags) {
        List<String> line = new ArrayList<>(List.of(
                command,
                folder.resolve(file).toString(),
                "--results",
                folder.resolve("results").toString()));
        line.addAll(List.of(flags.split(" ", -1)));
        Printed printed = Printed.by(line);
        screen = printed.out();
        assertEquals(exitCode, printed.exitCode(), printed::toString);
    }

    private HuntRecord hunt(int exitCode, String flags) {
        glomers(exitCode, "hunt", "x.yaml", "-j 1 --no-shrink --control off --hunt swarm " + flags);
        return HuntRecord.read(Archive.open(folder.resolve("results")).hunts().get(0));
    }

    private void assertItem(Status expected, HuntRecord hunt, Kind kind, String subject) {
        Obligation wanted = new Obligation(kind, subject);
        assertEquals(
                List.of(expected),
                hunt.manifest().checklist().stream()
                        .filter(item -> item.obligation().equals(wanted))
                        .map(HuntItem::status)
                        .toList(),
                screen);
    }

    private List<String> screens(HuntRecord hunt) throws IOException {
        return List.of(
                screen,
                Files.readString(hunt.directory().resolve("report.html")),
                Files.readString(hunt.directory().resolve("report.md")),
                HuntReport.summary(hunt),
                HuntJUnitXml.of(hunt));
    }

    @ParameterizedTest
    @CsvSource({"only, no-final-read", "'', no-recovery"})
    void aStoreThatNeverComesBackFailsUnderTheHuntsOwnConditions(String atEnd, String failure) throws IOException {
        journal(atEnd, "add, read");
        assertEquals(
                List.of(failure + " (after kill)"),
                hunt(1, "--seeds 1").news().get(0).names(),
                screen);
        assertEquals(1, screen.lines().filter(line -> line.startsWith("✗ x: ")).count(), screen);
    }

    @ParameterizedTest
    @CsvSource({"weight: 1, PASSED", "weight: 30, NOT_TESTED", "read-only: true, NOT_TESTED"})
    void onlyARareWriteThatNeverSucceedsLeavesATestItsEvidenceButPassesNoFault(String trait, Status ofAdds)
            throws IOException {
        journalWithFailover(trait);

        HuntRecord hunt = hunt(4, "--seeds 1");

        assertItem(Status.NOT_TESTED, hunt, Kind.REQUEST, "failover");
        assertItem(ofAdds, hunt, Kind.REQUEST, "add");
        assertItem(Status.NOT_TESTED, hunt, Kind.FAULT, "kill");
    }

    @Test
    void aRareWriteThatIsAlsoRefusedBeforeTheFirstFaultIsNoFailure() throws IOException {
        journalWithFailover("weight: 2");

        // This seed adds only a warm-up and preemptions to the cell's own test.
        HuntRecord hunt = hunt(4, "--from 5 --seeds 1");

        assertItem(Status.NOT_TESTED, hunt, Kind.REQUEST, "failover");
        assertItem(Status.NOT_TESTED, hunt, Kind.FAULT, "kill");
    }

    /** Only every second test keeps the limits, so the others must not pass for them. */
    @ParameterizedTest
    @CsvSource({"op-latency.max, 0, PASSED", "stable-latency.max, 4, NOT_TESTED"})
    void aLimitPassesOnlyIfATestHasMeasuredItsMetric(String metric, int exitCode, Status expected) throws IOException {
        Files.writeString(folder.resolve("x.yaml"), """
                question: Is it fast?
                workload: g-counter
                node: {program: g-counter}
                options: {node-count: 1, rate: 10, time-limit: 3}
                expectations: {%s: < 1 s}
                """.formatted(metric));

        assertItem(expected, hunt(exitCode, "--seeds 4"), Kind.METRIC, metric);
    }

    private void cluster(String options) throws IOException {
        Files.writeString(
                folder.resolve("glomers.py"),
                Printed.by(List.of("library", "python")).out());
        Files.writeString(folder.resolve("adapter.py"), """
                import glomers
                def ping(): pass
                def broken(): pass
                glomers.serve(ping, broken)
                """);
        Files.writeString(folder.resolve("x.yaml"), """
                question: Which shapes do the partitions of five servers have?
                services:
                  kv: {command: [sleep, "100000"], count: 5}
                  adapter: {command: [/usr/bin/python3, -B, adapter.py]}
                workload:
                  client: adapter
                  requests:
                    ping: {call: ping}
                    broken: {read-only: true, call: broken}
                  check: {none: {read: broken, write: ping}}
                faults: {partition: kv -> kv}
                options: {concurrency: 2, rate: 10, %s}
                """.formatted(options));
    }

    @Test
    void aNamedServiceOwesAndGetsEachShape() throws IOException {
        cluster("time-limit: 12, nemesis-interval: 0.5");

        HuntRecord hunt = hunt(0, "--seeds 3");

        for (String shape : List.of("of one node", "of one link", "into halves", "with a bridge")) {
            assertItem(Status.PASSED, hunt, Kind.FAULT, "partition " + shape);
        }
    }

    @Test
    void otherShapesDoNotPassForOneThatNoTestHasMade() throws IOException {
        cluster("time-limit: 2, nemesis-interval: 0.5");

        // The first of these tests has little time for episodes, and the second has none.
        HuntRecord hunt = hunt(4, "--from 20 --seeds 2");

        assertItem(Status.PASSED, hunt, Kind.FAULT, "partition of one node");
        assertItem(Status.NOT_TESTED, hunt, Kind.FAULT, "partition of one link");
    }

    @Test
    void aRequestWithTwiceOwesARetryAfterARestart() throws IOException {
        Files.writeString(
                folder.resolve("x.yaml"), """
                question: Does a payment count once?
                services:
                  app: {command: [/usr/bin/python3, -BS, "%s", keeps]}
                workload:
                  login: {http: POST /login, capture: {token: $reply.token}}
                  headers: {Token: $token}
                  requests:
                    pay: {value: $unique, twice: true, http: POST /payments/$value, refused: 401}
                    list: {read-only: true, at-end: only, http: GET /payments, result: $reply}
                  check: {once: {request: pay, effects: list}}
                options: {concurrency: 3, time-limit: 4, rate: 10, nemesis: kill, nemesis-interval: 1}
                """.formatted(Path.of("../bench/src/test/resources/nodes/payments.py")
                        .toAbsolutePath()
                        .normalize()));

        assertItem(Status.PASSED, hunt(0, "--seeds 2"), Kind.RETRY, "pay");
    }

    @Test
    void aNodeOfABuiltInWorkloadMustComeBackToo() throws IOException {
        journal("", "generate");
        Path file = folder.resolve("x.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("(?s)workload:.*set-full", "workload: unique-ids"));
        assertEquals(
                List.of("no-recovery (after kill)"),
                hunt(1, "--seeds 4 --failures 1").news().get(0).names(),
                screen);

        String start = """
        #: bug no-recovery
        test -w unique-ids --bin /usr/bin/python3 --node-count 1 --fault-model 3 -- -BS "%s" generate
        0 client 0 generate
        100 kill n0
        200 start n0
        """.formatted(PROGRAMS.resolve("journal.py"));
        Files.writeString(
                Files.createDirectory(folder.resolve("regressions")).resolve("dead.txt"),
                start + "900 client 0 generate\n".repeat(5));
        glomers(1, "run", "regressions", "-j 1");
        assertTrue(screen.contains("did not recover"), screen);
    }

    @Test
    void aStoreThatComesBackOnlyForReadsFailsButASlowOnePasses() throws IOException {
        journal("only", "add");
        assertEquals(
                List.of("no-recovery (after kill)"),
                hunt(1, "--seeds 2").news().get(0).names(),
                screen);
        journal("only", "add, slow");
        assertItem(Status.PASSED, hunt(0, "--seeds 2"), Kind.REQUEST, "add");
    }

    @ParameterizedTest
    @ValueSource(strings = {"500", "422"})
    void aWriteThatNeverSucceedsPassesNowhere(String status) throws IOException {
        shop(status, "typo: {read-only: true, http: GET /prodcts/$product.id}");
        HuntRecord hunt = hunt(4, "--seeds 1");
        assertItem(Status.NOT_TESTED, hunt, Kind.REQUEST, "buy");
        assertItem(Status.NOT_TESTED, hunt, Kind.REQUEST, "typo");
        assertItem(Status.PASSED, hunt, Kind.SELF_RACE, "product");
        screens(hunt).forEach(text -> assertFalse(text.contains("[31m"), text));

        glomers(4, "run", "x.yaml", "-j 1");
        Files.writeString(Files.createDirectory(folder.resolve("regressions")).resolve("buy.txt"), """
                #: bug request-race in buy + buy
                test -w ../x.yaml --system ../x.yaml --concurrency 2
                0 client 0 buy  # succeeded
                0 client 1 buy  # succeeded
                """);
        glomers(4, "run", "regressions", "-j 1");
        assertTrue(screen.contains("could not judge"), screen);
    }

    @Test
    void aKnownRaceLeavesOtherItemsAloneAndAcceptsOnlyItsDifference() throws IOException {
        shop("sold", "");
        HuntRecord first = hunt(1, "--seeds 1");
        Path known = Files.writeString(
                folder.resolve("known-failures.yaml"),
                new ReportedFailure(first, first.news().get(0)).entry());
        HuntRecord second = hunt(0, "--seeds 2");
        assertItem(Status.KNOWN, second, Kind.SELF_RACE, "buy");
        assertItem(Status.PASSED, second, Kind.SELF_RACE, "product");
        assertTrue(screen.contains("get-product.nonce"), screen);

        shop("paid", "");
        assertItem(Status.FAILED, hunt(1, "--seeds 1"), Kind.SELF_RACE, "buy");
        Files.writeString(
                known, "- {signature: request-race in buy + buy, why: of an earlier release, since: today}\n");
        assertItem(Status.KNOWN, hunt(0, "--seeds 1"), Kind.SELF_RACE, "buy");
    }

    @Test
    void whatFollowsTheDamageOfAKnownRacePassesOnlyOnFreshData() throws IOException {
        Files.writeString(folder.resolve("x.yaml"), """
                question: Does it race?
                services:
                  app: {command: [/usr/bin/python3, "%s"]}
                workload:
                  check: serial
                  requests:
                    wallet: {http: POST /twice-500, send: {name: w$unique}}
                    other: {http: POST /sound, send: {name: w$unique}}
                    list: {read-only: true, http: GET /twice-500}
                """.formatted(
                        Path.of("../bench/src/test/resources/nodes/wallets.py").toRealPath()));
        Files.writeString(
                folder.resolve("known-failures.yaml"), "- {seed: 1, why: of an earlier release, since: today}\n");
        assertItem(Status.NOT_TESTED, hunt(4, "--seeds 1"), Kind.SELF_RACE, "other");
        assertItem(Status.PASSED, hunt(0, "--seeds 2 --resume"), Kind.RESTART, "wallet");
        assertTrue(screen.contains("only known failures"), screen);
    }

    @Tag("long")
    @Tag("release")
    @Test
    void twoRacesOfOneTestAreTwoFailuresWhereverTheSeedsBegin() throws IOException {
        shop("sold likes", "like: {http: POST /products/$product.id/like}");
        HuntRecord hunt = hunt(1, "--from 700 --seeds 1");
        assertEquals(2, hunt.countNews(), screen);
        assertEquals(
                2,
                HuntReport.summary(hunt)
                        .lines()
                        .filter(line -> line.startsWith("- ✗"))
                        .count());
    }

    @Test
    void aBudgetThatEndsBeforeTheChecklistIsNoPassUntilTheHuntIsResumed() throws IOException {
        shop("correct", "\noptions: {time-limit: 1}");
        for (String text : screens(hunt(4, "--budget 1ms"))) {
            assertTrue(text.contains(" not tested. Tried ") && text.contains("other pair"), text);
        }
        assertItem(Status.PASSED, hunt(0, "--seeds 5 --resume"), Kind.SELF_RACE, "product");
    }
}
