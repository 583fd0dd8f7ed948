package dev.glomers.runner.archive.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of three nodes, each with a client. Times are in seconds. */
final class RecoveryTest {
    private static final String CUT_N0 = "[:isolated {\"n0\" #{\"n1\" \"n2\"}, \"n1\" #{\"n0\"}, \"n2\" #{\"n0\"}}]";

    private static final Optional<Duration> NONE = Optional.empty();

    @TempDir
    private Path folder = Path.of("");

    private final StringBuilder ops = new StringBuilder();

    @BeforeEach
    void begin() {
        ops.setLength(0);
    }

    private RecoveryTest nemesis(int second, String f, String value) {
        op(second, ":info", ":nemesis", f, "nil", "");
        return op(second, ":info", ":nemesis", f, value, "");
    }

    private RecoveryTest echo(int second, int process, String type, String error) {
        op(second, ":invoke", process, "echo", "1", "");
        return op(second, type, process, "echo", "1", error.isEmpty() ? "" : ", :error " + error);
    }

    private RecoveryTest op(int second, String type, Object process, String f, String value, String more) {
        ops.append("{:time %d000000000, :type %s, :process %s, :f :%s, :value %s%s}\n"
                .formatted(second, type, process, f, value, more));
        return this;
    }

    private RecoveryTime recovery() throws IOException {
        Path file = Files.writeString(folder.resolve("history.edn"), ops);
        return RecoveryTime.of(new Scene("", "", List.of("n0", "n1", "n2"), 3, List.of(), HistoryFile.read(file)));
    }

    private static Optional<Duration> seconds(int count) {
        return Optional.of(Duration.ofSeconds(count));
    }

    @Test
    void theLastRequestWithoutAnAnswerCountsFromTheEndOfTheFault() throws IOException {
        nemesis(10, "start-partition", CUT_N0);
        echo(12, 0, ":info", ":net-timeout");
        nemesis(20, "stop-partition", ":network-healed");
        echo(21, 0, ":info", ":net-timeout");
        echo(23, 1, ":fail", "[:temporarily-unavailable \"no leader\"]");
        echo(24, 1, ":fail", "[:precondition-failed \"4 is not 5\"]");
        echo(25, 3, ":ok", "");
        assertEquals(new RecoveryTime(seconds(3), NONE), recovery());
    }

    @Test
    void withoutAFaultThereIsNothingToRecoverFrom() throws IOException {
        echo(1, 0, ":info", ":net-timeout");
        assertEquals(new RecoveryTime(NONE, NONE), recovery());
    }

    @Test
    void whatTheNextFaultMayHaveCausedDoesNotCount() throws IOException {
        nemesis(10, "start-partition", CUT_N0);
        nemesis(20, "stop-partition", ":network-healed");
        echo(21, 0, ":ok", "");
        op(29, ":invoke", 0, "echo", "1", "");
        nemesis(30, "start-partition", CUT_N0);
        op(34, ":info", 0, "echo", "1", "");
        assertEquals(new RecoveryTime(seconds(0), NONE), recovery());
    }

    @Test
    void endingWhatHasEndedBeginsNothingAnew() throws IOException {
        nemesis(10, "kill", "{\"n1\" :killed}");
        nemesis(20, "start", "{\"n0\" :already-running, \"n1\" :started, \"n2\" :already-running}");
        nemesis(25, "start", "{\"n0\" :already-running, \"n1\" :already-running, \"n2\" :already-running}");
        echo(26, 1, ":info", ":net-timeout");
        assertEquals(new RecoveryTime(seconds(6), NONE), recovery());
    }

    @Test
    void whileAMinorityIsBrokenTheClientsOfTheOthersCount() throws IOException {
        nemesis(10, "start-partition", CUT_N0);
        echo(12, 1, ":info", ":net-timeout");
        echo(15, 2, ":ok", "");
        echo(18, 0, ":info", ":net-timeout");
        assertEquals(new RecoveryTime(NONE, seconds(2)), recovery());
    }

    @Test
    void aMajorityThatAnswersEachRequestNeedsNoTime() throws IOException {
        nemesis(10, "start-partition", CUT_N0);
        echo(15, 2, ":ok", "");
        assertEquals(new RecoveryTime(NONE, seconds(0)), recovery());
    }

    @Test
    void withoutAMajorityNobodyHasToAnswer() throws IOException {
        nemesis(10, "pause", "{\"n1\" :paused, \"n2\" :paused}");
        echo(12, 0, ":info", ":net-timeout");
        assertEquals(new RecoveryTime(NONE, NONE), recovery());
    }
}
