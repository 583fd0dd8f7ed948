package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class HuntingExperimentTest {
    private static final String FIRST = new FirstExperiment(Path.of("/")).ofService(List.of("sh"), 80);

    @Test
    void thePlaceholdersGoHoweverTheyAreFormatted() {
        String reformatted = FIRST.replace("{verdict: unknown, ok-count: \"> 0\"}", "\n  verdict: 'unknown'")
                .replace("nemesis-interval: 1, rate: 50,", " rate: 50,\n  nemesis-interval: 1,");

        String adapted = HuntingExperiment.of(reformatted);

        assertEquals(HuntingExperiment.of(FIRST), adapted);
        assertFalse(adapted.contains("expectations") || adapted.contains("remove the #"), adapted);
        assertFalse(adapted.contains("options:"), "The check serial decides the rate and the faults:\n" + adapted);
    }

    @Test
    void theUsersOptionsAndFaultsStay() {
        String adapted =
                HuntingExperiment.of(FIRST.replace("rate: 50", "rate: 7").replace("# faults:", "faults:"));

        assertTrue(adapted.contains("rate: 7") && adapted.contains("\nfaults: {kill: app"), adapted);
        assertFalse(adapted.contains("cases:"), adapted);
    }
}
