package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads whose requests go to real PostgreSQL, MariaDB and Redis servers. */
class DatabaseRequestsIT {
    private static final String KILLS = "--nemesis kill --nemesis-interval 0.7";
    /** The users plain and hashed log in with the methods password and md5, and all others with SCRAM. */
    private static final String LOGINS = """
        CREATE ROLE plain SUPERUSER LOGIN PASSWORD 'a'; CREATE ROLE salted SUPERUSER LOGIN PASSWORD 'b';
        SET password_encryption = md5; CREATE ROLE hashed SUPERUSER LOGIN PASSWORD 'c';
        DO $$ BEGIN EXECUTE format('COPY (VALUES (%L), (%L), (%L)) TO %L', 'host all plain all password',
          'host all hashed all md5', 'host all all all scram-sha-256', current_setting('hba_file')); END $$;
        """;

    private static final String COUNTER = """
        services: {db: {use: postgres, env: {SCHEMA: logins.sql}}}
        workload:
          databases: {db: {database: postgres, %s}}
          setup: {sql: db, query: CREATE TABLE stock AS SELECT 0 AS n}
          requests:
            add:
              value: $-3..4
              sql: db
              query: [SELECT n FROM stock, UPDATE stock SET n = $row.n + $value WHERE $row.n + $value >= 0]
              refused: no-rows
              isolation: %s
            read: {read-only: true, at-end: also, sql: db, query: SELECT n FROM stock}
          check: [counter: {at-least: 0}, none: {sql: db, query: SELECT * FROM stock WHERE n < 0}]
        """;

    @TempDir
    Path directory;

    private BenchRun test(String yaml, String flags) throws IOException {
        Files.writeString(directory.resolve("logins.sql"), LOGINS);
        Files.writeString(directory.resolve("w.yaml"), yaml);
        return BenchRun.of(
                directory,
                ("test -w w.yaml --system w.yaml --time-limit 3 --rate 40 --concurrency 4 --seed 1 " + flags).strip());
    }

    @Tag("long")
    @Test
    void readCommittedLosesAnUpdate() throws IOException {
        needs(Need.NAMESPACES, Need.POSTGRESQL);
        BenchRun run = test(COUNTER.formatted("user: hashed, password: c", "read-committed"), "");
        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("but the counter had to be"), run::toString);
    }

    @Tag("long")
    @Test
    void serializableTransactionsPassUnderKills() throws IOException {
        needs(Need.NAMESPACES, Need.POSTGRESQL);
        // A stock that tends to fall runs out whatever the timing is, so some updates find no row.
        String falling = COUNTER.replace("$-3..4", "$-5..3");
        BenchRun run = test(falling.formatted("user: salted, password: b", "serializable"), KILLS);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        for (String part : List.of("SQLSTATE 40001", "found no row", ":killed")) {
            assertTrue(run.text("history.edn").contains(part), part);
        }
    }

    @Tag("long")
    @Test
    void valuesStayValuesAndBothProtocolsShareAWorkload() throws IOException {
        needs(Need.NAMESPACES, Need.POSTGRESQL, Need.REDIS);
        BenchRun run = test("""
            services: {db: {use: postgres, env: {SCHEMA: logins.sql}, serves-clients: true}, cache: {use: redis}}
            workload:
              databases: {db: {database: postgres, user: plain, password: a}, cache: {database: 2}}
              setup: {sql: db, query: CREATE TABLE notes (note text PRIMARY KEY)}
              requests:
                add: {value: "'); DROP TABLE notes; -- \\u00e9 $unique", sql: db, query: INSERT INTO notes VALUES ($value)}
                copy: {value: {id: $unique}, redis: cache, command: [[SADD, notes, $value], [INCR, n]]}
                notes: {read-only: true, at-end: only, sql: db, query: SELECT * FROM notes, result: $reply.*.note}
                copies: {read-only: true, at-end: only, redis: cache, command: [SMEMBERS, notes]}
              check: [set: {read: notes}, set: {add: copy, read: copies}]
            """, "");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    private static final String MARIADB = """
            services:
              db:
                user: nobody
                files:
                  init.sql: |
                    CREATE USER shop IDENTIFIED BY 'secret';
                    GRANT ALL ON *.* TO shop;
                    CREATE DATABASE test;
                    CREATE TABLE test.stock AS SELECT 0 AS n;
                    CREATE TABLE test.notes (note VARCHAR(80) PRIMARY KEY) CHARACTER SET utf8mb4;
                  my.cnf: |
                    [mariadbd]
                    datadir=$STORAGE/data
                    socket=/tmp/mariadb.sock
                    skip-name-resolve
                    innodb-log-file-size=4M
                    innodb-use-native-aio=0
                init: mariadb-install-db --defaults-file=$STORAGE/my.cnf --datadir=$STORAGE/data --skip-test-db
                command: [/usr/sbin/mariadbd, --defaults-file=$STORAGE/my.cnf, --init-file=$STORAGE/init.sql]
                ready: {log: ready for connections}
            workload:
              databases: {db: {protocol: mysql, user: shop, password: secret}}
              requests:
                add:
                  value: $-3..4
                  sql: db
                  query: [SELECT n FROM stock, UPDATE stock SET n = $row.n + $value WHERE $row.n + $value >= 0]
                  refused: no-rows
                  isolation: %s
                read: {read-only: true, at-end: also, sql: db, query: SELECT n FROM stock}
                note: {value: "\\\\'); DROP TABLE notes; -- \\u00e9 $1..9", sql: db, query: INSERT INTO `notes` VALUES ($value)}
                notes: {read-only: true, at-end: only, sql: db, query: SELECT * FROM notes}
              check: [counter, set: {add: note, read: notes}]
            """;

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"read-committed, 1, but the counter had to be", "serializable, 0, Checked: counter"})
    @Tag("release")
    void mariaDbLosesAnUpdateUnlessItIsSerializableAndValuesStayValues(String isolation, int exitCode, String text)
            throws IOException {
        needs(Need.NAMESPACES, Need.MARIADB);
        BenchRun run = test(MARIADB.formatted(isolation), "");

        assertEquals(exitCode, run.exitCode(), run::toString);
        assertTrue(run.console().contains(text), run::toString);
        assertEquals("true", run.result("workload", "set", "valid?"));
        assertTrue(run.completions().stream()
                .anyMatch(op -> op.type() == OpType.FAIL
                        && String.valueOf(BenchRun.error(op)).contains("Duplicate entry")));
    }

    @Tag("long")
    @Test
    void aMariaDbWithBinaryKeysAndWithoutAutocommitIsValid() throws IOException {
        needs(Need.NAMESPACES, Need.MARIADB);
        BenchRun run = test("""
            services: {db: {use: mariadb}}
            workload:
              databases: {db: {protocol: mysql}}
              setup:
                sql: db
                query:
                  - CREATE TABLE accounts AS SELECT UNHEX('9f3c81d2aa5b4e07b1c6e4f08d7a2c95') AS id, 0 AS n
                  - CREATE TABLE tickets (id BINARY(16) PRIMARY KEY)
                  - CREATE SEQUENCE numbers START WITH 128
                  - CREATE TABLE notes (id INT PRIMARY KEY)
                  - SET GLOBAL autocommit = 0
              requests:
                add:
                  value: $1..5
                  sql: db
                  query: [SELECT id FROM accounts FOR UPDATE, UPDATE accounts SET n = n + $value WHERE id = $row.id]
                read: {read-only: true, at-end: also, sql: db, query: SELECT n FROM accounts}
                generate: {sql: db, query: "INSERT INTO tickets VALUES (UNHEX(LPAD(HEX(NEXTVAL(numbers)), 32, '0'))) RETURNING id"}
                note: {value: $unique, sql: db, query: INSERT INTO notes VALUES ($value)}
                notes: {read-only: true, at-end: only, sql: db, query: SELECT id FROM notes}
              check: [counter, unique-ids, set: {add: note, read: notes}]
            """, "");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    @Test
    void anUnknownServiceIsReportedWithItsPlace() throws IOException {
        needs(Need.NAMESPACES, Need.REDIS);
        BenchRun run = test(redis("[GET, n]").replace("add: {value: $-2..5, redis: cache", "add: {redis: cach"), "");

        assertTrue(
                run.console().contains("w.yaml:4:18: workload.requests.add.redis: found the unknown service cach"),
                run::toString);
    }

    private static String redis(String command) {
        return """
            services: {cache: {use: redis}}
            workload:
              requests:
                add: {value: $-2..5, redis: cache, command: %s}
                read: {read-only: true, at-end: also, redis: cache, command: [GET, n]}
              check: counter
            """.formatted(command);
    }

    @Test
    @Tag("short")
    void aRedisCounterPassesUnderKillsAndReproduces() throws IOException {
        needs(Need.NAMESPACES, Need.REDIS);
        BenchRun run = test(redis("[INCRBY, n, $value]"), KILLS);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        String history = run.text("history.edn");
        assertTrue(history.contains("cache:6379: the connection was refused"), history);
        assertEquals(history, test(redis("[INCRBY, n, $value]"), KILLS).text("history.edn"));
    }

    @Test
    void aRequestThatNeverWorksEndsTheTestWithoutAVerdict() throws IOException {
        needs(Need.NAMESPACES, Need.REDIS);
        BenchRun run = test(redis("[[INCRBY, n, $value], [SADD, n, 1]]"), "");
        assertTrue(
                run.console().replaceAll("\\s+", " ").contains("the request add never succeeded: WRONGTYPE"),
                run::toString);
    }

    @Test
    void aWrongPortIsNotBlamedOnTheSystem() throws IOException {
        needs(Need.NAMESPACES, Need.REDIS);
        BenchRun run = test(redis("[INCRBY, n, $value]") + "  databases: {cache: {port: 6380}}\n", "");
        assertNotEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertTrue(run.console().replaceAll("\\s+", " ").contains("cache:6380 never accepted"), run::toString);
    }

    @Test
    void anErrorAfterAWriteIsIndeterminate() throws IOException {
        needs(Need.NAMESPACES, Need.REDIS);
        // SETEX rejects a negative time, after INCRBY has taken effect.
        BenchRun run = test(redis("[[INCRBY, n, $value], [SETEX, other, $value, 1]]"), "");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.text("history.edn").contains("invalid expire time"), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        sql: db, query: SELECT 'a$value'         | $value inside quotes or a name
        sql: db, query: SELECT $1                | a variable such as $value
        sql: db, query: SELECT $row.n            | in the first statement
        sql: db, query: [SELECT 1, commit]       | a statement other than COMMIT
        sql: db, query: SELECT 1, isolation: rr  | repeatable-read
        redis: db, command: [MULTI]              | does not change the connection
        redis: db, command: [GET n]              | separate the words with commas
        """)
    void aMistakeIsReportedWithItsPlace(String request, String message) {
        String yaml = "workload: {requests: {read: {value: 1, " + request + "}}, check: counter}";
        String error = String.valueOf(assertThrows(
                        IllegalArgumentException.class,
                        () -> WrittenWorkloads.installed().ofText("w", "w.yaml", yaml, directory))
                .getMessage());
        assertTrue(error.startsWith("w.yaml:1:") && error.contains(message), error);
    }
}
