package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.FaultModel;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the fault model of a test that does not state it. Releases up to 1.3 saved neither a model nor a date. Release
 * 1.4 saved the date, and selected the first model by the date of those releases. Release 1.5 stated the model only for
 * processes in virtual time, and all other tests had the third.
 */
public final class FormerModels {
    /** Releases up to 1.3 began all tests at this date. */
    private static final Instant FIRST_DATE = Instant.parse("2023-11-14T22:13:20Z");

    private FormerModels() {}

    /**
     * Returns the model and the date that the options of a test imply without stating them.
     *
     * @param isSaved whether Glomers has written the options, and not a user
     */
    public static Map<TestOption, String> impliedBy(Map<TestOption, String> options, boolean isSaved) {
        Map<TestOption, String> implied = new EnumMap<>(TestOption.class);
        if (options.containsKey(TestOption.FAULT_MODEL)) {
            return implied;
        }
        Optional<Instant> date =
                Optional.ofNullable(options.get(TestOption.DATE)).flatMap(StartDate::parse);
        if (date.map(FIRST_DATE::equals).orElse(isSaved)) {
            implied.put(TestOption.DATE, FIRST_DATE.toString());
            implied.put(TestOption.FAULT_MODEL, FaultModel.V1.label());
        } else if (isSaved) {
            implied.put(TestOption.FAULT_MODEL, FaultModel.V2.label());
        }
        return implied;
    }

    /** Returns the plan of a test that Glomers has saved without its model. Every release after 1.5 states the model. */
    public static TestPlan unstated(TestPlan plan) {
        return plan.faultModel().isNewerThan(FaultModel.V3)
                ? plan.with(TestOption.FAULT_MODEL, FaultModel.V3.label())
                : plan;
    }

    /** The model of processes in a record that does not state it, by the name of its harness, such as {@code bench 1.4.0}. */
    public static FaultModel ofHarness(String harness) {
        if (harness.matches("bench (0|1\\.[0-3])\\..*")) {
            return FaultModel.V1;
        }
        return harness.startsWith("bench 1.4.") ? FaultModel.V2 : FaultModel.V3;
    }

    /** Whether a scenario has one of the comments that identify the files of releases that did not name themselves. */
    public static boolean hasGeneratedComment(String scenario) {
        return scenario.contains("# Events: time in ms, who, what.") || scenario.contains("#: bug ");
    }
}
