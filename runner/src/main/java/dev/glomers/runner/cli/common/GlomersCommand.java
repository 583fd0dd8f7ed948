package dev.glomers.runner.cli.common;

import dev.glomers.bench.process.tracer.Handover;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** The base of all commands. Picocli sets their fields from the command line, and then calls {@link #run}. */
public abstract class GlomersCommand implements Callable<Integer> {
    /** The end of an option's description. */
    protected static final String DEFAULT = " Default: ${DEFAULT-VALUE}.";

    @Spec
    private @Nullable CommandSpec spec;

    private @Nullable Terminal terminal;

    protected abstract ExitCode run() throws InterruptedException;

    /** Adds the options that are not declared by annotations, because they follow from a list. */
    public void addOptions(CommandSpec command) {}

    @Override
    public final Integer call() throws InterruptedException {
        return run().code();
    }

    public final CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    /** The options as the user wrote them, but with their long names, and without some. */
    protected final List<String> options(Set<String> without) {
        List<String> words = new ArrayList<>();
        for (OptionSpec option : spec().commandLine().getParseResult().matchedOptions()) {
            if (without.contains(option.longestName())) {
                continue;
            }
            if (option.arity().max() == 0) {
                words.add(option.longestName());
            } else {
                option.originalStringValues().forEach(value -> words.addAll(List.of(option.longestName(), value)));
            }
        }
        return words;
    }

    /** Starts a command again in a container of this image. */
    public static Handover handover(CommandSpec command, String image) {
        List<String> line = command.commandLine().getParseResult().originalArgs();
        return new Handover(command.root().userObject().getClass(), line, image);
    }

    public final PrintWriter out() {
        return spec().commandLine().getOut();
    }

    public final PrintWriter err() {
        return spec().commandLine().getErr();
    }

    /** Prints on stderr, within the width of the screen. */
    public final void printAside(String text) {
        text.lines().forEach(line -> terminal().folded(line, "").forEach(err()::println));
    }

    /** Replaces the terminal of this process. */
    public final void printOn(Terminal other) {
        terminal = other;
    }

    public Terminal terminal() {
        if (terminal == null) {
            terminal = Terminal.ofProcess(out());
        }
        return terminal;
    }
}
