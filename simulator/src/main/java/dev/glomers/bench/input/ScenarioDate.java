package dev.glomers.bench.input;

import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Reads the date and the fault model of a scenario for the Java API, which takes nothing else from the test that a scenario describes. */
public final class ScenarioDate {
    private ScenarioDate() {}

    /** Returns the plan with the date and the fault model of the scenario's test. A scenario that describes no test changes nothing. */
    public static TestPlan applyTo(TestPlan plan, Scenario scenario) {
        if (scenario.flags().isEmpty() && scenario.plan().isEmpty()) {
            return plan;
        }
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        for (TestOption option : plan.pinnedValues().keySet()) {
            String value = writtenIn(scenario, option.label());
            if (!value.isEmpty()) {
                OptionRules.mistake(option, value).ifPresent(mistake -> OptionFlags.refuse(option, mistake));
                options.put(option, value);
            }
        }
        TestPlan pinned = plan.with(options);
        return StartDate.AUTO.equals(options.get(TestOption.DATE)) ? DatedInputs.chooseDate(pinned) : pinned;
    }

    private static String writtenIn(Scenario scenario, String label) {
        if (scenario.plan().isPresent()) {
            return PlanFile.parse(scenario.name(), scenario.plan().get())
                    .path("settings")
                    .path(label)
                    .asString("");
        }
        List<String> flags =
                ScenarioFormat.currentFlags(
                                scenario.flags(), scenario.name(), ScenarioFile.textOf(scenario), Path.of(""))
                        .stream()
                        .takeWhile(word -> !word.equals("--"))
                        .toList();
        int value = flags.lastIndexOf("--" + label) + 1;
        return value > 0 && value < flags.size() ? flags.get(value) : "";
    }
}
