package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TuningTest {
    @Test
    void thePropertyNamesRowsInLowerCaseWithDashes() {
        assertEquals(
                Map.of(Tuning.CLOCK_BACK, 0.0, Tuning.POINT_IN_GAP, 1.5),
                Tuning.parse("clock-back=0,point-in-gap=1.5"));
    }

    @Test
    void aMistypedOverrideIsRefusedSoThatNoBenchmarkMeasuresTheDefault() {
        for (String text : List.of("clockback=0", "clock-back", "clock-back=-1", "clock-back=0,")) {
            assertThrows(IllegalArgumentException.class, () -> Tuning.parse(text), text);
        }
    }
}
