package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Nodes in three languages, each with one mistake of a beginner. The first line on the screen names the cause, the
 * second the fix.
 */
@Execution(ExecutionMode.CONCURRENT)
class BeginnersNodesIT {
    private static final Path NODES =
            Path.of("src/test/resources/nodes/beginner").toAbsolutePath();

    @ParameterizedTest
    @CsvFileSource(resources = "/nodes/beginner/first-lines.txt", delimiter = '|', quoteCharacter = '`')
    void theFirstLineNamesTheCauseAndTheSecondTheFix(
            String language,
            String mistake,
            String workload,
            String cause,
            @Nullable String fix,
            @TempDir Path directory) {
        String interpreter = language.equals("py") ? "python3" : language.equals("js") ? "node" : "ruby";
        needs(Need.program(interpreter), Need.VIRTUAL_TIME);
        boolean isLong = mistake.equals("msg-id-in-a-byte");
        List<String> words = new ArrayList<>(List.of("test", "-w", workload, "--seed", "7", "--clock", "virtual"));
        words.addAll(List.of("--time-limit", mistake.equals("answers-late") ? "7" : "2"));
        words.addAll(
                List.of("--node-count", workload.equals("unique-ids") ? "2" : "1", "--rate", isLong ? "200" : "10"));
        words.addAll(List.of("--bin", NODES.resolve("node." + language).toString(), "--", mistake));
        BenchRun run = BenchRun.of(directory, words);
        List<String> lines = run.told()
                // A valid test begins with its results.
                .dropWhile(line -> run.exitCode() == Bench.VALID && !line.matches("(?:At|Warning:) .*"))
                .limit(2)
                .map(line -> line.replaceFirst("^At [0-9.]+ s: ", "").strip())
                .toList();
        if (fix == null) {
            assertEquals(cause, lines.get(0), run::toString);
            assertFalse(lines.get(1).matches("(Fix|Hint): .*"), run::toString);
        } else {
            assertEquals(List.of(cause, fix.startsWith("Hint: ") ? fix : "Fix: " + fix), lines, run::toString);
        }
        if (run.exitCode() != Bench.CRASHED) {
            BenchRun again = BenchRun.of(directory, "check store/latest");
            assertEquals(run.exitCode(), again.exitCode(), () -> "the bench reads what it wrote: " + again);
        }
    }

    @Test
    void whatAReadShowsTwiceIsOnlyAWarningEvenWithTheStrictChecks(@TempDir Path directory) {
        needs(Need.PYTHON);
        String test =
                "test -w broadcast --node-count 1 --time-limit 2 --rate 10 --seed 7 --bin " + NODES.resolve("node.py");
        BenchRun usual = BenchRun.of(directory, test + " -- shows-values-twice");
        assertEquals(Bench.VALID, usual.exitCode(), usual::toString);
        assertTrue(usual.console().contains(" a value more than once, the first one at index "), usual::toString);
        BenchRun strict = BenchRun.of(directory, test + " --strict -- shows-values-twice");
        assertEquals(Bench.VALID, strict.exitCode(), strict::toString);
        assertTrue(strict.console().contains(" a value more than once, the first one at index "), strict::toString);
    }
}
