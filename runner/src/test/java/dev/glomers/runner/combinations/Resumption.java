package dev.glomers.runner.combinations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The forms of {@code --resume}. */
enum Resumption {
    NOT_RESUMED,
    /** The first command once more, with {@code --resume}. */
    SAME_COMMAND {
        @Override
        List<String> words(List<String> firstCommand, Path run, Path home) {
            return Stream.concat(firstCommand.stream(), Stream.of("--resume")).toList();
        }
    },
    NAMED_RUN,
    NAMED_RUN_ELSEWHERE {
        @Override
        Path directory(Workspace workspace) throws IOException {
            return Files.createDirectories(workspace.outside("elsewhere"));
        }
    };

    List<String> words(List<String> firstCommand, Path run, Path home) {
        // Glomers asks for the experiment and the flags of a shard.
        List<String> start = firstCommand.contains("--shard") ? firstCommand : List.of("run");
        return Stream.concat(start.stream(), Stream.of("--resume", run.toString()))
                .map(word ->
                        word.equals(ExperimentFile.NAME) ? home.resolve(word).toString() : word)
                .toList();
    }

    /** Where the user types the command. */
    Path directory(Workspace workspace) throws IOException {
        return workspace.home();
    }
}
