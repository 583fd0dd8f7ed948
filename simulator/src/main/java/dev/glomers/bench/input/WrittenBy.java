package dev.glomers.bench.input;

import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.BuildId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Who has written a stored test. Only the {@linkplain BuildId build} that ran a test is sure to repeat its history. */
public enum WrittenBy {
    THIS_BUILD,
    ANOTHER_BUILD,
    USER;

    /** The comment in which a scenario names the build. */
    public static final String SETTING = "written-by";

    private static final String PREFIX = "#: " + SETTING + " ";

    private static final String OF_REGRESSION_TEST = "#: bug ";

    /** The text of a scenario has this heading, also if a program has saved it through the Java API. */
    private static final String OF_EVENTS = "# Events: time in ms, who, what.";

    static String line() {
        return PREFIX + BuildId.CURRENT;
    }

    /** Whether Glomers may have written the scenario with this text, whatever a user has changed since. */
    public static boolean isGenerated(String text) {
        return text.isEmpty()
                || Stream.of(PREFIX, OF_REGRESSION_TEST, OF_EVENTS).anyMatch(text::contains);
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
        return text.contains(PREFIX) || text.contains(OF_EVENTS) ? ANOTHER_BUILD : USER;
    }

    /** Empty if the directory has no store with a plan. */
    public static Optional<WrittenBy> ofStore(Path directory) {
        return SavedStores.findPlan(directory)
                .map(file -> PlanFile.parse(file.toString(), SavedStores.text(file.toString(), file)))
                .map(plan ->
                        plan.path("writtenBy").stringValue("").equals(BuildId.CURRENT) ? THIS_BUILD : ANOTHER_BUILD);
    }
}
