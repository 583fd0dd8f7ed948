package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterleavedLinesTest {
    /** Replaces M with a whole message, and H with its head, which lacks the body. */
    private static byte[] line(String shape) {
        return shape.replace("M", "H{}}")
                .replace("H", "{\"src\": \"n0\", \"dest\": \"c1\", \"body\": ")
                .getBytes(UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "MM, '', true",
        "M, HM{}}, true",
        "MH, {}}, true",
        // One thread adds a line break too many, logs to stdout, or forwards a message and forgets the keys around it.
        "M, '', false",
        "M sent, '', false",
        "M, started, false",
        "M, H, false",
        "M, '{\"forward\": M, \"dest\": \"n1\"}', false"
    })
    void onlyLinesWithPartsOfSeveralMessagesAreBlamedOnThreads(String previous, String bad, boolean isBlamed) {
        assertEquals(
                isBlamed, InterleavedLines.mistake(line(previous), line(bad)).isPresent());
    }
}
