package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.run.identity.KnownResults;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code --fresh}, for the commands that reuse results. */
final class FreshOption {
    @Option(
            names = "--fresh",
            description =
                    "Build anew, run every test, and do not resume an interrupted run. Default: a test whose node, options and seed are"
                            + " unchanged gets its result from the archive.")
    private boolean isFresh;

    boolean isGiven() {
        return isFresh;
    }

    KnownResults in(Archive archive) {
        return DryRun.isActive()
                ? KnownResults.NONE
                : KnownResults.in(archive, isFresh, List.of(Home.find().nodeJar()));
    }
}
