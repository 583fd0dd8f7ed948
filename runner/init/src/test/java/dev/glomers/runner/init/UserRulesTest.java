package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import dev.glomers.runner.init.api.Values;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** How init gets users, who sends what, and which requests it leaves out to keep its access. */
class UserRulesTest {
    private static final String REGISTER = "POST /register {email: string, password: string}";
    private static final String LOGIN = "POST /login {email: string, password: string}";
    private static final String LIKE = "POST /notes/{id}/like";

    @ParameterizedTest
    @MethodSource({"sessions", "senders", "lockOuts"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> sessions() {
        return Stream.of(
                withUsers(new Rule("Each round signs up and logs in", NOTES, REGISTER, LOGIN))
                        .writes(
                                "email: $user-email",
                                "Bearer $session.token",
                                "sign-up: after: session",
                                "can-log-in:",
                                "it is the login: - POST /login"),
                withUsers(new Rule("Neither needs a described body", NOTES, "POST /register; POST /login"))
                        .writes("Bearer $session.token"),
                withUsers(new Rule(
                                        "The username of a login may be the address",
                                        NOTES,
                                        REGISTER,
                                        "POST /login {username: string, password: string}")
                                .before("POST /login", call -> call.body.put("email", call.text("username"))))
                        .writes("username: $user-email"),
                withUsers(new Rule(
                                "Optional credentials are sent",
                                NOTES,
                                "POST /register {~email: string, ~password: string}",
                                LOGIN))
                        .writes("Bearer $session.token"),
                withUsers(new Rule("The registration may start the session", NOTES, REGISTER)
                                .on(
                                        "POST /register",
                                        call -> tokenOf(call.proceed().body())))
                        .writes("Bearer $user.token")
                        .omits("can-log-in"),
                withUsers(new Rule("A refused login is reported", NOTES, REGISTER, LOGIN)
                                .refuses("POST /login", 403, "Unconfirmed", call -> true))
                        .writes("POST /login got status 403: Unconfirmed"),
                withUsers(new Rule("A refused registration is reported", NOTES, REGISTER, LOGIN)
                                .refuses("POST /register", 403, "Closed", call -> true))
                        .writes("POST /register got status 403: Closed"),
                new Rule(
                                "Both are recognized by their fields, and a token by its length",
                                NOTES,
                                "POST /zorks {a: string, b: string, c: string}; POST /blip {a: string, b: string}")
                        .on("POST /blip", call -> Reply.of(200, Map.of("d", "x".repeat(20))))
                        .refuses(
                                ".*/notes.*",
                                401,
                                "No",
                                call -> !call.text("Authorization").startsWith("Bearer x"))
                        .writes("Bearer $session.d"),
                header("Authorization", "Token "),
                header("Authorization", ""),
                header("X-Auth-Token", ""),
                withUsers(new Rule("The login that has worked is advised for other users", NOTES, REGISTER, LOGIN))
                        .writes("send: {email: EMAIL, password: PASSWORD}, result: $reply", "Bearer $login.token"),
                withUsers(new Rule("A token may come in a header", NOTES, REGISTER, LOGIN)
                                .on("POST /login", call -> inHeader(call, "X-Token")))
                        .writes("Bearer $session-token", "$headers.X-Token"),
                withUsers(new Rule("Each further user has a cookie jar", NOTES, REGISTER, LOGIN, LIKE)
                                .on("POST /login", call -> inHeader(call, "Set-Cookie"))
                                .before(".*", call -> call.addHeader("Authorization", "Bearer " + call.text("Cookie"))))
                        .writes("after: session, http: POST /notes", "cookie-jar: other-user"),
                new Rule("Basic authentication needs no login", NOTES, REGISTER)
                        .on("POST /register", call -> call.at("POST", "/users"))
                        .refuses(
                                ".*",
                                401,
                                "No",
                                call -> !call.text("Authorization").startsWith("Basic "))
                        .writes("Basic $user-credentials.to-base64"),
                header("Authorization", "JWT ").refuses(".*", 400, "mood is required", call -> !call.body.has("mood")),
                new Rule(
                                "A service that denies nothing gets no users",
                                NOTES,
                                "POST /users {email: string, password: string}")
                        .omits("sign-up"),
                withUsers(new Rule(
                                        "A login of OAuth has its grant type",
                                        NOTES,
                                        REGISTER,
                                        "POST /login {email: string, password: string, grant_type: string}")
                                .refuses(
                                        "POST /login",
                                        400,
                                        "No",
                                        call -> !call.text("grant_type").equals("password")))
                        .writes("Bearer $session.token"));
    }

    static Stream<Rule> senders() {
        return Stream.of(
                withUsers(new Rule(
                                "A denied write gets another role",
                                NOTES,
                                LOGIN,
                                "POST /register {email: string, password: string, role: {enum: [guest, host]}}"))
                        .refuses(
                                "POST /notes",
                                403,
                                "No",
                                call -> !Values.text(user(call).path("role")).equals("host"))
                        .writes("$host-session.token"),
                withUsers(new Rule("The administrator sends only what users must not", NOTES, REGISTER, LOGIN, LIKE)
                                .withLogin())
                        .refuses("POST /notes", 403, "No", call -> !isAdmin(call))
                        .writes(
                                "note: {http: POST /notes, send:",
                                "/like, headers: {Authorization: Bearer $session.token}",
                                "Authorization: null"),
                withUsers(new Rule("A denial may have another status", NOTES, REGISTER, LOGIN).withLogin())
                        .refuses("POST /notes|GET /notes/.*", 404, "No", call -> !isAdmin(call))
                        .writes("note: {http: POST /notes, send:"),
                withUsers(new Rule("The administrator reads what users must not", NOTES, REGISTER, LOGIN).withLogin())
                        .refuses("GET /notes", 403, "No", call -> !isAdmin(call))
                        .writes("http: GET /notes}"),
                withUsers(new Rule(
                                "Two users race for a counter, and not for a text",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                LIKE,
                                "POST /notes/{id}/sign {text: string}"))
                        .writes("like-note-by-other-user:")
                        .omits("sign-note-by-other-user"),
                withUsers(new Rule(
                                "Two users race for the last seat",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                "POST /notes/{id}/seats; GET /notes/{id}/seats"))
                        .before("POST .*/seats", call -> call.body.put("by", call.text("Authorization")))
                        .refuses("POST .*/seats", 409, "No", call -> call.countEqual("by") > 0 || call.countEqual() > 1)
                        .writes("seat-by-other-user:", "seat-last:", "seat-last-2:"),
                withUsers(new Rule(
                                "A path names another user first",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                "GET /users/{id}; POST /users/{id}/follow"))
                        .writes("POST /users/$other-user.id/follow"),
                withUsers(new Rule(
                                "It then names the user itself",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                "GET /users/{id}; PATCH /users/{id} {bio: string}"))
                        .refuses("PATCH .*", 403, "No", call -> !call.item().equals(user(call)))
                        .writes("PATCH /users/$user.id"),
                withUsers(new Rule(
                                "A flag may be a role",
                                NOTES,
                                LOGIN,
                                "POST /register {email: string, password: string, ~host: boolean}"))
                        .refuses("POST /notes", 403, "No", call -> !user(call).has("host"))
                        .writes("$host-session.token"),
                withUsers(new Rule(
                                "Each user checks out an own cart, and a street is no id",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                "POST /lines {note_id: integer}; POST /orders {street: string}; GET /orders"))
                        .before("POST /lines", call -> user(call).put("cart", true))
                        .refuses("POST /orders", 400, "No", call -> user(call).remove("cart") == null)
                        .writes("order-by-other-user:", "street: street$unique"),
                withUsers(new Rule(
                                        "An equal refusal of the administrator starts no second search",
                                        NOTES,
                                        REGISTER,
                                        LOGIN)
                                .withLogin())
                        .refuses(
                                "POST /notes",
                                400,
                                "No",
                                call -> !isAdmin(call) || !call.text("title").contains("@"))
                        .writes("refused each guess"));
    }

    static Stream<Rule> lockOuts() {
        return Stream.of(
                withUsers(new Rule("A logout is left out", NOTES, REGISTER, LOGIN, "POST /leave"))
                        .on("POST /leave", call -> Reply.of(200, user(call).removeAll()))
                        .writes("POST /leave # ends the session"),
                new Rule("A shutdown is left out", NOTES, "PUT /halt {text: string}")
                        .refuses(".*", 503, "No", call -> !call.item("/halt").isEmpty())
                        .writes("PUT /halt # locks the clients out", "tests 1 of 2"),
                new Rule("A used-up quota is no lock-out", NOTES, "PUT /quota {text: string}; GET /quota")
                        .refuses(
                                "POST /notes",
                                409,
                                "No",
                                call -> !call.item("/quota").isEmpty())
                        .writes("http: PUT /quota"),
                new Rule("A change of the shared password is left out", NOTES, "PUT /password {text: string}")
                        .withLogin()
                        .writes("PUT /password # changes the credentials"),
                new Rule(
                                "A harmful variant leaves its operation in",
                                NOTES,
                                "PUT /site {~title: string, ~closed: boolean}; GET /site")
                        .refuses(".*", 503, "No", call -> call.item("/site").has("closed"))
                        .writes("tests 2 of 2")
                        .omits("closed"),
                new Rule("The shared user is not renamed", "PUT /me {~bio: string, ~email: string}; GET /me")
                        .withLogin()
                        .writes("tests 1 of 1")
                        .neverSends("email"),
                new Rule("The shared user's login is not tried", NOTES, LOGIN)
                        .withLogin()
                        .writes("it is the login")
                        .neverSends("/login"),
                withUsers(new Rule(
                                "A change of the round's password is left out",
                                NOTES,
                                REGISTER,
                                LOGIN,
                                "PUT /me {password: string}"))
                        .refuses(
                                "PUT /me",
                                400,
                                "Same password",
                                call -> call.body
                                        .path("password")
                                        .equals(user(call).get("password")))
                        .on("PUT /me", call -> Reply.of(200, user(call).setAll(call.body)))
                        .writes("PUT /me # changes the credentials"),
                new Rule("A renewed login shows a logout", NOTES, "POST /leave")
                        .before("POST /leave", call -> call.item("/notes/1").put("left", true))
                        .on("POST /leave", call -> Reply.of(200, ""))
                        .on(
                                ".*",
                                call -> call.item("/notes/1").remove("left") == null
                                        ? call.proceed()
                                        : call.proceed().with(FakeService.RENEWED_LOGIN, ""))
                        .writes("the client had to log in again"),
                new Rule("A read can lock the clients out", NOTES, "GET /halt")
                        .refuses(".*", 503, "No", call -> !call.item("/halt").isEmpty())
                        .before("GET /halt", call -> call.body.put("down", true))
                        .on("GET /halt", call -> call.at("PUT", "/halt"))
                        .writes("tests 1 of 1"));
    }

    /** Anybody can register and log in, and all other requests need a token. */
    private static Rule withUsers(Rule rule) {
        return rule.on("POST /register", call -> call.at("POST", "/users"))
                .on("POST /login", UserRulesTest::logIn)
                .refuses(".*", 401, "No", call -> user(call).isEmpty() && !isAdmin(call));
    }

    private static Reply logIn(Call call) {
        return call.list("/users").stream()
                .filter(user -> Stream.of("email", "password")
                        .allMatch(name -> user.path(name).equals(call.body.get(name))))
                .findFirst()
                .map(UserRulesTest::tokenOf)
                .orElse(Reply.of(401, "No"));
    }

    private static Reply tokenOf(JsonNode user) {
        return Reply.of(200, Map.of("token", "t" + user.get("id")));
    }

    private static Reply inHeader(Call login, String name) {
        return Reply.of(200, "").with(name, Values.text(logIn(login).body().path("token")));
    }

    private static ObjectNode user(Call call) {
        return call.item(call.text("Authorization").replace("Bearer t", "/users/"));
    }

    private static boolean isAdmin(Call call) {
        return call.text("Authorization").equals("Bearer admin");
    }

    private static Rule header(String name, String scheme) {
        String header = name + ": " + scheme + "$session.token";
        return new Rule(header, NOTES, REGISTER, LOGIN)
                .on("POST /register", call -> call.at("POST", "/users"))
                .on("POST /login", UserRulesTest::logIn)
                .refuses(".*", 401, "No", call -> !call.text(name).startsWith(scheme + "t"))
                .writes(header);
    }
}
