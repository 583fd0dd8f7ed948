package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Labeled;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** The columns of the tables for people, in text, Markdown and HTML. */
public enum ChangeColumn implements Labeled {
    SIGN("", false, row -> row.judgement().sign()),
    CELL("cell", false, ChangedMetric::cell),
    FIGURE("metric", false, ChangedMetric::figure),
    BASE("base", true, ChangedMetric::base),
    RUN("run", true, ChangedMetric::other),
    CHANGE("change", true, ChangedMetric::change),
    INTERVAL("99 % interval", true, ChangedMetric::interval),
    REPEATS("repeats", true, ChangedMetric::repeats),
    JUDGEMENT("judgement", false, row -> row.judgement().words());

    private final String title;
    private final boolean isNumber;
    private final Function<ChangedMetric, String> text;

    ChangeColumn(String title, boolean isNumber, Function<ChangedMetric, String> text) {
        this.title = title;
        this.isNumber = isNumber;
        this.text = text;
    }

    /** The columns in which at least one of these rows has a text. */
    public static List<ChangeColumn> of(List<ChangedMetric> rows) {
        return Arrays.stream(values())
                .filter(column ->
                        rows.stream().anyMatch(row -> !column.text(row).isBlank()))
                .toList();
    }

    public String title() {
        return title;
    }

    /** The title above these rows, which are groups if they have repeats. */
    public String title(List<ChangedMetric> rows) {
        boolean areGroups = rows.stream()
                .anyMatch(
                        row -> row.baseCells().isRepeated() || row.otherCells().isRepeated());
        return this == CELL && areGroups ? "group" : title;
    }

    public boolean isNumber() {
        return isNumber;
    }

    public String text(ChangedMetric row) {
        return text.apply(row);
    }
}
