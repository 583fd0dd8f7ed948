package dev.glomers.bench;

import static dev.glomers.bench.SolverNodes.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first lines about nodes with the mistakes that solvers make. Numbers depend on timing, so they are left out. */
final class SolversMistakesIT {

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/nodes/solvers/causes.txt", delimiter = '|', quoteCharacter = '`')
    void theFirstLinesNameTheMistake(
            String workload, String mistake, @Nullable String options, String expected, @TempDir Path directory) {
        assertFirstLinesHave(expected, run(workload, mistake, options, directory));
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/nodes/solvers/lazy.txt", delimiter = '|', quoteCharacter = '`')
    void aNodeThatSkipsItsTaskGetsAWarningBesideMaelstromsVerdict(
            String workload, String shortcut, String options, String expected, @TempDir Path directory) {
        BenchRun run = run(workload, shortcut, options, directory);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertFirstLinesHave(expected, run);
    }

    @ParameterizedTest
    @CsvSource({
        "broadcast, plain",
        "broadcast, hex",
        "broadcast, on-write",
        "g-counter, plain",
        "g-counter, hex",
        "g-counter, on-write"
    })
    void aNodeThatIsSilentAfterAPartitionIsToldToUseATimer(String workload, String variant, @TempDir Path directory) {
        BenchRun run = run(
                workload,
                "no_timer.py",
                variant,
                "--node-count 3 --time-limit 3 --rate 20 --nemesis partition",
                directory);

        assertFirstLinesHave("sent nothing to n# for # s after the network had healed", run);
        assertFirstLinesHave("on a timer", run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "csv", "base64", "mask", "floats", "gaps"})
    void aValueInAnotherEncodingIsNotCalledUnsent(String encoding, @TempDir Path directory) {
        BenchRun run = run("broadcast", "broadcast.py", "drops-" + encoding, "--rate 60", directory);

        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertFalse(
                Pattern.compile("no (other )?node|no message|never (arrived|received)")
                        .matcher(run.console())
                        .find(),
                run::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "no-key, '', after its cas of key sum of seq-kv had failed",
        "no-key, ' --availability total', after its cas of key sum of seq-kv had failed",
        "no-response, '', never answered add"
    })
    void aPartitionThatDroppedNothingExcusesNoMistake(
            String mistake, String more, String expected, @TempDir Path directory) {
        BenchRun run = run(
                "g-counter",
                "own_mistake.py",
                mistake,
                "--node-count 3 --time-limit 12 --rate 10 --nemesis partition" + more,
                directory);

        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertFirstLinesHave(expected, run);
        assertFalse(
                Pattern.compile("overlapped|cut off|longer nemesis-interval")
                        .matcher(run.console())
                        .find(),
                run::toString);
        assertEquals(Bench.INVALID, BenchRun.of(directory, "check store/latest").exitCode());
    }

    private static void assertFirstLinesHave(String expected, BenchRun run) {

        String said = run.told()
                .dropWhile(line -> run.exitCode() == Bench.VALID && !line.startsWith("Warning: "))
                .takeWhile(line -> !line.startsWith("{"))
                .limit(2)
                .map(String::strip)
                .collect(Collectors.joining(" "));
        String pattern = said.isEmpty() ? "valid" : said.replaceAll("[0-9]+(\\.[0-9]+)?", "#");
        assertTrue(pattern.contains(expected), said);
    }

    @Tag("long")
    @Tag("release")
    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/nodes/solvers/more-causes.txt", delimiter = '|', quoteCharacter = '`')
    void theFirstLinesNameRarerMistakesToo(
            String workload, String mistake, @Nullable String options, String expected, @TempDir Path directory) {
        theFirstLinesNameTheMistake(workload, mistake, options, expected, directory);
    }
}
