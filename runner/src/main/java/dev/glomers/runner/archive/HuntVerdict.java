package dev.glomers.runner.archive;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a hunt has passed. The exit code, the terminal and all reports show this verdict. It follows from the
 * archive alone, so it is the same for a hunt that was resumed or merged.
 *
 * @param stop why the hunt has ended; null if it has not
 */
public record HuntVerdict(HuntRecord hunt, @Nullable HuntStop stop) {
    private static final int MAX_NAMED_CELLS = 5;

    public enum Result {
        /** Each cell was tested with evidence and with all of its faults, and had no failures but known ones. */
        PASSED,
        /** The hunt has found a new failure. */
        FAILED,
        /** The hunt has found nothing new, but has {@linkplain HuntVerdict#gaps gaps}. */
        UNDECIDED
    }

    /**
     * Why a cell without a new failure has not passed either.
     *
     * @param reason a clause, such as {@code no test has finished}
     * @param advice what to do next, as a clause
     */
    public record Gap(String reason, String advice) {}

    public Result result() {
        if (!hunt.news().isEmpty()) {
            return Result.FAILED;
        }
        return gaps().isEmpty() ? Result.PASSED : Result.UNDECIDED;
    }

    public List<HuntFailure> newsOf(HuntRecord.Tally cell) {
        return hunt.news().stream()
                .filter(find -> find.cell().equals(cell.cell().id()))
                .toList();
    }

    /** Empty if the cell has passed or failed. */
    public Optional<Gap> gapOf(HuntRecord.Tally cell) {
        if (hadNoSeeds() || !newsOf(cell).isEmpty()) {
            return Optional.empty();
        }
        if (cell.played() == 0) {
            return gap("no test has finished", howToContinue());
        }
        // What made a test that slow may be a bug, for which the other tests cannot vouch.
        int timedOut = cell.count(HuntRecord.Ending.TIMED_OUT);
        if (timedOut > 0) {
            return gap(
                    Plural.of(timedOut, "test") + " reached the limit of real time without a verdict",
                    "raise timeout in the experiment, or hunt with fewer --jobs");
        }
        if (cell.rate().isEmpty()) {
            return gap(
                    "no test had enough evidence",
                    "raise time-limit or nemesis-interval. glomers run says what a test lacks");
        }
        // A single seed repeats one test, which may be asked for precisely because it has a known failure.
        if (!cell.hasPass() && hunt.manifest().seeds() > 1) {
            return gap(
                    "no test has passed, so the known failures may hide others",
                    "fix a known failure, or declare with expectations that the cell always fails");
        }
        if (!cell.missedFaults().isEmpty()) {
            return gap(
                    Enumeration.and(cell.missedFaults()) + " never affected a node in a test with evidence",
                    howToContinue() + ". glomers run says why a fault has no effect");
        }
        return stop == null || stop == HuntStop.INTERRUPTED
                ? gap("the hunt did not run to its end", howToContinue())
                : Optional.empty();
    }

    private static Optional<Gap> gap(String reason, String advice) {
        return Optional.of(new Gap(reason, advice));
    }

    /** A shard gets no seed if there are more shards than seeds. */
    private boolean hadNoSeeds() {
        RunManifest.Shard shard = hunt.manifest().run().shard();
        return shard != null && shard.index() > hunt.manifest().seeds();
    }

    /** The ids of the cells that have each gap. */
    public Map<Gap, List<String>> gaps() {
        Map<Gap, List<String>> gaps = new LinkedHashMap<>();
        for (HuntRecord.Tally cell : hunt.cells()) {
            gapOf(cell)
                    .ifPresent(gap -> gaps.computeIfAbsent(gap, first -> new ArrayList<>())
                            .add(cell.cell().id()));
        }
        return gaps;
    }

    /** A sentence for each gap. */
    public List<String> describeGaps() {
        return gaps().entrySet().stream()
                .map(gap -> "Not decided for " + describe(gap.getValue()) + ": "
                        + gap.getKey().reason() + ".")
                .toList();
    }

    private String describe(List<String> cells) {
        if (cells.size() > MAX_NAMED_CELLS) {
            return cells.size() + " of " + hunt.cells().size() + " cells, such as " + cells.get(0);
        }
        return (cells.size() == 1 ? "the cell " : "the cells ") + Enumeration.and(cells);
    }

    /** How to get more tests, as a clause. */
    public String howToContinue() {
        if (stop == HuntStop.ALL_TRIED) {
            return "continue with --resume and more --seeds";
        }
        return "continue with --resume" + (stop == HuntStop.OUT_OF_TIME ? " and a longer --budget" : "");
    }
}
