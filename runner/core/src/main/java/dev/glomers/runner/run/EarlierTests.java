package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.OptionOverrides;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds how the tests of an experiment ended when they last ran, and what they depended on then. Thread-safe. */
public final class EarlierTests {
    /** Older runs don't matter to somebody who repeats what failed, or who asks what has changed. */
    private static final int MAX_RUNS = 20;

    private static final List<String> NODE = List.of("command", "program", "node");

    private final Supplier<List<Path>> newestFirst;

    public EarlierTests(Archive archive, String experiment) {
        this.newestFirst = new Lazy<>(
                () -> archive.runsOf(experiment).stream().limit(MAX_RUNS).toList());
    }

    /** The newest record of a test with this id. That of a revision says nothing about the working tree, nor the other way round. */
    Optional<TestRecord> recordOf(Cell cell) {
        boolean isOfWorkingTree = cell.setup()
                .flatMap(NodeSetup::built)
                .flatMap(NodeSetup.Built::checkout)
                .isEmpty();
        return folders(cell)
                .flatMap(folder -> TestRecord.in(folder).stream())
                .filter(record -> record.build().commit().isEmpty() == isOfWorkingTree)
                .findFirst();
    }

    /** Whether the test has run with the same node. */
    public boolean hasRun(Cell cell) {
        return resultOf(cell).isPresent();
    }

    /** Whether the test did not pass when it last ran with the same node. */
    public boolean hasFailed(Cell cell) {
        return resultOf(cell).filter(last -> last.outcome() != Outcome.PASSED).isPresent();
    }

    private Optional<CellRecord> resultOf(Cell cell) {
        return folders(cell)
                .flatMap(folder -> IfReadable.get(() -> Archive.readCell(folder.resolve(Archive.CELL))).stream())
                .filter(last -> last.status() != CellStatus.NOT_RUN && last.status() != CellStatus.NOT_HANDED_IN)
                .filter(last -> hasSameNode(last, cell) && !isPassOfOtherTest(last, cell))
                .findFirst();
    }

    private Stream<Path> folders(Cell cell) {
        return newestFirst.get().stream()
                .map(run -> Archive.cellFolder(run, cell.id()))
                .filter(Archive::isCell);
    }

    /** A pass with other options does not show that a failure is repaired, whereas any failure deserves another try. */
    private static boolean isPassOfOtherTest(CellRecord last, Cell cell) {
        return last.outcome() == Outcome.PASSED
                && Stream.of(TestOption.values()).anyMatch(option -> {
                    String then = last.parameters().getOrDefault(option.label(), option.defaultValue());
                    String now = cell.parameters().getOrDefault(option.label(), option.defaultValue());
                    return !then.equals(now) && OptionOverrides.changesTest(cell, option, then);
                });
    }

    /** The user edits a node between a failure and the next try, so only its name can tell. */
    private static boolean hasSameNode(CellRecord last, Cell cell) {
        return NODE.stream()
                .allMatch(name -> Objects.equals(
                        cell.shownParameters().get(name), last.parameters().get(name)));
    }
}
