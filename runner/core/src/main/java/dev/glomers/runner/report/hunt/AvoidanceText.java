package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.AvoidedCause;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says what a hunt has avoided, in the same words on the terminal and in all reports. */
public final class AvoidanceText {
    private AvoidanceText() {}

    /** A line for each failure, and one about the rates. Empty if the hunt has avoided nothing. */
    public static List<String> lines(HuntRecord hunt) {
        Map<String, List<String>> byFailure = new LinkedHashMap<>();
        for (AvoidedCause each : AvoidedCause.allOf(hunt)) {
            String failure = '"' + each.signature() + '"' + (hunt.cells().size() > 1 ? " of " + each.cell() : "");
            byFailure
                    .computeIfAbsent(failure, first -> new ArrayList<>())
                    .add(each.describe() + " (" + Plural.of(each.tests(), "test") + ")");
        }
        List<String> lines = new ArrayList<>();
        byFailure.forEach(
                (failure, causes) -> lines.add(SafeText.visible("Avoided: " + String.join("; ", causes) + ", as "
                        + (causes.size() == 1 ? "the suspected cause" : "suspected causes") + " of " + failure + ".")));
        if (!lines.isEmpty()) {
            lines.add(
                    "Avoiding a cause raises the pass rate, and can hide other bugs with that cause, so hunt again after a fix.");
        }
        return lines;
    }
}
