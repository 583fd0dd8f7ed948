package dev.glomers.bench.process.program;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell that starts a node in the node's own directory and with its own environment variables. A harness starts all
 * nodes in one directory, and has no flags for either.
 */
public final class DirectoryShell {
    // shell: runs a fixed script that enters the node's directory; the command stays a list of arguments
    public static final Path PROGRAM = Path.of("/bin/sh");

    private static final String ENTER = "cd \"$1\" && ";
    private static final String EXEC = " && exec \"$@\"";
    private static final Pattern SCRIPT =
            Pattern.compile(Pattern.quote(ENTER) + ".*shift (\\d{1,6})" + Pattern.quote(EXEC));
    /** The index of the script's {@code $0} among the shell's arguments. */
    private static final int NAME = 2;

    private DirectoryShell() {}

    /** The arguments with which the shell runs a command. */
    public static List<String> arguments(Path directory, SortedMap<String, String> environment, List<String> command) {
        List<String> parameters = new ArrayList<>(List.of(directory.toString()));
        StringBuilder script = new StringBuilder(ENTER);
        environment.forEach((name, value) -> {
            parameters.add(name + "=" + value);
            script.append("export \"${").append(parameters.size()).append("}\" && ");
        });
        script.append("shift ").append(parameters.size()).append(EXEC);
        // shell: the script contains no text of the user
        List<String> arguments = new ArrayList<>(List.of("-c", script.toString(), "node"));
        arguments.addAll(parameters);
        arguments.addAll(command);
        return arguments;
    }

    /** The variables that such a shell exports, wherever it stands among these words. Each has the form {@code NAME=value}. */
    static List<String> exportsIn(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            Matcher script = SCRIPT.matcher(words.get(i));
            if (script.matches()) {
                // The script's name and the directory come first.
                int count = Integer.parseInt(script.group(1)) - 1;
                return words.stream().skip(i + 3L).limit(Math.max(0, count)).toList();
            }
        }
        return List.of();
    }

    /**
     * The file that such a shell runs. Empty for any other command, and for a program that the shell looks up in the
     * PATH.
     */
    static Optional<Path> startedBy(Path program, List<String> arguments) {
        Matcher script = SCRIPT.matcher(arguments.size() > NAME ? arguments.get(1) : "");
        if (!program.equals(PROGRAM) || !script.matches()) {
            return Optional.empty();
        }
        int first = NAME + 1 + Integer.parseInt(script.group(1));
        if (first >= arguments.size() || !arguments.get(first).contains("/")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(arguments.get(NAME + 1))
                    .resolve(arguments.get(first))
                    .normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
