package dev.glomers.bench.client.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SqlLabelsTest {
    private static String postgres(char type, String body) {
        return type + "\0\0\0" + (char) (body.length() + 4) + body;
    }

    private static String mysql(String body) {
        return (char) body.length() + "\0\0\0" + body;
    }

    @Test
    void aStatementOfPostgresIsShownOnOneLineWhetherOrNotItIsPrepared() {
        assertEquals("COMMIT", SqlLabels.of(postgres('Q', "COMMIT\0")));
        String prepared = postgres('P', "s1\0UPDATE stock\n  SET n = $1\0\0\0") + postgres('B', "\0s1\0");
        assertEquals("UPDATE stock SET n = $1", SqlLabels.of(prepared));
    }

    @Test
    void aResponseOfPostgresIsShownByItsTagOrItsError() {
        assertEquals("done: UPDATE 1", SqlLabels.of(postgres('1', "") + postgres('C', "UPDATE 1\0")));
        assertEquals("error: deadlock detected", SqlLabels.of(postgres('E', "SERROR\0C40P01\0Mdeadlock detected\0\0")));
        // A client's Execute has the letter of a server's error.
        assertEquals("", SqlLabels.of(postgres('E', "\0\0\0\0\0") + postgres('S', "")));
    }

    @Test
    void aStatementOfMysqlIsShownWithAndWithoutQueryAttributes() {
        assertEquals("SELECT 1", SqlLabels.of(mysql("\3SELECT 1")));
        assertEquals("SELECT 1", SqlLabels.of(mysql("\3\0\1SELECT 1")));
        assertEquals("", SqlLabels.of(mysql("\16")));
    }

    @Test
    void binaryDataIsNoStatement() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            StringBuilder payload = new StringBuilder();
            random.ints(random.nextInt(20), 0, 8).forEach(value -> payload.append((char) value));
            assertEquals("", SqlLabels.of(payload.toString()));
        }
    }
}
