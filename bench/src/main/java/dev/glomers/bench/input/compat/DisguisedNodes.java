package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.Launch;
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

    /** Replaces a {@link DirectoryShell} by the process that it starts. Returns any other launch as it is. */
    public static Launch.AsProcess withoutShell(Launch.AsProcess launch) {
        List<String> words = launch.arguments();
        SortedMap<String, String> environment = new TreeMap<>();
        for (int first = DIRECTORY_ARGUMENT + 1;
                first < words.size() && launch.program().equals(DirectoryShell.PROGRAM);
                first++) {
            Path directory = Path.of(words.get(DIRECTORY_ARGUMENT));
            List<String> command = words.subList(first, words.size());
            if (DirectoryShell.arguments(directory, environment, command).equals(words)) {
                return new Launch.AsProcess(
                        Path.of(command.get(0)),
                        command.subList(1, command.size()),
                        Optional.of(directory.normalize()),
                        environment,
                        launch.namedIn());
            }
            String[] variable = words.get(first).split("=", 2);
            environment.put(variable[0], variable[variable.length - 1]);
        }
        return launch;
    }
}
