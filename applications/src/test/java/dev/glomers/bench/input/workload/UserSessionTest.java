package dev.glomers.bench.input.workload;

import static dev.glomers.bench.input.workload.WebService.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.HttpMessage;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserSessionTest {
    private static final String PAGE = "<form><input name=csrf value=c><input type=password name=pw></form>";
    private static final String KEYS = """
            login:
              - {http: GET /login, capture: {csrf: $html.csrf}}
              - {http: POST /login, result: $reply}
            headers: {Authorization: $login}
            requests:
              add: {value: 7, http: POST /notes, ok: [200, 302], refused: 401}
              read: {read-only: true, http: GET /notes, reply: text}
            """;

    private final Map<String, @Nullable Object> round = new TreeMap<>();
    private HttpMessage denial = response(401, "");
    private boolean knowsCookie;
    private String token = "none";
    private int logins;
    private int notes;

    private HttpMessage answer(HttpMessage request) {
        if (request.start().equals("GET /login")) {
            boolean isKnown = knowsCookie && !request.header("cookie").isEmpty();
            return isKnown ? response(302, "", "location", "/") : response(200, PAGE);
        }
        if (request.start().equals("POST /login")) {
            token = "t" + ++logins;
            return response(200, token, "set-cookie", "id=" + token);
        }
        if (!request.header("authorization").equals(token)) {
            return denial;
        }
        return switch (request.start()) {
            case "POST /admin" -> response(403, "");
            case "POST /users" -> response(302, "", "location", "/login");
            case "POST /notes" -> response(200, String.valueOf(++notes));
            default -> response(200, String.valueOf(notes));
        };
    }

    private void endSession() {
        token = "none";
    }

    private static WebService.User loggedIn(WebService service) {
        WebService.User user = service.user();
        assertEquals("ok nil", user.outcome("n0", user.inRounds()::logIn));
        return user;
    }

    @ParameterizedTest
    @CsvSource({
        "401, ''",
        "403, ''",
        "419, ''",
        "422, ''",
        "302, /login",
        "302, /sso?next=%2Fnotes",
        "303, /",
        "200, ''"
    })
    void aReadIsRepeatedAfterANewLoginWithoutAWarning(int status, String location) {
        denial = response(status, PAGE, "location", location);
        WebService service = new WebService(KEYS, this::answer);
        WebService.User user = service.user();
        for (int session = 1; session <= 3; session++) {
            assertEquals("ok \"0\"", user.invoke("read"));
            assertEquals(session, logins);
            endSession();
        }
        assertEquals("", service.warnings());
    }

    @Test
    void aRandomWriteIsNotRepeatedButTheNextOneHasANewSession() {
        WebService.User user = new WebService(KEYS, this::answer).user();
        user.invoke("add");
        endSession();
        assertTrue(user.invoke("add").startsWith("fail"));
        assertEquals("ok 7", user.invoke("add"));
        assertEquals(2, notes);
    }

    @ParameterizedTest
    @CsvSource({"add", "read"})
    void aRedirectToTheLoginPageAcknowledgesNoWrite(String earlier) {
        denial = response(302, "", "location", "/login");
        WebService.User user = new WebService(KEYS, this::answer).user();
        user.invoke(earlier);
        endSession();
        assertEquals("info [:precondition-failed \"302 X, which asks for a login\"]", user.invoke("add"));
    }

    @Test
    void aStaleTokenIsReplacedEvenIfTheLoginPageStillKnowsTheCookie() {
        knowsCookie = true;
        denial = response(403, "");
        WebService service = new WebService(KEYS + "check: serial", this::answer);
        WebService.User user = loggedIn(service);
        endSession();
        assertEquals("ok 1", user.send("add", round));
        assertEquals(1, user.inRounds().repetitions());
        assertEquals("", service.warnings());
    }

    @Test
    void aRefusalThatANewLoginDoesNotChangeStandsUntilARestart() {
        WebService.User user =
                loggedIn(new WebService(KEYS + "  ban: {http: POST /admin}\ncheck: serial", this::answer));
        for (int i = 0; i < 3; i++) {
            assertTrue(user.send("ban", round).contains("403"));
        }
        assertEquals(2, logins);
        user.inRounds().noteRestart();
        user.send("ban", round);
        assertEquals(3, logins);
    }

    @Test
    void aRegistrationThatAlwaysLeadsToTheLoginPageIsBelievedInANewSession() {
        WebService.User user =
                loggedIn(new WebService(KEYS + "  join: {http: POST /users, ok: 302}\ncheck: serial", this::answer));
        assertTrue(user.send("join", round).startsWith("info"));
        assertEquals(1, user.inRounds().repetitions());
        assertEquals("ok nil", user.send("join", round));
        assertEquals("ok nil", user.send("join", round));
        assertEquals(2, logins);
    }
}
