package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingInt;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gives each axis of a case its first role in the explorer. The compared axis runs across, the next ones get lines and panels, and
 * the others are pinned to one value, so that no mean mixes configurations.
 */
public record ChartView(CaseSummary summary, Optional<Dimension> lines, Optional<Dimension> panels) {
    private static final int MAX_PANELS = 3;
    private static final int MAX_ROWS = 12;

    public static ChartView of(CaseSummary summary) {
        List<Dimension> free = new ArrayList<>(summary.axesBeside(summary.by()));
        Optional<Dimension> lines = free.stream()
                .filter(axis -> axis.size() <= MarkStyle.MAX_ALTERNATIVES)
                .findFirst();
        lines.ifPresent(free::remove);
        return new ChartView(
                summary,
                lines,
                free.stream()
                        .filter(axis -> axis.size() <= MAX_PANELS
                                && (summary.by().isNumeric()
                                        || axis.size() * summary.by().size() <= MAX_ROWS))
                        .findFirst());
    }

    /** The index of the first value that has the most tests. If one condition varies at a time, all curves share it. */
    public int pin(Dimension axis) {
        Map<Integer, List<CellRecord>> byValue = new TreeMap<>(CellGroup.by(summary.cells(), axis::indexOf));
        return Collections.max(
                        byValue.entrySet(), comparingInt(it -> it.getValue().size()))
                .getKey();
    }
}
