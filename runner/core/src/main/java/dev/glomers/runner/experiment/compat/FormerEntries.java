package dev.glomers.runner.experiment.compat;

import dev.glomers.runner.archive.CsvText;

/** Reads the entries for {@code known-failures.yaml} that the reports of earlier releases offered. */
public final class FormerEntries {
    private FormerEntries() {}

    /** Removes the apostrophe with which they kept a spreadsheet from reading a kind as a formula. */
    public static String currentKind(String stored) {
        return CsvText.unguarded(stored);
    }
}
