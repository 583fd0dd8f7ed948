package dev.glomers.runner.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BarLineTest {
    @Test
    void aLogGetsALineEveryHalfMinuteButNoErasure() {
        Iterator<Duration> times =
                Stream.of(1, 30, 31, 60, 61).map(Duration::ofSeconds).iterator();
        List<String> logged = new ArrayList<>();
        Consumer<String> log = BarLine.nowAndThen(times::next, logged::add);

        List.of("1 trial", "", "3 trials", "4 trials", "5 trials").forEach(log);

        assertEquals(List.of("Progress: 3 trials", "Progress: 5 trials"), logged);
    }
}
