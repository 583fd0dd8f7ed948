package dev.glomers.checkers.drawing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ScaleTest {
    @Test
    void allValuesAreOnTheScale() {
        List<List<Double>> samples = List.of(
                List.of(0.0),
                List.of(0.0, 0.0),
                List.of(3.0),
                List.of(0.2, 31.0),
                List.of(0.001, 1e6),
                List.of(400.0, 600.0),
                List.of());
        for (List<Double> figures : samples) {
            assertHolds(Scale.over(figures, true), figures);
        }
    }

    private static void assertHolds(Scale scale, List<Double> figures) {
        for (double figure : figures) {
            double coordinate = scale.coordinate(figure);
            assertTrue(coordinate >= 0 && coordinate <= 1, figure + " of " + figures + " lies at " + coordinate);
        }
        assertTrue(scale.ticks().size() >= 2, "ticks for " + figures);
        assertTrue(scale.ticks().size() <= 14, scale.ticks() + " for " + figures);
    }
}
