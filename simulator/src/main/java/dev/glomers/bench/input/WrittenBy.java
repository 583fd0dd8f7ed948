package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.FormerModels;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.BuildId;
import java.nio.file.Path;
import java.util.Optional;

/** Who has written a stored test. Only the {@linkplain BuildId build} that ran a test is sure to repeat its history. */
public enum WrittenBy {
    THIS_BUILD,
    ANOTHER_BUILD,
    USER;

    /** The comment in which a scenario names the build. */
    public static final String SETTING = "written-by";

    private static final String PREFIX = "#: " + SETTING + " ";

    private static final String OF_REGRESSION_TEST = "#: bug ";

    static String line() {
        return PREFIX + BuildId.CURRENT;
    }

    /** Whether Glomers may have written the settings of the scenario with this text. An empty text is an unknown one. */
    static boolean isSaved(Scenario scenario, String text) {
        // A build that names itself also writes the date, so a user has removed a date that is missing.
        return text.contains(PREFIX) ? scenario.flags().contains("--" + TestOption.DATE.label()) : isGenerated(text);
    }

    /** Whether Glomers may have written the scenario with this text, whatever a user has changed since. */
    public static boolean isGenerated(String text) {
        return text.isEmpty() || text.contains(PREFIX) || FormerModels.hasGeneratedComment(text);
    }

    public static WrittenBy ofScenario(Scenario scenario) {
        String text = ScenarioFile.textOf(scenario);
        if (text.lines().anyMatch(line()::equals)) {
            return THIS_BUILD;
        }
        // A regression test belongs to its user, and has variations of its own.
        if (text.contains(OF_REGRESSION_TEST)) {
            return USER;
        }
        return text.contains(PREFIX) || FormerModels.hasGeneratedComment(text) ? ANOTHER_BUILD : USER;
    }

    /** Empty if the directory has no store with a plan. */
    public static Optional<WrittenBy> ofStore(Path directory) {
        return SavedStores.findPlan(directory)
                .map(file -> PlanFile.parse(file.toString(), SavedStores.text(file.toString(), file)))
                .map(plan ->
                        plan.path("writtenBy").stringValue("").equals(BuildId.CURRENT) ? THIS_BUILD : ANOTHER_BUILD);
    }
}
