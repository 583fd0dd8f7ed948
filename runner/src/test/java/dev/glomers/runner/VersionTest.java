package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The version in pom.xml is also the one in the Dockerfile, the documentation and the release notes. */
public final class VersionTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern REVISION = Pattern.compile("<revision>(.*?)</revision>");
    private static final Pattern IN_DOCUMENTS =
            Pattern.compile("(?:glomers-|bench |Glomers |in version `v?|(?:tag -a|create) v"
                    + "|<artifactId>(?:node|bench|checkers)</artifactId>\\s*<version>v?)(\\d+\\.\\d+\\.\\d+)");

    public static String version() throws IOException {
        return REVISION.matcher(Files.readString(PROJECT.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void theDockerfileNamesTheVersionOfThePom() throws IOException {
        assertTrue(
                Files.readAllLines(PROJECT.resolve("Dockerfile")).contains("ARG VERSION=" + version()),
                "Dockerfile: expected ARG VERSION=" + version());
    }

    @Test
    void theDocumentationNamesTheVersionOfThePom() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(PROJECT.resolve("README.md"), PROJECT.resolve("CONTRIBUTING.md")));
        try (Stream<Path> docs = Files.walk(PROJECT.resolve("docs"))) {
            docs.filter(file -> file.toString().matches(".*\\.(md|svg)")
                            && !file.toString().contains("node_modules"))
                    .sorted()
                    .forEach(pages::add);
        }
        String version = version();
        List<String> others = new ArrayList<>();
        for (Path page : pages) {
            IN_DOCUMENTS
                    .matcher(Files.readString(page))
                    .results()
                    .filter(position -> !position.group(1).equals(version))
                    .forEach(position -> others.add(PROJECT.relativize(page) + ": " + position.group()));
        }
        assertEquals(List.of(), others, "expected " + version);
    }

    @Test
    void theReleaseNotesLeadToTheVersionOfThePomOrToTheNextOne() throws IOException {
        List<String> headings = Files.readAllLines(PROJECT.resolve("CHANGELOG.md")).stream()
                .filter(line -> line.startsWith("## "))
                .toList();
        if (!headings.equals(List.of("## Unreleased"))) {
            assertEquals(List.of("## " + version()), headings);
        }
    }
}
