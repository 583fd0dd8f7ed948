package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Starts {@code glomers} from this checkout, or from the one that the property {@code glomers.checkout-under-test} names. */
final class Glomers {
    static final Path LAUNCHER = Path.of(System.getProperty("glomers.checkout-under-test", ".."), "glomers")
            .toAbsolutePath()
            .normalize();
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** One test at a time keeps the events in order, and the logs have to stay readable. */
    private static final List<String> FOR_EACH_RUN =
            List.of("--log-format=json", "--jobs=1", "--no-pack", "--no-shrink");

    private final Workspace workspace;
    private final List<String> transcript = new ArrayList<>();

    record Answer(int exitCode, String output, boolean isInterrupted) {}

    Glomers(Workspace workspace) {
        this.workspace = workspace;
    }

    /** The commands so far, with their exit codes and errors. */
    String transcript() {
        return String.join("\n", transcript);
    }

    Answer ask(Path archive, String... words) throws IOException, InterruptedException {
        return execute(workspace.home(), archive, List.of(words), Interruption.UNINTERRUPTED);
    }

    /** Carries out a {@code run} or a {@code merge}. */
    Outcome judge(Path directory, Path archive, List<String> words, Interruption interruption)
            throws IOException, InterruptedException {
        Path junit = workspace.outside(transcript.size() + ".xml");
        List<String> line = new ArrayList<>(words);
        // Relative to where the user is, which for a resumed run need not be where it began.
        line.add("--junit=" + directory.relativize(junit));
        if (words.get(0).equals("run") && !words.get(1).equals("--resume")) {
            line.addAll(FOR_EACH_RUN);
        }
        Answer answer = execute(directory, archive, line, interruption);
        return new Outcome(
                words.get(0), answer.exitCode(), Events.in(answer.output()), answer.isInterrupted(), archive, junit);
    }

    private Answer execute(Path directory, Path archive, List<String> words, Interruption interruption)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(LAUNCHER.toString()));
        line.addAll(words);
        line.add("--results=" + archive);
        Path output = workspace.outside(transcript.size() + ".out");
        Path errors = workspace.outside(transcript.size() + ".err");
        Process process = workspace
                .process(line)
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            boolean isInterrupted =
                    interruption != Interruption.UNINTERRUPTED && interrupt(process, output, interruption);
            assertTrue(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), () -> "This did not end: " + line);
            String shown = words.stream()
                    .filter(word -> !FOR_EACH_RUN.contains(word) && !word.startsWith("--junit"))
                    .collect(Collectors.joining(" "));
            String said = Files.readString(errors).replaceAll("NOTE: Picked up .*\n", "");
            transcript.add("%s: glomers %s -> %d\n%s"
                    .formatted(output.getFileName(), shown, process.exitValue(), said.indent(4))
                    .strip());
            return new Answer(process.exitValue(), Files.readString(output), isInterrupted);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns whether the signal became due before the process ended. */
    private boolean interrupt(Process process, Path output, Interruption interruption)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!process.waitFor(10, TimeUnit.MILLISECONDS) && System.nanoTime() < deadlineNanos) {
            if (interruption.isDue(Events.in(Files.readString(output)), workspace)) {
                return process.toHandle().destroy();
            }
        }
        return false;
    }
}
