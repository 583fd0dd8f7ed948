package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Difference;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * A row of the tables for people.
 *
 * @param texts those of the columns that apply to the row
 * @param group empty for a row over the settings of a case
 */
public record ChangedMetric(Judgement judgement, Map<ChangeColumn, String> texts, Optional<CellComparison> group) {
    static ChangedMetric of(CellComparison cell, Judgement judgement) {
        Map<ChangeColumn, String> texts = texts(cell.cell(), "verdict", judgement);
        texts.put(ChangeColumn.BASE, cell.verdictBefore());
        texts.put(ChangeColumn.RUN, cell.verdict());
        return new ChangedMetric(judgement, texts, Optional.of(cell));
    }

    static ChangedMetric of(CellComparison cell, Delta delta, Judgement judgement) {
        Difference means = delta.difference();
        Map<ChangeColumn, String> texts = texts(delta.cell(), ChangeText.title(delta.metric()), judgement);
        putMeans(texts, delta.metric(), means.before(), means.after());
        if (judgement != Judgement.NOT_COMPARABLE) {
            texts.put(ChangeColumn.CHANGE, ChangeText.change(means.change()));
            means.interval()
                    .filter(any -> !means.isIdentical())
                    .map(it -> ChangeText.interval(it, means.before(), delta.hasNegativeValue()))
                    .ifPresent(text -> texts.put(ChangeColumn.INTERVAL, text));
        }
        int before = delta.base().count();
        int after = delta.other().count();
        texts.put(ChangeColumn.REPEATS, before == after ? Integer.toString(before) : before + ", " + after);
        return new ChangedMetric(judgement, texts, Optional.of(cell));
    }

    static ChangedMetric of(OverallChange change) {
        Aggregate values = change.values();
        Map<ChangeColumn, String> texts =
                texts(values.scope().label(), ChangeText.title(values.metric()), change.judgement());
        putMeans(texts, values.metric(), values.before(), values.after());
        texts.put(ChangeColumn.CHANGE, ChangeText.change(values.change()));
        texts.put(ChangeColumn.PAIRS, Integer.toString(values.pairs().size()));
        if (change.yardstick().isPresent()) {
            Yardstick yardstick = change.yardstick().get();
            texts.put(ChangeColumn.ENGINES, yardstick.inWords(yardstick.betweenEngines()));
            yardstick.betweenSeeds().ifPresent(step -> texts.put(ChangeColumn.SEEDS, yardstick.inWords(step)));
        } else {
            boolean canBeNegative = values.deltas().stream().anyMatch(Delta::hasNegativeValue);
            values.interval()
                    .map(it -> ChangeText.interval(it, values.before(), canBeNegative))
                    .ifPresent(text -> texts.put(ChangeColumn.INTERVAL, text));
        }
        return new ChangedMetric(change.judgement(), texts, Optional.empty());
    }

    private static Map<ChangeColumn, String> texts(String cell, String figure, Judgement judgement) {
        Map<ChangeColumn, String> texts = new EnumMap<>(ChangeColumn.class);
        texts.put(ChangeColumn.SIGN, judgement.sign());
        texts.put(ChangeColumn.CELL, cell);
        texts.put(ChangeColumn.FIGURE, figure);
        texts.put(ChangeColumn.JUDGEMENT, judgement.words());
        return texts;
    }

    private static void putMeans(Map<ChangeColumn, String> texts, Metric metric, double before, double after) {
        texts.put(ChangeColumn.BASE, ChangeText.mean(metric, before));
        texts.put(ChangeColumn.RUN, ChangeText.mean(metric, after));
    }

    public String cell() {
        return ChangeColumn.CELL.text(this);
    }

    /** {@code verdict}, or the metric with its unit. */
    public String figure() {
        return ChangeColumn.FIGURE.text(this);
    }
}
