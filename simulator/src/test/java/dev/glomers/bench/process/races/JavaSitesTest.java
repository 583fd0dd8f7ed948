package dev.glomers.bench.process.races;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JavaSitesTest {
    private static final long SECOND = 1_000_000_000;

    private final JavaSites sites = new JavaSites();
    private final Random random = new Random(1);
    private int slots;

    private void pass(String location, long... times) {
        sites.name(++slots, location);
        for (long nanos : times) {
            sites.pass(slots, 2, nanos);
        }
    }

    private List<String> drawLocations(long nowNanos) {
        return Stream.generate(() -> sites.draw(random, 20, nowNanos))
                .limit(200)
                .flatMap(Optional::stream)
                .map(Preemption::location)
                .toList();
    }

    @Test
    void linesOfTheStartAndOfTheFirstRequestAreNotDrawn() {
        pass("Node.start:1", 0, 1);
        pass("Node.warmUp:2", 5 * SECOND);
        pass("Node.handle:3", 4 * SECOND, 5 * SECOND);

        assertEquals(Collections.nCopies(200, "Node.handle:3"), drawLocations(5 * SECOND));
    }

    @Test
    void aLargeLibraryDoesNotCrowdOutASmallProgram() {
        for (int line = 1; line <= 1000; line++) {
            pass("com.library.Parser.parse:" + line, 0, 1);
        }
        pass("com.example.Node.handle:3", 0, 1);

        int own = Collections.frequency(drawLocations(1), "com.example.Node.handle:3");

        assertTrue(own > 25, own + " of 200");
    }
}
