package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The variable {@code SCHEMA} of the ready-made databases, with the real servers and their real clients and dump programs. */
@Tag("long")
class SchemaFilesIT {
    @TempDir
    Path directory;

    /** Loads the schema, adds the order 7, and reads the notes of all orders. */
    private BenchRun load(String use, String schema) throws IOException {
        needs(Need.NAMESPACES, Need.POSTGRESQL, Need.MARIADB);
        Files.writeString(directory.resolve("schema.sql"), schema);
        Files.writeString(directory.resolve("w.yaml"), """
                services:
                  db: {use: %s, env: {SCHEMA: schema.sql}, serves-clients: true}
                workload:
                  databases: {db: {protocol: %s}}
                  requests:
                    add: {value: $unique, sql: db, query: INSERT INTO orders (id) VALUES ($value)}
                    read: {read-only: true, at-end: only, sql: db, query: SELECT id FROM orders WHERE id > 0}
                    notes: {read-only: true, sql: db, query: SELECT note FROM orders ORDER BY id}
                  check: set
                """.formatted(use, use.equals("postgres") ? use : "mysql"));
        Files.writeString(directory.resolve("ops.txt"), """
                test -w w.yaml --system w.yaml
                0 client 0 add 7
                1000 client 0 notes nil
                2000 client 0 read nil
                """);
        return BenchRun.of(directory, "test --scenario ops.txt");
    }

    private static void assertNotes(List<String> notes, BenchRun run) throws IOException {
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(notes, run.completions().get(1).value());
    }

    /** {@code -Dglomers.use=mysql} selects MySQL, which Debian does not have. */
    static List<String> dialectsOfMysql() {
        return List.of(System.getProperty("glomers.use", "").equals("mysql") ? "mysql" : "mariadb");
    }

    @Test
    void postgresTakesFunctionsCopyCommandsOfPsqlAndItsOwnDump() throws IOException {
        Files.writeString(directory.resolve("table.sql"), "CREATE TABLE orders (id int PRIMARY KEY, note text);");
        BenchRun run = load("postgres", """
                \\ir table.sql
                \\set first 'é; 😀'
                INSERT INTO orders VALUES (-2, :'first');
                COPY orders FROM stdin;
                -1\tcopied;
                \\.
                CREATE INDEX CONCURRENTLY ON orders (note);
                CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS $body$
                BEGIN
                  NEW.note := 'new';

                  RETURN NEW;
                END $body$;
                CREATE TRIGGER noted BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION noted();
                \\! pg_dump -h /tmp -U postgres -f /tmp/dump.sql
                DROP FUNCTION noted CASCADE; DROP TABLE orders;
                \\i /tmp/dump.sql
                """);
        assertNotes(List.of("é; 😀", "copied;", "new"), run);
    }

    @ParameterizedTest
    @MethodSource("dialectsOfMysql")
    @Tag("release")
    void mysqlTakesTriggersProceduresCommandsOfItsClientAndItsOwnDump(String use) throws IOException {
        Files.writeString(
                directory.resolve("table.sql"), "CREATE TABLE orders (id INT PRIMARY KEY, note TEXT) CHARSET utf8mb4;");
        BenchRun run = load(use, """
                source table.sql
                DELIMITER //
                CREATE PROCEDURE fill() BEGIN
                  INSERT INTO orders VALUES (-2, 'é; 😀');
                  INSERT INTO orders VALUES (-1, 'called');
                END//
                DELIMITER ;
                CALL fill();
                CREATE EVENT never ON SCHEDULE AT '2037-01-01' DO DELETE FROM orders;
                CREATE TRIGGER noted BEFORE INSERT ON orders FOR EACH ROW SET NEW.note = 'new';
                \\! mysqldump --no-defaults -S /tmp/%s.sock -u root --routines --events --loose-set-gtid-purged=OFF test >/tmp/dump.sql
                DROP TABLE orders;
                source /tmp/dump.sql
                """.formatted(use));
        assertNotes(List.of("é; 😀", "called", "new"), run);
    }

    @Test
    void anErrorOfPostgresEndsTheTestWithItsLine() throws IOException {
        assertShown(
                load("postgres", "CREATE TABLE orders (id int);\n\nSELEC 1;\n"),
                "It said: psql:schema.sql:3: ERROR:  syntax error");
    }

    @ParameterizedTest
    @MethodSource("dialectsOfMysql")
    @Tag("release")
    void anErrorOfMysqlEndsTheTestWithItsLine(String use) throws IOException {
        assertShown(load(use, "CREATE TABLE orders (id int);\n\nSELEC 1;\n"), "at line 3: You have an error");
    }

    private static void assertShown(BenchRun run, String error) {
        assertNotEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains(error), run::toString);
    }
}
