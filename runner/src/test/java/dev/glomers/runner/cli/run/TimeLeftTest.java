package dev.glomers.runner.cli.run;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TimeLeftTest {
    private final TimeLeft left = new TimeLeft(Map.of("short", ofSeconds(1), "long", ofSeconds(9)));

    @Test
    void theSpeedSoFarScalesTheEstimatesOfTheOtherCells() {
        assertEquals(Optional.empty(), left.after(ofSeconds(5)));
        left.ended("short");
        assertEquals(Optional.of(ofSeconds(45)), left.after(ofSeconds(5)));
    }

    @Test
    void aSmallShareOfTheWorkPredictsNothing() {
        TimeLeft uneven = new TimeLeft(Map.of("short", ofSeconds(1), "long", ofSeconds(30)));
        uneven.ended("short");
        assertEquals(Optional.empty(), uneven.after(ofSeconds(45)));
    }

    @Test
    void aLogGetsALineEveryHalfMinuteAndNoneAtTheEnd() {
        left.ended("short");
        assertEquals(Optional.empty(), left.nextLogLine(ofSeconds(29)));
        assertEquals(Optional.of("Progress: about 4 min 30 s left"), left.nextLogLine(ofSeconds(30)));
        assertEquals(Optional.empty(), left.nextLogLine(ofSeconds(59)));
        left.ended("long");
        assertEquals(Optional.empty(), left.nextLogLine(ofSeconds(300)));
    }
}
