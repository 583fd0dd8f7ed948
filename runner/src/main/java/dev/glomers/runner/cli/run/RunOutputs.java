package dev.glomers.runner.cli.run;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The flags of a run that only say how it reports. A run that goes on from its stored tests keeps them.
 *
 * @param junit an absolute path, like that of the summary
 */
record RunOutputs(
        boolean isJson,
        boolean isVerbose,
        boolean leavesFailures,
        boolean isJudgedAtMerge,
        Optional<Path> junit,
        Optional<Path> summary) {
    static final RunOutputs DEFAULT = new RunOutputs(false, false, false, false, Optional.empty(), Optional.empty());

    /** These flags, and those of an earlier command that they leave out. */
    RunOutputs after(RunOutputs earlier, boolean choosesFormat) {
        return new RunOutputs(
                choosesFormat ? isJson : earlier.isJson,
                isVerbose || earlier.isVerbose,
                leavesFailures || earlier.leavesFailures,
                isJudgedAtMerge || earlier.isJudgedAtMerge,
                junit.or(earlier::junit),
                summary.or(earlier::summary));
    }
}
