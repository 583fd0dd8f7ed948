package dev.glomers.runner.archive.compat;

import java.util.List;
import java.util.function.UnaryOperator;

/** Reads the {@code cells.csv} of earlier releases, whose header shows which columns they did not have yet. */
public final class FormerTables {
    private static final List<String> ADDED = List.of(
            "outcome",
            "maelstrom-verdict",
            "fault-effects",
            "reused-from",
            "fault-time",
            "fault-messages",
            "fault-requests",
            "read-latency.p50",
            "write-latency.p50",
            "read-latency.p99",
            "write-latency.p99",
            "served-fraction",
            "propagation-time.p50",
            "propagation-time.p95",
            "propagation-time.p99",
            "propagation-time.max");

    private FormerTables() {}

    /** Whether a later release has added this column. Any other gap in a table is damage. */
    public static boolean mayLack(String column) {
        return ADDED.contains(column);
    }

    /** A table without our column {@code outcome} may have a parameter of that name, which follows the status. */
    public static boolean hasOutcomes(List<String> columns) {
        int index = columns.indexOf("outcome");
        return 0 <= index && index < columns.indexOf("status");
    }

    /**
     * Up to version 1.5, a table had the times of options as the experiment spelt them. This changes them in a column.
     *
     * @param field gives today's field for a value of the column's parameter
     */
    public static void removeUnits(List<String[]> rows, int column, UnaryOperator<String> field) {
        rows.forEach(row -> row[column] = field.apply(row[column]));
    }
}
