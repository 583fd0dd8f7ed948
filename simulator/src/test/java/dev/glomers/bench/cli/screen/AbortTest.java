package dev.glomers.bench.cli.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AbortTest {
    @Test
    void aHeapThatIsStillFullWhileAResourceClosesIsNoBugOfTheSimulator() {
        OutOfMemoryError reused = new OutOfMemoryError("Java heap space");
        AutoCloseable resource = () -> {
            throw reused;
        };
        Exception thrown = assertThrows(IllegalArgumentException.class, () -> {
            try (resource) {
                throw reused;
            }
        });

        assertEquals(
                Optional.of(Abort.Kind.OUT_OF_MEMORY),
                Abort.of(thrown, Path.of("")).map(Abort::kind));
    }
}
