package dev.glomers.bench.input;

import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import java.util.List;

/** Reads the date of a scenario for the Java API, which takes nothing else from the test that a scenario describes. */
public final class ScenarioDate {
    private ScenarioDate() {}

    /** Returns the plan with the date of the scenario's test. A scenario that describes no test changes nothing. */
    public static TestPlan applyTo(TestPlan plan, Scenario scenario) {
        if (!plan.usesDate() || (scenario.flags().isEmpty() && scenario.plan().isEmpty())) {
            return plan;
        }
        String date = writtenIn(scenario);
        if (date.isEmpty()) {
            boolean isSaved =
                    scenario.plan().isPresent() || WrittenBy.mayBeEarlierRelease(ScenarioFile.textOf(scenario));
            return isSaved ? StartDate.unrecordedIn(plan) : plan;
        }
        TestOption.DATE.mistake(date).ifPresent(mistake -> OptionFlags.refuse(TestOption.DATE, mistake));
        return date.equals(StartDate.AUTO) ? StartDate.chooseFor(plan) : plan.with(TestOption.DATE, date);
    }

    private static String writtenIn(Scenario scenario) {
        String label = TestOption.DATE.label();
        if (scenario.plan().isPresent()) {
            return PlanFile.parse(scenario.name(), scenario.plan().get())
                    .path("settings")
                    .path(label)
                    .asString("");
        }
        List<String> flags =
                scenario.flags().stream().takeWhile(word -> !word.equals("--")).toList();
        int value = flags.lastIndexOf("--" + label) + 1;
        return value > 0 && value < flags.size() ? flags.get(value) : "";
    }
}
