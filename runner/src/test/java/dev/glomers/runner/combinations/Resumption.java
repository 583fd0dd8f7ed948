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
        List<String> words(List<String> firstCommand, Path run) {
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

    List<String> words(List<String> firstCommand, Path run) {
        return List.of("run", "--resume", run.toString());
    }

    /** Where the user types the command. */
    Path directory(Workspace workspace) throws IOException {
        return workspace.home();
    }
}
