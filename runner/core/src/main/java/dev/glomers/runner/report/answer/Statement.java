package dev.glomers.runner.report.answer;

import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.Optional;

/**
 * What a finding says.
 *
 * @param dependence a second sentence, if the effect differs much along another axis; otherwise empty
 * @param axis that other axis
 * @param effect the one that has the sentence's main figure; empty if the sentence compares nothing
 * @param where the settings of that effect, such as {@code with 5 nodes}; empty if it is the mean of all
 */
public record Statement(
        String sentence, String dependence, Optional<Dimension> axis, Optional<MetricChange> effect, String where) {
    static Statement plain(String sentence) {
        return new Statement(sentence, "", Optional.empty(), Optional.empty(), "");
    }

    /** @param clause the sentence without its end, which says so if an interval leaves the effect open */
    static Statement of(String clause, MetricChange effect) {
        String end = effect.isOpen() && effect.interval().isPresent() ? ", but that may be chance." : ".";
        return new Statement(clause + end, "", Optional.empty(), Optional.of(effect), "");
    }

    /** For an effect that only some settings have, so that their mean would mislead. */
    static Statement of(String sentence, Comparison.Interaction interaction) {
        Comparison.Extreme strong = interaction.strongest();
        return new Statement(
                sentence, "", Optional.of(interaction.axis()), Optional.of(strong.effect()), strong.where());
    }

    Statement dependingOn(Dimension other, String second) {
        return new Statement(sentence, second, Optional.of(other), effect, where);
    }
}
