package dev.glomers.bench.input.workload;

import static dev.glomers.bench.input.workload.WebService.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {
    private static final Map<Keyword, @Nullable Object> FINAL = Map.of(Keyword.of(RequestOrder.FINAL), true);
    private static final String REQUESTS = """
            requests:
              add: {value: 7, http: POST /notes}
              vote: {http: POST /votes, refused: 429}
              read: {read-only: true, http: GET /notes, reply: int}
            """;

    /** A service that gives one response to all requests for its first seconds. */
    private static WebService refusingUntil(long seconds, HttpMessage refusal, String keys) {
        List<WebService> service = new ArrayList<>();
        service.add(new WebService(
                REQUESTS + keys, request -> service.get(0).seconds() < seconds ? refusal : response(200, "1")));
        return service.get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "429, 900, 900",
        "429, 899.5, 900",
        "403, 900, 900",
        "429, 'Tue, 01 Jan 2030 00:15:00 GMT', 900",
        "429, '', 1023",
        "429, 0, 1023"
    })
    void aFinalReadWaitsAsLongAsTheServerSaysOrElseBacksOff(int status, String retryAfter, long seconds) {
        WebService service = refusingUntil(
                900, response(status, "", "retry-after", retryAfter, "date", "Tue, 01 Jan 2030 00:00:00 GMT"), "");
        assertEquals("ok 1", service.user().invoke("read", FINAL));
        assertEquals(seconds, service.seconds());
        assertEquals("", service.warnings());
    }

    @Test
    void neitherARandomOpNorAWriteThatMayHaveHadAnEffectIsRepeated() {
        WebService service = refusingUntil(1, response(429, ""), "");
        service.user().invoke("read");
        assertTrue(service.user().invoke("add", FINAL).startsWith("info"));
        assertEquals(List.of("GET /notes", "POST /notes"), service.starts());
    }

    @Test
    void aRoundWaitsOutALimitUnlessTheLimitIsUnderTest() {
        WebService.User user =
                refusingUntil(60, response(429, ""), "check: serial").user();
        assertTrue(user.send("vote", new TreeMap<>()).startsWith("fail"));
        assertEquals("ok 1", user.send("add", new TreeMap<>()));
    }

    @Test
    void aQuotaIsWaitedForOnlyOnce() {
        WebService service = refusingUntil(Long.MAX_VALUE, response(429, "no credit"), "check: serial");
        service.user().send("read", new TreeMap<>());
        service.user().send("read", new TreeMap<>());
        assertEquals(4095, service.seconds());
        assertTrue(service.warnings().contains("no credit"), service::warnings);
    }

    @ParameterizedTest
    @CsvSource({
        "500, '', false",
        "500, 'check: serial', true",
        "500, 'login: {http: POST /login, send: {name: ada, word: secret}}', true",
        "500, 'login: {http: POST /login, send: {name: ada, word: other}}', false",
        "503, '', true",
        "429, '', true",
        "401, '', true",
        "404, '', true"
    })
    void aSetupGivesTheServiceTimeUnlessASecondEffectCouldMisleadTheCheck(int status, String keys, boolean waits) {
        WebService service = refusingUntil(
                20, response(status, ""), "setup: {http: POST /users, send: {name: ada, word: secret}}\n" + keys);
        assertEquals(waits, service.user().setUp("n0").equals("ok nil"));
    }

    @Test
    void aLimitThatReadsMeetTooNeedsNoWarning() {
        Iterator<Integer> statuses = List.of(429, 200, 429, 200).iterator();
        WebService service = new WebService(REQUESTS + "check: serial", request -> response(statuses.next(), "1"));
        service.user().send("add", new TreeMap<>());
        assertTrue(service.warnings().contains("refused: 429"), service::warnings);
        service.user().send("read", new TreeMap<>());
        assertEquals("", service.warnings());
    }

    @Test
    void aSetupThatNeverWorksShowsTheTextOfTheServersPage() {
        String page = "<html><style>p {}</style><h1>No table &quot;users&quot;</h1>";
        WebService service = refusingUntil(
                Long.MAX_VALUE, response(500, page, "content-type", "text/html"), "setup: {http: POST /users}");
        assertEquals(
                "fail [:crash \"500 X: No table \\\"users\\\"\"]",
                service.user().setUp("n0"));
    }

    @ParameterizedTest
    @CsvSource({"400", "403", "404", "421"})
    void clientsUseLocalhostIfTheServerRefusesItsOwnName(int status) {
        WebService service = new WebService(
                REQUESTS + "headers: {Referer: 'http://n0:8080/new'}",
                request -> response(request.header("host").equals("localhost:8080") ? 200 : status, ""));
        assertEquals("ok 7", service.user().invoke("add"));
        service.requests.clear();
        assertEquals("ok 7", service.user().invoke("add"));
        assertEquals("http://localhost:8080", service.requests.get(0).header("origin"));
        assertEquals("http://localhost:8080/new", service.requests.get(0).header("referer"));
        assertEquals("", service.warnings());
    }

    @Test
    void aWriteThatIsRefusedForAnotherReasonIsNeitherRepeatedNorBlamedOnTls() {
        WebService service = new WebService(REQUESTS, request -> response(400, "{\"ASSUME_HTTPS\": false}"));
        service.user().invoke("add");
        service.user().invoke("add");
        assertEquals(List.of("POST /notes", "GET /notes", "GET /notes", "POST /notes"), service.starts());
        assertTrue(service.warnings().contains("ASSUME_HTTPS"), service::warnings);
        assertFalse(service.warnings().contains("TLS"), service::warnings);
    }
}
