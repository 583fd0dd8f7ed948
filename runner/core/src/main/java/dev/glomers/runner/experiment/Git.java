package dev.glomers.runner.experiment;

import dev.glomers.bench.process.os.HostCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs git. */
public final class Git {
    private static final long SECONDS = 10;

    private Git() {}

    /** The output; empty if git is missing or fails. */
    public static Optional<String> ask(Path directory, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", directory.toString()));
        command.addAll(List.of(arguments));
        try {
            Process process = HostCommands.onHost(new ProcessBuilder(command))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            boolean ended = process.waitFor(SECONDS, TimeUnit.SECONDS);
            return ended && process.exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** The hash of a revision that the user names; empty if git does not know it. */
    static Optional<String> commit(Path directory, String revision) {
        return revision.startsWith("-") || revision.indexOf('\0') >= 0
                ? Optional.empty()
                : ask(directory, "rev-parse", "--verify", "--quiet", revision + "^{commit}");
    }
}
