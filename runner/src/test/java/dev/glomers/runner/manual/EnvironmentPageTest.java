package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.MainSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the environment variables and system properties in docs/machine.md with the names that occur in the
 * Java sources, the tracer and the scripts. The page lists only those that users set or read.
 */
final class EnvironmentPageTest {
    private static final Path PROJECT = Path.of("..");
    private static final Path PAGE = PROJECT.resolve("docs/machine.md");

    private static final List<String> SCRIPT_DIRECTORIES =
            List.of("node/bin", "bench/bin", "runner/bin", "docker", ".mvn/wrapper");

    private static final Pattern CALL =
            Pattern.compile("(?:getenv|setenv|[eE]nvironment(?:\\(\\))?\\.(?:put|get|getOrDefault))\\(\"(\\w+)\"");

    /** Many variables reach {@code getenv} through a constant, so every string that looks like a variable counts. */
    private static final List<Pattern> IN_JAVA = List.of(
            CALL, Pattern.compile("\"(_?[A-Z][A-Z0-9]*_\\w*|[a-z]+_proxy)[\"=]"), Pattern.compile("\\$\\{env:(\\w+)"));

    /** Scripts write their own variables in lower case. */
    private static final List<Pattern> IN_SCRIPTS =
            List.of(Pattern.compile("\\$\\{?(_?[A-Z][A-Z0-9_]+)"), Pattern.compile("\\b([A-Z][A-Z0-9]*_[A-Z0-9_]+)="));

    /** Glomers sets these for its own processes. The code that reads each one explains it. */
    private static final Set<String> INTERNAL = Set.of("GLOMERS_BUILDS", "GLOMERS_COMMIT", "GLOMERS_FAMILY");

    @Test
    void thePageListsOurPublicVariablesAndNoneThatNothingUses() throws IOException {
        SortedMap<String, Path> used = new TreeMap<>();
        for (String module : MainSources.MODULES) {
            for (Path file : filesIn(PROJECT.resolve(module).resolve("src/main/java"))) {
                // The plans of earlier releases have variables that no process gets any more.
                if (!file.endsWith("PlanMigration.java")) {
                    addNames(file, IN_JAVA, used);
                }
            }
        }
        for (Path file : filesIn(PROJECT.resolve("tracer/src"))) {
            addNames(file, List.of(CALL), used);
        }
        for (String directory : SCRIPT_DIRECTORIES) {
            for (Path file : filesIn(PROJECT.resolve(directory))) {
                addNames(file, IN_SCRIPTS, used);
            }
        }
        SortedSet<String> listed = listedUnder("variable");

        SortedMap<String, Path> missing = new TreeMap<>(used);
        missing.keySet().removeIf(name -> !name.startsWith("GLOMERS_") || INTERNAL.contains(name));
        missing.keySet().removeAll(listed);
        assertTrue(missing.isEmpty(), "docs/machine.md lacks these variables: " + missing);
        listed.removeAll(used.keySet());
        assertEquals(Set.of(), listed, "docs/machine.md lists variables that nothing uses");
    }

    @Test
    void thePageListsThePropertiesOfTheJUnitExtension() throws IOException {
        SortedMap<String, Path> used = new TreeMap<>();
        for (Path file : filesIn(PROJECT.resolve("bench/src/main/java/dev/glomers/bench/junit"))) {
            addNames(file, List.of(Pattern.compile("\"(glomers\\.[a-z.-]+)\"")), used);
        }
        assertEquals(used.keySet(), listedUnder("property"));
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().endsWith(".json"))
                    .toList();
        }
    }

    private static void addNames(Path file, List<Pattern> patterns, SortedMap<String, Path> names) throws IOException {
        String text = Files.readString(file);
        for (Pattern pattern : patterns) {
            pattern.matcher(text).results().forEach(name -> names.putIfAbsent(asListed(name.group(1)), file));
        }
    }

    /** The page lists proxy variables in lower case, and writes a prefix of several variables with an asterisk. */
    private static String asListed(String name) {
        if (name.endsWith("_PROXY")) {
            return name.toLowerCase(Locale.ROOT);
        }
        return name.endsWith("_") ? name + "*" : name;
    }

    /** Returns the names in the first column of all tables with this heading, and requires a description of each. */
    private static SortedSet<String> listedUnder(String heading) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        for (String block : Files.readString(PAGE).split("\n\n", -1)) {
            if (!block.startsWith("| " + heading + " |")) {
                continue;
            }
            for (String row : block.lines().skip(2).toList()) {
                String[] cells = row.split("\\|", -1);
                GeneratedSection.described(cells[1], cells[2]);
                names.addAll(List.of(cells[1].strip().replace("`", "").split(", ", -1)));
            }
        }
        return names;
    }
}
