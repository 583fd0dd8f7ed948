package dev.glomers.runner.report.format;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Labeled;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.ReplayRecord;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@link Outcome} of a cell and its reason, as a sign. */
public enum StatusMark implements Labeled {
    GOOD("✓", "as expected"),
    EXPECTED("⊗", "failed, as the experiment expects"),
    OVER("▲", "valid, but beyond a limit"),
    DISTURBED("≈", "valid; beyond a limit, but the machine was too busy to judge it"),
    BAD("✗", "invalid"),
    DOWN("✗", "nodes did not serve"),
    UNSURE("?", "unknown"),
    UNFINISHED("…", "valid so far, but unfinished"),
    BROKEN("!", "crashed, timed out or unreadable"),
    UNBUILT("∅", "not built"),
    MISSING("·", "not handed in"),
    ABSENT("–", "not run");

    private final String sign;
    private final String meaning;

    StatusMark(String sign, String meaning) {
        this.sign = sign;
        this.meaning = meaning;
    }

    /** One character, for readers who see no colours. */
    public String sign() {
        return sign;
    }

    public String meaning() {
        return meaning;
    }

    /** The class in the style sheets, which some marks share. */
    @Override
    public String label() {
        return switch (this) {
            case DOWN -> BAD.label();
            case UNFINISHED -> UNSURE.label();
            default -> Labeled.super.label();
        };
    }

    public static StatusMark of(CellRecord cell) {
        Outcome outcome = cell.outcome();
        if (outcome == Outcome.PASSED) {
            return cell.status() == CellStatus.VALID ? GOOD : EXPECTED;
        }
        return switch (cell.status()) {
            case VALID ->
                switch (outcome) {
                    case UNFINISHED -> UNFINISHED;
                    case UNDECIDED -> cell.grade() == Grade.DISTURBED ? DISTURBED : UNSURE;
                    case PASSED, FAILED -> ReplayRecord.isExpectationMissedBy(cell) ? UNSURE : OVER;
                };
            case INVALID, HUNG -> BAD;
            case UNKNOWN -> cell.showsBrokenNodes() ? DOWN : UNSURE;
            case CRASHED, OUT_OF_MEMORY, TIMED_OUT, UNREADABLE -> BROKEN;
            case NOT_BUILT -> UNBUILT;
            case NOT_HANDED_IN -> MISSING;
            case NOT_RUN -> ABSENT;
        };
    }

    public static Map<StatusMark, Integer> count(List<CellRecord> cells) {
        Map<StatusMark, Integer> marks = new EnumMap<>(StatusMark.class);
        cells.forEach(cell -> marks.merge(of(cell), 1, Integer::sum));
        return marks;
    }

    /** The common mark of several cells: {@link #BAD} or {@link #DOWN} if one of them is, else the first one that is not as expected. */
    public static StatusMark ofAll(List<CellRecord> cells) {
        List<StatusMark> marks = cells.stream().map(StatusMark::of).toList();
        return Stream.concat(
                        Stream.of(BAD, DOWN).filter(marks::contains),
                        marks.stream().filter(mark -> !mark.isAsExpected()))
                .findFirst()
                .orElse(marks.contains(EXPECTED) ? EXPECTED : GOOD);
    }

    public boolean isAsExpected() {
        return this == GOOD || this == EXPECTED;
    }

    /** Whether there was nothing to test. */
    public boolean isAbsent() {
        return this == MISSING || this == ABSENT;
    }
}
