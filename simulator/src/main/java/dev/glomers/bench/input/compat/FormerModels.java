package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import java.util.Map;

/**
 * Completes a saved test that states no fault model. Releases up to 1.3 saved no date either, and no release up to 1.5 saved
 * the model of every test.
 */
public final class FormerModels {
    /** Releases up to 1.3 began all tests at this date. */
    private static final String FIRST_DATE = "2023-11-14T22:13:20Z";

    /** The last model that a release has left unstated. */
    private static final String UNSTATED = "3";

    private FormerModels() {}

    /**
     * Returns the date that the options of a test imply without stating it.
     *
     * @param isSaved whether Glomers has written the options, and not a user
     */
    public static Map<TestOption, String> impliedBy(Map<TestOption, String> options, boolean isSaved) {
        boolean isStated = options.containsKey(TestOption.FAULT_MODEL) || options.containsKey(TestOption.DATE);
        return isSaved && !isStated ? Map.of(TestOption.DATE, FIRST_DATE) : Map.of();
    }

    /** Returns the plan of a test that Glomers has saved without its model. Every release after 1.5 states the model. */
    public static TestPlan unstated(TestPlan plan) {
        return plan.with(TestOption.FAULT_MODEL, UNSTATED);
    }

    /** Whether the records of a harness, such as {@code bench 1.3.0}, have no date. */
    public static boolean savesNoDate(String harness) {
        return harness.matches("bench (0|1\\.[0-3])\\..*");
    }

    /** Whether a scenario has one of the comments that identify the files of releases that did not name themselves. */
    public static boolean hasGeneratedComment(String scenario) {
        return scenario.contains("# Events: time in ms, who, what.") || scenario.contains("#: bug ");
    }
}
