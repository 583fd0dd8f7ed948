package dev.glomers.bench.junit;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.regression.Regression;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.text.ControlCharacters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs the regression tests that {@code glomers keep} has written:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> bugsStayFixed() {
 *     return Regressions.in(Path.of("regressions"));
 * }
 * }</pre>
 *
 * <p>Each file names its own workload and program, which the build must have made before.
 */
public final class Regressions {
    private Regressions() {}

    /**
     * One test for each {@code .txt} file of a directory. A test that does not show that its bug is gone fails. If only
     * a variation of its scenario still applies, it prints a warning to stderr.
     *
     * @throws IllegalArgumentException if the directory has no such file, so that a wrong path cannot pass
     */
    public static Stream<DynamicTest> in(Path directory) {
        try {
            List<Path> files = Files.isDirectory(directory) ? RegressionFile.in(directory) : List.of();
            if (files.isEmpty()) {
                throw new IllegalArgumentException("Expected a directory with the files that glomers keep writes, but "
                        + directory.toAbsolutePath() + " has none.");
            }
            return files.stream()
                    .map(file -> DynamicTest.dynamicTest(RegressionFile.nameOf(file), file.toUri(), () -> check(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(Path file) {
        Regression.Decision decision = Regression.decide(
                        SavedTests.load(file, Path.of("").toAbsolutePath()))
                .orElseThrow(() -> new IllegalArgumentException(RegressionFile.notOne(file)));
        List<String> warnings = decision.test().notes();
        if (decision.outcome().isValid()) {
            warnings.forEach(warning -> System.err.println(ControlCharacters.escaped(file + ": warning: " + warning)));
            return;
        }
        List<Finding> findings = decision.outcome().blamed();
        List<String> lines = new ArrayList<>();
        lines.add(file
                + (findings.isEmpty()
                        ? " has no valid verdict."
                        : " fails: " + findings.get(0).words()));
        decision.outcome().observed().stream()
                .filter(each -> each.kind() == Explanation.Kind.DOUBT)
                .forEach(each -> lines.add(each.text()));
        lines.addAll(warnings);
        lines.add("To see the whole explanation: glomers replay " + ShellWords.quoted(file));
        throw new AssertionError(ControlCharacters.escaped(String.join("\n", lines)));
    }
}
