package dev.glomers.runner.archive;

import dev.glomers.runner.support.WriteCoverage;
import java.util.Objects;

/**
 * What the experiment of a hunt leaves out, however many tests it gets.
 *
 * @param powerFailures the line of YAML that adds them, if processes are killed but never lose power; otherwise empty
 */
public record HuntScope(WriteCoverage coverage, String powerFailures) {
    static final HuntScope NONE = new HuntScope(WriteCoverage.NONE, "");

    public HuntScope {
        Objects.requireNonNull(coverage);
        Objects.requireNonNull(powerFailures);
    }
}
