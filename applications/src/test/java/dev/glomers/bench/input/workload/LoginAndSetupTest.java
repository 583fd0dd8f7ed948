package dev.glomers.bench.input.workload;

import static dev.glomers.bench.input.workload.WebService.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginAndSetupTest {
    private static final String ADD = "requests: {add: {value: 7, http: POST /notes}}\n";

    private static final String FORM = """
            login:
              - {http: GET /login, capture: {token: $html.token}}
              - http: POST /login
                headers: {Content-Type: application/x-www-form-urlencoded}
                send: {token: $token}
                ok: 302
                capture: {csrf: $cookies.csrf}
            headers: {X-Csrf: $csrf, X-App: notes}
            """ + ADD;

    private static HttpMessage site(HttpMessage request) {
        return switch (request.start()) {
            case "GET /login" ->
                response(
                        200,
                        "<form><input type=hidden name=token value='t 1'>",
                        "content-type",
                        "text/html",
                        "set-cookie",
                        "csrf=old");
            case "POST /login" ->
                request.body().equals("token=t+1") ? response(302, "", "set-cookie", "csrf=new") : response(403, "");
            default -> response(201, "");
        };
    }

    @Test
    void aClientSubmitsAFormWithItsTokenOnceAndThenSendsWhatItHasCaptured() {
        WebService service = new WebService(FORM, LoginAndSetupTest::site);
        WebService.User user = service.user();
        assertEquals("ok 7", user.invoke("add"));
        assertEquals("ok 7", user.invoke("add"));
        assertEquals(List.of("GET /login", "POST /login", "POST /notes", "POST /notes"), service.starts());
        assertEquals(
                List.of(" notes", " notes", "new notes", "new notes"),
                service.requests.stream()
                        .map(each -> each.header("x-csrf") + " " + each.header("x-app"))
                        .toList());
        assertEquals(
                List.of(
                        "login[0] of client c0 at n0: GET /login succeeded, $token = t 1",
                        "login[1] of client c0 at n0: POST /login succeeded, $csrf = new"),
                service.log);
    }

    @Test
    void afterAFailedRequestTheOpFailsAndTheNextLoginBeginsAtTheStart() {
        int[] count = {0};
        WebService service = new WebService(FORM, request -> ++count[0] == 2 ? response(500, "") : site(request));
        WebService.User user = service.user();
        assertEquals("fail [:crash \"the login failed: login[1], POST /login: 500 X\"]", user.invoke("add"));
        assertEquals("ok 7", user.invoke("add"));
        assertEquals(
                List.of("GET /login", "POST /login", "GET /login", "POST /login", "POST /notes"), service.starts());
    }

    @Test
    void aCaptureThatFindsNothingIsNamedAsTheReasonWhyNoRequestSucceeds() {
        WebService service = new WebService(FORM.replace("$html.token", "$html.tokn"), LoginAndSetupTest::site);
        assertTrue(service.user().invoke("add").startsWith("fail"));
        Sentences why = service.workload.client().get().hopeless(true).orElseThrow();
        assertEquals("login[0] could not capture token", why.cause());
        assertTrue(why.text().contains("there is no field tokn in {\"token\":\"t 1\"}"), why::text);
    }

    @Test
    void aListOfSetupRequestsRunsOnceAndAllClientsUseItsCaptures() {
        WebService service = new WebService("""
                setup:
                  - {http: POST /accounts, capture: {account: $reply.token}}
                  - {http: POST /projects, capture: {project: $reply.id}}
                login: {http: POST /projects/$project/join}
                headers: {Authorization: $account}
                requests:
                  add: {value: 7, http: POST /projects/$project}
                  other: {http: POST /other, headers: {authorization: mine}}
                  anonymous: {http: POST /anonymous, headers: {AUTHORIZATION: null}}
                """, request -> response(201, "{\"token\": \"a1\", \"id\": 42}"));
        assertEquals("ok nil", service.user().setUp("n0"));
        assertEquals("ok nil", service.user().setUp("n1"));
        service.user().invoke("add");
        WebService.User second = service.user();
        second.invoke("other");
        second.invoke("anonymous");
        assertEquals(
                List.of(
                        "/accounts null",
                        "/projects a1",
                        "/projects/42/join a1",
                        "/projects/42 a1",
                        "/projects/42/join a1",
                        "/other mine",
                        "/anonymous null"),
                service.requests.stream()
                        .map(each -> each.path() + " " + each.headers().get("authorization"))
                        .toList());
    }

    @Test
    void theLoginOfTheSetupAndThatOfTheFirstOpHaveDifferentUniqueValues() {
        WebService service = new WebService("""
                setup: [login, {http: POST /projects}]
                login: {http: POST /tokens/$unique}
                requests:
                  add: {value: 7, http: POST /notes}
                """, request -> response(201, "{}"));
        service.user().setUp("n0");
        service.user().invoke("add");
        List<String> logins = service.requests.stream()
                .map(each -> each.path())
                .filter(path -> path.startsWith("/tokens"))
                .toList();
        assertEquals(2, logins.stream().distinct().count(), logins::toString);
    }

    @Test
    void eachNodeGetsASingleSetupRequest() {
        WebService service = new WebService(
                "setup: {http: PUT /table}\nheaders: {X-Client: $client}\n" + ADD, request -> response(200, ""));
        service.user().setUp("n0");
        service.user().setUp("n1");
        assertEquals(
                List.of(
                        "setup of client c0 at n0: PUT /table succeeded",
                        "setup of client c1 at n1: PUT /table succeeded"),
                service.log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $reply.a.0                                  | {"a": [5]}                                      | 5
            $headers.Location                           |                                                 | "/p/007/12"
            $cookies.XSRF.from-url                      |                                                 | "a+b="
            $html.csrf-token                            | <META content="a>b&amp;&#43;&#x2F;" NAME="csrf-token"/> | "a>b&+/"
            $html.t                                     | <!-- <input name=t value=1> --><input disabled name = 't' value=x><input name=t value=y> | "x"
            {regex: 'nonce: (\\w+)'}                    | <script>nonce: ab1;</script>                    | "ab1"
            {regex: '\\d+$', in: $headers.Location}     |                                                 | 12
            {regex: '\\d+', in: $headers.Location}      |                                                 | "007"
            $reply.a                                    | {"a": null}                                     | the value is null
            {regex: x+}                                 | abc                                             | the regex does not match abc
            """)
    void aCaptureTakesAPartOfTheResponse(String capture, @Nullable String body, String expected) {
        WebService service = new WebService(
                "login: {http: GET /, capture: {it: " + capture + "}}\nrequests: {add: {http: POST /, send: $it}}",
                request ->
                        response(200, body == null ? "" : body, "location", "/p/007/12", "set-cookie", "XSRF=a+b%3D"));
        String outcome = service.user().invoke("add");
        assertEquals(
                expected,
                outcome.startsWith("ok")
                        ? service.requests.get(1).body()
                        : outcome.replaceAll(".*capture it: (.*)\"]", "$1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            login: [{http: GET /$b}, {http: GET /, capture: {b: $reply}}] | workload.login[0].http
            {setup: [{http: GET /$b}], login: {http: GET /, capture: {b: $reply}}} | workload.setup[0].http
            login: [{http: GET /, capture: {add: $reply}}]    | the name of a request
            login: [{http: GET /, capture: {value: $reply}}]  | the name of another variable
            login: [{http: GET /, capture: {a: 'v=(.*)'}}]    | write {regex: ...}
            login: [{http: GET /, capture: {a: {regex: (}}}]  | Unclosed group
            setup: [{http: GET /, name: a}]                   | write capture
            setup: []                                         | a list of requests
            setup: GET /                                      | or a list of such maps
            headers: {A: $tokn}                               | workload.headers.A
            """)
    void aMistakeIsReportedWhenTheFileIsRead(String keys, String expected) {
        String error = WebService.mistakeIn(keys.replaceAll("^\\{(.*), (login.*)}$", "$1\n$2") + "\n" + ADD);
        assertTrue(error.contains(expected), error);
    }
}
