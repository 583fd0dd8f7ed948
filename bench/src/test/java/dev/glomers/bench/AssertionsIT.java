package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that assert things themselves, in the format of Antithesis' SDKs. */
class AssertionsIT {
    private static final Path NODE =
            Path.of("src/test/resources/nodes/asserting.py").toAbsolutePath();

    @BeforeAll
    static void needsPython() {
        needs(Need.PYTHON);
    }

    private static BenchRun run(Path directory, String clock, String argument) {
        if (!clock.equals("real")) {
            needs(Need.VIRTUAL_TIME);
        }
        return BenchRun.of(
                directory,
                "test --strict -w echo --node-count 1 --time-limit 2 --rate 10 --seed 7 --clock " + clock + " --bin "
                        + NODE + " -- " + argument);
    }

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "real"})
    void aFailedAssertionFailsTheTestWithItsPlaceAndTime(String clock, @TempDir Path directory) {
        BenchRun run = run(directory, clock, "breaks");
        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        String told = run.told().findFirst().orElse("");
        String words =
                "Node n0 broke its assertion \"at most three requests come\" (asserting.py:34). Details: {\"asked\":4}";
        assertTrue(told.matches("At [0-9.]+ s: .*") && told.endsWith(words), run::toString);
        assertTrue(
                run.text("results.edn").contains(":never-reached (\"\\\"a request asks for the moon\\\""),
                run::toString);
        assertTrue(run.text("spacetime.html").contains("broke its assertion"), "the picture shows it");
    }

    @Test
    void whatMustHappenSometimesIsListed(@TempDir Path directory) {
        BenchRun run = run(directory, "virtual", "holds");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("\nReached: \"a second request comes\" (asserting.py:22)\n"), run::toString);
        assertTrue(
                run.console().contains("\nNever reached: \"a request asks for the moon\" (asserting.py:21)\n"),
                run::toString);
        assertEquals(1, run.console().split("Never reached: ", -1).length - 1, run::toString);
    }

    private static BenchRun runWithSdk(Path directory, String more) {
        needs(Need.VIRTUAL_TIME);
        return BenchRun.of(
                directory,
                "test --strict -w echo --node-count 1 --time-limit 4 --seed 7 --clock virtual --bin "
                        + NODE.resolveSibling("with-sdk.py") + more);
    }

    @Test
    void theNoticesOfTheSdksAreNotTheNodesMistakes(@TempDir Path directory) {
        BenchRun run = runWithSdk(directory, "");
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    @Test
    void anAssertionCountsAfterARestartHasTruncatedItsFile(@TempDir Path directory) {
        BenchRun run = runWithSdk(directory, " --nemesis kill --nemesis-interval 1 -- breaks");
        assertEquals(Bench.INVALID, run.exitCode(), run::toString);
        assertTrue(run.console().contains("broke its assertion \"recovers\""), run::toString);
    }
}
