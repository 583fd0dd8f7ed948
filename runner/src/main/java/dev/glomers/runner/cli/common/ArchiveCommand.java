package dev.glomers.runner.cli.common;

import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** A command that reads or writes the archive, and so has {@code --results}. */
public abstract class ArchiveCommand extends GlomersCommand {
    /** The directory of the archive for what belongs to no run. */
    public static final String TESTS = "tests";

    @Mixin
    protected final ArchiveOption archive = new ArchiveOption();

    protected final Path testsDirectory() {
        return archive.open().folder().resolve(TESTS);
    }

    /** Builds nodes for a command that makes no run. A build that fails ends the command. */
    protected final NodeBuilds newBuilds() {
        return newBuilds(message -> {
            throw new UserError(message);
        });
    }

    /** @param partialFailures gets the message about a failed build if other programs of the node can still be tested */
    public final NodeBuilds newBuilds(Consumer<String> partialFailures) {
        return new NodeBuilds(testsDirectory(), event -> printBuild(event, partialFailures));
    }

    private void printBuild(RunEvent event, Consumer<String> partialFailures) {
        if (event instanceof RunEvent.BuildBegan began) {
            // The build's log may be the archive's first file.
            archive.open().create();
            terminal().text("Building " + began.node() + ": " + began.build());
        } else if (event instanceof RunEvent.BuildSkipped skipped) {
            err().println(Terminal.printable(skipped.warning()));
        } else if (event instanceof RunEvent.BuildEnded ended && !ended.built()) {
            ended.output().forEach(line -> err().println(Terminal.printable(line)));
            String message = ended.node() + " was not built: " + ended.explanation() + "\n    read " + ended.read();
            if (!ended.isPartial()) {
                throw new UserError(message);
            }
            partialFailures.accept("A part of " + message);
        }
    }
}
