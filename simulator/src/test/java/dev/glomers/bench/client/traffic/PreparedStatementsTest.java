package dev.glomers.bench.client.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreparedStatementsTest {
    private final PreparedStatements statements = new PreparedStatements();

    private static String postgres(char type, String body) {
        return type + "\0\0\0" + (char) (body.length() + 4) + body;
    }

    private static String mysql(String body) {
        return (char) body.length() + "\0\0\0" + body;
    }

    @Test
    void postgresBindsAStatementByItsName() {
        assertEquals(Optional.of(List.of()), statements.sent(postgres('P', "s1\0DELETE FROM t\0\0\0")));
        assertEquals(
                Optional.of(List.of("DELETE FROM t")),
                statements.sent(postgres('B', "\0s1\0\0\0") + postgres('S', "")));
        assertEquals(Optional.empty(), statements.sent(postgres('Q', "DELETE FROM items\0")));
    }

    @Test
    void mysqlExecutesAStatementByTheIdThatItHasAnswered() {
        assertEquals(Optional.of(List.of()), statements.sent(mysql("\026DELETE FROM t")));
        statements.received(mysql("\0\7\0\0\0\0\0"));
        assertEquals(Optional.of(List.of("DELETE FROM t")), statements.sent(mysql("\027\7\0\0\0\0")));
    }
}
