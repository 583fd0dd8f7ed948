package dev.glomers.bench.client.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Compares our client of MySQL with PyMySQL, on a real MariaDB, or on Oracle's MySQL if that is on the PATH. */
@Tag("long")
class MysqlDriverIT {
    private static final List<ColumnType> TYPES = ColumnType.of(SqlDialect.MYSQL, """
        BOOLEAN | 0 | 1
        TINYINT | -128 | 127
        MEDIUMINT UNSIGNED | 16777215
        INT(6) ZEROFILL | 0 | 42
        BIGINT | -9223372036854775808 | 9007199254740992 | 9007199254740993
        BIGINT UNSIGNED | 18446744073709551615 | 18446744073709551614
        DECIMAL(65, 30) | 0.1 | 0.10000000000000000001 | 5 | -0.0001 | 12345678901234567890 | 12345678901234567891 | 1e-30
        DECIMAL(8, 2) ZEROFILL | 0.5 | 12
        FLOAT, only $row | 0.1 | 0.5 | 3e38 | -1.25e-20
        FLOAT(7, 3) | 0.1 | 1234.567
        DOUBLE | 0.3 | 0.30000000000000004 | 5 | 1e15 | 1e-300 | 1.7976931348623157e308
        BIT(1) | 0 | 1
        BIT(12) | 49 | 255 | 254 | 4095
        BIT(8) | 49 | 1
        BIT(16) | 12594 | 12
        BIT(64) | 18446744073709551615 | 18446744073709551614
        YEAR | 0 | 2000 | 2155
        DATE | '2020-01-02' | '9999-12-31'
        TIME(6) | '-838:59:59' | '01:02:03.456789'
        DATETIME(6) | '2020-01-02 03:04:05.678901' | '2020-01-02 03:04:05.678902'
        TIMESTAMP | '2020-01-02 03:04:05'
        VARCHAR(20) COLLATE utf8mb4_bin | '' | 'null' | '7' | 'it''s' | '"' | '\\\\' | '\\\\xff' | 'a\\0b' | 'é' | '😀' | '😁'
        CHAR(3) CHARACTER SET latin1 | 'é' | '€' | 'x'
        TEXT CHARACTER SET utf16 | 'é' | '😀'
        BINARY(2) | X'ff00' | X'fe00' | X'0000' | 'a' | 'ab' | 'AB' | X'c3a9'
        VARBINARY(20) | '' | X'80' | X'81' | X'efbfbd' | X'eda080' | X'c080' | 'a' | 'a ' | '\\\\x80' | '{"hex-bytes":"80"}'
        BLOB | X'ff' | X'27' | X'5c' | X'fb' | '1'
        ENUM('2', '1', 'é') | '2' | '1' | 'é'
        /*M! UUID */ /*!80000 CHAR(36) */ | '9f3c81d2-aa5b-4e07-b1c6-e4f08d7a2c95'
        /*M! INET6 */ /*!80000 CHAR(36) */ | '::1' | '::ffff:10.0.0.1'
        SET('a', 'b') | '' | 'a' | 'a,b'
        JSON, only $row | '{"a": [1, 2.5]}' | '"7"' | '7'
        GEOMETRY | POINT(1, 2) | POINT(1, 2.5) | POINT(0, 0) | ST_GeomFromText('LINESTRING(0 0, 1 1)')
        """);

    private static final String SCHEMA = """
        CREATE USER app
        GRANT ALL ON test.* TO app
        CREATE TABLE t (id INT PRIMARY KEY CHECK (id < 100), n INT NOT NULL DEFAULT 0)
        CREATE TABLE required (id INT, n INT NOT NULL)
        CREATE TABLE plain (id INT PRIMARY KEY) ENGINE = MyISAM
        CREATE VIEW facade AS SELECT id FROM plain
        CREATE TABLE logged (id INT PRIMARY KEY)
        CREATE TRIGGER log BEFORE INSERT ON logged FOR EACH ROW REPLACE INTO plain VALUES (NEW.id)
        CREATE PROCEDURE halfway() BEGIN INSERT INTO t (id) VALUES (7); COMMIT; SELECT 1; INSERT INTO t (id) VALUES (1); END
        CREATE PROCEDURE results() BEGIN SELECT 1 AS a; INSERT INTO t (id) VALUES (7); SELECT 2 AS b, 3 AS c; END
        CREATE PROCEDURE unfinished(k INT) BEGIN START TRANSACTION; INSERT INTO t (id) VALUES (7); INSERT INTO t (id) VALUES (k); END
        CREATE TRIGGER veto BEFORE INSERT ON t FOR EACH ROW IF NEW.id = 66 THEN SIGNAL SQLSTATE '45000'; END IF
        """;

    private static final String DEFAULTS = "autocommit = 1, completion_type = 0, sql_mode = DEFAULT, init_connect = '',"
            + " time_zone = DEFAULT, read_only = 0, sql_safe_updates = 0";

    private static RealDatabase database;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        database = new RealDatabase("mysql", "/usr/sbin/mariadbd", "pymysql", directory);
        SCHEMA.lines().forEach(statement -> database.administer(sql(statement)));
        TYPES.forEach(type -> type.create(database));
    }

    @AfterAll
    static void stop() throws Exception {
        if (database != null) {
            database.stop();
        }
    }

    @AfterEach
    void resetSettings() {
        set(DEFAULTS);
    }

    private static Request sql(String... statements) {
        return Requests.sql(SqlDialect.MYSQL, statements);
    }

    private static void set(String settings) {
        database.administer(sql("SET GLOBAL " + settings));
    }

    private static void reset() {
        database.administer(sql("DELETE FROM t", "DELETE FROM plain", "INSERT INTO t (id) VALUES (1), (2)"));
    }

    private static void assertSameOutcomes(String requests, String outcomes) {
        List<Request> all = Arrays.stream(requests.split(" // ", -1))
                .map(request -> sql(request.split("; ", -1)))
                .toList();
        Request observe = sql("SELECT id FROM t UNION ALL SELECT -id FROM plain ORDER BY id");
        database.assertSameOutcomes(MysqlDriverIT::reset, observe, all, outcomes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DEFAULTS,
                "sql_mode = 'NO_BACKSLASH_ESCAPES,ANSI_QUOTES'",
                "sql_mode = 'ANSI,TRADITIONAL,PAD_CHAR_TO_FULL_LENGTH'",
                "sql_mode = CONCAT(/*M! 'ORACLE,EMPTY_STRING_IS_NULL', */ '')",
                "init_connect = 'SET NAMES latin1'",
                "init_connect = 'SET NAMES gbk, character_set_results = NULL'",
                "time_zone = '+05:30', autocommit = 0, completion_type = 1"
            })
    void everyTypeHasTheValuesOfTheDriverAndNamesItsRow(String settings) {
        set(settings);
        ColumnType.assertAllFaithful(database, TYPES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DEFAULTS,
                "autocommit = 0",
                "completion_type = 'CHAIN'",
                "completion_type = 'RELEASE'",
                "init_connect = 'SET autocommit = 0, completion_type = 1'",
                "init_connect = 'START TRANSACTION'"
            })
    void whatHasSucceededIsCommittedAndWhatHasFailedIsNot(String settings) {
        set(settings);
        assertSameOutcomes(
                "INSERT INTO t (id) VALUES (3) // INSERT INTO t (id) VALUES (4); INSERT INTO t (id) VALUES (5)"
                        + " // INSERT INTO t (id) VALUES (6), (1) // INSERT INTO t (id) VALUES (7)"
                        + " // SELECT id FROM t ORDER BY id // INSERT INTO t (id) VALUES (8)",
                "succeeded succeeded failed succeeded succeeded succeeded");
    }

    /** The requests are separated by {@code //}, and their statements by {@code ;}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        | INSERT INTO t (id) VALUES (3); INSERT INTO t (id) VALUES (1) // SELECT 1; SELECT 2       | failed succeeded
        | INSERT INTO t (id) VALUES (3), (100) // INSERT INTO t (id) VALUES (3), (66) // SELECT x | failed failed failed
        | INSERT INTO t (id) VALUES ('x') // INSERT INTO t (id) VALUES ('3x')                     | failed failed
        | INSERT INTO required (id) VALUES (1) // INSERT IGNORE INTO t (id) VALUES (1), (3)       | failed succeeded
        | INSERT IGNORE INTO t (id) VALUES (1); SELECT (SELECT id FROM t)                         | failed
        | CALL results() // SELECT 1 AS a FROM t WHERE false                                      | succeeded succeeded
        | CALL halfway() // SELECT id FROM t ORDER BY id                                          | indeterminate succeeded
        | CALL unfinished(8)                                                                      | succeeded
        | CALL unfinished(1) // INSERT INTO t (id) VALUES (3); SELECT 1                           | indeterminate succeeded
        | INSERT INTO t (id) VALUES (3); DROP TABLE IF EXISTS nothing; SELECT x                   | indeterminate
        | INSERT INTO plain VALUES (1); INSERT INTO t (id) VALUES (1)                             | indeterminate
        | INSERT INTO plain VALUES (1), (1) // INSERT INTO t (id) VALUES (3), (1)                 | indeterminate failed
        | INSERT INTO plain VALUES (1), (3), (4) // UPDATE plain SET id = id + 1 ORDER BY id      | succeeded indeterminate
        | INSERT INTO facade VALUES (1), (1)                                                      | indeterminate
        | INSERT INTO logged VALUES (1), (1)                                                      | indeterminate
        | SET autocommit = 0 // INSERT INTO t (id) VALUES (3) // INSERT INTO t (id) VALUES (3)    | succeeded succeeded failed
        | SET completion_type = 1 // SELECT 1; SELECT 2 // INSERT INTO t (id) VALUES (3)          | succeeded succeeded succeeded
        | INSERT INTO t (id) VALUES (3); KILL CONNECTION_ID()                                     | indeterminate
        read_only = 1 | INSERT INTO t (id) VALUES (3) // SELECT 1; DELETE FROM t                  | failed failed
        sql_safe_updates = 1 | DELETE FROM t                                                      | failed
        init_connect = 'SET SESSION TRANSACTION READ ONLY' | DELETE FROM t // SELECT 1            | failed succeeded
        """)
    void requestsEndAsWithTheDriver(String settings, String requests, String outcomes) {
        set(settings == null ? DEFAULTS : settings);
        assertSameOutcomes(requests, outcomes);
    }

    @Test
    void theVictimOfADeadlockHasFailed() {
        // A CALL would make the outcome indeterminate, so the two wait for each other in a function.
        database.administer(sql("CREATE FUNCTION met(own TEXT, other TEXT) RETURNS INT DETERMINISTIC BEGIN"
                + " DO GET_LOCK(own, 60); WHILE IS_FREE_LOCK(other) DO DO SLEEP(0.01); END WHILE; RETURN 1; END"));
        int[] round = {0};
        database.assertOneFails(
                () -> {
                    reset();
                    database.administer(sql("INSERT INTO plain VALUES (" + ++round[0] + ")"));
                },
                deadlocking(1, 2),
                deadlocking(2, 1));
    }

    /** The names of the locks have the number of the round, since a closed session releases its locks a little later. */
    private static Request deadlocking(int own, int other) {
        return sql(
                "DELETE FROM t WHERE id = " + own,
                "SELECT met(CONCAT(id, '-%d'), CONCAT(id, '-%d')) FROM plain".formatted(own, other),
                "DELETE FROM t WHERE id = " + other);
    }

    /** With its length of 4 bytes, the first value fills a packet exactly, so that an empty packet follows. */
    @ParameterizedTest
    @ValueSource(ints = {0xffffff - 4, 17_000_000})
    void aValueAboveOnePacketArrivesAndCanBeSentBack(int length) {
        String read = "SELECT REPEAT('x', " + length + ") AS v";
        try (TestClient client = database.client()) {
            JsonNode rows = TestClient.value(client.call(sql(read)));
            RealDatabase.assertSameValue(database.administer(sql(read)), rows);
            Request sendBack = sql(read, "SELECT LENGTH($row.v) AS n");
            assertEquals("[{\"n\":" + length + "}]", Json.text(TestClient.value(client.call(sendBack))));
        }
    }

    /** PyMySQL returns these as they come, which is as bits or as digits. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "v FROM bits",
                "MAX(v) FROM bits",
                "MAX(v) OVER () FROM bits",
                "COALESCE(v) FROM bits",
                "IF(true, v, v) FROM bits",
                "(SELECT v FROM bits)",
                "v FROM bits UNION SELECT v FROM bits",
                "v FROM (SELECT DISTINCT v FROM bits) AS d",
                "MIN(v) FROM bits GROUP BY v + 1",
                "v FROM bits GROUP BY v"
            })
    void anExpressionOfBitsIsTheSameNumberAsItsColumn(String selection) {
        database.administer(sql("CREATE TABLE IF NOT EXISTS bits (v BIT(16)) SELECT 305 AS v"));
        try (TestClient client = database.client()) {
            JsonNode rows = TestClient.value(client.call(sql("SELECT " + selection)));
            assertEquals("305", Json.text(rows.path(0).iterator().next()));
        }
    }
}
