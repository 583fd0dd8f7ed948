package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.Run;
import java.util.ArrayList;
import java.util.List;

/** The hidden flags with which {@code glomers compare} asks {@code glomers run} to add repeats to an archived run. */
public final class ExtensionFlags {
    public static final String RUN = "--extend-run";
    public static final String REPEATS = "--extend-to";
    public static final String CELL = "--extend-cell";

    private ExtensionFlags() {}

    /** The run's own command line, with the flags that give the groups of these cells this many repeats. */
    public static List<String> commandLine(Run run, List<String> cells, int repeats) {
        List<String> flags =
                new ArrayList<>(List.of(RUN + "=" + run.directory().toAbsolutePath(), REPEATS + "=" + repeats));
        cells.forEach(cell -> flags.add(CELL + "=" + cell));
        List<String> arguments = new ArrayList<>(run.manifest().argv());
        arguments.addAll(1, flags);
        return arguments;
    }
}
