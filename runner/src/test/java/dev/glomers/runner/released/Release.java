package dev.glomers.runner.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What {@code .ci/save-release} has saved of a release.
 *
 * @param name the version and the commit, as in {@code 1.3.0-fdef1277}
 */
public record Release(String name) {
    /** The {@code MethodSource} of a test that runs for each release. */
    public static final String ALL = "dev.glomers.runner.released.Release#all";

    /** The {@code MethodSource} of a test of what only the latest release promises: its flags and its API. */
    public static final String LATEST = "dev.glomers.runner.released.Release#latest";

    private static final Path DIRECTORY = Path.of("src", "test", "released").toAbsolutePath();

    static List<Release> all() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> Character.isDigit(name.charAt(0)))
                    .sorted()
                    .map(Release::new)
                    .toList();
        }
    }

    static List<Release> latest() throws IOException {
        return all().stream()
                .filter(release -> Files.exists(DIRECTORY.resolve(release.name).resolve("api.txt")))
                .toList();
    }

    /** The lines of a saved file, without comments. */
    List<String> lines(String file) throws IOException {
        return Files.readAllLines(DIRECTORY.resolve(name).resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** Reads a file of headings, each with indented lines below it. */
    public Map<String, List<String>> sections(String file) throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> section = new ArrayList<>();
        for (String line : lines(file)) {
            if (line.startsWith(" ")) {
                section.add(line.strip());
            } else {
                section = sections.computeIfAbsent(line, heading -> new ArrayList<>());
            }
        }
        return sections;
    }

    public void assertNoBreaks(List<String> breaks) {
        assertTrue(
                breaks.isEmpty(),
                () -> "These changes break what release " + name + " promised:\n" + String.join("\n", breaks) + "\n");
    }

    /** Uses tar, because the project's programs must stay executable. */
    void unpackProject(Path target) throws IOException, InterruptedException {
        Path archive = DIRECTORY.resolve(name).resolve("project.tar.gz");
        Process tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", target.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tar.waitFor(), output);
    }
}
