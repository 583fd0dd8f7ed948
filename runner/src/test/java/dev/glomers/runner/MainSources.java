package dev.glomers.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The main Java sources of all modules, for rules about their text. */
public final class MainSources {
    public static final List<String> MODULES = List.of(
            "checkers",
            "node",
            "simulator",
            "applications",
            "bench",
            "runner/programs",
            "runner/core",
            "runner/init",
            "runner/search",
            "runner");

    private MainSources() {}

    /** Applies a rule to the text of each file, and returns a line for each finding, with the file's name. */
    static String findings(Function<String, List<String>> rule) throws IOException {
        List<String> findings = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    rule.apply(Files.readString(file)).forEach(finding -> findings.add(file + ": " + finding));
                }
            }
        }
        return String.join("\n", findings);
    }
}
