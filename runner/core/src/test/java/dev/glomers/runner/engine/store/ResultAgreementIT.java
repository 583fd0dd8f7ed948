package dev.glomers.runner.engine.store;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.glomers.bench.cli.screen.Abort;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.jepsen.NodeLogs;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.Cells;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A run takes the bench's results as typed values, and an import reads them from the bench's stores. Both have to
 * arrive at the same cell.
 */
final class ResultAgreementIT {
    private static final Path NODES =
            Path.of("../../bench/src/test/resources/nodes").toAbsolutePath();
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            broadcast       | broadcast          | ''                     | VALID   | false
            broadcast       | broadcast          | rate=0                 | UNKNOWN | false
            broadcast       | lossy-broadcast.sh | node-count=1           | INVALID | false
            txn-rw-register | txn-rw-register    | consistency-models=strict-serializable,latency=50,rate=100 | INVALID | false
            echo            | crashing-echo.sh   | ''                     | CRASHED | true
            echo            | stillborn.sh       | ''                     | CRASHED | true
            echo            | late-echo.sh       | time-limit=10,rate=2   | UNKNOWN | true
            echo            | asserting.py       | ''                     | VALID   | false
            """)
    void theTypedResultAndTheStoreAgree(
            String workload, String node, String options, CellStatus status, boolean isWarned) throws Exception {
        Attempt attempt = Attempt.in(directory, "cell", "run", LIMIT);
        HarnessOutcome outcome = run(task(workload, node, options), attempt);
        Path store = outcome.store().orElseThrow();
        CellResult read = new StoreReader(outcome.store(), attempt.console()).left();
        List<Object> ofStore = facts(read);

        // The typed result must not depend on the files that were written from it.
        Files.delete(attempt.console());
        for (String name : List.of("results.edn", "history.edn", "jepsen.log", "warnings.edn", "basis.edn")) {
            Files.deleteIfExists(store.resolve(name));
        }
        CellResult typed = CellResult.of(
                assertInstanceOf(HarnessOutcome.Completed.class, outcome).result(), new NodeLogs(outcome.store()));

        assertIterableEquals(ofStore, facts(typed));
        assertEquals(status, read.status());
        assertEquals(isWarned, !read.warnings().isEmpty(), read.warnings()::toString);
        if (isWarned && status != CellStatus.CRASHED) {
            // A store keeps a crash as a warning, and does not keep the warnings about flags.
            assertEquals(read.warnings(), typed.warnings());
        }
    }

    @Test
    void theyAlsoAgreeOnMissingEvidence() throws Exception {
        Path muted = Path.of("src/test/resources/nodes/mutes-itself.py").toAbsolutePath();

        theTypedResultAndTheStoreAgree("broadcast", muted.toString(), "", CellStatus.UNKNOWN, true);
    }

    @Test
    void aTestWhoseStoreCannotBeWrittenIsAbortedWithThatCause() throws Exception {
        Attempt attempt = Attempt.in(directory, "cell", "run", LIMIT);
        Files.createDirectories(attempt.directory());
        Files.writeString(attempt.directory().resolve("store"), "a file in place of the directory");

        HarnessOutcome outcome = run(task("echo", "echo", ""), attempt);

        HarnessOutcome.Aborted aborted = assertInstanceOf(HarnessOutcome.Aborted.class, outcome);
        assertEquals(Abort.Kind.STORE_NOT_WRITABLE, aborted.cause().kind());
    }

    @Test
    void aValidTestOfAHuntHasItsCoverageWithoutAStore() throws Exception {
        Attempt attempt = Attempt.in(directory, "cell", "hunt", LIMIT)
                .onlyForFailures(new Attempt.Search(TestResult::isValid, () -> false, new SessionObserver() {}));
        HarnessOutcome outcome = run(task("echo", "asserting.py", ""), attempt);

        TestResult result =
                assertInstanceOf(HarnessOutcome.Completed.class, outcome).result();
        assertEquals(Optional.empty(), outcome.store());
        // The events are sorted: the moon is never asked for, but a second request comes, and an invariant is checked.
        assertEquals(
                List.of(false, true, true),
                List.copyOf(result.coverage().events().values()));
    }

    /** All that a cell or a hunt takes from a result. */
    private static List<Object> facts(CellResult result) {
        return List.of(
                result.status(),
                result.metrics(),
                result.explanation(),
                result.detail(),
                result.isLateStart(),
                FailureKind.of(result.test()).toString(),
                result.test().hasGrounds(),
                result.test().basis());
    }

    /** A node whose name has a suffix is a script, and any other node is one of our programs. */
    private static PreparedTest task(String workload, String node, String options) {
        SortedMap<String, String> all = new TreeMap<>(Map.of("node-count", "2", "time-limit", "2", "rate", "10"));
        for (String option : options.isEmpty() ? new String[0] : options.split(",", -1)) {
            all.put(option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        if (!node.contains(".")) {
            return Cells.of("a", workload, new NodeSpec.Program(node, List.of()), all)
                    .test(1);
        }
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        return Cells.of("a", workload, new NodeSpec.Command(NODES.resolve(node), List.of()), all)
                .test(1);
    }

    private static HarnessOutcome run(PreparedTest task, Attempt attempt) throws InterruptedException {
        try (Engine engine = new EmbeddedEngine(StoreDetail.FEW_IF_VALID)) {
            return engine.run(task, attempt);
        }
    }
}
