package dev.glomers.runner.run;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the result of a test with its expectations. Every command decides here whether a test has passed.
 *
 * @param misses a sentence for each missed expectation that the result's own explanations do not cover
 */
public record Grading(CellResult result, List<ExpectationResult> results, Grade grade, List<String> misses) {
    /** A test without expectations passes if it is valid. */
    public static Grading of(List<Expectation> expectations, CellResult result) {
        return of(expectations, result, false, expectation -> Optional.empty());
    }

    /** The load excuses a late start of a node, and limits that were missed by no more than other programs can explain. */
    public static Grading of(Cell cell, CellResult result, Optional<MachineLoad> disturbance) {
        return of(
                cell.expectations(),
                result,
                disturbance.isPresent(),
                expectation -> disturbance.flatMap(load -> LoadEffect.of(expectation, cell, result, load)));
    }

    private static Grading of(
            List<Expectation> expectations,
            CellResult result,
            boolean isDisturbed,
            Function<Expectation, Optional<LoadEffect>> effectOfLoad) {
        List<ExpectationResult> results =
                expectations.stream().map(each -> check(each, result)).toList();
        Misses misses = new Misses(expectations, results, result.status(), result::metrics);
        boolean isExcused = isDisturbed
                && misses.measured().stream()
                        .allMatch(each -> effectOfLoad
                                .apply(each)
                                .map(LoadEffect::isEnough)
                                .orElse(true));
        Grade grade = grade(results, result, isExcused);
        List<Cost> costs = grade == Grade.MISSED ? result.test().metrics().costs() : List.of();
        return new Grading(result, results, grade, misses.sentences(effectOfLoad, costs));
    }

    private static ExpectationResult check(Expectation expectation, CellResult result) {
        if (!(expectation instanceof Expectation.Verdict verdict)) {
            return expectation.check(result.status(), result.metrics());
        }
        ExpectationResult checked = verdict.check(result.status(), Collections.emptySortedMap());
        boolean isMet = checked.met() || result.status() == CellStatus.HUNG && isPartOfHang(verdict.expected(), result);
        List<Signature> others = isMet ? unexpected(verdict, result) : List.of();
        String found = Expectation.Verdict.describe(result.status(), others);
        return new ExpectationResult(checked.metric(), checked.expected(), found, isMet && others.isEmpty());
    }

    /** The failures of a test beside those that the expectation names. Empty if it names none. */
    private static List<Signature> unexpected(Expectation.Verdict verdict, CellResult result) {
        return verdict.failures().isEmpty()
                ? List.of()
                : FailureKind.of(result.test()).signatures().stream()
                        .filter(each -> !verdict.allows(each))
                        .toList();
    }

    /** An experiment may expect a hang by what the checkers make of it. It had to, before hangs had a status. */
    private static boolean isPartOfHang(CellStatus expected, CellResult result) {
        Optional<Validity> validity = result.test().verdict().map(Verdict::validity);
        return switch (expected) {
            case INVALID -> validity.equals(Optional.of(Validity.INVALID));
            case UNKNOWN -> validity.equals(Optional.of(Validity.UNKNOWN));
            case CRASHED -> validity.isEmpty();
            default -> false;
        };
    }

    private static Grade grade(List<ExpectationResult> results, CellResult result, boolean isExcused) {
        Grade grade = gradeOf(results);
        boolean hasExcusableMiss = hasWrongStatus(results) ? result.isLateStart() : missesLimit(results);
        boolean isDisturbed = isExcused && hasExcusableMiss;
        return isDisturbed ? Grade.DISTURBED : grade;
    }

    /** The grade of a test that nothing has disturbed. */
    static Grade gradeOf(List<ExpectationResult> results) {
        if (results.isEmpty()) {
            return Grade.NONE;
        }
        return results.stream().allMatch(ExpectationResult::met) ? Grade.MET : Grade.MISSED;
    }

    /** Whether the test has another status than an expectation asks for. */
    boolean hasWrongStatus() {
        return hasWrongStatus(results);
    }

    private static boolean hasWrongStatus(List<ExpectationResult> results) {
        return results.stream().anyMatch(each -> !each.met() && each.metric().equals(Expectation.Verdict.KEY));
    }

    /** Whether the test has missed a limit on a metric. */
    boolean missesLimit() {
        return missesLimit(results);
    }

    private static boolean missesLimit(List<ExpectationResult> results) {
        return results.stream()
                .anyMatch(each -> !each.met() && Metric.of(each.metric()).isPresent());
    }

    /** The same outcome as the test's record has, unless a further step is left unfinished. */
    public Outcome outcome() {
        boolean lacksVerdict =
                (result.status() == CellStatus.UNKNOWN || result.status().isCutOff()) && !result.areNodesToBlame();
        // Searches judge thousands of tests, and only those without a verdict or with a missed limit need their metrics
        // here.
        Set<String> measured = lacksVerdict || missesLimit() ? result.metrics().keySet() : Collections.emptySet();
        return Outcome.of(result.status(), grade, results, measured, lacksVerdict);
    }

    public boolean hasPassed() {
        return outcome() == Outcome.PASSED;
    }

    /**
     * Whether the nodes are not to blame if the test has not passed: the machine was busy, too little has happened for a
     * verdict or a limit, or a fault never took effect. A search goes on after such a test.
     */
    public boolean isInconclusive() {
        if (result.status() != CellStatus.UNKNOWN) {
            return grade == Grade.DISTURBED || (result.status() == CellStatus.VALID && outcome() == Outcome.UNDECIDED);
        }
        return result.test().lacksEvidence()
                || result.test().hasFoundNothing() && !failure().isFailure();
    }

    /** Why the test is not valid, and which limits it has missed. */
    public String explanation() {
        return CellResult.joined(
                Stream.concat(Stream.of(result.explanation()), misses.stream()).toList());
    }

    /** How the test fails: as its result says, or else by the limits that it misses. */
    public FailureKind failure() {
        boolean isStatusAllowed = !results.isEmpty() && !hasWrongStatus(results);
        FailureKind found = isStatusAllowed ? FailureKind.NONE : FailureKind.of(result.test());
        if (found.isFailure()) {
            return withoutExpected(found);
        }
        List<String> missed = results.stream()
                // A short test may not have all measurements.
                .filter(each -> !each.met() && result.metrics().containsKey(each.metric()))
                .map(Grading::nameOfMiss)
                .toList();
        return missed.isEmpty()
                ? FailureKind.NONE
                : FailureKind.missed(missed.get(0))
                        .and(missed.stream().map(Signature::of).toList());
    }

    private FailureKind withoutExpected(FailureKind found) {
        for (ExpectationResult each : results) {
            if (Expectation.of(each).orElse(null) instanceof Expectation.Verdict verdict) {
                List<Signature> others = unexpected(verdict, result);
                return others.isEmpty()
                        ? found
                        : found.about(others.get(0).toString()).with(others);
            }
        }
        return found;
    }

    /** The kind of the failure of a test that misses this expectation, such as {@code misses msgs-per-op < 30}. */
    public static String nameOfMiss(ExpectationResult expectation) {
        return "misses " + expectation.metric() + " " + expectation.expected();
    }

    /** The signatures of the test's failures, the clearest first. At least one, which may only name the status. */
    public List<Signature> signatures() {
        FailureKind failure = failure();
        return result.harnessFailure().isEmpty() && failure.isFailure()
                ? failure.signatures()
                : List.of(Signature.of(result.status().label()));
    }

    /** The failure in a few words, or at least the status. */
    public String failureName() {
        return result.status().isVerdict() && failure().isFailure()
                ? CsvText.line(failure().toString())
                : result.status().label();
    }
}
