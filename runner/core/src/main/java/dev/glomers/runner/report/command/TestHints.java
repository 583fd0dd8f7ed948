package dev.glomers.runner.report.command;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * Writes the commands of {@code glomers} that run, replay or shrink a single test. Their paths are relative to the working
 * directory, so that they also work in a copy of the project.
 */
public final class TestHints {
    /** Introduces the command for a test whose result may be another one there. */
    public static final String ON_PLAIN_MAELSTROM = "On the plain Maelstrom, on the real clock: ";

    private static final String NAME = "glomers";

    private TestHints() {}

    /** The directory in which the commands start. */
    public static Path here() {
        return PrivatePaths.here().project();
    }

    /** The shell command that replays a scenario or a stored test. */
    public static String replay(Path path) {
        return command("replay", path, List.of());
    }

    /** The shell command that gives these arguments to the user's own Maelstrom. */
    public static String maelstrom(List<String> arguments) {
        return "\"$MAELSTROM_HOME\"/maelstrom " + Launchers.shell(arguments);
    }

    /** Says where the commands of a page work. */
    public static String whereToRun() {
        return "Run the commands where Glomers was started, in the directory named \""
                + Objects.requireNonNullElse(here().getFileName(), here())
                + "\". A copy of that directory also works, if it has these results at the same path.";
    }

    /** Adapts a command to the shell that has started Glomers, whose PATH may have no {@code glomers}, or another one. */
    public static String forThisShell(String command) {
        String launcher =
                Launchers.isOnPath() ? NAME : Launchers.shell(List.of(Launchers.seenFrom(here(), Launchers.GLOMERS)));
        return command.replaceFirst("^(\\./)?" + NAME + "(?= )", Matcher.quoteReplacement(launcher));
    }

    /** The shell command that takes this path as its argument. */
    static String command(String name, Path path, List<String> flags) {
        List<String> words = new ArrayList<>(List.of(name, Launchers.argument(here(), path)));
        words.addAll(flags);
        return glomers(words);
    }

    public static String glomers(List<String> arguments) {
        return glomers(Optional.empty(), arguments);
    }

    /**
     * Only in a checkout of Glomers does the command name a file, since each user installs it somewhere else.
     *
     * @param directory where the command starts; by default, here
     */
    static String glomers(Optional<Path> directory, List<String> arguments) {
        String launcher = Launchers.seenFrom(directory.orElse(here()), Launchers.GLOMERS);
        return (Path.of(launcher).isAbsolute() ? NAME : launcher) + " " + Launchers.shell(arguments);
    }
}
