package dev.glomers.bench.support;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CopyTest {
    private record Range(long low, long high, @Nullable String name) {
        Range {
            if (low > high) {
                throw new ArithmeticException("the range is empty");
            }
        }

        long width() {
            return high - low;
        }
    }

    private static final Range RANGE = new Range(1, 1, "one");

    @Test
    void onlyTheNamedComponentChangesEvenIfAnotherHasTheSameValue() {
        assertEquals(new Range(1, 5, "one"), copy(RANGE, set(Range::high).to(5L)));
        assertEquals(new Range(1, 1, null), copy(RANGE, set(Range::name).toNullable(null)));
    }

    @Test
    void theConstructorSeesAllChangesAtOnceAndThrowsItsOwnException() {
        assertEquals(
                new Range(7, 9, "one"),
                copy(RANGE, set(Range::low).to(7L), set(Range::high).to(9L)));
        assertThrows(
                ArithmeticException.class, () -> copy(RANGE, set(Range::low).to(7L)));
    }

    @Test
    void aMethodThatIsNoComponentIsRefused() {
        assertThrows(
                IllegalArgumentException.class,
                () -> copy(RANGE, set(Range::width).to(3L)));
    }
}
