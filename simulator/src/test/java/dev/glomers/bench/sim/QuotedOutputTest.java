package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class QuotedOutputTest {
    @Test
    void controlCharactersAreEscaped() {
        assertEquals(
                "a\\tb\\r\\u001b[31mred \"x\" \u00e4 \\ufeff",
                QuotedOutput.of("a\tb\r\u001b[31mred \"x\" \u00e4 \uFEFF"));
    }

    @Test
    void longTextIsCutButNotWithinACharacter() {
        assertEquals("abc...", QuotedOutput.of("abcd", 3));
        assertEquals("abc", QuotedOutput.of("abc", 3));
        assertEquals("ab...", QuotedOutput.of("ab\uD83E\uDD80d", 3));
        assertEquals(
                "\u00e4".repeat(120) + "...",
                QuotedOutput.of("\u00e4".repeat(1000).getBytes(StandardCharsets.UTF_8)));
    }
}
