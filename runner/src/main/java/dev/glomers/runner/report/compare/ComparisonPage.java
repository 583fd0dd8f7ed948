package dev.glomers.runner.report.compare;

/** The data of {@code compare.jte}. */
public record ComparisonPage(ComparisonReport report, CellLinks links) {
    /** The address of the index of runs; empty if there is none. */
    public String index() {
        return report.runs().isEmpty() ? "" : links.toIndex(report.runs().get(0).run());
    }

    /** The address behind a row's metric in the columns of the base and the run; empty for the other columns. */
    public String link(RunComparison runs, ChangedMetric row, ChangeColumn column) {
        return switch (column) {
            case BASE ->
                row.group().map(group -> links.to(runs.base(), group.base())).orElse("");
            case RUN ->
                row.group().map(group -> links.to(runs.run(), group.other())).orElse("");
            default -> "";
        };
    }
}
