package dev.glomers.runner.report;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Labeled;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.format.StatusMark;
import java.util.List;
import java.util.function.Predicate;

/** How the tests of a run ended, in one sentence. It begins with the failures, unless all of them were expected. */
public record RunVerdict(List<Outcome> outcomes) {
    public record Outcome(CellStatus status, Grade grade) {}

    static RunVerdict of(List<CellRecord> cells) {
        return new RunVerdict(cells.stream()
                .map(cell -> new Outcome(cell.status(), cell.grade()))
                .toList());
    }

    static RunVerdict of(RunTable table) {
        int status = table.index("status");
        int grade = table.index("grade");
        return new RunVerdict(table.rows().stream()
                .map(row -> new Outcome(
                        Labeled.parse(row[status], CellStatus.UNREADABLE), Labeled.parse(row[grade], Grade.NONE)))
                .toList());
    }

    /** The mark of the worst outcome. A failure that the experiment expects is a good one. */
    public StatusMark mark() {
        Predicate<Outcome> hasFailed =
                it -> it.status() != CellStatus.VALID && (it.status().isStarted() || it.grade() == Grade.MISSED);
        if (count(hasFailed.and(it -> it.grade() == Grade.MISSED || it.grade() == Grade.NONE)) > 0) {
            return StatusMark.BAD;
        }
        if (count(it -> it.grade() == Grade.MISSED) > 0) {
            return StatusMark.OVER;
        }
        if (outcomes.isEmpty() || count(it -> it.status() == CellStatus.NOT_RUN) > 0) {
            return StatusMark.ABSENT;
        }
        if (count(it -> it.grade() == Grade.DISTURBED) > 0) {
            return StatusMark.DISTURBED;
        }
        return StatusMark.GOOD;
    }

    /** {@code Of 27 tests, 15 are invalid, and 12 are valid.} */
    public String words() {
        boolean areMet = outcomes.stream().allMatch(it -> it.grade() == Grade.MET);
        List<CellStatus> statuses = outcomes.stream()
                .map(Outcome::status)
                .distinct()
                .sorted(comparing((CellStatus status) -> (status == CellStatus.VALID) != areMet)
                        .thenComparing(status -> status))
                .toList();
        if (statuses.isEmpty()) {
            return "This run has no tests.";
        }
        if (statuses.size() == 1) {
            String all = switch (outcomes.size()) {
                case 1 -> "The test";
                case 2 -> "Both tests";
                default -> "All " + Plural.of(outcomes.size(), "test");
            };
            boolean areValidAndMet = areMet && statuses.get(0) == CellStatus.VALID;
            String met = outcomes.size() == 1 ? " and meets its expectations." : " and meet their expectations.";
            return all + " " + predicateWithGrades(statuses.get(0)) + (areValidAndMet ? met : ".");
        }
        List<String> clauses = statuses.stream()
                .map(status -> UnitFormat.count(count(it -> it.status() == status)) + " " + predicateWithGrades(status))
                .toList();
        int last = clauses.size() - 1;
        return (areMet ? "All %s meet their expectations: %s, and %s." : "Of %s, %s, and %s.")
                .formatted(
                        Plural.of(outcomes.size(), "test"),
                        String.join(", ", clauses.subList(0, last)),
                        clauses.get(last));
    }

    private String predicateWithGrades(CellStatus status) {
        long all = count(it -> it.status() == status);
        String predicate = predicate(status, all);
        if (status == CellStatus.VALID) {
            long missed = count(new Outcome(status, Grade.MISSED)::equals);
            String which = missed == all ? "" : UnitFormat.count(missed) + " of them ";
            return missed == 0
                    ? predicate
                    : predicate + ", but " + which + (missed == 1 ? "misses" : "miss") + " an expectation";
        }
        long expected = count(new Outcome(status, Grade.MET)::equals);
        if (expected == 0) {
            return predicate;
        }
        return predicate + (expected == all ? ", as expected" : " (" + UnitFormat.count(expected) + " as expected)");
    }

    /** What this many tests did: {@code are invalid}, {@code timed out}. */
    static String predicate(CellStatus status, long count) {
        String words = status.label().replace('-', ' ');
        return switch (status) {
            case VALID, INVALID, UNKNOWN, UNREADABLE -> (count == 1 ? "is " : "are ") + words;
            case CRASHED, TIMED_OUT, HUNG -> words;
            case OUT_OF_MEMORY -> "ran " + words;
            case NOT_BUILT, NOT_HANDED_IN, NOT_RUN -> (count == 1 ? "was " : "were ") + words;
        };
    }

    private long count(Predicate<Outcome> which) {
        return outcomes.stream().filter(which).count();
    }
}
