package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Test;

/** Failsafe ignores a name in .ci/short-tests that matches nothing, so a renamed test would silently become long. */
class ShortTestsTest {
    @Test
    void everyListedTestExists() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("checkers", "node", "bench", "runner")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "test", "java"))) {
                files.forEach(sources::add);
            }
        }
        List<String> missing = Files.readAllLines(Path.of("..", ".ci", "short-tests")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(test -> sources.stream().noneMatch(source -> declares(source, test)))
                .toList();
        assertEquals(List.of(), missing, ".ci/short-tests lists tests that do not exist");
    }

    private static boolean declares(Path source, String test) {
        String[] classAndMethod = test.split("#", 2);
        if (!source.endsWith(classAndMethod[0] + ".java")) {
            return false;
        }
        return classAndMethod.length == 1
                || Uncheck.get(() -> Files.readString(source)).contains(" " + classAndMethod[1] + "(");
    }
}
