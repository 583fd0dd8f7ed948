package dev.glomers.runner.browser;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Golden;
import dev.glomers.runner.manual.Shell;
import dev.glomers.runner.manual.Tutorial;
import dev.glomers.runner.manual.Walkthrough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the README's experiment, and opens its report. Pixels depend on a machine's fonts, so a golden file holds the title, the first sentence
 * and the table of the README's picture. With {@code -Dgolden=write}, the test writes both that file and the picture.
 */
@NeedsChromium
@Timeout(900)
final class ReadmeInBrowserIT {
    private static final String COMMAND = "glomers run designs.yaml --seed 7";
    private static final Path PICTURE = Path.of("../docs/pictures/report.png");
    private static final Pattern REPORT = Pattern.compile("(?m)^Report: (.*)$");

    @Test
    void thePictureShowsTheReportOfTheExperimentAboveIt(@TempDir Path directory) throws Exception {
        Path report = runExperiment(new Shell(directory));

        try (Browser browser = Browser.start()) {
            browser.open(report, 1280);
            String shown = browser.texts("h1, .finding > p, .shaded tr").stream()
                    .map(text -> text.strip().replaceAll("\\s+", " ") + "\n")
                    .collect(joining());
            Golden.check("readme-report.txt", Files.writeString(directory.resolve("shown.txt"), shown));
            if ("write".equals(System.getProperty("golden"))) {
                Files.write(PICTURE, browser.screenshot());
            }
        }
    }

    /** Returns the path of the report. */
    private static Path runExperiment(Shell shell) throws Exception {
        Tutorial readme = Tutorial.read("../README.md", "");
        assertTrue(readme.text().contains(COMMAND + "`"), "The README must show " + COMMAND);
        for (Tutorial.Step step : readme.steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(shell.directory());
            }
        }
        Walkthrough.Result result = shell.run(COMMAND);
        assertEquals(0, result.exitCode(), result.output());
        Matcher report = REPORT.matcher(result.output());
        assertTrue(report.find(), result.output());
        return shell.directory().resolve(report.group(1));
    }
}
