package dev.glomers.bench.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StopTest {
    @ParameterizedTest
    @CsvSource({
        "SIGTERM, 15",
        "quit, 3",
        "2, 2",
        "SIGUSR2, 12",
        "SIGWINCH, 28",
        "SYS, 31",
        "SIGRTMIN+3, 37",
        "RTMAX-1, 63"
    })
    void aSignalHasTheNumberThatLinuxGivesIt(String signal, int number) {
        assertEquals(OptionalInt.of(number), Stop.numberOf(signal));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "65", "-1", "SIG", "SIGTREM", "SIGSTOP", "19", "RTMIN+31"})
    void otherTextsAreNoStopSignals(String text) {
        assertEquals(OptionalInt.empty(), Stop.numberOf(text));
    }
}
