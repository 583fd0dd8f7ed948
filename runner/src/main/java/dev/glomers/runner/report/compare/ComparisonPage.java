package dev.glomers.runner.report.compare;

/** The data of {@code compare.jte}. */
public record ComparisonPage(ComparisonReport report, CellLinks links) {
    /** The address of the index of runs; empty if there is none. */
    public String index() {
        return report.runs().isEmpty() ? "" : links.toIndex(report.runs().get(0).run());
    }
}
