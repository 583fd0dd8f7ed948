package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The first lines about nodes with the mistakes that solvers make. Numbers depend on timing, so they are left out. */
final class SolversMistakesIT {
    private static final Path NODES =
            Path.of("src/test/resources/nodes/solvers").toAbsolutePath();
    private static final List<String> DEFAULTS = List.of("--node-count 2", "--time-limit 1", "--rate 200", "--seed 1");

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/nodes/solvers/causes.txt", delimiter = '|', quoteCharacter = '`')
    void theFirstLinesNameTheMistake(
            String workload, String mistake, @Nullable String options, String expected, @TempDir Path directory) {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);

        List<String> words = new ArrayList<>(List.of("test", "-w", workload));
        if (options != null) {
            words.addAll(List.of(options.split(" ", -1)));
        }
        for (String option : DEFAULTS) {
            List<String> tuple = List.of(option.split(" ", -1));
            if (!words.contains(tuple.get(0))) {
                words.addAll(tuple);
            }
        }
        words.addAll(List.of("--bin", NODES.resolve(workload + ".py").toString(), "--", mistake));

        BenchRun run = BenchRun.of(directory, words);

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
