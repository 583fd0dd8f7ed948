package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Effect.SettingPair;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.List;

/**
 * A sentence about one metric of a case.
 *
 * @param example the change whose two means and interval the sentence quotes
 * @param claimed all pairs in which the sentence asserts that direction
 */
public record Finding(String text, MetricChange example, List<SettingPair> claimed) {
    public Metric metric() {
        return example.metric();
    }
}
