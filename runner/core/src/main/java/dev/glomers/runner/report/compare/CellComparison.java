package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/** A cell of two runs, with its repetitions. */
record CellComparison(CellGroup base, CellGroup other) {

    String cell() {
        return other.id();
    }

    /** {@code valid, beyond a limit}; {@code 5/6} passed for a repeated cell. */
    private static String verdict(CellGroup group) {
        if (group.isRepeated()) {
            return group.passRate().ofTotal();
        }
        CellRecord cell = group.first();
        if (cell.status() == CellStatus.VALID && !cell.outcome().isDecided() && cell.grade() != Grade.DISTURBED) {
            return cell.status().label() + ", " + cell.outcome().label();
        }
        if (cell.status() == CellStatus.UNKNOWN && cell.showsBrokenNodes()) {
            return cell.status().label() + ", " + StatusMark.DOWN.meaning();
        }
        if (ReplayRecord.isExpectationMissedBy(cell)) {
            return cell.status().label() + ", not reproducible";
        }
        boolean isBeyond = cell.status() == CellStatus.VALID && cell.outcome() == Outcome.FAILED;
        String limits = cell.grade() == Grade.DISTURBED ? ", disturbed" : isBeyond ? ", beyond a limit" : "";
        return cell.status().label() + limits;
    }

    String verdictBefore() {
        return verdict(base);
    }

    String verdict() {
        return verdict(other);
    }

    /** Parameters that differ between the runs: {@code rate 100 → 50}. */
    String differences() {
        SortedMap<String, String> before = RunComparison.parametersOf(base);
        SortedMap<String, String> after = RunComparison.parametersOf(other);
        TreeSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<String> differences = new ArrayList<>();
        for (String name : names) {
            String old = before.getOrDefault(name, "none");
            String now = after.getOrDefault(name, "none");
            if (!old.equals(now)) {
                differences.add(name + " " + old + " → " + now);
            }
        }
        return String.join(", ", differences);
    }

    boolean hasFaults() {
        return Axes.hasFaults(base.parameters()) || Axes.hasFaults(other.parameters());
    }

    boolean isDisturbed() {
        return base.undisturbed().isEmpty() || other.undisturbed().isEmpty();
    }

    private boolean isJudgedInBoth() {
        return !base.passRate().isEmpty() && !other.passRate().isEmpty();
    }

    boolean hasSameVerdict() {
        return isJudgedInBoth()
                && base.passRate().fraction() == other.passRate().fraction();
    }

    boolean hasOtherVerdict() {
        return isJudgedInBoth() && !hasSameVerdict();
    }

    /** @param among how many verdicts differ between the runs */
    Judgement judgement(Criteria criteria, long among) {
        if (!isJudgedInBoth()) {
            return Judgement.NOT_JUDGED;
        }
        if (hasSameVerdict()) {
            return Judgement.SAME;
        }
        PassRate before = base.passRate();
        PassRate after = other.passRate();
        // The tests that are left may be those that would fail.
        if (after.fraction() > before.fraction()
                && other.cells().stream().anyMatch(test -> test.outcome() == Outcome.UNFINISHED)) {
            return Judgement.NOT_JUDGED;
        }
        if (isPlainFlip(base, other)
                || isPlainFlip(other, base)
                || before.pValue(after) <= criteria.among(among).errorRate()) {
            return criteria.judgement(
                    after.fraction() < before.fraction() ? MetricChange.Outcome.WORSE : MetricChange.Outcome.BETTER);
        }
        return before.hasFailures() || criteria.comparesEngines() ? Judgement.UNDECIDED : Judgement.NEW_FAILURE;
    }

    /**
     * Whether one version always passes a test without faults, and the other is never valid. A missed limit does not
     * count, because noise can move a metric across it.
     */
    private boolean isPlainFlip(CellGroup passing, CellGroup failing) {
        return !hasFaults()
                && passing.passRate().isPerfect()
                && failing.passRate().passes() == 0
                && !failing.statuses().containsKey(CellStatus.VALID);
    }
}
