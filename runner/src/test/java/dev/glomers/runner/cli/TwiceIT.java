package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.ReplayRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code --twice}, and the replay of each failure, for a node that depends on a file outside its test. */
final class TwiceIT {
    private static final Path NODE =
            Path.of("src/test/resources/nodes/counts-its-runs.sh").toAbsolutePath();
    private static final String SHORT = " --node-count 1 --time-limit 1 --seed 1";

    @TempDir
    private Path directory;

    private Path node;
    private Path counter;

    @BeforeEach
    void createTheCounter() throws IOException {
        needs(Need.VIRTUAL_TIME);
        // A node can change the counter only if that lies in its project.
        node = Files.copy(NODE, directory.resolve(NODE.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        counter = Files.writeString(directory.resolve("runs"), "0\n");
    }

    private Printed glomers(int exitCode, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(1, List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(words);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private JsonNode test(int exitCode, String arguments) {
        return new JsonMapper()
                .readTree(glomers(exitCode, "test --format json " + arguments).out());
    }

    private String counting(String flags, String mode) {
        return "unique-ids --node " + node + SHORT + flags + " -- " + counter + " " + mode;
    }

    private Path experiment(String mode, String expectations) throws IOException {
        return Files.writeString(
                directory.resolve("experiment.yaml"), """
                question: Does it reproduce?
                workload: unique-ids
                node: {command: [%s, %s, %s]}
                options: {node-count: 1, time-limit: 1, rate: 10}
                expectations: {%s}
                """.formatted(node, counter, mode, expectations));
    }

    private CellRecord onlyCell() {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0))
                .cells()
                .get(0);
    }

    private HuntRecord onlyHunt() {
        return HuntRecord.read(
                Archive.open(directory.resolve("results")).huntsOf("experiment").get(0));
    }

    @Test
    void aValidTestWhoseRunsDifferFailsAndNamesTheFirstDivergence() throws IOException {
        JsonNode test = test(1, counting(" --twice", "ids"));

        assertEquals("valid", test.get("verdict").asString());
        assertFalse(test.get("reproduced").asBoolean());
        JsonNode first = test.at("/divergence/firstCall");
        assertEquals("n0", first.get("node").asString());
        assertEquals("bash", first.at("/runs/0/program").asString());
        assertTrue(first.at("/runs/0/call").asString().contains(counter.toString()), first::toString);
        assertNotEquals(first.at("/runs/0/result"), first.at("/runs/1/result"));
        Path store = Path.of(test.get("store").asString());
        assertTrue(Files.size(store.resolve("syscalls/n0-1.calls")) > 0);
        assertTrue(Files.size(store.resolve("second-run/syscalls/n0-1.calls")) > 0);
        assertEquals(
                store.toRealPath(),
                directory.resolve("results/tests/store/latest").toRealPath());
    }

    @Test
    void aDifferenceThatStaysOutOfTheHistoryIsShownButPasses() {
        JsonNode test = test(0, counting(" --twice", "log"));

        assertTrue(test.get("reproduced").asBoolean());
        assertEquals("n0", test.at("/divergence/firstBehavior/node").asString());
    }

    @Test
    void equalRunsOfANodeThatIsRestartedLeaveNoRecords() {
        String echo = Path.of("../bench/src/test/resources/nodes/echo.sh")
                .toAbsolutePath()
                .normalize()
                .toString();
        // The kills leave too little evidence for a verdict.
        JsonNode test = test(4, "echo --twice --nemesis kill --nemesis-interval 0.2 --rate 20 --node " + echo + SHORT);

        assertTrue(test.get("reproduced").asBoolean());
        assertFalse(test.has("divergence"), test::toString);
        Path store = Path.of(test.get("store").asString());
        assertFalse(Files.exists(store.resolve("syscalls")) || Files.exists(store.resolve("second-run")));
    }

    @Test
    void onlyAFailureIsReplayedWithoutTheFlag() {
        assertTrue(test(0, "echo --program echo" + SHORT).get("reproduced").isNull());
        assertTrue(
                test(1, "echo --program unique-ids" + SHORT).get("reproduced").asBoolean());
    }

    @Test
    void anUndecidedTestRunsOnlyOnce() throws IOException {
        glomers(4, "run " + Files.writeString(directory.resolve("idle.yaml"), """
                question: Does it reproduce?
                workload: broadcast
                node: broadcast
                options: {node-count: 1, time-limit: 1, rate: 0}
                """));

        assertEquals(CellStatus.UNKNOWN, onlyCell().status());
        assertNull(onlyCell().replay());
    }

    @Test
    void aFailureThatVanishesInItsReplayIsNotOfferedForShrinking() {
        String screen = glomers(1, "test " + counting("", "fails-once")).out();

        assertTrue(screen.contains("not reproducible") && screen.contains("--twice"), screen);
        assertFalse(screen.contains("glomers shrink"), screen);
    }

    @Test
    void theFlagIsRefusedOnTheRealClock() throws IOException {
        assertTrue(glomers(2, "test " + counting(" --twice --clock real", "ids"))
                .err()
                .contains("--twice"));
        assertTrue(glomers(2, "run --twice --clock real " + experiment("ids", "verdict: valid"))
                .err()
                .contains("--twice"));
    }

    @Test
    void aCellWhoseRunsDifferKeepsItsVerdictAndMissesItsExpectations() throws IOException {
        glomers(1, "run --twice " + experiment("ids", "verdict: valid"));

        CellRecord cell = onlyCell();
        assertEquals(CellStatus.VALID, cell.status());
        assertEquals(Grade.MISSED, cell.grade());
        assertTrue(ReplayRecord.isExpectationMissedBy(cell) && ReplayRecord.hasDiffered(cell.replay()));
        assertTrue(cell.explanation().contains(counter.toString()), cell::explanation);
    }

    @Test
    void theCellOfAJavaProtocolIsComparedByItsHistories() throws IOException {
        Path file = Files.writeString(
                directory.resolve("java.yaml"), "question: Q?\nworkload: echo\nnode: echo\noptions: {time-limit: 1}\n");
        glomers(0, "run --twice " + file);

        assertTrue(Objects.requireNonNull(onlyCell().replay()).isReproduced());
    }

    @Test
    void aFailedCellThatDoesNotReproduceGetsAWarning() throws IOException {
        glomers(1, "run " + experiment("repeats", "verdict: valid"));

        CellRecord cell = onlyCell();
        assertEquals(CellStatus.INVALID, cell.status());
        assertTrue(ReplayRecord.hasDiffered(cell.replay()));
        assertEquals(1, cell.warnings(Warning.Kind.NONDETERMINISM).size());
    }

    @Test
    void aCellThatFailsAsExpectedRunsOnce() throws IOException {
        glomers(0, "run " + experiment("repeats", "verdict: invalid"));

        assertNull(onlyCell().replay());
        assertEquals("1\n", Files.readString(counter));
    }

    @Test
    void aReplayWithoutAStoredHistorySaysWhatElseAFailureDependsOn() throws IOException {
        Path file = experiment("repeats", "verdict: valid");
        Files.writeString(file, Files.readString(file).replace(counter.toString(), "/dev/null"));
        glomers(1, "hunt --seeds 1 --no-shrink " + file);
        Files.writeString(node, Files.readString(node).replace("id=$runs ;;", "id=$request ;;"));

        Path hunt = Archive.open(directory.resolve("results")).hunts().get(0);
        String screen = glomers(0, "replay " + hunt).out().replaceAll("\\s+", " ");

        assertTrue(screen.contains("Not reproduced: the stored test was invalid"), screen);
        assertTrue(screen.contains("differ from those of the stored test: " + node.getFileName()), screen);
    }

    @Test
    void aHuntReportsAFailureThatVanishesInItsSecondRun() throws IOException {
        Printed printed = glomers(1, "hunt --seeds 1 " + experiment("fails-once", "verdict: valid"));

        assertTrue(printed.out().matches("(?s).*glomers test [^\\n]* --twice -- .*"), printed::toString);
        HuntFailure find = onlyHunt().finds().get(0);
        assertEquals("not-reproducible", find.failure());
        assertTrue(ReplayRecord.hasDiffered(find.replay()));
        assertEquals("2\n", Files.readString(counter));
    }

    @Test
    void aHuntReplaysAMissedLimitAndKeepsItsFilesIfItDiffers() throws IOException {
        glomers(1, "hunt --seeds 1 " + experiment("ids", "ops: '< 1'"));

        HuntRecord hunt = onlyHunt();
        HuntFailure find = hunt.finds().get(0);
        assertTrue(ReplayRecord.hasDiffered(find.replay()));
        assertNull(find.small());
        assertTrue(Files.exists(hunt.findsFolder().resolve(find.name()).resolve("store/second-run/history.edn")));
    }
}
