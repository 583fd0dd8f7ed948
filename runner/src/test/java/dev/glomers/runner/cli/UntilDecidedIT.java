package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whose experiments leave the number of seeds to Glomers. */
final class UntilDecidedIT {
    /** The long interval differs plainly from the short ones, whose difference is near the limit of what matters. */
    private static final String EXPERIMENT = """
            question: What does the interval cost?
            report: {metrics: [msgs-per-op], by: flush-interval}
            workload: broadcast
            node: {program: broadcast, args: {strategy: star}}
            options: {node-count: 3, rate: 20, time-limit: 2}
            cases:
              - {name: plain, matrix: {flush-interval: [10ms, 900ms]}}
              - {name: close, report: {metrics: [stable-latency.p95]}, matrix: {flush-interval: [100ms, 120ms]}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private String glomers(int exitCode, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--results=" + directory.resolve("results"));
        Printed printed = Printed.asTyped(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed.out().replaceAll("\\s+", " ");
    }

    private String run(int exitCode, String experiment, String... flags) throws IOException {
        Path file = Files.writeString(directory.resolve("trial.yaml"), experiment);
        return glomers(
                exitCode,
                Stream.concat(Stream.of("run", file.toString()), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private Run newest() {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0));
    }

    private static List<Integer> repeats(Run run) {
        return CellGroup.of(run.cells()).stream()
                .map(group -> group.cells().size())
                .toList();
    }

    private static List<String> tests(Run run) {
        return run.cells().stream().map(test -> test.id() + " " + test.seed()).toList();
    }

    @Test
    void onlyUndecidedConfigurationsGetMoreSeedsAndEachWayToRunThemGivesTheSameTests() throws IOException {
        String screen = run(0, EXPERIMENT, "--jobs", "2");
        Run first = newest();
        int most = repeats(first).get(3);
        assertTrue(most > 3, screen);
        assertEquals(List.of(3, 3, most, most), repeats(first));
        assertTrue(screen.contains("The answer took 3 to " + most + " seeds for each configuration."), screen);
        List<CellGroup> groups = CellGroup.of(first.cells());
        assertEquals(seeds(groups.get(2)), seeds(groups.get(3)));
        assertEquals(most, Set.copyOf(seeds(groups.get(2))).size());

        assertTrue(run(0, EXPERIMENT, "--jobs", "1").contains("Ran no test."));
        Run second = newest();
        assertEquals(tests(first), tests(second));

        // The run now looks as if it had been interrupted in its last round.
        String last = second.cells().get(second.cells().size() - 1).id();
        Files.delete(Archive.cellFolder(second.directory(), last).resolve(Archive.CELL));
        assertTrue(run(0, EXPERIMENT).contains("Resuming " + second.directory()));
        assertEquals(tests(first), tests(newest()));

        assertTrue(run(0, EXPERIMENT, "--shard", "1/1").contains("A shard adds no seeds."));
        glomers(0, "merge", newest().directory().toString());
        assertEquals(List.of(3, 3, 3, 3), repeats(newest()));
        glomers(0, "run", "--resume", newest().directory().toString());
        assertEquals(tests(first), tests(newest()));
    }

    private static List<Long> seeds(CellGroup group) {
        return group.cells().stream().map(CellRecord::seed).toList();
    }

    @Test
    void aGivenNumberOfRepeatsStaysExact() throws IOException {
        assertFalse(run(0, EXPERIMENT + "repeats: 1\n").contains("The answer took"));
        assertEquals(List.of(1, 1, 1, 1), repeats(newest()));

        run(0, EXPERIMENT, "--repeats", "2", "--only", "close");
        assertEquals(List.of(2, 2), repeats(newest()));

        run(0, EXPERIMENT, "--cell", "close,flush-interval=100ms,repeat=5");
        assertEquals(List.of(1), repeats(newest()));
    }

    @Test
    void aDryRunListsTheFirstSeedsAndNamesTheLimit() throws IOException {
        String screen = run(0, EXPERIMENT, "--dry-run");

        assertTrue(screen.contains("12 tests on") && screen.contains("up to 24 each"), screen);
    }

    @Test
    void equalCasesShareEachSeedButTheirRepeatsDiffer() throws IOException {
        String screen = run(0, """
                question: Do they differ?
                report: {metrics: [msgs-per-op], by: case}
                workload: echo
                node: /bin/cat
                cases: [{name: first}, {name: second}]
                """, "--dry-run");

        List<String> seeds = Pattern.compile("--seed \\d+")
                .matcher(screen)
                .results()
                .map(MatchResult::group)
                .toList();
        assertEquals(3, Set.copyOf(seeds).size(), screen);
        assertEquals(seeds.subList(0, 3), seeds.subList(3, 6));
    }

    @Test
    void aNodeThatCrashesGetsNoMoreSeedsAndAllOfItsFailuresRunAgain() throws IOException {
        needs(Need.VIRTUAL_TIME);
        String crashing = """
                question: What does latency cost?
                report: {metrics: [op-latency.p50], by: latency}
                workload: echo
                node: /bin/false
                options: {node-count: 1, time-limit: 1}
                matrix: {latency: [1, 10]}
                """;
        run(1, crashing, "--no-shrink");
        assertEquals(List.of(3, 3), repeats(newest()));

        run(1, crashing, "--no-shrink", "--failed");
        assertEquals(List.of(3, 3), repeats(newest()));
    }
}
