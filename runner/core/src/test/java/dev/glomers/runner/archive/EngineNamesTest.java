package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EngineNamesTest {
    @ParameterizedTest
    @CsvSource({
        "embedded, bench 1.7.0, simulator",
        "docker, maelstrom 0.2.4, maelstrom",
        "local, maelstrom 0.2.4, maelstrom",
        "docker, bench 1.7.0, docker",
        "imported, maelstrom 0.2.4, imported"
    })
    void anEngineIsCalledMaelstromOnlyIfItRanMaelstrom(String stored, String harness, String shown) {
        assertEquals(shown, EngineNames.shown(stored, harness));
    }
}
