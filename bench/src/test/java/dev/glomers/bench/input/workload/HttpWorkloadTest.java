package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.HttpAnswer;
import dev.glomers.bench.client.http.HttpClient;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.client.http.HttpServer.Answer;
import dev.glomers.bench.client.http.KeepAlive;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.sim.Addresses;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients send over HTTP, and what the answers of a server mean. */
class HttpWorkloadTest {
    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(1, loop);
    private final Clients clients = TestClients.on(loop, network);
    /** Stands in for a node that calls a mock. */
    private final HttpClient node = new HttpClient(clients.open());

    private final List<HttpMessage> requests = new ArrayList<>();
    private Supplier<List<String>> warnings = List::of;

    @TempDir
    private Path folder = Path.of("");

    private WorkloadClient client(String requests) throws Exception {
        Path file = folder.resolve("shop.yaml");
        Files.writeString(file, "workload:\n  check: unique-ids\n" + requests.indent(2));
        Workload workload = WorkloadLoader.find(file.toString(), folder)
                .create(WorkloadOptions.defaults(List.of("n0"), new Seed(0)));
        workload.mocks()
                .forEach((name, server) ->
                        server.start(loop, network.connections(), "198.18.127.1", new Addresses(List.of("n0"), false)));
        warnings = workload.client().get()::warnings;
        return workload.client().get();
    }

    /** Lets the node n0 answer everything like this. */
    private void answer(String status, String type, String body) {
        HttpServer.start(loop, network.connections(), "n0", "198.18.0.1", true, request -> {
            requests.add(request);
            Map<String, String> headers =
                    Map.of("content-type", type, "set-cookie", "session=s1; Path=/", "location", "/7");
            return new Answer(0, Optional.of(new HttpMessage(status, headers, body)));
        });
    }

    /** How an op ends: {@code ok 7}. */
    private Completion completion(WorkloadClient client, Client machine, String f, boolean isReadOnly)
            throws Exception {
        List<Completion> ends = new ArrayList<>();
        Op op = new Op(0, 0, OpType.INVOKE, 0, f, 7L, Map.of());
        client.invoke(
                op,
                new Exchange(
                        machine, "n0", 7L, isReadOnly ? OnError.FAIL : OnError.TRUST_CODE, 1_000_000_000, ends::add));
        loop.runUntil(() -> !ends.isEmpty());
        return ends.get(0);
    }

    private String end(WorkloadClient client, Client machine, String f, boolean isReadOnly) throws Exception {
        Completion end = completion(client, machine, f, isReadOnly);
        return end.type().name().toLowerCase(Locale.ROOT)
                + (end.type() == OpType.OK ? " " + Edn.write(end.value()) : "");
    }

    /** The table of docs/workload-file.md. */
    @ParameterizedTest
    @CsvSource({
        "200 OK, ok 7, ok 1",
        "204 No Content, ok 7, fail",
        "302 Found, info, fail",
        "400 Bad Request, info, fail",
        "404 Not Found, info, ok nil",
        "409 Conflict, fail, fail",
        "500 Internal Server Error, info, fail",
        "503 Service Unavailable, info, fail"
    })
    void aStatusDecidesWhetherAnOpTookPlace(String status, String write, String read) throws Exception {
        answer(status, "application/json", status.startsWith("204") ? "" : "{\"value\": 1, \"more\": 2}");
        WorkloadClient client = client("""
                requests:
                  write: {value: 7, http: PUT /items, send: {value: $value}, refused: 409}
                  read: {http: GET /items, read-only: true, reply: {value: int}, absent: 404}
                """);
        Client machine = clients.open();
        assertEquals(
                write + " / " + read,
                end(client, machine, "write", false) + " / " + end(client, machine, "read", true));
    }

    @ParameterizedTest
    @CsvSource({"409 Conflict, :precondition-failed", "503 Service Unavailable, :temporarily-unavailable"})
    void theStatusTellsWhyARequestWasRefused(String status, String error) throws Exception {
        answer(status, "text/plain", "no");
        WorkloadClient client = client("requests:\n  write: {http: PUT /items, refused: [409, 503]}\n");
        Completion end = completion(client, clients.open(), "write", false);
        assertEquals(error, Edn.write(Edn.at(end.extra().get(Keyword.of("error")), 0)));
    }

    @Test
    void aPageForPeopleIsNoAnswer() throws Exception {
        answer("200 OK", "text/html", "<html>");
        WorkloadClient client = client("""
                requests:
                  write: {http: PUT /items}
                  page: {http: GET /, reply: text}
                """);
        Client machine = clients.open();
        assertEquals("info", end(client, machine, "write", false));
        assertEquals("ok \"<html>\"", end(client, machine, "page", false));
    }

    @Test
    void aClientLogsInOnceAndKeepsItsTokenAndItsCookies() throws Exception {
        answer("200 OK", "application/json", "{\"token\": \"t1\"}");
        WorkloadClient client = client("""
                login: {http: POST /login, send: {user: $client}, reply: {token: text}}
                requests:
                  buy: {value: 7, http: POST /ä/$value?x=1, headers: {Authorization: Bearer $login}, result: $headers.content-type}
                """);
        Client machine = clients.open();
        assertEquals("ok \"application/json\"", end(client, machine, "buy", false));
        assertEquals("ok \"application/json\"", end(client, machine, "buy", false));
        assertEquals(
                List.of("POST /login", "POST /%C3%A4/7?x=1", "POST /%C3%A4/7?x=1"),
                requests.stream().map(HttpMessage::start).toList());
        assertEquals("{\"user\":0}", requests.get(0).body());
        assertEquals("Bearer t1", requests.get(1).header("authorization"));
        assertEquals("session=s1", requests.get(1).header("cookie"));
    }

    @Test
    void withoutALoginNothingIsSent() throws Exception {
        answer("500 Internal Server Error", "text/plain", "no");
        WorkloadClient client = client("""
                login: {http: POST /login}
                requests:
                  buy: {http: POST /orders}
                """);
        assertEquals("fail", end(client, clients.open(), "buy", false));
        assertEquals(1, requests.size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 OK | text/html | <html> | write got an HTML page | write the path of the API, or ok: 200 if the page acknowledges"
                        + " the request",
                "400 Bad Request | text/plain | This is an HTTPS port | port 8080 needs TLS | let the server speak plain HTTP for the test",
                "409 Conflict | text/plain | sold | write got 409 Conflict | correct the request, or if the server guarantees that it has"
                        + " no effect then, write refused: 409 below write",
                "408 Request Timeout | text/plain | | write got 408 Request Timeout | ''",
                "307 Temporary Redirect | text/plain | | write got 307 Temporary Redirect, a redirect | write the path that it leads to,"
                        + " since clients do not follow it",
                "200 OK | text/plain | {} | write got a response with no field id | correct reply: below write, or if the server"
                        + " guarantees that such a request has no effect, write refused: {body: ...}"
            })
    void ifNothingSucceedsTheMostFrequentAnswerIsTheCause(
            String status, String type, @Nullable String body, String cause, String fix) throws Exception {
        answer(status, type, body == null ? "" : body);
        WorkloadClient client = client("requests:\n  write: {http: PUT /items, reply: {id: any}}\n");
        assertEquals(Optional.empty(), client.hopeless(true));
        end(client, clients.open(), "write", false);
        assertEquals(Optional.empty(), client.hopeless(false));
        Sentences obstacle = client.hopeless(true).orElseThrow();
        assertEquals(cause + "\n" + fix, obstacle.cause() + "\n" + obstacle.fix());
    }

    private String end(WorkloadClient client, String f) throws Exception {
        return end(client, clients.open(), f, f.equals("read"));
    }

    /** The keys of a write, the body of a response with status 200, and how the op ends. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            weight: 1                                     | ``                                  | ok 7
            weight: 1                                     | OK                                  | ok 7
            ok: 200                                       | <p>Saved</p>                        | ok 7
            ok: {body: true}                              | true                                | ok 7
            ok: {body: true}                              | false                               | info
            ok: 200, refused: {body: false}               | false                               | fail
            refused: {body: {done: false}}                | {"done": false, "why": 1}           | fail
            refused: {body: {done: false}}                | {"done": true}                      | ok 7
            refused: {status: 409, body: {done: false}}   | {"done": false}                     | ok 7
            refused: [409, {contains: "Error:"}]          | Error: locked                       | fail
            absent: {body: ""}, reply: int                | ``                                  | ok nil
            absent: {body: {v: null}}, result: $reply.v.w | {}                                  | ok nil
            absent: 200, result: $headers.etag            | {}                                  | ok nil
            reply: {done: true}                           | {"done": true}                      | ok 7
            reply: {done: true}                           | {"done": false}                     | info
            reply: {state: saved, n: 1.0, v: number}      | {"state": "saved", "n": 1, "v": 0.5} | ok 0.5
            reply: =int                                   | int                                 | ok 7
            reply: {v: boolean}                           | {"v": false}                        | ok false
            reply: {v: boolean}                           | {"v": 0}                            | info
            reply: {v: "int?"}                            | {"v": null}                         | ok nil
            reply: [{id: int}]                            | [{"id": 1, "state": "new"}]         | ok [1]
            reply: [{id: int}]                            | [{"id": "1"}]                       | info
            reply: {all: [{id: int, ok: boolean}]}        | {"all": [{"id": 1, "ok": true, "x": 0}]} | ok [{"id" 1, "ok" true}]
            reply: {all: {account: int}}                  | {"all": {"a": 1, "b": 2}}           | ok {"a" 1, "b" 2}
            reply: {all: {a: int}}                        | {"all": {"a": 1, "b": 2}}           | ok {"a" 1, "b" 2}
            reply: {all: {account: int}}                  | {"all": {"a": "1"}}                 | info
            reply: {item: {id: int, name: text}}          | {"item": {"id": 1}}                 | info
            result: $reply.*.id                           | [{"id": 1}, {"id": 2}]              | ok [1 2]
            result: $reply.*.id                           | [{"id": 1}, {}]                     | info
            result: $reply.v.w                            | {"v": null}                         | ok nil
            result: $reply.v                              | {}                                  | info
            result: $reply.v                              | ``                                  | info
            result: $reply.kvs.0.value                    | {}                                  | ok nil
            result: $headers.LOCATION                     | {}                                  | ok "/7"
            result: $headers.etag                         | {}                                  | info
            result: $headers.etag.or-null                 | {}                                  | ok nil
            result: $headers.Location.or-null             | {}                                  | ok "/7"
            result: $reply.v.w.or-null                    | {}                                  | ok nil
            """)
    void theBodyDecidesTheOutcomeAndTheValue(String keys, String body, String outcome) throws Exception {
        answer("200 OK", "text/html", body);
        assertEquals(outcome, end(client("requests:\n  write: {http: PUT /, " + keys + "}"), "write"));
    }

    @Test
    void aVariableThatSometimesResolvesIsAWarningAndOneThatNeverDoesIsAnError() throws Exception {
        WorkloadClient client =
                client("keep-alive: false\nrequests:\n  read: {http: GET /, read-only: true, result: $reply.value}");
        answer("200 OK", "application/json", "{\"val\": 1}");
        assertEquals("fail", end(client, "read"));
        assertEquals(
                "The test has no verdict, because $reply.value in the result of read never resolved",
                client.error().orElseThrow().cause());
        answer("200 OK", "application/json", "{\"value\": 1}");
        assertEquals("ok 1", end(client, "read"));
        assertEquals(Optional.empty(), client.error());
        assertEquals(List.of("""
                $reply.value in the result of read did not resolve once, so the op failed.
                Hint: correct the variable, or if such a response means that there is no value, match it with absent.
                First occurrence: there is no field value in {"val":1}"""), client.warnings());
    }

    @Test
    void aListThatIsStillLeftOutAfterAWriteIsAnError() throws Exception {
        answer("200 OK", "application/json", "{\"kvs\": [1]}");
        WorkloadClient client = client("""
                requests:
                  read: {http: GET /, read-only: true, result: $reply.kv.0}
                  write: {http: PUT /}
                """);
        end(client, "read");
        assertEquals(Optional.empty(), client.error());
        end(client, "write");
        end(client, "read");
        assertTrue(client.error().orElseThrow().cause().contains("$reply.kv.0"));
    }

    @Test
    void aPathWaitsForTheResultThatItNeedsAndEscapesIt() throws Exception {
        answer("200 OK", "application/json", "{\"id\": \"a/b?\"}");
        WorkloadClient client = client("""
                requests:
                  create: {http: "POST /files?last=$delete", reply: {id: text}}
                  delete: {value: 7, http: "DELETE /files/${create}.json/$client-$value.txt#%"}
                """);
        assertEquals("fail", end(client, "delete"));
        end(client, "create");
        end(client, "delete");
        assertEquals(
                List.of("POST /files?last=null", "DELETE /files/a%2Fb%3F.json/0-7.txt%23%25"),
                requests.stream().map(HttpMessage::start).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', ok 7",
        "timeout: 1.5 s, '', info",
        "timeout: 1 s, timeout: 3 s, ok 7",
        "'', timeout: 900 ms, info"
    })
    void aRequestHasItsOwnTimeoutOrThatOfTheWorkload(String ofWorkload, String ofRequest, String outcome)
            throws Exception {
        Answer slow = new Answer(2_000_000_000, Optional.of(new HttpMessage("200 OK", Map.of(), "")));
        HttpServer.start(loop, network.connections(), "n0", "198.18.0.1", true, request -> slow);
        assertEquals(
                outcome, end(client(ofWorkload + "\nrequests:\n  write: {http: PUT /, " + ofRequest + "}"), "write"));
    }

    @ParameterizedTest
    @CsvSource({"204, true", "404, true", "410, true", "400, false", "409, false", "429, false"})
    void absentIsOnlySuggestedForAStatusThatMeansIt(String status, boolean isSuggested) throws Exception {
        answer(status + " X", "text/plain", "");
        WorkloadClient client = client("requests:\n  read: {http: GET /, read-only: true, reply: int}");
        end(client, "read");
        assertEquals(isSuggested, remarks().contains("absent: " + status), this::remarks);
    }

    private String remarks() {
        return String.join("\n", warnings.get());
    }

    @Test
    void controlCharactersOfAServerAreEscapedInMessages() throws Exception {
        answer("400 Bad\u001b[2J Request", "text/plain", "\u0007bell");
        WorkloadClient client = client("requests:\n  write: {http: PUT /}");
        end(client, "write");
        assertTrue(remarks().endsWith("400 Bad\\u001b[2J Request: \\u0007bell"), this::remarks);
        assertTrue(remarks().startsWith("write got 400 Bad\\u001b[2J Request."), this::remarks);
    }

    @Test
    void deeplyNestedJsonIsNoValue() throws Exception {
        answer("200 OK", "application/json", "[".repeat(100_000) + "]".repeat(100_000));
        WorkloadClient client = client("requests:\n  read: {http: GET /, read-only: true, reply: any}");
        assertEquals("fail", end(client, "read"));
        assertTrue(remarks().contains("nested more than 200 levels deep"), this::remarks);
    }

    private WorkloadClient withMock(String charge) throws Exception {
        return client("mocks: {payments: {charge: " + charge + "}}\nrequests: {buy: {http: POST /orders}}");
    }

    private HttpMessage askMock(String start, Map<String, String> headers, String body) throws InterruptedException {
        List<HttpAnswer> answers = new ArrayList<>();
        HttpClient.Options options = new HttpClient.Options(80, 1_000_000_000, new KeepAlive(true), false);
        node.send("payments", new HttpMessage(start, headers, body), options, answers::add);
        loop.runUntil(() -> !answers.isEmpty());
        return ((HttpAnswer.Reply) answers.get(0)).message();
    }

    @Test
    void aMockRemembersWhatItDidAndRepeatsItsAnswer() throws Exception {
        WorkloadClient client = withMock(
                "{http: POST /shops/$shop, value: [$shop, $body.order], same-for: $headers.Name, reply: {id: $unique}}");
        List<String> answers = new ArrayList<>();
        for (String name : List.of("a", "b", "a")) {
            answers.add(askMock("POST /shops/s%201?x=1", Map.of("name", name), "{\"order\": 7}")
                    .body());
        }
        assertEquals(List.of("{\"id\":0}", "{\"id\":1}", "{\"id\":0}"), answers);
        assertEquals("ok [[\"s 1\" 7] [\"s 1\" 7]]", end(client, "charge"));
    }

    @ParameterizedTest
    @CsvSource({
        "POST /charges/$id, $id",
        "POST /charges/7, $query.order",
        "POST /charges/7?order=$id, $id",
        "POST /charges/7, $body.id"
    })
    void anIdThatReachesAMockAsAStringMatchesTheNumberThatWasSent(String route, String value) throws Exception {
        answer("200 OK", "text/plain", "");
        WorkloadClient client = withMock("{http: \"" + route + "\", value: " + value + "}");
        end(client, "buy");
        askMock("POST /charges/7?a=1&order=7", Map.of("content-type", "application/x-www-form-urlencoded"), "b=%&id=7");
        assertEquals("ok [7]", end(client, "charge"));
    }

    @Test
    void aMockRejectsARequestWithoutItsValueAndWarns() throws Exception {
        WorkloadClient client = withMock("{http: POST /charges, value: $body.order}");
        assertEquals(400, askMock("POST /charges", Map.of(), "{\"id\": 7}").status());
        assertEquals(200, askMock("POST /charges", Map.of(), "{\"order\": 8}").status());
        assertEquals("ok [8]", end(client, "charge"));
        assertTrue(client.warnings()
                .get(0)
                .startsWith("$body.order in the value of the mock charge did not resolve once"));
    }

    @Test
    void aMockRejectsARequestAboveTheLimit() throws Exception {
        withMock("{http: POST /charges}");
        assertEquals(
                413,
                askMock("POST /charges", Map.of(), "x".repeat((HttpMessage.MAX_BODY_MIB << 20) + 1))
                        .status());
        assertTrue(remarks().contains("POST /charges with a body of more than 16 MiB"), this::remarks);
    }
}
