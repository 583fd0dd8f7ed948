package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;

/**
 * A row of the tables for people.
 *
 * @param figure {@code verdict}, or the metric with its unit
 * @param base {@code 1.92}, {@code valid}, {@code 6/6}
 * @param change {@code +25 %}; empty for a verdict, and for measurements that are not comparable
 * @param interval that of the change, {@code −8 to +12.5 %}; empty for a verdict, or if there are too few repeats
 * @param repeats {@code 8}, or {@code 8, 2} if the base has another number than the run; empty for a verdict
 */
public record ChangedMetric(
        String cell,
        String figure,
        String base,
        String other,
        String change,
        String interval,
        String repeats,
        Judgement judgement,
        CellGroup baseCells,
        CellGroup otherCells) {
    static ChangedMetric of(CellComparison cell, Judgement judgement) {
        return new ChangedMetric(
                cell.cell(),
                "verdict",
                cell.verdictBefore(),
                cell.verdict(),
                "",
                "",
                "",
                judgement,
                cell.base(),
                cell.other());
    }

    static ChangedMetric of(CellComparison cell, Delta delta, Judgement judgement) {
        boolean isComparable = judgement != Judgement.NOT_COMPARABLE;
        int before = delta.base().count();
        int after = delta.other().count();
        return new ChangedMetric(
                delta.cell(),
                delta.title(),
                delta.before(),
                delta.after(),
                isComparable ? delta.changeInWords() : "",
                isComparable ? delta.intervalInWords() : "",
                before == after ? Integer.toString(before) : before + ", " + after,
                judgement,
                cell.base(),
                cell.other());
    }
}
