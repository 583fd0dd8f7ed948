package dev.glomers.runner.combinations;

import java.util.Map;

/**
 * One of the two configurations of an experiment.
 *
 * @param axis what tells them apart, as the experiment names it
 * @param setting what its nodes must get, as a {@link Program} reports it
 */
record Configuration(String axis, String value, String setting) {
    /** Whether this row of {@code cells.csv} is one of its tests. */
    boolean has(Map<String, String> row) {
        String found = row.getOrDefault(axis.replace("args.", ""), "");
        // An apostrophe keeps a spreadsheet from reading a value as a formula.
        return found.equals(value) || found.equals("'" + value);
    }
}
