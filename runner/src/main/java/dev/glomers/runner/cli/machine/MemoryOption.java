package dev.glomers.runner.cli.machine;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Experiment.MemoryRequest;
import dev.glomers.runner.experiment.Mebibytes;
import dev.glomers.runner.support.UserError;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How much memory a cell on the wall clock may use. Flags win over the experiment, and that over the default. */
@HelpHeading("Engine")
final class MemoryOption {
    @Option(
            names = "--harness-memory",
            paramLabel = "SIZE",
            description = "Give each test's Maelstrom a heap of this size, such as `4GiB`. Default: the experiment's"
                    + " setting, or else three eighths of the machine's memory.")
    private @Nullable String harness;

    @Option(
            names = "--node-memory",
            paramLabel = "SIZE",
            description = "On Maelstrom in Docker, give all nodes of a test together this much memory."
                    + " Default: the experiment's setting, or else a quarter of the machine's memory.")
    private @Nullable String nodes;

    /** The sizes as the user has written them. */
    record Sizes(Optional<String> harness, Optional<String> nodes) {}

    Sizes wanted() {
        return new Sizes(Optional.ofNullable(harness), Optional.ofNullable(nodes));
    }

    void want(Sizes sizes) {
        harness = sizes.harness().orElse(null);
        nodes = sizes.nodes().orElse(null);
    }

    MemoryLimits of(MemoryRequest request, MemoryLimits share) {
        Optional<Long> wantedHarness = harness == null ? request.harness() : parse("--harness-memory", harness);
        Optional<Long> wantedNodes = nodes == null ? request.nodes() : parse("--node-memory", nodes);
        MemoryLimits limits = share.with(wantedHarness.orElse(share.harness()), wantedNodes.orElse(share.nodes()));
        if ((wantedHarness.isPresent() || wantedNodes.isPresent()) && !limits.fits()) {
            throw new UserError("memory: found " + Mebibytes.show(limits.harness()) + " for the engine and "
                    + Mebibytes.show(limits.nodes()) + " for its nodes, so a test uses up to "
                    + Mebibytes.show(limits.whole()) + "; expected no more than the "
                    + Mebibytes.show(limits.machine()) + " that "
                    + (limits.isDaemons() ? "the Docker daemon" : "this machine")
                    + " has\n    lower --harness-memory, --node-memory or the experiment's key memory");
        }
        return limits;
    }

    private static Optional<Long> parse(String flag, String text) {
        Optional<Long> amount = Mebibytes.parse(text);
        UserError.require(amount.isPresent(), flag, "\"" + text + "\"", Mebibytes.EXPECTED);
        return amount;
    }
}
