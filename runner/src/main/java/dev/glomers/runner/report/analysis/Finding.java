package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.SettingChange;
import java.util.List;

/**
 * A sentence about one metric of a case.
 *
 * @param example the change whose two means the sentence quotes
 * @param claimed all changes whose direction the sentence asserts
 */
public record Finding(String text, SettingChange example, List<SettingChange> claimed) {
    public Metric metric() {
        return example.metric();
    }
}
