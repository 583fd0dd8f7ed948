package dev.glomers.bench.input.workload;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.stored.StoredResults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP services with a bug that the checks must find, name and explain. */
final class BrokenServicesIT {
    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    @ParameterizedTest(name = "{0}/{1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "service-that-does-nothing | bank  | nothing | 1 | wrong-balance    | read a final balance of 50 for account a",
                "service-that-does-nothing | stock | nothing | 2 | ''               | There was no final read",
                "cache-that-stays-stale    | test  | stale   | 1 | stale-read       | in a final read, but process",
                "counter-explains-nothing  | test  | stock   | 1 | counter-too-low  | but the counter had to be",
                "double-charge-has-no-name | shop  | shop    | 1 | duplicate-effect | had its effect 2 times",
                "reply-replaces-what-was-written | wrong-passes | forgets | 1 | nonlinearizable  | had been acknowledged by n0"
            })
    void aBrokenServiceDoesNotPass(
            String name, String workload, String server, int exitCode, String kind, String sentence) {
        BenchRun run = test(name, workload, server);

        assertEquals(exitCode, run.exitCode(), run::toString);
        assertTrue(run.console().contains(sentence), run::toString);
        assertEquals(
                kind,
                FailureKind.of(StoredResults.verdict(run.results(), new History(List.of())))
                        .toString());
    }

    @Test
    void aCorrectStoreThatAnswersWritesWithAVersionPasses() {
        BenchRun run = test("reply-replaces-what-was-written", "right-fails", "store");

        assertEquals(0, run.exitCode(), run::toString);
    }

    private BenchRun test(String name, String workload, String server) {
        Path files = Path.of("src/test/resources/verdicts", name).toAbsolutePath();
        List<String> arguments = new ArrayList<>(
                List.of("test", "-w", files.resolve(workload + ".yaml").toString()));
        arguments.addAll(List.of("--bin", files.resolve(server + ".py").toString()));
        arguments.addAll(
                List.of("--seed 1 --node-count 1 --concurrency 2 --rate 20 --time-limit 2 -- $ADDRESS".split(" ", -1)));
        return BenchRun.of(directory, arguments);
    }
}
