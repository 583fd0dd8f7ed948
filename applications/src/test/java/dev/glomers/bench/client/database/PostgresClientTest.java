package dev.glomers.bench.client.database;

import static dev.glomers.bench.client.database.TestClient.outcome;
import static dev.glomers.bench.client.database.TestClient.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresClientTest {
    private static final String AUTHENTICATED = message('R', int32(0));
    private static final String IDLE = message('Z', "I");
    private static final String OPEN = message('Z', "T");
    private static final Request INSERT = sql("INSERT 1");

    private static Request sql(String... statements) {
        return Requests.sql(SqlDialect.POSTGRES, statements);
    }

    private static String int32(int number) {
        return "\0\0" + (char) (number >> 8) + (char) (number & 0xff);
    }

    private static String message(char type, String body) {
        return type + int32(body.length() + 4) + body;
    }

    private static String done(String tag) {
        return message('C', tag + "\0");
    }

    private static String error(String severity, String sqlState) {
        return message('E', "V" + severity + "\0C" + sqlState + "\0Mno\0\0");
    }

    private static String columns(int type, String... names) {
        StringBuilder body = new StringBuilder("\0" + (char) names.length);
        for (String name : names) {
            body.append(name + "\0".repeat(7) + int32(type) + "\0".repeat(8));
        }
        return message('T', body.toString());
    }

    private static String row(String... values) {
        StringBuilder body = new StringBuilder("\0" + (char) values.length);
        for (String value : values) {
            body.append(int32(value.length())).append(value);
        }
        return message('D', body.toString());
    }

    private static String result(int type, String value) {
        return columns(type, "v") + row(value) + done("SELECT 1") + IDLE;
    }

    /** A server that accepts the login first. */
    private static ScriptedServer server(String... replies) {
        List<String> all = new ArrayList<>(List.of(AUTHENTICATED + IDLE));
        all.addAll(List.of(replies));
        return new ScriptedServer("", all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1700 | 0.10000000000000000001    | 0.10000000000000000001
        1700 | 12345678901234567891.00   | 12345678901234567891
        1700 | 1.50                      | 1.5
        701  | NaN                       | "NaN"
        114  | [1e999999999]             | ["Infinity"]
        17   | a\\377\\\\                | "\\\\x61ff5c"
        25   | \u00e9                    | {"hex-bytes":"e9"}
        1007 | {{1,NULL},{3,4}}          | [[1,null],[3,4]]
        1009 | {"NULL","a\\",b",7}       | ["NULL","a\\",b","7"]
        """)
    void aValueIsShownWithoutLoss(int type, String bytes, String json) {
        var rows = value(server(result(type, bytes)).answer(INSERT));
        assertEquals(json, Json.text(RealDatabase.throughHistory(rows).path(0).path("v")));
    }

    @Test
    void columnsWithTheSameNameAllStay() {
        String reply = columns(23, "a_3", "a", "a") + row("1", "2", "3") + done("SELECT 1") + IDLE;
        assertEquals(
                "[{\"a_3\":1,\"a\":2,\"a_3_3\":3}]",
                Json.text(value(server(reply).answer(INSERT))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1007 | {"1",NULL}
        3802 | [1,null]
        """)
    void aListIsSentAsItsParameterNeedsIt(int type, String text) {
        ScriptedServer server = server(message('t', "\0\1" + int32(type)) + IDLE, done("INSERT 0 1") + IDLE);
        value(server.answer(sql("INSERT ?").with(Json.parse("[1, null]"))));
        assertTrue(server.received().get(2).contains(int32(text.length()) + text), server.received()::toString);
    }

    @Test
    void aPoolerThatRejectsOurSettingGetsItAsAStatement() {
        var server = new ScriptedServer(
                "", List.of(error("FATAL", "08P01"), AUTHENTICATED + IDLE, done("SET") + IDLE, result(23, "7")));

        value(server.answer(INSERT));

        List<Boolean> hasSetting = server.received().stream()
                .map(sent -> sent.contains("extra_float_digits"))
                .toList();
        assertEquals(List.of(true, false, true, false), hasSetting);
    }

    @ParameterizedTest
    @CsvSource({
        "ERROR, 40001, failed",
        "ERROR, 23505, failed",
        "ERROR, 40003, indeterminate",
        "ERROR, 53100, indeterminate",
        "FATAL, 40001, indeterminate"
    })
    void anErrorAfterTheRowsIsAFailureOnlyIfItPrecedesTheCommit(String severity, String sqlState, String outcome) {
        assertEquals(
                outcome,
                outcome(server(done("INSERT 0 1") + error(severity, sqlState) + IDLE)
                        .answer(INSERT)));
    }

    @ParameterizedTest
    @CsvSource({
        "23505, precondition-failed",
        "P0001, precondition-failed",
        "40P01, txn-conflict",
        "55P03, txn-conflict",
        "25006, abort"
    })
    void theSqlStateTellsARefusalFromAFailureOfTheServer(String sqlState, String name) {
        assertEquals(
                name,
                TestClient.errorName(server(error("ERROR", sqlState) + IDLE).answer(INSERT)));
    }

    @ParameterizedTest
    @CsvSource({"COMMIT, succeeded", "ROLLBACK, failed", "INSERT 0 1, indeterminate"})
    void theAnswerToCommitDecides(String tag, String outcome) {
        String inserted = done("INSERT 0 1") + OPEN;
        ScriptedServer server = server(done("BEGIN") + OPEN, inserted, inserted, done(tag) + IDLE);
        assertEquals(outcome, outcome(server.answer(sql("INSERT 1", "INSERT 2"))));
    }

    @Test
    void aMissingColumnIsAMistakeAndRollsBack() {
        ScriptedServer server = server(done("BEGIN") + OPEN, done("INSERT 0 1") + OPEN, done("ROLLBACK") + IDLE);
        TestClient client = new TestClient(server, "", "", "");
        assertEquals("failed", outcome(client.call(sql("INSERT 1", "INSERT $row.n"))));
        assertTrue(client.mistakes().error().isPresent());
    }

    @Test
    void aTruncatedReplyIsIndeterminate() {
        ScriptedServer.assertOnlyTheWholeReplyCounts(PostgresClientTest::server, INSERT, result(23, "7"), "succeeded");
        ScriptedServer.assertOnlyTheWholeReplyCounts(
                PostgresClientTest::server, INSERT, error("ERROR", "23505") + IDLE, "failed");
    }

    @Test
    void garbageIsIndeterminate() {
        List<String> replies = List.of(
                "HTTP/1.1 400 Bad Request\r\n\r\n",
                IDLE,
                done("INSERT 0 1") + message('Z', ""),
                done("INSERT 0 1") + message('G', "") + IDLE,
                "D\u007f\u00ff\u00ff\u00ff",
                row("7") + done("SELECT 1") + IDLE,
                columns(23, "a") + row("7", "8") + done("SELECT 1") + IDLE,
                result(1007, "{".repeat(10_000)),
                result(1009, "{\"a\\"),
                result(17, "\\9"));
        for (String reply : replies) {
            assertEquals("indeterminate", outcome(server(reply).answer(INSERT)), reply);
        }
    }
}
