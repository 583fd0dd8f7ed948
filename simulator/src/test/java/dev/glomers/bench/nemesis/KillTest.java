package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.Seed;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KillTest {
    private static List<Long> changes(Integer... updateLengths) {
        return IntStream.range(0, 8_000)
                .mapToObj(draw -> Kill.drawChange(List.of(updateLengths), new Seed(1).fork("draw " + draw)))
                .toList();
    }

    @Test
    void eachPositionInALongUpdateIsAboutEquallyLikely() {
        List<Long> changes = changes(40, 40);

        for (long position = 1; position <= 40; position++) {
            int count = Collections.frequency(changes, position);
            assertTrue(count > 140 && count < 260, position + " was drawn " + count + " times");
        }
    }

    @Test
    void shortUpdatesDoNotChangeTheDraw() {
        assertEquals(changes(), changes(1, 4, 2));
    }
}
