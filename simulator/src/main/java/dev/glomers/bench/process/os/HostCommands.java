package dev.glomers.bench.process.os;

import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.ShellWords;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs the user's builds and git on macOS itself, while the rest of a command runs in a Linux container, which lacks the
 * user's compilers. No socket crosses the border of Docker's virtual machine, so requests are files in a shared
 * directory. In the container, a small script stands in for each command, and has its output and exit code.
 */
public final class HostCommands implements AutoCloseable {
    private static final String SUFFIX = ".request";
    private static final Duration POLL = Duration.ofMillis(50);
    /** The host ends a command whose stand-in has given no sign of life for this long. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final long ANSWER_SECONDS = 10;

    private static final String STAND_IN = """
            cd "$0" && mv script "$0%s" || exit
            until [ -f exit ]; do : >waiting; sleep 0.05; done
            cat out; cat err >&2; exit "$(cat exit)"
            """.formatted(SUFFIX);

    private final Path directory;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** On the host: runs the commands that appear in this directory, until it is closed. */
    public HostCommands(Path directory) {
        this.directory = directory;
        threads.execute(this::serve);
    }

    /** In the container, changes the builder so that its command runs on the host. Elsewhere, this does nothing. */
    public static ProcessBuilder onHost(ProcessBuilder builder) throws IOException {
        Optional<Path> shared = NodeHost.here().exchange();
        return shared.isPresent() ? forward(builder, shared.get()) : builder;
    }

    /** The output of a quick command on the host; empty if it is missing or fails. */
    public static Optional<String> ask(ProcessBuilder command) {
        try {
            Process process = onHost(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            boolean ended = process.waitFor(ANSWER_SECONDS, TimeUnit.SECONDS);
            return ended && process.exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    static ProcessBuilder forward(ProcessBuilder builder, Path shared) throws IOException {
        List<String> words = new ArrayList<>(List.of("exec", "env"));
        // The host has its own PATH and HOME, so it gets only the variables that the caller has set.
        new TreeMap<>(builder.environment()).forEach((name, value) -> {
            if (!value.equals(System.getenv(name))) {
                words.add(name + "=" + value);
            }
        });
        words.addAll(builder.command());
        File start = builder.directory() == null ? new File("") : builder.directory();
        String script = ShellWords.join(List.of("cd", start.getAbsolutePath())) + " && " + ShellWords.join(words);

        Path request = Files.createTempDirectory(shared, "command-");
        Files.writeString(request.resolve("script"), script + (builder.redirectErrorStream() ? " 2>&1\n" : "\n"));
        // shell: the script is constant
        return builder.command("/bin/sh", "-c", STAND_IN, request.toString());
    }

    private void serve() {
        try {
            while (true) {
                try (DirectoryStream<Path> requests = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
                    for (Path file : requests) {
                        Path request = Path.of(file.toString().replaceFirst("\\" + SUFFIX + "$", ""));
                        Files.move(file, request.resolve("script"));
                        threads.execute(() -> answer(request));
                    }
                }
                Thread.sleep(POLL.toMillis());
            }
        } catch (IOException | InterruptedException e) {
            // The container has ended, or its directory is gone.
        }
    }

    private static void answer(Path request) {
        try {
            String script = request.resolve("script").toString();
            // shell: the script has the quoted words of a build or of git
            ProcessFamily command = ProcessFamily.start(new ProcessBuilder("/bin/sh", script)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(request.resolve("out").toFile())
                    .redirectError(request.resolve("err").toFile()));
            try {
                while (!command.root().waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                    if (!Files.deleteIfExists(request.resolve("waiting"))) {
                        return;
                    }
                }
            } finally {
                command.end();
            }
            Path code = Files.writeString(
                    request.resolve("code"), Integer.toString(command.root().exitValue()));
            Files.move(code, request.resolve("exit"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | InterruptedException e) {
            // Nobody waits for the answer any more, or the caller's own time limit ends its stand-in.
        }
    }

    /** Ends the commands that still run. */
    @Override
    public void close() {
        threads.shutdownNow();
        Uninterrupted.run(() -> threads.awaitTermination(2 * PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
    }
}
