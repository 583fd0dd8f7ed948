package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.search.hunt.FailureNames.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FailureNamesTest {
    private static final String SERVICES = """
            question: Does it work?
            services: {app: {command: [/bin/cat]}}
            workload:
              requests: {next: {http: POST /ids, reply: int}}
              check: %s
            expectations: {ops: "> 10"}
            """;

    @TempDir
    private Path directory = Path.of("");

    private FailureNames names(String check) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), SERVICES.formatted(check));
        return new FailureNames(ExperimentArgument.read(file).cells());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lost-element",
                "lost",
                "failures",
                "G1c-realtime",
                "crashed",
                "crashed in app",
                "crashed in app: Key*",
                "hung: main.go:44",
                "server-error in next: 500 *",
                "failed-assertion: x",
                "no-final-read",
                "timed-out",
                "stats",
                "lost-*",
                "*KeyError*",
                "misses ops > 10",
                "misses *",
                "miss*"
            })
    void aNameThatAFailureCanHaveIsAccepted(String name) throws IOException {
        assertEquals(Optional.empty(), names("unique-ids").check(name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lost-elment          | did you mean lost-element?
            g1c                  | did you mean G1c?
            crash                | did you mean crashed?
            linearizable         | nonlinearizable
            crahsed in app: *    | did you mean crashed?
            crashed in apps: *   | after "in": app
            misses ops           | misses ops > 10
            xyzzy*               | glomers help anomalies
            """)
    void aMistakeComesWithItsLikelyFix(String name, String fix) throws IOException {
        Mistake mistake = names("unique-ids").check(name).orElseThrow();

        assertTrue(mistake.isCertain());
        assertTrue(mistake.expected().contains(fix), mistake.expected());
    }

    /** Loaded by its name. */
    public static final class Lenient implements Checker {
        @Override
        public Verdict check(History history) {
            return Verdict.unknown("It is never called.");
        }
    }

    @Test
    void aCheckerOfTheUsersMayKnowAnyKind() throws IOException {
        new JarOutputStream(Files.newOutputStream(directory.resolve("own.jar"))).close();

        FailureNames names = names("own.jar:" + Lenient.class.getName());

        assertFalse(names.check("double-sale").orElseThrow().isCertain());
    }
}
