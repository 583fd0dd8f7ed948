package dev.glomers.bench.serial;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.SerialChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first test of a hunt accepts no excuse for a bug, and accuses no correct service that only looks like one. */
class SerialCasesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();
    private static final String NO_KILLS = "{serial: {kills: false}}";

    // The requests to wallets.py, in which @ stands for a quirk.
    private static final String CREATE = "@: {http: POST /@, send: {name: w$unique}}\n";
    private static final String LIST = "list-@: {read-only: true, http: GET /@}\n";
    private static final String GET = "get-@: {read-only: true, http: GET /@/$@.id}\n";
    private static final String DEPOSIT = """
            new-@: {weight: 0, http: POST /@, send: {name: w$unique}}
            @: {http: POST /@/$new-@.id, ok: [200, 303]}
            get-@: {read-only: true, http: GET /@/$new-@.id}
            """;

    private static final String TICKETS = """
            show: {weight: 0, http: POST /create/show}
            book: {http: POST /book/$show.value}
            get: {read-only: true, http: POST /get/$show.value}
            """;

    @TempDir
    Path directory;

    private static String requests(String template, String... quirks) {
        return Stream.of(quirks).map(quirk -> template.replace("@", quirk)).collect(Collectors.joining());
    }

    private static String command(String script, String argument) {
        return "command: [/usr/bin/python3, '%s', %s]".formatted(NODES.resolve(script), argument);
    }

    private BenchRun wallets(String requests, String check) throws IOException {
        return test("", command("wallets.py", "app"), requests, check, "--time-limit 200");
    }

    private BenchRun test(String database, String app, String requests, String check, String flags) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.writeString(directory.resolve("app.yaml"), """
                services:
                  %s
                  app: {%s, serves-clients: true}
                workload:
                  check: %s
                  requests:
                %s""".formatted(database, app, check, requests.indent(4)));
        return BenchRun.of(directory, ("test --system ./app.yaml --date auto --seed 1 " + flags).strip());
    }

    private static List<Anomaly> anomalies(BenchRun run) {
        return SerialChecker.anomaliesIn(ResultMap.fields(Edn.at(run.results(), "workload")));
    }

    private static void assertFinds(BenchRun run, String... signatures) {
        assertEquals(
                List.of(signatures),
                anomalies(run).stream()
                        .map(each -> FailureKind.signaturesOf(each).get(0).toString())
                        .toList(),
                run::toString);
    }

    @Test
    void aLostUpdateIsFoundInValuesThatLookLikeTimesBehindARedirectAndUnderARateLimit() throws IOException {
        BenchRun run = wallets(
                requests(DEPOSIT, "race-large", "race-duration", "race-redirect", "race-limited")
                        + "second: {read-only: true, http: GET /race-large/$new-race-large.id}",
                NO_KILLS);
        assertFinds(
                run,
                "request-race in race-large + race-large: get-race-large.balance, second.balance",
                "request-race in race-duration + race-duration: get-race-duration.total",
                "request-race in race-redirect + race-redirect: get-race-redirect.balance",
                "request-race in race-limited + race-limited: get-race-limited.balance");
        assertTrue(run.result("workload", SerialChecker.IGNORED).contains("get-race-large.at"), run::toString);
    }

    @Test
    void refusalsWithAnyStatusAndTwoDeletionsPassWithoutAWarning() throws IOException {
        String deletion = requests(DEPOSIT.replace("POST /@/", "DELETE /@/"), "delete");
        BenchRun run = wallets(
                requests(DEPOSIT, "redirect", "rare", "graphql", "code", "notice")
                        + deletion
                        + requests(CREATE + GET, "soft"),
                NO_KILLS);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
    }

    @Test
    void twoCreationsAreFoundIfTheyBreakTheirListOrHaveNone() throws IOException {
        BenchRun run = wallets(
                requests(CREATE + LIST, "twice-500", "twice-empty") + requests(CREATE, "twice", "twice-soft"),
                NO_KILLS);
        assertFinds(
                run,
                "request-race in twice-500 + twice-500: list-twice-500 status",
                "request-race in twice-empty + twice-empty: list-twice-empty status",
                "request-race in twice + twice: twice.id",
                "request-race in twice-soft + twice-soft: twice-soft.id");
    }

    @Test
    void aRefusedReadABrokenWriteAndDataThatExpiresNeitherPassNorFail() throws IOException {
        BenchRun run = wallets(
                requests(CREATE + LIST, "twice-403") + requests(DEPOSIT, "broken") + requests(CREATE + GET, "expiring"),
                "serial");
        assertFinds(run);
        assertNotEquals(Bench.VALID, run.exitCode(), run::toString);
        SerialIT.assertShows(run, "list-twice-403 failed in serial order");
        SerialIT.assertShows(run, "broken failed alone");
        SerialIT.assertShows(run, "no read kept showing what expiring does");
    }

    @Test
    void lostWritesShareOneRestartAndPassWithTheLineOfTheirMessage() throws IOException {
        String requests = requests(DEPOSIT, "forget")
                + requests(CREATE + LIST, "forget-list", "forget-page")
                + requests(CREATE + GET, "forget-500")
                + requests(CREATE, "forget-unread");
        BenchRun run = wallets(requests, "serial");
        assertFinds(
                run,
                "lost-data in forget",
                "lost-data in forget-list",
                "lost-data in forget-page",
                "lost-data in forget-500",
                "lost-data in forget-unread");
        assertEquals(
                List.of("kill", "kill", "start", "start"),
                run.history().nemesisOps().stream().map(Op::f).toList());

        BenchRun declared =
                wallets(requests, anomalies(run).get(0).explanation().replaceFirst("(?s).*check: ", ""));
        assertEquals(Bench.VALID, declared.exitCode(), declared::toString);
    }

    @Test
    void aSystemMustKeepWorkingAfterAnOverlapARestartAndAKill() throws IOException {
        BenchRun run = wallets(
                requests(DEPOSIT, "leak")
                        + requests(CREATE + GET, "lock-file", "read-only")
                        + requests(CREATE + LIST, "recount", "rewrite"),
                "serial");
        assertFinds(
                run,
                "incomplete-write in rewrite: list-rewrite status",
                "lasting-outage in leak + leak",
                "lasting-outage in read-only",
                "lasting-outage in lock-file",
                "lost-data in recount");
    }

    @Test
    void anOverlapMustLeaveNoLockAndNoValueThatVariesButAQuotaMayEnd() throws IOException {
        BenchRun run = wallets(
                requests(DEPOSIT, "leak-423", "leak-one", "garble-balance", "garble-color")
                        + requests(CREATE + GET, "quota"),
                NO_KILLS);
        assertFinds(
                run,
                "request-race in garble-balance + garble-balance: get-garble-balance.balance",
                "lasting-outage in leak-423 + leak-423",
                "lasting-outage in leak-one + leak-one");
        assertEquals(
                Observation.Outcome.SUSPECT,
                observed(run, Obligation.Kind.SELF_RACE, "garble-color").outcome());
        Observation quota = observed(run, Obligation.Kind.SELF_RACE, "quota");
        assertEquals(Observation.Outcome.NOT_TESTED, quota.outcome());
        SerialIT.assertShows(run, "quota gets the status 507 after many attempts");
    }

    @Test
    void aCrashMustLeaveNoLockAndNoDefaultButALeaseAndAJobMayRun() throws IOException {
        BenchRun run = wallets(
                requests(DEPOSIT, "lock-one", "lease", "interrupted")
                        + requests(CREATE.replace("name:", "color: red, name:") + GET, "default", "shipping"),
                "serial");
        assertFinds(run, "lost-data in default", "lasting-outage in lock-one");
        assertEquals(
                Observation.Outcome.NOT_TESTED,
                observed(run, Obligation.Kind.RESTART, "interrupted").outcome());
        assertEquals(
                Observation.Outcome.PASSED,
                observed(run, Obligation.Kind.RESTART, "shipping").outcome());
        assertEquals(
                Observation.Outcome.PASSED,
                observed(run, Obligation.Kind.PAIR, "lease alone").outcome());
    }

    @Test
    void aLossInAListIsBlamedOnlyOnTheWriteThatMadeTheValue() throws IOException {
        assertFinds(
                wallets(requests(CREATE + LIST + "add: {http: POST /@/$@.id}", "zero"), "serial"), "lost-data in add");
    }

    private BenchRun aging(String requests, String check) throws IOException {
        return test("", command("aging.py", "app"), requests, check, "--time-limit 200");
    }

    @Test
    void aTokenThatExpiresDuringTheWaitClearsNoSuspicion() throws IOException {
        String deposit = """
                user-@: {weight: 0, http: POST /@/login, send: {name: u$unique}}
                new-@: {weight: 0, http: POST /@, headers: {Token: $user-@.token}}
                @: {http: POST /@/$new-@.id, headers: {Token: $user-@.token}}
                get-@: {read-only: true, http: GET /@/$new-@.id, headers: {Token: $user-@.token}}
                """;
        BenchRun run = aging(requests(deposit, "half", "half-403", "half-once", "half-repaired", "once"), "serial");

        assertFinds(
                run,
                "incomplete-write in half: get-half.balance, get-half.deposits",
                "incomplete-write in half-403: get-half-403.balance, get-half-403.deposits");
        assertEquals(List.of("half-once alone"), undecided(run), run::toString);
    }

    @Test
    void aRestartMayReuseOnlyTheIdsOfDeletedDataAndOldDataMayExpire() throws IOException {
        BenchRun run = aging(
                requests(CREATE + GET + "delete-@: {http: DELETE /@/$@.id}\n", "count", "highest")
                        + requests(CREATE + GET, "expiring", "purged"),
                "serial");

        assertFinds(run, "lost-data in count");
        assertEquals(List.of("purged"), undecided(run), run::toString);
    }

    @Test
    void aCacheHidesNeitherAWriteNorItsRace() throws IOException {
        BenchRun run = aging(requests(DEPOSIT, "stale", "stale-race", "through", "through-race"), "serial");

        assertFinds(
                run,
                "request-race in stale-race + stale-race: get-stale-race.balance, get-stale-race.deposits",
                "request-race in through-race + through-race: get-through-race.balance, get-through-race.deposits");
        assertEquals(List.of(), undecided(run), run::toString);
    }

    /** The subjects of the obligations that have neither passed nor failed. */
    private static List<String> undecided(BenchRun run) {
        return Observation.decisive(Observation.allIn(Edn.at(run.results(), "workload"))).values().stream()
                .filter(each -> each.outcome() == Observation.Outcome.SUSPECT
                        || each.outcome() == Observation.Outcome.NOT_TESTED)
                .map(each -> each.obligation().subject())
                .toList();
    }

    private static Observation observed(BenchRun run, Obligation.Kind kind, String subject) {
        return Objects.requireNonNull(Observation.decisive(Observation.allIn(Edn.at(run.results(), "workload")))
                .get(new Obligation(kind, subject)));
    }

    @Test
    void aNewSessionHidesNoLostUser() throws IOException {
        BenchRun ofRound = wallets("""
                user: {weight: 0, http: POST /forget-user, send: {name: u$unique}}
                session: {weight: 0, after: user, http: POST /member, send: {name: ann}}
                private: {after: session, http: POST /private, send: {name: w$unique}}
                """ + requests(GET, "private"), "serial");
        assertFinds(ofRound, "lost-data in user");

        String account = """

                setup: [{http: POST /forget-user, send: {name: ann}}]
                login: {http: POST /member, send: {name: ann}}
                """.indent(2);
        String requests = requests(CREATE + GET, "private");
        assertFinds(wallets(requests, "serial" + account), "lost-data in setup");
        BenchRun declared = wallets(requests, "{serial: {volatile: [setup]}}" + account);
        assertEquals(Bench.VALID, declared.exitCode(), declared::toString);
    }

    @Test
    void sessionsCachesAndCountsOfViewsNeedNotLast() throws IOException {
        BenchRun run = wallets(requests(CREATE, "unread") + """
                user: {weight: 0, http: POST /login, send: {name: u$unique}}
                wallet: {after: user, http: POST /private, send: {name: w$unique}}
                deposit: {http: POST /private/$wallet.id}
                get: {read-only: true, http: GET /private/$wallet.id}
                """, "serial");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
    }

    @Test
    void anEventLoopThatNeverWaitsGetsBothRequestsAtOnce() throws IOException {
        Path server = Files.writeString(directory.resolve("loop.py"), """
                import asyncio
                total = 0
                async def serve(reader, writer):
                    global total
                    while request := await reader.read(4096):
                        old = total
                        await asyncio.sleep(0)
                        total = old + request.startswith(b"POST")
                        writer.write(b"HTTP/1.1 200 OK\\r\\nContent-Length: 16\\r\\n\\r\\n" + b'{"total": %5d}' % total)
                loop = asyncio.new_event_loop()
                loop.run_until_complete(asyncio.start_server(serve, "0.0.0.0", 8080))
                loop.run_forever()
                """);
        String requests = "add: {http: POST /sum}\nget: {read-only: true, http: GET /sum}";
        assertFinds(
                test("", command(server.toString(), "app"), requests, NO_KILLS, ""),
                "request-race in add + add: get.total");
    }

    @Test
    void theLastMessagesOfAnUnreadableProtocolAreHeld() throws IOException {
        String store = "store: {%s, ready: 7000}".formatted(command("wallets.py", "store"));
        BenchRun run = test(store, command("wallets.py", "app"), requests(DEPOSIT, "binary"), NO_KILLS, "");
        assertFinds(run, "request-race in binary + binary: get-binary.balance");
        SerialIT.assertShows(run, "The traffic to store uses an unknown protocol");
    }

    @Test
    void aSharedConnectionHidesNoRaceAndAKilledDatabaseNoLoss() throws IOException {
        needs(Need.REDIS);
        String redis = "db: {command: [redis-server, --save, '', --protected-mode, 'no', --hz, '1'], ready: 6379}";
        BenchRun run = test(
                redis, command("tickets.py", "redis"), TICKETS, "serial", "--nemesis kill --nemesis-targets kill:db");
        assertFinds(run, "request-race in book + book: get.value", "lost-data in book");
    }

    @Test
    void aHandshakeTakesNoHoldAndTheRepliesOfPostgresShowTwoEffects() throws IOException {
        needs(Need.POSTGRESQL, Need.pythonModule("psycopg2"));
        Files.writeString(directory.resolve("schema.sql"), """
                CREATE TABLE shows (id serial PRIMARY KEY, seats integer);
                CREATE TABLE users (email text);
                CREATE TABLE events (kind text);
                ALTER USER postgres PASSWORD 'example';
                SELECT current_setting('hba_file') AS rules \\gset
                COPY (SELECT 'host all all all scram-sha-256') TO :'rules';
                """);
        String requests = TICKETS + """
                sell: {http: POST /sell/$show.value}
                delete: {http: POST /delete/$show.value}
                sign-up: {http: POST /sign-up/u$unique}
                """;
        // This time limit leaves the pairs of different requests to the next seed.
        BenchRun run = test(
                "db: {use: postgres, env: {SCHEMA: schema.sql}}",
                command("tickets.py", "postgres"),
                requests,
                NO_KILLS,
                "--time-limit 25");
        assertFinds(
                run,
                "request-race in book + book: get.value",
                "request-race in sell + sell: UPDATE shows",
                "request-race in sign-up + sign-up: INSERT users");
    }
}
