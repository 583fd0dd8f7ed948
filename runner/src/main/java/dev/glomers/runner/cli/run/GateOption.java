package dev.glomers.runner.cli.run;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.runner.cli.common.Threshold;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that make a run a {@link Gate}. */
@HelpHeading("Guarding a change")
final class GateOption {
    static final String AGAINST = "--against";
    private static final String THRESHOLD = "--threshold";
    private static final String DEFAULT_THRESHOLD = "10%";

    @Option(
            names = AGAINST,
            paramLabel = "REVISION",
            description = "Also test your node as it was at this revision, with the same seeds, and fail if the working"
                    + " tree is worse, or fails a test. `auto` chooses the base of your latest work. See docs/ci.md.")
    private @Nullable String revision;

    @Option(
            names = THRESHOLD,
            paramLabel = "FRACTION",
            description = "With --against, fail if a metric is worse by more than this fraction, such as `5%%` or"
                    + " `0.05`. Default: `10%%`.")
    private @Nullable String threshold;

    /** @throws UserError if a value is wrong */
    void check() {
        UserError.require(threshold == null || isGiven(), THRESHOLD, "no " + AGAINST + " beside it", "both, or none");
        double unused = threshold();
    }

    boolean isGiven() {
        return revision != null;
    }

    String revision() {
        return Objects.requireNonNull(revision);
    }

    double threshold() {
        return Threshold.share(Objects.requireNonNullElse(threshold, DEFAULT_THRESHOLD));
    }

    /** A command line without these flags, so that it runs only the tests of the working tree. */
    static List<String> removedFrom(List<String> argv) {
        List<String> rest = new ArrayList<>();
        for (int i = 0; i < argv.size(); i++) {
            String word = argv.get(i);
            if (word.equals(AGAINST) || word.equals(THRESHOLD)) {
                i++;
            } else if (!word.startsWith(AGAINST + "=") && !word.startsWith(THRESHOLD + "=")) {
                rest.add(word);
            }
        }
        return rest;
    }
}
