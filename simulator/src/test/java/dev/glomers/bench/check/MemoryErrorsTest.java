package dev.glomers.bench.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class MemoryErrorsTest {
    @Test
    void isFoundBelowTheErrorsThatWrapIt() {
        OutOfMemoryError want = new OutOfMemoryError("Java heap space");
        assertTrue(MemoryErrors.isCauseOf(want));
        assertTrue(MemoryErrors.isCauseOf(new BootstrapMethodError(new InternalError(want))));
        assertFalse(MemoryErrors.isCauseOf(new StackOverflowError()));
    }
}
