package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that a workflow of ours uploads. */
public final class Artifact {
    /** The action, and the examples of the manual. The scheduler's example also uploads hidden files. */
    private static final List<String> WORKFLOWS = List.of(
            ".github/actions/challenges/action.yml",
            "docs/examples/ci/system.yml",
            "docs/schedulers/github-actions.yml");

    private static final Pattern PATTERNS = Pattern.compile("(?s)upload-artifact.*?path: \\|\n((?: {10,}[^\n:]+\n)+)");

    private Artifact() {}

    /** The files in the directory {@code results} of a project that any of the workflows uploads or SECURITY.md allows, as relative paths. */
    public static SortedSet<Path> filesIn(Path project) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(project.resolve("results"))) {
            all = files.filter(Files::isRegularFile).map(project::relativize).toList();
        }
        SortedSet<Path> uploaded = new TreeSet<>();
        for (String workflow : WORKFLOWS) {
            uploaded.addAll(select(all, patternsOf(workflow)));
        }
        // SECURITY.md allows these in any store, also in that of a single test.
        uploaded.addAll(select(all, List.of("results/**/plan.json", "results/**/scenario.txt")));
        return uploaded;
    }

    private static List<String> patternsOf(String workflow) throws IOException {
        Matcher step = PATTERNS.matcher(Files.readString(Path.of("..", workflow)));
        assertTrue(step.find(), workflow);
        return step.group(1)
                .replace("${{ inputs.results }}", "results")
                .lines()
                .map(String::strip)
                .toList();
    }

    /** Applies the patterns in their order, as GitHub does. */
    private static Set<Path> select(List<Path> all, List<String> patterns) {
        Set<Path> selected = new TreeSet<>();
        for (String pattern : patterns) {
            PathMatcher matcher =
                    FileSystems.getDefault().getPathMatcher("glob:" + pattern.replace("!", "") + "{,/**}");
            all.stream().filter(matcher::matches).forEach(pattern.startsWith("!") ? selected::remove : selected::add);
        }
        return selected;
    }
}
