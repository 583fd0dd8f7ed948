package dev.glomers.runner.archive.compat;

import java.util.List;

/** Completes the rows of {@code plays.csv}. Releases have only appended columns, so the width of the header is the file's version. */
public final class HuntRows {
    private static final List<Integer> FORMER_WIDTHS = List.of(5, 10, 12, 13);
    private static final int LAST_FORMER_WIDTH = 13;
    private static final int FAILURE = 3;

    private HuntRows() {}

    /** The key under which known-failures.yaml accepts a hunt's finds. Releases without CPU times had no signatures either. */
    public static String keyOfKnownFailure(long spentCpuMs) {
        return spentCpuMs == 0 ? "kind" : "signature";
    }

    /** Adds the columns that the row's release did not write. Any other row stays as it is, also a damaged one. */
    public static String[] current(String[] row, int headerWidth) {
        // A resumed hunt adds rows of its own width to the file of an older one.
        boolean isFormer =
                FORMER_WIDTHS.contains(headerWidth) && (row.length == headerWidth || row.length == LAST_FORMER_WIDTH);
        if (!isFormer) {
            return row;
        }
        // Before signatures, a failure had only its name.
        String signature = row[FAILURE];
        String[] whole = {"", "", "", "", "", signature, "true", "0", "0", "0", "", "false", "planned", ""};
        System.arraycopy(row, 0, whole, 0, row.length);
        return whole;
    }
}
