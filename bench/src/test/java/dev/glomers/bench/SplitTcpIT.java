package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.plan.TestPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TCP data in other pieces reveals programs that expect one message from each read, and changes nothing else. */
class SplitTcpIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();
    private static final String TEST = "test -w echo --node-count 2 --time-limit 1 --rate 6 --seed 1 --bin ";
    private static final String ONE_READ = TEST + NODES.resolve("one-read.py");

    @TempDir
    Path directory;

    private String shrunk() throws IOException {
        BenchRun shrinking = BenchRun.of(directory, "shrink store/latest --trials 60");
        assertEquals(Bench.VALID, shrinking.exitCode(), shrinking::toString);
        return Files.readString(directory.resolve("shrunk.txt")).split("\n#: unshrunk", 2)[0];
    }

    @Test
    void oneReadForEachMessageFailsOnlyWithPiecesAndShrinkingKeepsThem() throws IOException {
        assertEquals(Bench.VALID, BenchRun.of(directory, ONE_READ).exitCode());
        BenchRun split = BenchRun.of(directory, ONE_READ + " --split-tcp");
        assertEquals(Bench.INVALID, split.exitCode(), split::toString);

        assertTrue(shrunk().contains("--split-tcp"));
        BenchRun replayed = BenchRun.of(directory, "test --scenario shrunk.txt");
        assertEquals(Bench.INVALID, replayed.exitCode(), replayed::toString);
    }

    @Test
    void shrinkingTurnsPiecesOffIfTheFailureDoesNotNeedThem() throws IOException {
        BenchRun failed = BenchRun.of(directory, TEST + NODES.resolve("wrong-echo.sh") + " --split-tcp");
        assertEquals(Bench.INVALID, failed.exitCode(), failed::toString);

        assertFalse(shrunk().contains("--split-tcp"));
    }

    @Test
    void aCorrectProgramSendsAsManyMessagesAsWithoutPieces() {
        String whole = BenchRun.of(directory, ONE_READ + " -- buffered").result("net");
        BenchRun split = BenchRun.of(directory, ONE_READ + " --split-tcp -- buffered");

        assertEquals(Bench.VALID, split.exitCode(), split::toString);
        assertEquals(whole, split.result("net"));
    }

    @Test
    void huntsSplitTheDataOfProcessesInSomeTests() {
        long split = splitTests(ONE_READ);
        assertTrue(split > 20 && split < 55, () -> split + " of 100");
        assertEquals(0, splitTests("test -w echo --program echo"));
    }

    private long splitTests(String commandLine) {
        TestPlan usual = SavedTests.fromCommandLine(List.of(commandLine.split(" ", -1)), directory)
                .plan();
        return LongStream.rangeClosed(1, 100)
                .filter(number ->
                        Hunt.SWARM.play(usual, number).settings().environment().splitsTcp())
                .count();
    }
}
