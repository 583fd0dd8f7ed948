package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command of the README's recording. With {@code -Dgolden=write}, the test records it again. */
@Timeout(300)
final class ReadmeRecordingIT {
    private static final String COMMAND =
            "glomers run gossip-glomers --node ./gossip --only 3b,3c --seed 1 --no-shrink";
    private static final Path RECORDING = Path.of("../docs/pictures/terminal.svg");

    @Test
    void theRecordingShowsWhatGlomersSaysAboutTheTutorialsFirstNode(@TempDir Path directory) throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON);
        Shell shell = new Shell(directory);
        Tutorial.read("challenges.md", "python").steps().stream()
                .filter(Tutorial.Save.class::isInstance)
                .map(Tutorial.Save.class::cast)
                .findFirst()
                .orElseThrow()
                .applyIn(shell.directory());

        Walkthrough.Result result = shell.run("chmod +x gossip; " + COMMAND);

        assertEquals(1, result.exitCode(), result.output());
        String recorded = TerminalRecording.draw(COMMAND, result.output());
        if (Walkthrough.Mode.requested() == Walkthrough.Mode.WRITE) {
            Files.writeString(RECORDING, recorded);
        }
        assertEquals(
                ShownOutput.masked(TerminalRecording.textOf(Files.readString(RECORDING))),
                ShownOutput.masked(TerminalRecording.textOf(recorded)),
                "If the change is intended, run this test with -Dgolden=write.");
    }
}
