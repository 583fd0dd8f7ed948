package dev.glomers.bench.regression;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.TestRunner;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Decides whether the bug of a regression test is gone. That its scenario passes is not enough, since any change of the
 * program can move the bug out of the scenario's way. So variations and the unshrunk test follow, and the result says
 * if the scenario no longer does what it did. Any failure of these runs fails the test, also if it is another bug. The
 * test is undecided if neither the scenario nor a variation applies, or if the unshrunk test reaches no verdict.
 */
public final class Regression {
    private static final int MAX_DEPARTURES = 3;

    /** One seed can leave a correct program without a verdict, and would do so in every run. */
    private static final int MAX_UNSHRUNK_SEEDS = 3;

    private final PreparedTest test;
    private final Scenario scenario;
    private final RegressionFile file;
    private final List<String> warnings = new ArrayList<>();

    /** Why the scenario has not passed, although its checkers accept it. */
    private final List<Explanation> gaps = new ArrayList<>();

    /** Why the test is undecided, although the nodes are not to blame. */
    private final List<Warning> doubts = new ArrayList<>();

    /**
     * The run that decides a regression test.
     *
     * @param test repeats that run. Its notes say why it is not the scenario itself, or how the scenario has changed
     */
    public record Decision(PreparedTest test, TestResult outcome) {}

    private Regression(PreparedTest test, RegressionFile file) {
        this.test = test;
        this.scenario = test.scenario().orElseThrow();
        this.file = file;
    }

    /** Runs a regression test. Empty, without running anything, for any other test. */
    public static Optional<Decision> decide(PreparedTest test) {
        return test.scenario()
                .flatMap(RegressionFile::of)
                .map(file -> new Regression(test, file)
                        .decide(Trial.of(
                                Variation.none(test.plan(), test.scenario().get()))));
    }

    /** Runs any test with a store. For a regression test, the store is that of the run that decides it. */
    public static FinishedTest run(PreparedTest test, TestRunner runner) throws IOException, InterruptedException {
        Optional<RegressionFile> file = test.scenario().flatMap(RegressionFile::of);
        if (file.isEmpty()) {
            return runner.run(test);
        }
        Recording recording = new Recording();
        FinishedTest exact = runner.run(test, recording, Trial.OWN_WARNINGS);
        Regression regression = new Regression(test, file.get());
        Decision decision = regression.decide(
                Trial.of(Variation.none(test.plan(), regression.scenario), exact.result(), recording));
        if (decision.outcome().equals(regression.judged(exact.result()))) {
            return new FinishedTest(exact.request(), decision.outcome(), exact.store(), exact.replay())
                    .withNotes(regression.warnings);
        }
        TemporaryDirectory.delete(exact.store().orElseThrow().directory());
        FinishedTest other = runner.run(decision.test(), Trial.OWN_WARNINGS);
        return new FinishedTest(other.request(), regression.judged(other.result()), other.store(), other.replay());
    }

    private Decision decide(Trial exact) {
        // Each run of a pair finds its set-up and its points again, so no variation can test what the scenario could
        // not.
        boolean isPairUntested =
                test.plan().workload().sendsPairs() && !exact.outcome().isValid();
        if (exact.shows(file.bug()) || exact.hasFailed() || isPairUntested) {
            return decision(exact);
        }
        Optional<Trial> standIn = Optional.empty();
        Optional<Trial> withOtherFailure = Optional.empty();
        for (int number = 1; number <= file.variations(); number++) {
            Trial trial = Trial.of(Variation.of(test.plan(), scenario, number, exact.idleRules()));
            if (trial.shows(file.bug())) {
                warnings.add("The scenario itself no longer shows " + file.bug() + ", but its variation " + number
                        + " does: " + trial.test().describe() + ".");
                return decision(trial);
            }
            if (trial.hasFailed()) {
                withOtherFailure = withOtherFailure.or(() -> Optional.of(trial));
            } else if (plays(trial)) {
                standIn = standIn.or(() -> Optional.of(trial));
            }
        }
        boolean isUnshrunkOpen = file.unshrunk().isPresent();
        for (int number = 0; isUnshrunkOpen && number < MAX_UNSHRUNK_SEEDS; number++) {
            Trial whole =
                    Trial.of(Variation.unshrunk(test.plan(), file.unshrunk().orElseThrow(), number));
            if (whole.shows(file.bug())) {
                warnings.add("The scenario itself no longer shows " + file.bug() + ", but the unshrunk test does: "
                        + whole.test().describe() + ".");
                return decision(whole);
            }
            // The load of the hunt that found the bug can explain missing responses, unless the nodes never recovered.
            if (whole.hasFailed() || whole.outcome().lastingGap().isPresent()) {
                withOtherFailure = withOtherFailure.or(() -> Optional.of(whole));
            }
            isUnshrunkOpen = withOtherFailure.isEmpty() && !whole.outcome().isValid();
        }
        if (withOtherFailure.isPresent()) {
            Trial other = withOtherFailure.get();
            warnings.add("The scenario itself no longer shows " + file.bug() + ", but a variation has another failure: "
                    + other.test().describe() + ".");
            return decision(other);
        }
        if (isUnshrunkOpen) {
            doubt(
                    "The unshrunk test has no verdict with " + MAX_UNSHRUNK_SEEDS
                            + " seeds, so it does not show that the bug is gone",
                    "lower the load or raise the time limit in the line \"#: unshrunk\"");
        }
        return plays(exact) || test.plan().workload().sendsPairs() ? decision(exact) : withoutScenario(exact, standIn);
    }

    private boolean plays(Trial trial) {
        return trial.outcome().isValid() && trial.departures(file.succeeded()).isEmpty();
    }

    /** Decides a test whose scenario passes, but no longer does what it did. */
    private Decision withoutScenario(Trial exact, Optional<Trial> standIn) {
        String changed = "The scenario no longer runs as it did with the bug: " + departures(exact) + ". ";
        if (standIn.isPresent()) {
            warnings.add(changed + "This verdict is that of a variation that applies: "
                    + standIn.get().test().describe() + ".");
            return decision(standIn.get());
        }
        Trial control = Trial.of(Variation.control(test.plan()));
        String others = file.variations() == 0
                ? ""
                : "None of its " + Plural.of(file.variations(), "variation") + " applies either. ";
        SortedSet<String> rejected = exact.rejected(file.succeeded());
        if (control.outcome().isValid() && !rejected.isEmpty()) {
            Sentences why = Sentences.withHint(
                    "No " + String.join(" or ", rejected)
                            + " succeeded, so the test does not show that the bug is gone",
                    "update the scenario. If the fix refuses the request on purpose, delete the line's \"# succeeded\"");
            gaps.add(new Explanation(Explanation.Kind.MISSING_EVIDENCE, "", why.text(), Checks.STATS, List.of()));
            warnings.add((changed + others).strip());
            return decision(exact);
        }
        if (!control.outcome().isValid()) {
            warnings.add(changed + others + "This verdict is that of a test with random ops and no faults.");
            return decision(control);
        }
        warnings.add(changed + others + "The program passes a test with random ops and no faults.");
        doubt(
                "The scenario no longer applies, so the test does not show that the bug is gone",
                "update the scenario. If the fix intends this change, delete the line's \"# succeeded\", or the rule");
        return decision(exact.outcome().isValid() ? exact : control);
    }

    private void doubt(String cause, String hint) {
        String why = Sentences.withHint(cause, hint).text();
        doubts.add(new Warning(Warning.Kind.FEW_RESULTS, "", why));
    }

    private TestResult judged(TestResult result) {
        return result.with(gaps, doubts);
    }

    private String departures(Trial trial) {
        SortedMap<Integer, String> all = trial.departures(file.succeeded());
        if (all.isEmpty()) {
            return "the checkers reach no verdict";
        }
        String more = all.size() > MAX_DEPARTURES
                ? ", and " + Plural.of(all.size() - MAX_DEPARTURES, "more line") + " changed"
                : "";
        return all.values().stream().limit(MAX_DEPARTURES).collect(Collectors.joining(", ")) + more;
    }

    private Decision decision(Trial trial) {
        return new Decision(trial.test().insteadOf(test).withNotes(warnings), judged(trial.outcome()));
    }
}
