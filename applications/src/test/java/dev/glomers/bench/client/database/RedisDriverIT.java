package dev.glomers.bench.client.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Compares our client of Redis with redis-py, on a real server. */
@Tag("long")
class RedisDriverIT {
    /** Members as they are sent, and as we read them. */
    private static final JsonNode MEMBERS = Json.parse("""
        [["", ""], [" ", " "], ["é😀", "é😀"], ["a\\r\\nb\\u0000", "a\\r\\nb\\u0000"], ["\\ufffd", "\\ufffd"],
         [{"hex-bytes": "ff"}, {"hex-bytes": "ff"}], [{"hex-bytes": "fe"}, {"hex-bytes": "fe"}],
         [{"hex-bytes": "eda080"}, {"hex-bytes": "eda080"}], ["{\\"hex-bytes\\":\\"ff\\"}", "{\\"hex-bytes\\":\\"ff\\"}"],
         ["7", 7], ["007", "007"], [" 7", " 7"], ["\\"7\\"", "\\"7\\""], ["0", 0], ["-0", "-0"], ["1e3", "1e3"],
         ["1.1", 1.1], ["1.10", "1.10"], ["1.1000000000000001", 1.1000000000000001], ["0.0001", 0.0001],
         ["18446744073709551616", 18446744073709551616], ["null", "null"], ["true", true], ["NaN", "NaN"],
         ["[1,2]", [1, 2]], ["\\ufeff[1,2]", "\\ufeff[1,2]"], ["{\\"a\\":0.10000000000000000001}", {"a": 0.10000000000000000001}]]
        """);

    private static RealDatabase database;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        database = new RealDatabase("redis", "/usr/bin/redis-server", "redis", directory);
    }

    @AfterAll
    static void stop() throws Exception {
        if (database != null) {
            database.stop();
        }
    }

    private static Request command(String name, String key, JsonNode value) {
        return Requests.redis(Json.array().add(Json.array().add(name).add(key).add(value)));
    }

    @Test
    void everyStringIsReadAsAValueThatIsSentBackAsTheSameBytes() {
        try (TestClient client = database.client()) {
            for (JsonNode member : MEMBERS) {
                database.administer(command("SET", "theirs", member.path(0)));
                JsonNode read = TestClient.value(client.call(Requests.redis("GET theirs")));
                RealDatabase.assertSameValue(member.path(1), read);
                TestClient.value(client.call(command("SET", "ours", RealDatabase.throughHistory(read))));
                assertEquals(member.path(0), database.administer(Requests.redis("GET ours")));
            }
        }
    }

    /** The requests are separated by {@code //}, and the commands of a transaction by {@code ;}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        | INCR n // GET nothing // MGET text nothing // LRANGE nothing 0 -1 // BLPOP nothing 0.01 | succeeded succeeded succeeded succeeded succeeded
        | ZADD z 1.1 a 1e-7 b // ZSCORE z a // ZSCORE z b; INCR n                 | succeeded succeeded succeeded
        | SADD n 1 // INCR text // NOSUCHCOMMAND // INCR n                        | failed indeterminate indeterminate succeeded
        | INCR n; INCRBY n 9007199254740992; GET text                             | succeeded
        | INCR n; SADD n 1; INCR n // INCR n                                      | indeterminate succeeded
        | INCR n; NOSUCHCOMMAND // INCR n; GET // INCR n                          | failed failed succeeded
        | EVAL return{1,{'a',false},redis.call('INCR','n')} 0                     | succeeded
        | EVAL redis.call('INCR','n')redis.call('SADD','n',1) 0                   | indeterminate
        | EVAL redis.call('INCR','n')return{err='READONLY'} 0                     | indeterminate
        maxmemory 1 | INCR n // INCR n; INCR n // GET text                        | failed failed succeeded
        min-replicas-to-write 1 | INCR n // INCR n; INCR n                        | failed failed
        """)
    void requestsEndAsWithTheDriver(String setting, String requests, String outcomes) {
        List<Request> all = Arrays.stream(requests.split(" // ", -1))
                .map(request -> Requests.redis(request.split("; ", -1)))
                .toList();
        Runnable reset = () -> {
            resetSettings();
            database.administer(Requests.redis("FLUSHALL", "SET n 0", "SET text abc"));
            if (setting != null) {
                database.administer(Requests.redis("CONFIG SET " + setting));
            }
        };
        database.assertSameOutcomes(reset, Requests.redis("MGET n text"), all, outcomes);
        resetSettings();
    }

    private static void resetSettings() {
        database.administer(Requests.redis("CONFIG SET maxmemory 0"));
        database.administer(Requests.redis("CONFIG SET min-replicas-to-write 0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"return(string.rep('x',17e6))", "local\tt={}for\ti=1,2e5\tdo\tt[i]=i\tend\treturn\tt"})
    void aLargeReplyArrives(String script) {
        Request request = Requests.redis("EVAL " + script + " 0");
        try (TestClient client = database.client()) {
            RealDatabase.assertSameValue(database.administer(request), TestClient.value(client.call(request)));
        }
    }
}
