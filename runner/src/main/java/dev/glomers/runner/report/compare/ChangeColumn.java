package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Labeled;
import java.util.Arrays;
import java.util.List;

/** The columns of the tables for people, in text, Markdown and HTML. */
public enum ChangeColumn implements Labeled {
    SIGN("", false),
    CELL("cell", false),
    FIGURE("metric", false),
    BASE("base", true),
    RUN("run", true),
    CHANGE("change", true),
    INTERVAL("99 % interval", true),
    /** How far apart two tests of a setting typically are, one from each engine. */
    ENGINES("two engines", true),
    /** The same for two tests from one engine. */
    SEEDS("two seeds", true),
    /** {@code 8}, or {@code 8, 2} if the base has another number than the run. */
    REPEATS("repeats", true),
    PAIRS("pairs", true),
    JUDGEMENT("judgement", false);

    private final String title;
    private final boolean isNumber;

    ChangeColumn(String title, boolean isNumber) {
        this.title = title;
        this.isNumber = isNumber;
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

    /** The title above these rows. */
    public String title(RunComparison runs, List<ChangedMetric> rows) {
        return switch (this) {
            case CELL -> rows.stream().allMatch(row -> row.group().isEmpty()) ? "case" : runs.cellOrGroup();
            case BASE -> runs.baseTitle();
            case RUN -> runs.runTitle();
            default -> title;
        };
    }

    public boolean isNumber() {
        return isNumber;
    }

    public String text(ChangedMetric row) {
        return row.texts().getOrDefault(this, "");
    }
}
