package dev.glomers.runner.report.analysis;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import java.util.List;

/** Names the faults of a nemesis in the plural, so that they can be the subject of a sentence. */
final class FaultWords {
    private FaultWords() {}

    /** {@code kills and pauses} for the nemesis {@code kill,pause}. */
    static String of(String nemesis) {
        List<String> labels = TestOption.names(nemesis);
        if (labels.isEmpty()
                || !labels.stream().allMatch(label -> Fault.of(label).isPresent())) {
            return "the faults of the nemesis " + nemesis;
        }
        return EffectWords.list(
                labels.stream().map(label -> Fault.named(label).noun() + "s").toList(), "and");
    }
}
