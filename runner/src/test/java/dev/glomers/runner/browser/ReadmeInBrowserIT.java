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
import org.openqa.selenium.OutputType;

/**
 * Keeps the README's pictures of reports current. Pixels depend on a machine's fonts, so the tests compare the text in the pictures. With
 * {@code -Dgolden=write}, they write the pictures.
 */
@NeedsChromium
@Timeout(900)
final class ReadmeInBrowserIT {
    private static final String COMMAND = "glomers run designs.yaml --seed 7";
    private static final Path PICTURE = Path.of("../docs/pictures/report.png");
    private static final Pattern REPORT = Pattern.compile("(?m)^Report: (.*)$");
    private static final Path FINDINGS = Path.of("../docs/pictures/findings.png");
    private static final Pattern PUBLISHED = Pattern.compile("(results/matrix/\\w+)/report\\.md");

    /** Puts the first finding about the designs and about each axis into one row, with its sentence and its chart. */
    private static final String ROW_OF_FINDINGS = """
            const titles = {designs: 'Designs of broadcast',
              'g-counter': 'Nodes: a counter', 'lin-kv': 'Latency: Raft', broadcast: 'Faults: gossip'};
            const row = document.createElement('div');
            row.id = 'picture';
            row.style = 'display: grid; grid-template-columns: 280px 270px 280px 400px; gap: 8px; padding: 8px; width: max-content';
            for (const [name, title] of Object.entries(titles)) {
              const heading = [...document.querySelectorAll('h2')].find(it => it.firstChild.textContent.trim() === name);
              const finding = [...document.querySelectorAll('.finding')]
                .find(it => heading.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_FOLLOWING);
              const claim = finding.querySelector('.claim');
              claim.style = 'font-size: 16px; font-weight: 400; min-height: 10em';
              heading.textContent = title;
              heading.style = 'margin: 0 0 6px';
              finding.replaceChildren(heading, claim, finding.querySelector('.chart'));
              finding.style.margin = 0;
              row.append(finding);
            }
            document.body.prepend(row);
            return row.id;
            """;

    @Test
    void theFindingsAreThoseOfThePublishedReport() throws Exception {
        String readme = Files.readString(Path.of("../README.md"));
        Matcher link = PUBLISHED.matcher(readme);
        assertTrue(link.find(), "The README must link to the published report of the matrix.");

        try (Browser browser = Browser.start()) {
            browser.open(Path.of("..", link.group(1), "report.html"), 1280).script(ROW_OF_FINDINGS);
            if ("write".equals(System.getProperty("golden"))) {
                Files.write(FINDINGS, browser.the("#picture").getScreenshotAs(OutputType.BYTES));
            }
            String shown = String.join(" ", browser.texts("#picture .claim")).replaceAll("(?U)\\s+", " ");
            String image = "![" + shown + "](docs/pictures/findings.png)";
            assertTrue(
                    readme.contains(image),
                    "Write the picture with -Dgolden=write, and show it in the README as " + image);
        }
    }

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
