package dev.glomers.runner.manual;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Takes the README's grid of faults from the published report to which the README links. */
final class ReadmeGridTest {
    private static final Pattern REPORT = Pattern.compile("results/matrix/\\w+/report\\.md");

    @Test
    void theGridIsThatOfThePublishedReport() throws IOException {
        Matcher link = REPORT.matcher(Files.readString(Path.of("../README.md")));
        assertTrue(link.find(), "The README must link to the published report of the matrix.");

        String grid = Files.readAllLines(Path.of("..", link.group())).stream()
                .dropWhile(line -> !line.startsWith("| design | none |"))
                .takeWhile(line -> !line.isEmpty())
                .map(ReadmeGridTest::narrow)
                .collect(joining("\n", "", "\n"));

        GeneratedSection.check("../README.md", "grid", grid);
    }

    /** Leaves out the name of the case and the word after each check mark, so that the grid fits on GitHub's page. */
    private static String narrow(String row) {
        return row.replaceFirst("\\*\\*.*\\*\\*<br>", "").replace("✓ passes", "✓");
    }
}
