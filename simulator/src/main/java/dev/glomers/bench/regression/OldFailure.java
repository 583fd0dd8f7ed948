package dev.glomers.bench.regression;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.UnshrunkTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.TestRunner;
import dev.glomers.bench.session.recording.Recording;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A failure that another version of Glomers has stored. Its seed may have another history in this version, so a replay
 * that passes does not show that the bug is gone. It gets the variations of a {@link Regression} test.
 *
 * @param name the failure's signature or kind; empty if it was not recorded
 */
public record OldFailure(String name, Optional<UnshrunkTest> unshrunk) {
    private static final String PASSES =
            "Another version of Glomers may have stored this test. It does not fail in this one";

    /** Runs the test with a store. If only a variation fails, the result and the store are those of that variation. */
    public FinishedTest run(PreparedTest test, TestRunner runner) throws IOException, InterruptedException {

        Recording recording = new Recording();
        FinishedTest first = runner.run(test, recording);
        if (FailureKind.of(first.result()).isFailure() || first.plan().clock() == TestPlan.Clock.REAL) {
            return first;
        }
        Optional<PreparedTest> failing = failingVariation(test, Trial.of(unchanged(test), first.result(), recording));
        if (failing.isEmpty()) {
            return first.withNotes(List.of(PASSES + ". Neither do " + RegressionFile.DEFAULT_VARIATIONS + " variations"
                    + (unshrunk.isPresent() ? " and the unshrunk test" : "")
                    + ". Unless you have fixed the bug, search for it with a hunt."));
        }
        TemporaryDirectory.delete(first.store().orElseThrow().directory());
        return runner.run(failing.get());
    }

    /** Returns a variation that fails. Empty if none does, or if the test itself still fails. */
    public Optional<PreparedTest> findAgain(PreparedTest test) {
        if (test.plan().clock() == TestPlan.Clock.REAL) {
            return Optional.empty();
        }
        Trial exact = Trial.of(unchanged(test));
        return exact.failure().isFailure() ? Optional.empty() : failingVariation(test, exact);
    }

    private static Variation unchanged(PreparedTest test) {
        return new Variation(test.plan(), test.scenario(), List.of());
    }

    private Optional<PreparedTest> failingVariation(PreparedTest test, Trial exact) {
        for (int number = 1; number <= RegressionFile.DEFAULT_VARIATIONS; number++) {
            Variation variation = test.scenario().isPresent()
                    ? Variation.of(test.plan(), test.scenario().get(), number, exact.idleRules())
                    : Variation.reseeded(test.plan(), number);
            if (fails(variation)) {
                return Optional.of(noted(test, variation, "its variation " + number));
            }
        }
        return unshrunk.map(original -> Variation.unshrunk(test.plan(), original))
                .filter(this::fails)
                .map(whole -> noted(test, whole, "the unshrunk test"));
    }

    /** Versions name failures differently, so any wrong response, crash or hang counts, as in the replay itself. */
    private boolean fails(Variation variation) {
        Trial trial = Trial.of(variation);
        return trial.hasFailed()
                || trial.failure().isFailure() && (variation.scenario().isEmpty() || trial.shows(name));
    }

    private static PreparedTest noted(PreparedTest test, Variation variation, String label) {
        return variation
                .insteadOf(test)
                .withNotes(List.of(PASSES + ", but " + label + " does: " + variation.describe() + "."));
    }
}
