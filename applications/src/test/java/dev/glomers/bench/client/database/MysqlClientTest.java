package dev.glomers.bench.client.database;

import static dev.glomers.bench.client.database.TestClient.outcome;
import static dev.glomers.bench.client.database.TestClient.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MysqlClientTest {
    private static final int IN_TRANSACTION = 1;
    private static final int AUTOCOMMIT = 2;
    private static final int BINARY = 63;
    private static final String GREETING = packets(0, "\n8.0\0" + "n".repeat(43) + "\0mysql_native_password\0");
    private static final String LOGGED_IN = packets(2, "\0\0\0\2\0\0\0");
    private static final String IDLE = ok(AUTOCOMMIT, 0);
    private static final String OPEN = ok(AUTOCOMMIT | IN_TRANSACTION, 0);
    private static final String EOF = "\u00fe\0\0\2\0";
    private static final Request INSERT = sql("INSERT 1");

    private static Request sql(String... statements) {
        return Requests.sql(SqlDialect.MYSQL, statements);
    }

    private static String packets(int firstSequence, String... bodies) {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < bodies.length; i++) {
            all.append(int16(bodies[i].length()))
                    .append('\0')
                    .append((char) (firstSequence + i))
                    .append(bodies[i]);
        }
        return all.toString();
    }

    private static String int16(int number) {
        return "" + (char) (number & 0xff) + (char) (number >> 8);
    }

    private static String ok(int status, int warnings) {
        return packets(1, "\0\1\0" + int16(status) + int16(warnings));
    }

    private static String error(int code, String sqlState) {
        return packets(1, "\u00ff" + int16(code) + "#" + sqlState + "no");
    }

    private static String column(int type, int characterSet) {
        return column("v", type, characterSet);
    }

    private static String text(String name, String value) {
        return packets(1, "\1", column(name, 253, 45), EOF, (char) value.length() + value, EOF);
    }

    private static String column(String name, int type, int characterSet) {
        return "\0\0\0\0" + (char) name.length() + name + "\0\f" + int16(characterSet) + "\0\0\0\0" + (char) type
                + "\0\0\0\0\0";
    }

    private static String result(int type, int characterSet, String value) {
        return packets(1, "\1", column(type, characterSet), EOF, (char) value.length() + value, EOF);
    }

    /** A server that accepts the login and the settings first. */
    private static ScriptedServer server(String... replies) {
        List<String> all = new ArrayList<>(List.of(LOGGED_IN, IDLE));
        all.addAll(List.of(replies));
        return new ScriptedServer(GREETING, all);
    }

    private static List<String> statements(ScriptedServer server) {
        return server.received().stream()
                .skip(2)
                .map(packet -> packet.substring(5))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        254 | 63 | \u00ff\u0080           | {"hex-bytes":"ff80"}   | _binary X'ff80'
        253 | 63 | abc                    | "abc"                  | _binary X'616263'
        253 | 45 | it's                   | "it's"                 | _utf8mb4 X'69742773'
        10  | 63 | 2020-01-02             | "2020-01-02"           | '2020-01-02'
        16  | 63 | \u00ff1                | 65329                  | 65329
        3   | 63 | 00042                  | 42                     | 42
        3   | 63 | 1 OR 1                 | "1 OR 1"               | '1 OR 1'
        246 | 63 | 0.10000000000000000001 | 0.10000000000000000001 | 0.10000000000000000001
        4   | 63 | 0.1                    | 0.1                    | 0.10000000149011612
        245 | 63 | [1]                    | [1]                    | CAST(_utf8mb4 X'5b315d' AS JSON)
        """)
    void aValueIsShownAndSentBackWithoutLoss(int type, int characterSet, String bytes, String json, String literal) {
        ScriptedServer server = server(OPEN, result(type, characterSet, bytes), OPEN, IDLE);

        var rows = value(server.answer(sql("SELECT v", "DELETE $row.v")));

        assertEquals(json, Json.text(RealDatabase.throughHistory(rows).path(0).path("v")));
        assertEquals(List.of("START TRANSACTION", "SELECT v", "DELETE " + literal, "COMMIT"), statements(server));
    }

    @Test
    void aSingleStatementThatLeavesATransactionOpenSucceedsOnlyWithItsCommit() {
        ScriptedServer server = server(ok(IN_TRANSACTION, 0), ok(0, 0));
        assertEquals("succeeded", outcome(server.answer(INSERT)));
        assertEquals(List.of("INSERT 1", "COMMIT"), statements(server));
        assertEquals("indeterminate", outcome(server(ok(IN_TRANSACTION, 0)).answer(INSERT)));
    }

    @Test
    void aServerWithoutOurSettingsIsUsedAndItsOpenTransactionIsRolledBack() {
        var server = new ScriptedServer(GREETING, List.of(LOGGED_IN, error(1193, "HY000"), error(1062, "23000"), IDLE));
        assertEquals("failed", outcome(server.answer(INSERT)));
        assertEquals(List.of("INSERT 1", "ROLLBACK"), statements(server));
    }

    @Test
    void aRequestDoesNotInheritAChainedTransaction() {
        ScriptedServer server = server(OPEN, OPEN, OPEN, OPEN, LOGGED_IN, IDLE, IDLE);
        TestClient client = new TestClient(server, "", "", "");
        value(client.call(sql("INSERT 1", "INSERT 2")));
        value(client.call(INSERT));
        assertEquals(2, server.connections());
    }

    @ParameterizedTest
    @CsvSource({
        "1213, 40001, failed",
        "1290, HY000, failed",
        "1180, HY000, indeterminate",
        "1053, 08S01, indeterminate",
        "9999, 40003, indeterminate"
    })
    void anErrorOfCommitIsAFailureOnlyIfItPrecedesTheCommit(int code, String sqlState, String outcome) {
        ScriptedServer server = server(OPEN, OPEN, OPEN, error(code, sqlState), IDLE);
        assertEquals(outcome, outcome(server.answer(sql("INSERT 1", "INSERT 2"))));
    }

    @ParameterizedTest
    @CsvSource({
        "1062, 23000, precondition-failed",
        "3819, HY000, precondition-failed",
        "1213, 40001, txn-conflict",
        "1290, HY000, abort"
    })
    void theCodeTellsARefusalFromAFailureOfTheServer(int code, String sqlState, String name) {
        ScriptedServer server = server(OPEN, OPEN, error(code, sqlState), IDLE);
        assertEquals(name, TestClient.errorName(server.answer(sql("INSERT 1", "INSERT 2"))));
    }

    @ParameterizedTest
    @CsvSource({"0, failed", "1, indeterminate"})
    void aRollbackWithAWarningMayHaveLeftChanges(int warnings, String outcome) {
        ScriptedServer server = server(OPEN, OPEN, error(1062, "23000"), ok(AUTOCOMMIT, warnings));
        assertEquals(outcome, outcome(server.answer(sql("INSERT 1", "INSERT 2"))));
    }

    @ParameterizedTest
    @CsvSource({"1196, other, indeterminate", "1062, Plain, indeterminate", "1062, lain, failed"})
    void aSingleStatementMayLeaveChangesInATableThatCannotRollBack(String warning, String table, String outcome) {
        ScriptedServer server = server(error(1062, "23000"), text("Code", warning), text("name", table));
        assertEquals(outcome, outcome(server.answer(sql("INSERT INTO plain VALUES (1), (1)"))));
    }

    @Test
    void aSessionAsksOnlyOnceIfAllTablesCanRollBack() {
        ScriptedServer server = server(error(1062, "23000"), IDLE, IDLE, error(1062, "23000"));
        TestClient client = new TestClient(server, "", "", "");
        assertEquals("failed", outcome(client.call(INSERT)));
        assertEquals("failed", outcome(client.call(INSERT)));
        assertEquals(4, statements(server).size());
    }

    @Test
    void aTruncatedReplyIsIndeterminate() {
        ScriptedServer.assertOnlyTheWholeReplyCounts(MysqlClientTest::server, INSERT, IDLE, "succeeded");
        ScriptedServer.assertOnlyTheWholeReplyCounts(
                MysqlClientTest::server, INSERT, result(3, BINARY, "7"), "succeeded");
        ScriptedServer.assertOnlyTheWholeReplyCounts(MysqlClientTest::server, INSERT, error(1064, "42000"), "failed");
    }

    @Test
    void garbageIsIndeterminate() {
        List<String> replies = List.of(
                "HTTP/1.1 400 Bad Request\r\n\r\n",
                "\0".repeat(100),
                packets(1, "\0\0"),
                packets(7, "\0\0\0\2\0\0\0"),
                packets(0, "\u00ff&\4#23000no"),
                packets(1, "\2", column(3, BINARY), EOF, EOF),
                packets(1, "junk", EOF, EOF),
                packets(1, "\1", column(3, BINARY), EOF, "\1a\1b", EOF),
                packets(1, "\1", column(3, BINARY), EOF, "\u00fe" + "\u007f".repeat(8), EOF));
        for (String reply : replies) {
            assertEquals("indeterminate", outcome(server(reply).answer(INSERT)), reply);
        }
    }

    @Test
    void aLoginThatNeverEndsFails() {
        String again = packets(2, "\u00femysql_native_password\0" + "n".repeat(20));
        var server = new ScriptedServer(GREETING, Collections.nCopies(100, again));
        assertEquals("failed", outcome(server.answer(INSERT)));
        assertTrue(server.received().size() < 10);
    }
}
