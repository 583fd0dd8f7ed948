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

/** Compares our client of PostgreSQL with psycopg2, on a real server. */
@Tag("long")
class PostgresDriverIT {
    private static final List<ColumnType> TYPES = ColumnType.of(SqlDialect.POSTGRES, """
        boolean | true | false
        smallint | -32768 | 0
        bigint | -9223372036854775808 | 9007199254740992 | 9007199254740993
        oid | 4294967295
        numeric | 0.1 | 0.10000000000000000001 | 5.00 | 1e40 | 12345678901234567890.00 | 12345678901234567891.00 | 1e-30 | 'NaN' | 'Infinity'
        real | 0.1 | 1.2345678 | 1.2345679 | 3.4e38 | 'NaN' | '-Infinity'
        double precision | 0.3 | 0.30000000000000004 | 5 | 1e15 | 1e-300 | 1.7976931348623157e308 | 'NaN' | 'Infinity'
        money | 1234.56 | -0.01
        text | '' | ' ' | 'null' | '7' | 'it''s' | '\\' | '\\xff' | 'é' | U&'\\FFFD' | '😀' | E'a\\nb' | '{"hex-bytes":"ff"}'
        char(3) | 'a' | 'abc'
        "char" | 'a' | (-1)::"char"
        bytea | '' | '\\x00' | '\\xff' | '\\xfe' | '\\x5c' | '\\x5c78' | 'text'
        bit(9) | B'000000001' | B'100000000'
        varbit | B'' | B'0' | B'00'
        date | '2020-01-02' | '2020-02-01'
        time | '01:02:03.456789' | '01:02:03'
        timetz | '01:02:03+05:30' | '01:02:03+00'
        timestamp | '2020-01-02 03:04:05.678901' | '2020-01-02 03:04:05.678902'
        timestamptz | '2020-10-25 00:30+00' | '2020-10-25 01:30+00' | '2020-01-02 03:04:05.678901+00'
        interval | '1 month 1 second' | '-1 day 2 hours' | '-1 day -2 hours'
        uuid | '9f3c81d2-aa5b-4e07-b1c6-e4f08d7a2c95'
        inet | '10.0.0.1' | '::1/64'
        jsonb | '{"a": [1, 2.5, null]}' | '{"a": 0.1}' | '{"a": 0.10000000000000000001}' | '[]' | '[1]' | '7' | 'true'
        json where v::text = CAST(%s AS json)::text, only $row | '{"b":  1}' | '"7"' | '7'
        xml where v::text = CAST(%s AS xml)::text | '<a>é</a>'
        int[] | '{}' | '{1,2}' | '{{1,2},{3,NULL}}'
        text[] | '{""}' | '{NULL}' | '{"NULL"}' | ARRAY['a,b', '"', '\\', '{', ' é'] | '{1}'
        boolean[] | '{t,f}'
        numeric[] | '{0.1,NaN}' | '{0.10000000000000000001,NaN}'
        float8[] | '{0.30000000000000004,Infinity}'
        bytea[] | ARRAY['\\xff00'::bytea, '']
        jsonb[] | ARRAY['{"a": "b"}', '[1, 2]', '"c"']::jsonb[]
        date[] | '{2020-01-02}'
        mood | 'sad' | '1'
        mood[] | '{sad,1}'
        positive | 1 | 2
        pair where v = CAST(%s AS pair) | '(1,"a b")' | '(1,)'
        int4range | '[1,5)' | 'empty'
        point where v::text = CAST(%s AS point)::text | '(0.3,1)' | '(0.30000000000000004,1)'
        polygon where v ~= %s | '((0,0),(1,1),(2,0))'
        tsvector | 'a fat cat'
        """);

    private static final String SCHEMA = """
        CREATE ROLE app SUPERUSER LOGIN;
        CREATE TYPE mood AS ENUM ('sad', '1');
        CREATE TYPE pair AS (n int, s text);
        CREATE DOMAIN positive AS int CHECK (VALUE > 0);
        CREATE TABLE t (id int PRIMARY KEY CHECK (id < 100), n int UNIQUE DEFERRABLE INITIALLY DEFERRED);
        CREATE PROCEDURE halfway() LANGUAGE plpgsql AS 'BEGIN INSERT INTO t VALUES (7); COMMIT; PERFORM 1 / 0; END';
        CREATE FUNCTION noisy() RETURNS int LANGUAGE plpgsql AS 'BEGIN RAISE WARNING ''w''; NOTIFY c; RETURN 1; END';
        CREATE SEQUENCE arrivals;
        CREATE FUNCTION meet() RETURNS int LANGUAGE plpgsql AS 'BEGIN PERFORM nextval(''arrivals'');
          WHILE (SELECT last_value FROM arrivals) < 2 LOOP PERFORM pg_sleep(0.01); END LOOP; RETURN 1; END'
        """;

    private static RealDatabase database;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        database = new RealDatabase("postgres", "/usr/lib/postgresql", "psycopg2", directory);
        database.administer(sql(SCHEMA));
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
        database.administer(sql("ALTER ROLE app RESET ALL"));
    }

    private static Request sql(String... statements) {
        return Requests.sql(SqlDialect.POSTGRES, statements);
    }

    private static void set(String settings) {
        for (String setting : settings.split("; ", -1)) {
            database.administer(sql("ALTER ROLE app SET " + setting));
        }
    }

    private static void reset() {
        database.administer(sql("DELETE FROM t; INSERT INTO t VALUES (1, 1), (2, 2); ALTER SEQUENCE arrivals RESTART"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application_name = defaults",
                "client_encoding = LATIN1",
                "standard_conforming_strings = off; bytea_output = escape",
                "extra_float_digits = -3",
                "DateStyle = 'SQL, DMY'; TimeZone = 'Asia/Kolkata'",
                "DateStyle = German; TimeZone = 'Europe/Dublin'; IntervalStyle = sql_standard",
                "default_transaction_read_only = on; default_transaction_isolation = serializable",
                "client_min_messages = debug5"
            })
    void everyTypeHasTheValuesOfTheDriverAndNamesItsRow(String settings) {
        set(settings);
        ColumnType.assertAllFaithful(database, TYPES);
    }

    /** The requests are separated by {@code //}, and their statements by {@code ;}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        | INSERT INTO t VALUES (3) // INSERT INTO t VALUES (3) // INSERT INTO t VALUES (4), (100) | succeeded failed failed
        | INSERT INTO t VALUES (3); INSERT INTO t VALUES (1) // INSERT INTO t VALUES (4)          | failed succeeded
        | INSERT INTO t VALUES (3, 1) RETURNING id // INSERT INTO t VALUES (3, 1); SELECT 1       | failed failed
        | INSERT INTO t VALUES (3), (4) RETURNING 1 / (4 - id) // SELECT * FROM nothing           | failed failed
        | CALL halfway() // SELECT id FROM t ORDER BY id                                          | indeterminate succeeded
        | INSERT INTO t VALUES (3); CALL halfway()                                                | failed
        | LISTEN c // INSERT INTO t VALUES (noisy() + 2) // SELECT noisy(); SET TimeZone = 'UTC'  | succeeded succeeded succeeded
        | SELECT 1 AS a WHERE false // UPDATE t SET n = 9 WHERE false                             | succeeded succeeded
        | INSERT INTO t VALUES (3); SELECT pg_terminate_backend(pg_backend_pid())                 | indeterminate
        statement_timeout = 1000 | INSERT INTO t SELECT 3 FROM pg_sleep(100)                      | indeterminate
        default_transaction_read_only = on | INSERT INTO t VALUES (3) // SELECT 1; DELETE FROM t  | failed failed
        default_transaction_isolation = serializable | SELECT 1; SHOW transaction_isolation       | succeeded
        DateStyle = 'SQL, DMY' | SELECT '01/02/2020'::date AS day                                 | succeeded
        """)
    void requestsEndAsWithTheDriver(String settings, String requests, String outcomes) {
        if (settings != null) {
            set(settings);
        }
        List<Request> all = Arrays.stream(requests.split(" // ", -1))
                .map(request -> sql(request.split("; ", -1)))
                .toList();
        database.assertSameOutcomes(PostgresDriverIT::reset, sql("SELECT * FROM t ORDER BY id"), all, outcomes);
    }

    @Test
    void theVictimOfADeadlockHasFailed() {
        database.assertOneFails(
                PostgresDriverIT::reset,
                sql("DELETE FROM t WHERE id = 1", "SELECT meet()", "DELETE FROM t WHERE id = 2"),
                sql("DELETE FROM t WHERE id = 2", "SELECT meet()", "DELETE FROM t WHERE id = 1"));
    }

    @Test
    void oneOfTwoSerializableTransactionsWithWriteSkewHasFailed() {
        set("default_transaction_isolation = serializable");
        database.assertOneFails(
                PostgresDriverIT::reset,
                sql("SELECT count(*) FROM t", "DELETE FROM t WHERE id = 1", "SELECT meet()"),
                sql("SELECT count(*) FROM t", "DELETE FROM t WHERE id = 2", "SELECT meet()"));
    }

    @Test
    void aValueOfManyMegabytesArrivesAndCanBeSentBack() {
        String read = "SELECT repeat('é', 9000000) AS v";
        try (TestClient client = database.client()) {
            JsonNode rows = TestClient.value(client.call(sql(read)));
            RealDatabase.assertSameValue(database.administer(sql(read)), rows);
            Request sendBack = sql(read, "SELECT length($row.v) AS n");
            assertEquals("[{\"n\":9000000}]", Json.text(TestClient.value(client.call(sendBack))));
        }
    }

    @Test
    void anArrayWithOtherBoundsStaysAStringSoThatItDiffersFromTheList() {
        try (TestClient client = database.client()) {
            JsonNode rows = TestClient.value(client.call(sql("SELECT '[0:1]={7,8}'::int[] AS a, ARRAY[7, 8] AS b")));
            assertEquals("[{\"a\":\"[0:1]={7,8}\",\"b\":[7,8]}]", Json.text(rows));
        }
    }
}
