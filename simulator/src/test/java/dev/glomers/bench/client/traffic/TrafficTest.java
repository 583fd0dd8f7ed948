package dev.glomers.bench.client.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The recordings are from real servers, with psycopg2, node-postgres, PyMySQL, mysql2, redis-py, redis-cli and MongoDB's
 * driver for Node.js, and include their logins. A line has a connection, a direction and a segment in Base64.
 */
class TrafficTest {
    private static final String TLS_HELLO = "\u0016\3\1\0\1x";
    private static final String TLS_DATA = "\u0017\3\3\0\1x";

    /** Both SQL servers got these statements first. The second and the last INSERT violate the primary key. */
    private static final String SQL = """
            WRITE: INSERT INTO users VALUES (1, 'a;b'), (2, 'b') => INSERT users 2
            WRITE: INSERT INTO users VALUES (1, 'again')
            WRITE: DELETE FROM users WHERE id = 9
            BEGIN: BEGIN
            WRITE_IN_TRANSACTION: DELETE FROM users
            ROLLBACK: ROLLBACK
            BEGIN: BEGIN
            WRITE_IN_TRANSACTION: UPDATE users SET name = 'c' WHERE id = 1
            BEGIN: SAVEPOINT s
            WRITE_IN_TRANSACTION: DELETE FROM users
            BEGIN: ROLLBACK TO SAVEPOINT s
            COMMIT: COMMIT => UPDATE users 1
            BEGIN: BEGIN
            WRITE_IN_TRANSACTION: INSERT INTO users VALUES (3, 'c') RETURNING id
            WRITE_IN_TRANSACTION: INSERT INTO users VALUES (3, 'c')
            """;

    private final Traffic traffic = new Traffic();

    /** @param cut divides each segment but the first three of a connection, which are too short for TCP to divide */
    private static String replay(String server, Function<String, List<String>> cut) throws IOException {
        Traffic traffic = new Traffic();
        StringBuilder seen = new StringBuilder();
        Map<String, Integer> counts = new TreeMap<>();
        try (InputStream file = TrafficTest.class.getResourceAsStream(server + ".txt")) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] fields = line.split(" ", -1);
                String segment = new String(Base64.getDecoder().decode(fields[2]), StandardCharsets.ISO_8859_1);
                List<String> pieces =
                        counts.merge(fields[0], 1, Integer::sum) <= 3 ? List.of(segment) : cut.apply(segment);
                if (fields[1].equals(">")) {
                    pieces.stream()
                            .flatMap(piece -> traffic.sent(fields[0], piece).stream())
                            .reduce(Command::and)
                            .filter(command -> command.access() != Access.NONE)
                            .ifPresent(command -> seen.append("\n" + command.access() + ": " + command.text()));
                } else {
                    pieces.stream()
                            .flatMap(piece -> traffic.received(fields[0], piece).stream())
                            .forEach(effect ->
                                    seen.append(" => " + effect.kind() + " " + effect.target() + " " + effect.rows()));
                }
            }
        }
        return seen.toString().strip() + "\n";
    }

    private static void assertReads(String server, String expected) throws IOException {
        assertEquals(expected, replay(server, List::of));
        assertEquals(
                expected,
                replay(
                        server,
                        segment -> segment.chars().mapToObj(Character::toString).toList()));
    }

    @Test
    void inPostgresAnErrorUndoesItsTransactionOrItsQuery() throws IOException {
        assertReads("postgres", SQL + """
                COMMIT: COMMIT
                WRITE: DELETE FROM users; SELECT 1/0
                WRITE: INSERT INTO users VALUES ($1) ON CONFLICT DO NOTHING => INSERT users 1
                WRITE: INSERT INTO users VALUES ($1) ON CONFLICT DO NOTHING
                WRITE: INSERT INTO users VALUES ($1) ON CONFLICT DO NOTHING => INSERT users 1
                READ: SELECT name FROM users WHERE id = $1
                """);
    }

    @Test
    void inMariadbATransactionSurvivesAnErrorAndNeedsNoBegin() throws IOException {
        assertReads("mariadb", SQL + """
                COMMIT: COMMIT => INSERT users 1
                READ: SELECT name FROM users WHERE id = 9
                WRITE_IN_TRANSACTION: DELETE FROM users WHERE id = 2
                COMMIT: COMMIT => DELETE users 1
                WRITE: INSERT IGNORE INTO users (id) VALUES (?) => INSERT users 1
                WRITE: INSERT IGNORE INTO users (id) VALUES (?)
                WRITE: INSERT IGNORE INTO users (id) VALUES (?) => INSERT users 1
                """);
    }

    @Test
    void inRedisOnlyCommandsThatHaveRunAndChangedAKeyHaveEffects() throws IOException {
        assertReads("redis", """
                WRITE: SET lock:7 a NX => UPDATE lock:* 1
                WRITE: SET lock:7 b NX
                WRITE: DEL none
                READ: LRANGE jobs 0 -1
                COMMIT: MULTI; RPUSH jobs x; SADD tags:7 a b; EXEC => INSERT jobs 1 => INSERT tags:* 2
                READ: WATCH lock:7
                WRITE: DEL lock:7 => DELETE lock:* 1
                COMMIT: MULTI; INCRBY n 1; EXEC
                WRITE: incr n => UPDATE n 1
                """);
    }

    @Test
    void theCommandsOfMongodbHaveNamesAndEffects() throws IOException {
        assertReads("mongodb", """
                WRITE: insert users [{"_id":1,"at":"1970-01-01T00:00:00Z"},{"_id":2}] => INSERT users 2
                WRITE: insert users [{"_id":1}]
                READ: find users {"_id":1}
                WRITE: delete users [{"q":{"_id":9},"limit":1}]
                WRITE: update users [{"q":{"_id":3},"u":{"$set":{"n":1.5}},"upsert":true}] => INSERT users 1
                WRITE: findAndModify users {"_id":3} => DELETE users 1
                WRITE_IN_TRANSACTION: delete users [{"q":{},"limit":0}]
                ROLLBACK: abortTransaction
                WRITE_IN_TRANSACTION: update users [{"q":{"_id":1},"u":{"$inc":{"n":1}}}]
                COMMIT: commitTransaction => UPDATE users 1
                """);
    }

    @ParameterizedTest
    @CsvSource({"postgres", "mariadb", "redis", "mongodb"})
    void damagedTrafficThrowsNothing(String server) throws IOException {
        Random random = new Random(1);
        for (int run = 0; run < 100; run++) {
            replay(server, segment -> {
                char[] bytes = segment.toCharArray();
                if (random.nextInt(4) == 0) {
                    bytes[random.nextInt(bytes.length)] = (char) random.nextInt(256);
                }
                return List.of(new String(bytes));
            });
        }
    }

    @Test
    void tlsIsUnreadableButItsHandshakeIsNoWrite() {
        traffic.sent("postgres", "\0\0\0\10\4\u00d2\u0016/");
        traffic.received("postgres", "S");
        traffic.received("mysql", "\1\0\0\0\n");
        traffic.sent("mysql", "\2\0\0\1\0\10");
        for (String connection : List.of("postgres", "mysql", "direct")) {
            assertEquals(Optional.of(Command.HANDSHAKE), traffic.sent(connection, TLS_HELLO));
            assertEquals(Optional.of(Command.UNREADABLE), traffic.sent(connection, TLS_DATA));
            assertEquals(Optional.of("TLS"), traffic.obstacle(connection));
        }
    }

    @Test
    void anUnknownProtocolIsUnreadableUntilAnotherConnectionTakesItsAddresses() {
        assertEquals(Optional.of(Command.UNREADABLE), traffic.sent("c", "\1\2\3"));
        assertEquals(Optional.of("an unknown protocol"), traffic.obstacle("c"));
        traffic.opened("c");
        assertEquals(Optional.of(new Command("GET /", Access.READ)), traffic.sent("c", "GET / HTTP/1.1\r\n\r\n"));
    }
}
