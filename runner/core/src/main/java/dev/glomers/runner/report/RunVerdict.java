package dev.glomers.runner.report;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** How the tests of a run ended, in one sentence. It begins with the failures, unless all of them were expected. */
public record RunVerdict(List<Test> tests) {
    public record Test(CellStatus status, Grade grade, Outcome outcome) {}

    static RunVerdict of(List<CellRecord> cells) {
        return new RunVerdict(cells.stream()
                .map(cell -> new Test(cell.status(), cell.grade(), cell.outcome()))
                .toList());
    }

    static RunVerdict of(RunTable table) {
        return new RunVerdict(table.rows().stream()
                .map(row -> new Test(table.status(row), table.grade(row), table.outcome(row)))
                .toList());
    }

    /** The mark of the worst outcome. A failure that the experiment expects is a good one. */
    public StatusMark mark() {
        // A student may leave out a challenge.
        List<Test> handedIn = tests.stream()
                .filter(it -> it.status() != CellStatus.NOT_HANDED_IN)
                .toList();
        if (handedIn.isEmpty()) {
            return StatusMark.ABSENT;
        }
        Outcome worst = Outcome.worst(handedIn.stream().map(Test::outcome).toList());
        List<Test> telling =
                handedIn.stream().filter(it -> it.outcome() == worst).toList();
        boolean areValid = telling.stream().allMatch(it -> it.status() == CellStatus.VALID);
        return switch (worst) {
            case PASSED -> StatusMark.GOOD;
            case FAILED -> areValid ? StatusMark.OVER : StatusMark.BAD;
            case UNFINISHED ->
                areValid
                        ? StatusMark.UNFINISHED
                        : telling.stream()
                                        .anyMatch(it -> it.status() == CellStatus.CRASHED
                                                || it.status() == CellStatus.UNREADABLE)
                                ? StatusMark.BROKEN
                                : StatusMark.ABSENT;
            case UNDECIDED ->
                telling.stream().allMatch(it -> it.grade() == Grade.DISTURBED)
                        ? StatusMark.DISTURBED
                        : StatusMark.UNSURE;
        };
    }

    /** {@code Of 27 tests, 15 are invalid, and 12 are valid.} */
    public String words() {
        boolean areMet = tests.stream().allMatch(it -> it.grade() == Grade.MET && it.outcome() == Outcome.PASSED);
        List<CellStatus> statuses = tests.stream()
                .map(Test::status)
                .distinct()
                .sorted(comparing((CellStatus status) -> (status == CellStatus.VALID) != areMet)
                        .thenComparing(status -> status))
                .toList();
        if (statuses.isEmpty()) {
            return "This run has no tests.";
        }
        if (statuses.size() == 1) {
            String all = switch (tests.size()) {
                case 1 -> "The test";
                case 2 -> "Both tests";
                default -> "All " + Plural.of(tests.size(), "test");
            };
            boolean areValidAndMet = areMet && statuses.get(0) == CellStatus.VALID;
            String met = tests.size() == 1 ? " and meets its expectations." : " and meet their expectations.";
            return all + " " + predicateWithGrades(statuses.get(0)) + (areValidAndMet ? met : ".");
        }
        List<String> clauses = statuses.stream()
                .map(status -> UnitFormat.count(count(it -> it.status() == status)) + " " + predicateWithGrades(status))
                .toList();
        int last = clauses.size() - 1;
        return (areMet ? "All %s meet their expectations: %s, and %s." : "Of %s, %s, and %s.")
                .formatted(
                        Plural.of(tests.size(), "test"),
                        String.join(", ", clauses.subList(0, last)),
                        clauses.get(last));
    }

    private String predicateWithGrades(CellStatus status) {
        long all = count(it -> it.status() == status);
        String predicate = predicate(status, all);
        if (status == CellStatus.VALID) {
            long missed = count(it -> it.status() == status && it.outcome() == Outcome.FAILED);
            long undecided = count(it -> it.status() == status && it.outcome() == Outcome.UNDECIDED);
            long unfinished = count(it -> it.status() == status && it.outcome() == Outcome.UNFINISHED);
            List<String> limits = new ArrayList<>();
            if (missed > 0) {
                limits.add(some(missed, all) + (missed == 1 ? "misses" : "miss") + " an expectation");
            }
            if (undecided > 0) {
                limits.add(some(undecided, all) + (undecided == 1 ? "is" : "are") + " undecided");
            }
            if (unfinished > 0) {
                limits.add(some(unfinished, all) + (unfinished == 1 ? "is" : "are") + " unfinished");
            }
            return limits.isEmpty() ? predicate : predicate + ", but " + String.join(", and ", limits);
        }
        long expected = count(it -> it.status() == status && it.grade() == Grade.MET);
        if (expected == 0) {
            return predicate;
        }
        return predicate + (expected == all ? ", as expected" : " (" + UnitFormat.count(expected) + " as expected)");
    }

    private static String some(long count, long all) {
        return count == all ? "" : UnitFormat.count(count) + " of them ";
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

    private long count(Predicate<Test> which) {
        return tests.stream().filter(which).count();
    }
}
