package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EnumerationTest {
    @Test
    void severalThingsAreJoinedByAnd() {
        assertEquals("", Enumeration.and(List.of()));
        assertEquals("a", Enumeration.and(List.of("a")));
        assertEquals("a and b", Enumeration.and(List.of("a", "b")));
        assertEquals("a, b and c", Enumeration.and(List.of("a", "b", "c")));
    }

    @Test
    void noneOfSeveralThingsIsDenied() {
        assertEquals("not a", Enumeration.none(List.of("a")));
        assertEquals("neither a nor b", Enumeration.none(List.of("a", "b")));
        assertEquals("none of a, b and c", Enumeration.none(List.of("a", "b", "c")));
    }
}
