package dev.glomers.runner.cli.run;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.run.RunEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class TimeLeftTest {
    private final TimeLeft left = new TimeLeft(Map.of("short", ofSeconds(1), "long", ofSeconds(9)), ofSeconds(8));

    @Test
    void theSpeedSoFarScalesTheEstimatesOfTheOtherTests() {
        assertEquals(ofSeconds(3), left.after(ofSeconds(5)));
        left.ended("short");
        assertEquals(ofSeconds(45), left.after(ofSeconds(5)));
    }

    @Test
    void aSmallShareOfTheWorkPredictsNothingOnceThePlanHasRunOut() {
        TimeLeft uneven = new TimeLeft(Map.of("short", ofSeconds(1), "long", ofSeconds(30)), ofSeconds(31));
        uneven.ended("short");
        assertEquals("", TimeLeft.clause(uneven.after(ofSeconds(45))));
    }

    @Test
    void theBarAndTheTimeKeepTheirPlacesWhateverTheTestIsCalled() {
        Terminal terminal = new Terminal(new PrintWriter(new StringWriter()), true, false, OptionalInt.of(80));
        TimeLeft hours = new TimeLeft(Map.of("a", ofSeconds(1)), ofSeconds(7259));
        try (TextProgress progress = new TextProgress(terminal, hours, false, List.of())) {
            String before = progress.status();
            progress.accept(new RunEvent.CellBegan("a".repeat(70), "a", "", List.of(), List.of()));

            assertEquals("│                │ 0/1 test, about 2 h 0 min left", before);
            assertEquals(before + "; " + "a".repeat(70), progress.status());
        }
    }
}
