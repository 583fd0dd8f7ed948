package dev.glomers.bench.nemesis.avoid;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultPatternTest {
    @ParameterizedTest
    @CsvSource({
        "power-failure of db that may tear wal/*.log, power-failure:db:tearing:wal/*.log",
        "power-failure of db that undoes changes of a:b during c, power-failure:db:undoing:a:b during c",
        "clock-jump of db with a step back, clock-jump:db:variant:step-back",
        "disk-error of db with failing syncs, disk-error:db:variant:failing-syncs",
        "crash of db right after it truncates FORMAT, crash:db:right-after:truncates FORMAT",
        "crash of db in the work after it writes ID, crash:db:window:writes ID",
        "crash of db during pause, crash:db:during:pause",
        "crash of db before it has ever served a request, crash:db:first-start",
        "crash of db before it serves requests after a start, crash:db:start",
        "kill of db at any time, kill:db:any-time",
        "disk-full, disk-full"
    })
    void aReleasedPhraseMeansTheSameAsTheKeyThatIsWrittenNow(String released, String key) {
        FaultPattern pattern = FaultPattern.parse(released).orElseThrow();
        assertEquals(key, pattern.toString());
        assertEquals(Optional.of(pattern), FaultPattern.parse(key));
        assertEquals(released, pattern.describe());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash:db",
                "crash:db:window",
                "crash:db:start:x",
                "kill:db:anywhere",
                "flood:db:start",
                "crash of db soon"
            })
    void aMalformedPatternIsRefused(String text) {
        assertEquals(Optional.empty(), FaultPattern.parse(text));
    }
}
