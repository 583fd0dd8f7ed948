package dev.glomers.bench.regression;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.checkers.picture.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.IntStream;

/** The text of a new regression test, which has been read back and has been seen to fail. */
public final class RegressionDraft {
    private final PreparedTest test;
    private final RegressionFile file;
    private final String text;

    private RegressionDraft(PreparedTest test, RegressionFile file, String text) {
        this.test = test;
        this.file = file;
        this.text = text;
    }

    /**
     * Runs the scenario as it will be read from a file. Empty if it does not show the bug then. The run decides which of
     * its ops are marked as succeeded.
     *
     * @param afterBuild the plan for the file. It differs if the build in the settings puts the node elsewhere
     * @param directory the existing directory of the future file
     */
    public static Optional<RegressionDraft> of(
            TestPlan plan, TestPlan afterBuild, Scenario scenario, RegressionFile settings, Path directory)
            throws IOException {
        Path scratch = Files.createTempFile(directory, ".", ".tmp");
        PreparedTest test;
        try {
            Files.writeString(scratch, ScenarioFile.textWithFlags(scratch, plan, scenario));
            test = SavedTests.load(scratch, directory);
        } finally {
            Files.delete(scratch);
        }
        Trial trial = Trial.of(Variation.none(test.plan(), test.scenario().orElseThrow()));
        if (!trial.shows(settings.bug())) {
            return Optional.empty();
        }
        RegressionFile file = new RegressionFile(
                settings.bug(), settings.variations(), settings.build(), trial.succeeded(), settings.unshrunk());
        String explanation = trial.outcome().blamed().stream()
                .map(Finding::words)
                .flatMap(String::lines)
                .findFirst()
                .orElse("");
        String script = ScenarioFile.textWithFlags(scratch, afterBuild, scenario);
        return Optional.of(new RegressionDraft(test, file, file.text(explanation, script)));
    }

    public String text() {
        return text;
    }

    /** Runs all variations, and counts those that show the bug. The more do, the less the test depends on details. */
    public long countFailingVariations() {
        Scenario scenario = test.scenario().orElseThrow();
        return IntStream.rangeClosed(1, file.variations())
                .filter(number -> Trial.of(Variation.of(test.plan(), scenario, number, Collections.emptySet()))
                        .shows(file.bug()))
                .count();
    }
}
