package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.RowPanel.Mark;
import dev.glomers.checkers.drawing.RowPanel.Row;
import dev.glomers.checkers.drawing.RowPanel.Span;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.report.analysis.EffectSummary;
import dev.glomers.runner.report.analysis.EffectWords;
import dev.glomers.runner.report.effects.Change;
import dev.glomers.runner.report.effects.Effect;
import dev.glomers.runner.report.effects.HarnessEffect;
import dev.glomers.runner.report.effects.VariantEffects;
import dev.glomers.runner.support.statistics.Interval;
import java.util.ArrayList;
import java.util.List;

/**
 * The effects of a run as factors: a panel for each variant, and a row for each effect that was found, the largest
 * first.
 */
public final class EffectPicture {
    private static final int MAX_PANELS = 12;
    private static final int MAX_ROWS = 12;
    /**
     * An interval is drawn up to this factor from its mark, so that one very wide interval does not squeeze the other
     * rows.
     */
    private static final double MAX_INTERVAL_FACTOR = 10;

    private static final int NO_CHANGE = 0;
    private static final int EFFECT = 1;
    private static final int UNREPEATED = 2;
    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.LIMIT, "no change"),
            new Chart.Entry(MarkStyle.ofSeries(0, true), "effect, with its 95 % interval"),
            new Chart.Entry(MarkStyle.ofSeries(0, false), "effect, from one seed"));

    private EffectPicture() {}

    /** Empty if no effect has a factor. */
    public static List<Figure> of(EffectSummary summary) {
        List<Panel> panels = new ArrayList<>();
        int leftOut = 0;
        for (VariantEffects ofVariant : summary.variants()) {
            List<Effect> effects = EffectSummary.foremost(ofVariant);
            List<Row> rows = effects.stream()
                    .filter(effect -> EffectWords.hasMeaningfulRatio(effect.metric(), effect.largest()))
                    .filter(effect ->
                            HarnessEffect.of(ofVariant.variant(), effect).isEmpty())
                    .limit(panels.size() < MAX_PANELS ? MAX_ROWS : 0)
                    .map(EffectPicture::row)
                    .toList();
            leftOut += effects.size() - rows.size();
            if (!rows.isEmpty()) {
                Axis axis = new Axis("", Scale.ofMultiples(RowPanel.values(rows)));
                panels.add(new RowPanel(ofVariant.variant().label(), axis, rows, CellReference.NONE, 0));
            }
        }
        if (panels.isEmpty()) {
            return List.of();
        }
        boolean hasInteraction = summary.variants().stream()
                .flatMap(it -> EffectSummary.foremost(it).stream())
                .anyMatch(effect -> effect.interaction().isPresent());
        String title = "the factor by which each condition changes each metric";
        Chart chart = new Chart(title, LEGEND, "factor (logarithmic)", panels, List.of(), false);
        String caption = Figure.sentences(
                "A mark to the right of 1 is a rise, and a mark to the left is a fall.",
                hasInteraction ? "An effect with * depends on another condition, and is drawn where it is larger." : "",
                leftOut == 0
                        ? ""
                        : "effects.csv also has the effects that no factor describes, and those of the harness.");
        return List.of(
                new Figure("factors", new Figure.Picture("report-effects.svg", "Effects as factors", chart, caption)));
    }

    private static Row row(Effect effect) {
        Change change = effect.largest();
        double ratio = change.ratio();
        String cause = effect.isOfFault()
                ? EffectWords.underNemesis(effect.to())
                : EffectWords.range(effect.condition(), effect.from(), effect.to());
        String label = effect.metric().words() + ", " + cause;
        String words = EffectWords.of(effect);
        Interval interval = change.ratioInterval().orElse(new Interval(ratio, ratio));
        Span span = new Span(
                Math.max(interval.low(), ratio / MAX_INTERVAL_FACTOR),
                Math.min(interval.high(), ratio * MAX_INTERVAL_FACTOR),
                true);
        Mark mark = new Mark(change.estimate().isPresent() ? EFFECT : UNREPEATED, ratio, "", words);
        List<Span> spans = List.of(new Span(Math.min(1, ratio), Math.max(1, ratio), false), span);
        return new Row(
                label + (effect.interaction().isPresent() ? " *" : ""),
                "",
                CellReference.NONE,
                spans,
                List.of(new Mark(NO_CHANGE, 1, "", "no change"), mark));
    }
}
