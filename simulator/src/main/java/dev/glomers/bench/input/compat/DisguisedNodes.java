package dev.glomers.bench.input.compat;

import dev.glomers.bench.process.program.DirectoryShell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Earlier releases could name a node only by {@code --bin}, so they disguised other nodes as an executable. */
public final class DisguisedNodes {
    /** The index of the node's directory among the arguments of a {@link DirectoryShell}. */
    private static final int DIRECTORY_ARGUMENT = 3;

    private DisguisedNodes() {}

    /** Whether the value of {@code --bin} stands for {@code --system}. */
    public static boolean isSystem(String bin) {
        return bin.endsWith(".yaml") || bin.endsWith(".yml");
    }

    /** The command that a {@link DirectoryShell} starts, with its directory and variables. */
    public record Started(List<String> command, Path directory, SortedMap<String, String> environment) {}

    /** Empty unless this program with these arguments is a {@link DirectoryShell}. */
    public static Optional<Started> behindShell(Path program, List<String> words) {
        boolean isShell = program.equals(DirectoryShell.PROGRAM);
        SortedMap<String, String> environment = new TreeMap<>();
        for (int first = DIRECTORY_ARGUMENT + 1; isShell && first < words.size(); first++) {
            Path directory = Path.of(words.get(DIRECTORY_ARGUMENT));
            List<String> command = words.subList(first, words.size());
            if (DirectoryShell.arguments(directory, environment, command).equals(words)) {
                return Optional.of(new Started(command, directory.normalize(), environment));
            }
            String[] variable = words.get(first).split("=", 2);
            environment.put(variable[0], variable[variable.length - 1]);
        }
        return Optional.empty();
    }
}
