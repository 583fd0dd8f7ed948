package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class WordWrapTest {
    @Test
    void aTextIsBrokenAtBlanks() {
        assertEquals(List.of("  one, two,", "    three"), WordWrap.lines("one, two, three", "  ", 11));
        assertEquals(List.of("  one, two, three"), WordWrap.lines("one, two, three", "  ", 17));
    }

    @Test
    void aWordThatIsTooLongHasALineOfItsOwn() {
        assertEquals(List.of("a", "  bbbbbbbbbb", "  c"), WordWrap.lines("a bbbbbbbbbb c", "", 5));
        assertEquals(List.of(""), WordWrap.lines("", "", 5));
    }
}
