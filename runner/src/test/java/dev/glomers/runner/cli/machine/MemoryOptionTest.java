package dev.glomers.runner.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Experiment.MemoryRequest;
import dev.glomers.runner.support.UserError;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code --harness-memoryLimits} and {@code --node-memoryLimits}. */
final class MemoryOptionTest {
    private static final long MACHINE = 16 * 1024;

    private static MemoryLimits memory(MemoryRequest wish, String... line) {
        MemoryOption option = new MemoryOption();
        new CommandLine(CommandLine.Model.CommandSpec.create()
                        .addMixin("memory", CommandLine.Model.CommandSpec.forAnnotatedObject(option)))
                .parseArgs(line);
        return option.of(wish, MemoryLimits.shareOf(MACHINE));
    }

    @Test
    void aFlagWinsOverTheExperimentAndTheExperimentOverTheMachine() {
        MemoryRequest wish = new MemoryRequest(Optional.of(5120L), Optional.of(1024L));

        assertEquals(MemoryLimits.shareOf(MACHINE), memory(MemoryRequest.NONE));
        assertEquals(new MemoryLimits(5120, 1024, MACHINE), memory(wish));
        assertEquals(new MemoryLimits(512, 1024, MACHINE), memory(wish, "--harness-memory", "512MiB"));
        assertEquals(new MemoryLimits(5120, 2048, MACHINE), memory(wish, "--node-memory", "2 GiB"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "4g", "0 MiB", "63 MiB", "2000 GiB", "-1 GiB", "1.5 GiB", ""})
    void whatIsNoAmountIsRefused(String text) {
        UserError error = assertThrows(UserError.class, () -> memory(MemoryRequest.NONE, "--harness-memory", text));

        assertTrue(error.isInput());
        assertTrue(error.text().startsWith("--harness-memory: found \"" + text + "\""), error::text);
        assertTrue(error.text().contains("such as 512 MiB or 4 GiB"), error::text);
    }

    @Test
    void moreThanThereIsIsRefusedWithWhatThereIs() {
        UserError error = assertThrows(UserError.class, () -> memory(MemoryRequest.NONE, "--harness-memory", "14 GiB"));

        assertTrue(error.text().contains("found 14 GiB for the engine and 4 GiB for its nodes"), error::text);
        assertTrue(error.text().contains("expected no more than the 16 GiB that this machine has"), error::text);
    }
}
