package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.Experiment.MemoryRequest;
import dev.glomers.runner.experiment.KnownFailuresReader.KnownEntry;
import dev.glomers.runner.support.WriteCoverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownFailuresReaderTest {
    @TempDir
    private Path folder = Path.of("");

    private KnownFailuresReader.Result read(String text) throws IOException {
        Files.writeString(folder.resolve("known-failures.yaml"), text);
        return KnownFailuresReader.of(experiment(), folder.resolve("known-failures.yaml"));
    }

    private Experiment experiment() {
        return new Experiment(
                "hunt",
                folder.resolve("hunt.yaml"),
                "",
                "?",
                MemoryRequest.NONE,
                Optional.empty(),
                false,
                WriteCoverage.NONE,
                List.of(),
                List.of(),
                List.of());
    }

    private void assertProblem(String expected, String text) throws IOException {
        List<Problem> problems = read(text).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(
                problems.get(0).toString().replace(folder + "/", "").startsWith(expected),
                problems.get(0).toString());
    }

    @Test
    void withoutAFileThereAreNoKnownFailures() {
        assertEquals(
                new KnownFailuresReader.Result(List.of(), List.of()),
                KnownFailuresReader.of(experiment(), folder.resolve("known-failures.yaml")));
    }

    @Test
    void aFileWithoutEntriesIsFine() throws IOException {
        assertEquals(new KnownFailuresReader.Result(List.of(), List.of()), read("# all mended\n\n"));
    }

    @Test
    void anEntryHasAKindASeedOrAScenario() throws IOException {
        Files.writeString(folder.resolve("old.txt"), "seed 1\n");
        KnownFailuresReader.Result result = read("""
            - {cell: strategy=star, kind: lost, why: the hub, since: 2026-12-18}
            - {seed: 42, why: "issue 7", since: 1.2}
            - {scenario: old.txt, why: rare, since: always}
            - {experiment: another, kind: lost, why: x, since: y}
            """);
        assertEquals(List.of(), result.problems());
        assertEquals(3, result.entries().size(), "one is about another experiment");
        KnownEntry first = result.entries().get(0);
        assertEquals(Optional.of("lost"), first.kind());
        assertEquals("strategy=star: lost", first.words());
        assertEquals(Optional.of(42L), result.entries().get(1).seed());
        assertTrue(result.entries().get(2).scenario().isPresent());
    }

    @Test
    void mistakesHaveTheirLineAndColumn() throws IOException {
        assertProblem("known-failures.yaml:2:3: [0].knd: found an unknown key", """
            - kind: lost
              knd: stale
              why: x
              since: y
            """);
        assertProblem("known-failures.yaml:1:3: [0]: found no why", "- kind: lost\n  since: y\n");
        assertProblem("known-failures.yaml:2:9: [0].seed: found \"many\"", """
            - why: x
              seed: many
              since: y
            """);
        assertProblem("known-failures.yaml:1:3: [0]: found nothing that says what fails", "- {why: x, since: y}\n");
        assertProblem(
                "known-failures.yaml:1:3: [0]: found more than one way to say what fails",
                "- {why: x, since: y, seed: 1, kind: lost}\n");
        assertProblem(
                "known-failures.yaml:1:14: [0].scenario: found \"gone.txt\"",
                "- {scenario: gone.txt, why: x, since: y}\n");
        assertProblem("known-failures.yaml:1:1: found a map of kind, why, since", "kind: lost\nwhy: x\nsince: y\n");
        assertProblem("known-failures.yaml:1:3: [0]: found \"lost\"", "- lost\n");
    }
}
