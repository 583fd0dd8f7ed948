package dev.glomers.bench.client.database;

import static dev.glomers.bench.client.database.TestClient.outcome;
import static dev.glomers.bench.client.database.TestClient.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.wire.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisClientTest {
    private static final Request GET = Requests.redis("GET k");
    private static final Request TRANSACTION = Requests.redis("INCR a", "INCR b");
    private static final String QUEUED = "+QUEUED\r\n";

    private static ScriptedServer server(String... replies) {
        return new ScriptedServer("", List.of(replies));
    }

    private static ScriptedServer afterQueueing(String reply) {
        return server("+OK\r\n", QUEUED, QUEUED, reply);
    }

    private static String string(String bytes) {
        return "$" + bytes.length() + "\r\n" + bytes + "\r\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        \u00ff\u0080       | {"hex-bytes":"ff80"}
        {"hex-bytes":"ff"} | "{\\"hex-bytes\\":\\"ff\\"}"
        7                  | 7
        007                | "007"
        1.10               | "1.10"
        0.0001             | 1.0E-4
        1.1000000000000001 | 1.1000000000000001
        1e999999999        | "1e999999999"
        null               | "null"
        {"a":[1]}          | {"a":[1]}
        """)
    void aStringIsShownAndSentBackWithoutLoss(String bytes, String json) {
        var read = RealDatabase.throughHistory(value(server(string(bytes)).answer(GET)));
        assertEquals(json, Json.text(read));

        ScriptedServer server = server(":1\r\n");
        server.answer(Requests.redis(Json.array().add(Json.array().add("DEL").add(read))));
        assertEquals(List.of("*2\r\n" + string("DEL") + string(bytes)), server.received());
    }

    @Test
    void aScoreIsTheNumberThatWasSent() {
        var score = value(server(string("1.1000000000000001")).answer(Requests.redis("zscore k m")));
        assertEquals("1.1", Json.text(score));
    }

    @ParameterizedTest
    @CsvSource({
        "INCR, LOADING, failed",
        "INCR, WRONGTYPE, failed",
        "INCR, ERR, indeterminate",
        "eval, WRONGTYPE, indeterminate"
    })
    void anErrorIsAFailureOnlyIfNothingHasRun(String command, String code, String outcome) {
        assertEquals(outcome, outcome(server("-" + code + " no\r\n").answer(Requests.redis(command + " k"))));
    }

    @ParameterizedTest
    @CsvSource({
        "*2 :1 :1, succeeded",
        "*2 :1 -WRONGTYPE, indeterminate",
        "-EXECABORT, failed",
        "*-1, failed",
        "*1 :1, indeterminate",
        "+OK, indeterminate"
    })
    void theReplyToExecDecides(String lines, String outcome) {
        assertEquals(
                outcome,
                outcome(afterQueueing(lines.replace(" ", "\r\n") + "\r\n").answer(TRANSACTION)));
    }

    @Test
    void aCommandThatWasNotQueuedMayHaveRun() {
        ScriptedServer server = server("+OK\r\n", ":1\r\n", "-OOM no\r\n");
        assertEquals("indeterminate", outcome(server.answer(TRANSACTION)));
    }

    @Test
    void aTruncatedReplyIsIndeterminate() {
        String nested = "*2\r\n*2\r\n$-1\r\n" + string("a\r\n") + ":7\r\n";
        ScriptedServer.assertOnlyTheWholeReplyCounts(RedisClientTest::afterQueueing, TRANSACTION, nested, "succeeded");
        ScriptedServer.assertOnlyTheWholeReplyCounts(RedisClientTest::server, GET, "-LOADING no\r\n", "failed");
    }

    @Test
    void garbageIsIndeterminate() {
        List<String> replies = List.of(
                "HTTP/1.1 400 Bad Request\r\n\r\n",
                ":seven\r\n",
                "$1\r\nabc\r\n",
                "$-2\r\n",
                "$999999999\r\n",
                "*999999999\r\n",
                "*1\r\n".repeat(10_000) + ":1\r\n",
                "+" + "x".repeat(100_000) + "\r\n");
        for (String reply : replies) {
            assertEquals("indeterminate", outcome(server(reply).answer(GET)), reply);
        }
    }

    @Test
    void aReplyWithTooManyValuesEndsWithTheLimit() {
        var reply = server(string("[" + "[],".repeat(600_000) + "[]]")).answer(GET);
        assertEquals("indeterminate", outcome(reply));
        assertTrue(reply.toString().contains("1000000 values"), reply::toString);
    }
}
