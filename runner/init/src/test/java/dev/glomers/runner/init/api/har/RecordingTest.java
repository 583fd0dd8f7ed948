package dev.glomers.runner.init.api.har;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.openapi.OpenApiReader;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class RecordingTest {
    private static final String SITE = "https://shop.recorded.test";

    @TempDir
    Path directory;

    private final ObjectNode har = Json.object();
    private final ArrayNode entries = har.putObject("log").putArray("entries");

    private Optional<Api> description = Optional.empty();
    private Recording.Service service = (method, path) -> new Recording.Answer(404, false);

    /** Bodies have single quotes for double ones. A header of the request begins with >, and one of the response with <. */
    private void record(String line, String sent, int status, String received, String... headers) {
        String[] words = line.split(" ", 2);
        ObjectNode entry = entries.addObject();
        ObjectNode request = entry.putObject("request")
                .put("method", words[0])
                .put("url", (words[1].startsWith("/") ? SITE : "") + words[1]);
        if (!sent.isEmpty()) {
            request.putObject("postData")
                    .put("mimeType", sent.startsWith("{") ? Body.JSON : Body.FORM)
                    .put("text", sent.replace('\'', '"'));
        }
        ObjectNode response = entry.putObject("response").put("status", status);
        response.putObject("content")
                .put("mimeType", received.matches("[{\\[].*") ? Body.JSON : "text/html")
                .put("text", received.replace('\'', '"'));
        for (String header : headers) {
            String[] parts = header.substring(1).split(": ", 2);
            (header.startsWith(">") ? request : response)
                    .withArrayProperty("headers")
                    .addObject()
                    .put("name", parts[0])
                    .put("value", parts[1]);
        }
    }

    private Api read() throws IOException {
        return read(Files.writeString(directory.resolve("session.har"), har.toString()));
    }

    private Api read(Path... files) {
        return Recording.read(List.of(files)).api(description, service);
    }

    /** Each operation, and below it the source or else the examples of each value. */
    private static String shown(Api api, boolean withAllExamples) {
        StringBuilder text = new StringBuilder();
        for (Operation operation : api.operations()) {
            text.append((operation + " " + operation.id()).strip()).append('\n');
            operation.parameters().forEach(each -> show(each.name(), each.schema(), withAllExamples, text));
            operation.body().ifPresent(body -> show("", body.schema(), withAllExamples, text));
        }
        return text.toString();
    }

    private static void assertShows(Api api, String part) {
        assertTrue(shown(api, false).contains(part), shown(api, false));
    }

    private static void show(String name, Schema schema, boolean withAllExamples, StringBuilder text) {
        if (schema.is("object")) {
            schema.properties().forEach((field, inner) -> show(field, inner, withAllExamples, text));
        } else if (schema.is("array")) {
            show(name, schema.items(), withAllExamples, text);
        } else {
            String value = schema.source()
                    .map(RecordingTest::describe)
                    .orElse(schema.examples().toString());
            text.append("  ")
                    .append(name)
                    .append(": ")
                    .append(value)
                    .append(withAllExamples ? schema.examples() : "")
                    .append('\n');
        }
    }

    private static String describe(Source source) {
        return source instanceof Source.Response response
                ? response.capture() + " of " + response.operation()
                        + response.after().map(write -> " after " + write).orElse("")
                        + (response.twin() > 0 ? " for another item" : "")
                : "$" + ((Source.Session) source).variable();
    }

    @Test
    void equalIdsOfDifferentThingsFlowFromTheirOwnCreations() throws IOException {
        record("POST /products", "{'name': 'Lamp'}", 201, "{'id': 1, 'name': 'Lamp'}");
        record(
                "POST /orders",
                "{'lines': [{'productId': 1, 'quantity': 1}]}",
                201,
                "{'data': {'id': 1, 'product_id': 1}}");
        record("POST /coupons", "{'code': 'SAVE'}", 201, "{'id': 1, 'code': 'SAVE'}");
        record("POST /orders/1/pay", "{'coupon': 'SAVE'}", 200, "{'id': 1}");
        record("GET /coupons/SAVE", "", 200, "{}");
        record("GET /products/1", "", 304, "{'id': 1}", "<etag: v7");
        record("DELETE /products/1", "", 204, "", ">If-Match: v7", ">User-Agent: Firefox");

        assertEquals("""
                POST /products
                  name: [Lamp]
                POST /orders
                  productId: $reply.id of POST /products
                  quantity: [1]
                POST /coupons
                  code: [SAVE]
                POST /orders/{id}/pay
                  id: $reply.data.id of POST /orders
                  coupon: $reply.code of POST /coupons
                GET /coupons/{code}
                  code: $reply.code of POST /coupons
                GET /products/{id}
                  id: $reply.id of POST /products
                DELETE /products/{id}
                  id: $reply.id of POST /products
                  If-Match: $headers.ETag of GET /products/{id}
                """, shown(read(), false));
    }

    @Test
    void formsTakeTheirTokensAndIdsFromPagesAndRedirects() throws IOException {
        record("GET /lists/new", "", 200, "<input value='first-1' name='_csrf'>");
        record("POST /lists", "_csrf=first-1&title=My+list", 302, "", "<Location: " + SITE + "/lists/my-list");
        record("POST /lists/my-list/tasks", "text=Milk", 303, "", "<Location: /lists/my-list");
        record("GET /lists/my-list", "", 200, "<form action='/tasks/8/done'><form action='/tasks/9/done'>");
        record("POST /tasks/9/done", "", 302, "");

        assertEquals("""
                GET /lists/new
                POST /lists
                  _csrf: $html._csrf of GET /lists/new
                  title: [My list]
                POST /lists/{slug}/tasks
                  slug: {regex=([^/?#]+)/?(?:[?#]|$), in=$headers.Location} of POST /lists
                  text: [Milk]
                GET /lists/{slug}
                  slug: {regex=([^/?#]+)/?(?:[?#]|$), in=$headers.Location} of POST /lists
                POST /tasks/{id}/done
                  id: {regex=(?s)^.*tasks/(\\d+)/done} of GET /lists/{slug} after POST /lists/{slug}/tasks
                """, shown(read(), false));
    }

    @Test
    void allRequestsAboutAnItemTakeItsIdFromTheSameLink() throws IOException {
        record("POST /sites/add", "name=Shop", 302, "");
        record(
                "GET /sites",
                "",
                200,
                "<a href='/sites/2/change'><a href='/sites/1/change'><input type='submit' name='go'>");
        record("POST /pages/add", "site=2&size=2&go=Save", 302, "");
        record("POST /sites/2/delete", "", 302, "");
        List<Operation> operations = read().operations();
        Schema page = operations.get(2).body().orElseThrow().schema();
        Optional<Source> link = Optional.of(new Source.Response(
                "GET /sites", Map.of("regex", "sites/(\\d+)/change"), Optional.of("POST /sites/add")));

        assertEquals(link, page.property("site").source());
        assertEquals(link, operations.get(3).parameters().get(0).schema().source());
        assertEquals(Optional.empty(), page.property("size").source());
        assertEquals(List.of("Save"), page.property("go").choices());
    }

    @Test
    void oneFormCanCreateAndEditAndALinkCanDelete() throws IOException {
        record("POST /notes", "text=a", 302, "");
        record("GET /", "", 200, "<a href='/notes/3'>");
        record("GET /notes/3", "", 200, "<input name='n_id' value='3'><input name='url' value='/n/Xy'>");
        record("POST /notes", "n_id=3&url=/n/Xy&text=b", 302, "");
        record("GET /notes/delete?id=3", "", 302, "");
        Api api = read();

        assertEquals("""
                POST /notes
                  text: [a]
                GET /
                GET /notes/{id}
                  id: {regex=notes/(\\d+)(?![\\w-])} of GET / after POST /notes
                POST /notes with-n-id
                  n_id: $html.n_id of GET /notes/{id}
                  url: $html.url of GET /notes/{id}
                  text: [b]
                GET /notes/delete
                  id: {regex=notes/(\\d+)(?![\\w-])} of GET / after POST /notes
                """, shown(api, false));
        assertTrue(api.operations().get(4).isWriting());
    }

    @Test
    void assetsThirdPartiesAndFailuresAreLeftOut() throws IOException {
        String api = "https://api.recorded.test";
        record("GET /", "", 200, "<html>");
        record("POST https://tracker.test/a", "{}", 200, "{}");
        record("POST https://tracker.test/b", "{}", 200, "{}");
        record("POST https://tracker.test/c", "{}", 200, "{}");
        record("GET " + api + "/logo.png", "", 200, "");
        record("OPTIONS " + api + "/notes", "", 204, "");
        record("POST " + api + "/notes", "{}", 201, "{}");
        record("POST " + api + "/missing", "{}", 404, "{}");

        assertEquals("POST /notes\n", shown(read(), false));
    }

    @ParameterizedTest
    @CsvSource({"Authorization: Token t0k3n-1, Token", "Sec-Fetch-Mode: cors, Bearer"})
    void aTokenIsCapturedEvenIfChromeHasLeftOutItsHeader(String header, String scheme) throws IOException {
        record(
                "POST /login",
                "{'email': 'ada@mail.test', 'password': 'hunter22'}",
                200,
                "{'user': {'id': 4, 'token': 't0k3n-1'}}");
        record("POST /users/4/notes", "{}", 201, "{}", ">" + header);
        Api api = read();

        assertEquals(
                "[{http=POST /login, send={email=EMAIL, password=PASSWORD}, capture={login-token=$reply.user.token, login-id=$reply.user.id}}]",
                api.login().requests().toString());
        assertEquals(
                Map.of("Authorization", scheme + " ${login-token}"), api.login().headers());
        assertShows(api, "POST /users/{id}/notes\n  id: $login-id\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Chrome", "Firefox", "Safari"})
    void eachBrowsersRecordingOfALoginFormGivesTheSameLogin(String browser) throws IOException {
        String form = "csrfmiddlewaretoken=before-1&username=ada&password=hunter22";
        String cookies = "<Set-Cookie: sid=session-1; expires=Fri, 01 Jan 2040"
                + (browser.equals("Safari") ? ", " : "\n") + "csrftoken=after-2; Path=/";
        boolean isChrome = browser.equals("Chrome");
        record("GET /login/", "", 200, isChrome ? "" : "<input name='csrfmiddlewaretoken' value='before-1'>");
        record("POST /login/", browser.equals("Safari") ? "" : form, 302, "", isChrome ? "<Server: x" : cookies);
        record("GET /notes", browser.equals("Safari") ? form : "", 200, "[]");
        record("POST /notes", "{}", 201, "{}", ">X-CSRFToken: after-2");
        Login login = read().login();

        assertEquals(
                Map.of("login-csrf", "$html.csrfmiddlewaretoken"),
                login.requests().get(0).get("capture"));
        assertEquals(
                Map.of("csrfmiddlewaretoken", "${login-csrf}", "username", "USER", "password", "PASSWORD"),
                login.requests().get(1).get("send"));
        assertEquals(
                Map.of("login-csrf-2", "$cookies.csrftoken" + (isChrome ? "" : ".from-url")),
                login.requests().get(1).get("capture"));
        assertEquals(Map.of("X-CSRFToken", "${login-csrf-2}"), login.headers());
    }

    @Test
    void anIdWithAGenericNameBelongsToTheNewItem() throws IOException {
        record("POST /comments", "{}", 201, "{\"data\": {\"user_id\": 1, \"objectId\": 1}}");
        record("PUT /comments/1", "{}", 200, "{}");

        String operations = shown(read(), false);
        assertTrue(operations.contains("data.objectId"), operations);
    }

    @Test
    void aRecordedSignUpGivesAnInventedUser() throws IOException {
        record("POST /join", "login=ada&password=hunter22&again=hunter22", 302, "");
        record("POST /session", "login=ada&password=hunter22", 302, "");
        record("POST /ada/notes", "{}", 201, "{}");
        Api api = read();

        assertTrue(api.login().withInventedUser().isComplete());
        assertEquals("POST /join", api.login().registration().get(0).get("http"));
        assertEquals(
                Map.of("login-user", Map.of("regex", ".+", "in", "USER")),
                api.login().requests().get(0).get("capture"));
        assertShows(api, "POST /{id}/notes\n  id: $login-user\n");
    }

    @Test
    void noRecordedCredentialOrHostIsInTheResult() throws IOException {
        record("POST /login", "log=leak-user&pwd=leak-typo", 401, "");
        record(
                "POST /login;jsessionid=leak-1?api_key=leak-2",
                "log=leak-user&pwd=leak+word&otp=987654",
                302,
                "",
                "<Set-Cookie: s=leak-3");
        record(
                "GET https://me:leak-4@shop.recorded.test/feed/leak-3?access_token=leak-5",
                "",
                200,
                "{'leak-3': {'id': 5}, 'apiKey': 'leak-6'}");
        record(
                "POST /hooks/5",
                "{'a': 'was leak-typo', 'b': 'x?p=leak%20word', 'c': ['leak-6'], 'leak-3': 1, 'smtp': {'pass': 'leak'}, 'by': 'leak-user',"
                        + " 'd': 'db://u:leak-7@h', 'e': 'leakA8f3K2m9Q7x1Z5', 'f': '<password>leak-8<', 'pin': 987654, 'url': '"
                        + SITE + "/kept'}",
                201,
                "{}",
                ">X-Shop-Key: leak-9",
                ">X-Context: leak-3",
                ">Referer: " + SITE,
                ">Authorization: Basic bGVhazpsZWFr");
        Api api = read();
        String everything = api + shown(api, true);

        assertTrue(everything.contains("https://example.com/kept"), everything);
        assertFalse(
                Pattern.compile("leak|bGVh|987654|recorded\\.test")
                        .matcher(everything)
                        .find(),
                everything);
    }

    @Test
    void operationsOfGraphQlAreToldApart() throws IOException {
        record("POST /graphql", "{'query': 'mutation { addNote { id } }'}", 200, "{'data': {'addNote': {'id': 3}}}");
        record(
                "POST /graphql",
                "{'query': 'query ($id: ID) { note(id: $id) { text } }', 'variables': {'id': 3}}",
                200,
                "{}");
        Api api = read();

        assertEquals(
                List.of(true, false),
                api.operations().stream().map(Operation::isWriting).toList());
        assertTrue(
                shown(api, false).contains("id: $reply.data.addNote.id of POST /graphql addNote"), shown(api, false));
    }

    @Test
    void aMultipartFormGivesItsFieldsButNotTheContentOfItsFiles() throws IOException {
        String part = "--b\r\nContent-Disposition: form-data; name=";
        record(
                "POST /photos",
                part + "'title'\r\n\r\nSea\r\n" + part + "'file'; filename='a'\r\n\r\nprivate\r\n--b--\r\n",
                201,
                "{}",
                ">Content-Type: multipart/form-data; boundary=b");

        assertEquals("POST /photos\n  title: [Sea]\n  file: []\n", shown(read(), false));
    }

    @Test
    void theIdAtTheTopOfAResponseIsPreferred() throws IOException {
        record("POST /boxes", "{}", 201, "{'items': [{'id': 1}], 'id': 1}");
        record("POST /boxes/1/items", "{}", 201, "{'id': 1, 'items': [{'id': 1}]}");
        record("PATCH /boxes/1/items/1", "{}", 200, "{}");

        assertShows(read(), "id: $reply.id of POST /boxes\n  id2: $reply.items.0.id of POST /boxes/{id}/items");
    }

    @Test
    void aBindingMustHoldForAllCallsWhateverTheNames() throws IOException {
        for (int id = 1; id <= 3; id++) {
            record("POST /zorks", "{}", 201, "{'qa': %d, 'qb': %d}".formatted(2 * id - 1, id));
            record("PUT /zorks/" + id, "{}", 200, "{}");
            record("POST /blips", "{'qc': %d, 'qd': 1}".formatted(id), 201, "{}");
        }

        assertShows(read(), "id: $reply.qb of POST /zorks\nPOST /blips\n  qc: $reply.qb of POST /zorks\n  qd: [1]");
    }

    @Test
    void aFixtureIsNotTakenForAnUnrelatedItemWithItsId() throws IOException {
        record("POST /orders", "{}", 201, "{'id': 1}");
        record("POST /join", "{}", 201, "{'id': 1}");
        record("POST /products", "{}", 201, "{'id': 2}");
        record("POST /orders/1/lines", "{'product_id': 1}", 201, "{}");
        record("DELETE /products/1", "", 204, "");

        assertShows(read(), "product_id: [1]\nDELETE /products/{id}\n  id: [1]");
    }

    @Test
    void twoItemsOfOneKindStayTwoAndEarlierWritesOnThemAreKnown() throws IOException {
        record("POST /accounts", "{}", 201, "{'id': 1}");
        record("POST /accounts/1/fill", "{}", 200, "{}");
        record("POST /accounts", "{}", 201, "{'id': 2}");
        record("POST /moves", "{'from': 1, 'to': 2}", 201, "{}");
        Api api = read();

        assertShows(api, "from: $reply.id of POST /accounts\n  to: $reply.id of POST /accounts for another item");
        assertEquals(
                List.of("POST /accounts/{id}/fill"),
                api.operations().get(2).recorded().orElseThrow().predecessors());
    }

    @Test
    void theLoginIsThatOfTheUserWhoDoesMostOnAnyPort() throws IOException {
        record("POST http://127.0.0.1:4001/join", "{'email': 'a@b.test', 'password': 'hunter22'}", 201, "{}");
        record(
                "POST http://127.0.0.1:4002/enter",
                "{'email': 'a@b.test', 'password': 'hunter22'}",
                200,
                "{'t': 'token-1'}");
        record("POST http://127.0.0.1:4003/notes", "{}", 201, "{}", ">Authorization: Bearer token-1");
        assertEquals("POST /join", read().login().registration().get(0).get("http"));

        record(
                "POST http://127.0.0.1:4004/enter",
                "{'email': 'boss@b.test', 'password': 'hunter22'}",
                200,
                "{'t': 'token-2'}");
        record("POST http://localhost:4005/notes", "{}", 201, "{}", ">Authorization: Bearer token-2");
        record("POST http://localhost:4006/rules", "{}", 201, "{}", ">Authorization: Bearer token-2");
        Login login = read().login();
        assertEquals(List.of(), login.registration());
        assertEquals(Map.of("Authorization", "Bearer ${login-token}"), login.headers());
    }

    @Test
    void aTokenThatTestsHaveMadeThemselvesComesFromTheLogin() throws IOException {
        record("POST /notes", "{}", 201, "{}", ">Authorization: JWT made-in-process");
        record("POST /login", "{'email': 'a@b.test', 'password': 'hunter22'}", 200, "{'token': 'token-1'}");

        assertEquals(
                Map.of("Authorization", "JWT ${login-token}"), read().login().headers());
    }

    @Test
    void refusalsWithTheStatusOfASuccessGiveNoValues() throws IOException {
        record("POST /notes", "text=anonymous", 302, "", "<Location: /login?next=/notes");
        record("POST /login", "user=ada&password=hunter22", 302, "", "<Location: /");
        record("POST /notes", "text=invalid", 200, "<p>Try again");
        record("POST /notes", "text=good", 302, "", "<Location: /notes/7");
        record("POST /graphql", "{'query': 'mutation { a }'}", 200, "{'errors': [{}]}");

        assertTrue(shown(read(), false).endsWith("POST /notes\n  text: [good]\n"));
    }

    @Test
    void aDescriptionGivesTheRoutesAndItsOtherOperations() throws IOException {
        description = OpenApiReader.parse("/openapi.yaml", """
            openapi: 3.0.0
            paths:
              /tags/{tag}:
                delete: {}
                put: {requestBody: {content: {application/json: {schema: {required: [stale]}}}}}
            """);
        record("PUT /v2/tags/red", "{'code': 'R-1'}", 200, "{}");
        record("POST /v2/hidden", "{}", 200, "{}");
        Api api = read();
        Schema body = api.operations().get(0).body().orElseThrow().schema();

        assertEquals(
                "[PUT /v2/tags/{tag}, POST /v2/hidden, DELETE /v2/tags/{tag}]",
                api.operations().toString());
        assertEquals(Set.of("code"), body.required());
        assertEquals(Set.of("stale"), body.alternatives().get(0).required());
    }

    @ParameterizedTest
    @CsvSource({
        "/api/notes, /notes, 404",
        "/notes, /api/notes, 404",
        "/backend/notes, /api/v1/notes, 200",
        "/api/notes, /api/notes, 401"
    })
    void thePrefixIsThatAtWhichTheServiceAnswers(String recorded, String actual, int otherwise) throws IOException {
        service = (method, path) ->
                new Recording.Answer(method.equals("POST") && path.equals(actual) ? 400 : otherwise, false);
        record("POST " + recorded, "{}", 201, "{}");

        assertEquals("POST " + actual + "\n", shown(read(), false));
    }

    @Test
    void literalsInAGraphQlDocumentAreFields() throws IOException {
        record(
                "POST /graphql",
                "{'query': 'fragment F on Note { id } mutation { n: addNote { ...F } }'}",
                200,
                "{'data': {'n': {'id': 3}}}");
        record("POST /graphql", "{'query': 'mutation { lockNote(id: 3, password: \\'hunter22\\') }'}", 200, "{}");

        assertShows(read(), "id: $reply.data.n.id of POST /graphql addNote\n  password: []");
    }

    @Test
    void aFormGivesTheBodyOrTheTokenThatTheRecordingLacks() throws IOException {
        String token = "<input type=hidden name=_csrf value='a&#43;bcdefg'>";
        record(
                "GET /new",
                "",
                200,
                "<form action=photos>" + token
                        + "<select name=size><option value=''><option value=s></select><input type=file name=file></form><form>"
                        + token);
        record("POST /photos", "", 303, "", ">Content-Type: multipart/form-data; boundary=b");
        record("POST /new", "text=a", 303, "");

        assertEquals("""
                GET /new
                POST /photos
                  _csrf: $html._csrf of GET /new
                  size: [s]
                  file: []
                POST /new
                  text: [a]
                  _csrf: $html._csrf of GET /new
                """, shown(read(), false));
    }

    @Test
    void linksThatScriptsFollowAreWritesOfTheUserWhoHasLoggedInLast() throws IOException {
        String cookie = ">Cookie: sid=unchanged-1";
        record("POST /register", "user=ada&password=hunter22", 302, "", cookie);
        record("POST /login", "user=ada&password=hunter22", 302, "", cookie);
        record("POST /login", "user=boss&password=hunter23", 302, "", cookie);
        record("GET /app/events", "", 200, "<a href='../zork.php?id=4'>", cookie);
        record("GET /zork.php?id=4", "", 200, "{}", cookie);
        record("GET /data/blip.php?id=4", "", 200, "{}", cookie);
        Api api = read();

        assertEquals(List.of(), api.login().registration());
        assertEquals(
                "[POST /register, POST /login, GET /zork.php]",
                api.operations().stream().filter(Operation::isWriting).toList().toString());
    }

    @Test
    void theLinkToAFixtureGivesWayToThatOfANewItem() throws IOException {
        record("GET /", "", 200, "<a href='/notes/1/like'>");
        record("POST /notes/1/like", "", 302, "");
        record("POST /notes", "text=a", 302, "");
        record("GET /mine", "", 200, "<a href='/notes/2/pin'>");
        record("POST /notes/2/pin", "", 302, "");

        assertShows(read(), "of GET /mine after POST /notes\nPOST /notes\n");
    }

    @Test
    void aPageWithoutItsBodyIsAssumedToHaveTheToken() throws IOException {
        record("GET /new", "", 200, "");
        record("POST /notes", "_csrf=first-1", 302, "");
        Api api = read();

        assertShows(api, "_csrf: $html._csrf of GET /new");
        assertTrue(api.notes().toString().contains("lacks the bodies of all responses"));
    }

    @Test
    void theLoginsFormIsNoOperationAndAnItemsPageIsNoStepOfTheLogin() throws IOException {
        record("GET /login", "", 200, "<p>");
        record("POST /login", "user=ada&password=hunter22", 302, "");
        record("GET /notes/7", "", 200, "<meta name=csrf content=first-1>");
        record("GET /notes", "", 200, "<meta name=csrf content=first-1>");
        record("POST /notes", "{}", 201, "{}", ">X-CSRF-Token: first-1");
        Api api = read();

        assertEquals("POST /login", api.operations().get(0).name());
        assertEquals("GET /notes", api.login().requests().get(1).get("http"));
    }

    @Test
    void theHeaderIsThatOfARequestInTheLoginsSession() throws IOException {
        record("POST /login", "user=ada&password=hunter22", 200, "{'t': 'token-1'}");
        record("POST /notes", "{}", 201, "{}", ">Authorization: Other stale-1");
        record("POST /notes", "{}", 201, "{}", ">Authorization: Bearer token-1");

        assertEquals(
                Map.of("Authorization", "Bearer ${login-token}"), read().login().headers());
    }

    private Path zip(String... namesAndTexts) throws IOException {
        Path file = Files.createDirectories(directory.resolve("test-results/a")).resolve("trace.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (int index = 0; index < namesAndTexts.length; index += 2) {
                zip.putNextEntry(new ZipEntry(namesAndTexts[index]));
                zip.write(namesAndTexts[index + 1].getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private ObjectNode recordWithoutText() {
        record("POST /notes", "{}", 201, "{}");
        return entries.get(0).withObject("/request/postData").put("text", "");
    }

    @Test
    void playwrightsFilesZipsAndTracesHaveTheirBodies() throws IOException {
        String body = "{\"mood\": \"très bien\"}";
        ObjectNode data = recordWithoutText().put("_file", "q.json");
        assertShows(read(zip("har.har", har.toString(), "q.json", body)), "très bien");

        Files.writeString(directory.resolve("q.json"), body);
        assertShows(read(), "très bien");

        data.put("_sha1", "q.json").remove("_file");
        zip(
                "0-trace.network",
                ("{\"snapshot\": " + entries.get(0) + "}\n").repeat(2),
                "1-trace.network",
                "",
                "resources/q.json",
                body);
        assertShows(read(directory.resolve("test-results")), "très bien");
    }

    @ParameterizedTest
    @CsvSource({
        "../private.json, recording's directory",
        "link.json, recording's directory",
        "gone.json, cannot be read"
    })
    void aBodyMustBeAFileBesideTheRecording(String name, String expected) throws IOException {
        Path inner = Files.createDirectory(directory.resolve("inner"));
        Files.createSymbolicLink(
                inner.resolve("link.json"), Files.writeString(directory.resolve("private.json"), "{}"));
        recordWithoutText().put("_file", name);

        assertRefused(Files.writeString(inner.resolve("a.har"), har.toString()), expected);
    }

    @Test
    void anUnusableRecordingIsRefusedWithItsCause() throws IOException {
        assertRefused(zip("notes.txt", ""), "no recording in it");
        assertRefused(zip("a/../../b.har", ""), "names that stay inside");
        assertRefused(
                Files.writeString(directory.resolve("cut.zip"), "PK" + "x".repeat(99)), "a complete HAR file or zip");
        record("POST /notes", "{}", 503, "");
        assertRefused(zip("har.har", har.toString()), "each write got status 503");
    }

    private void assertRefused(Path file, String expected) {
        String message = assertThrows(UserError.class, () -> read(file)).text();
        assertTrue(message.contains(expected) && !message.contains("hunter22"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"log": {"entries": [{"a": hunter22}]}}       | session.har:1:
            {"log": {"entries": [                         | the file's end
            {"openapi": "3.0.0"}                          | log.entries
            {"log": {"entries": [7, {"request": null}]}}  | no successful write
            """)
    void aWrongFileIsRefusedWithoutQuotingIt(String text, String expected) throws IOException {
        assertRefused(Files.writeString(directory.resolve("session.har"), text), expected);
    }
}
