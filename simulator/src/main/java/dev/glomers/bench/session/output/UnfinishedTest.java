package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.TestScene;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.HistoryWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a test that was interrupted, or that ended with an exception.
 *
 * @param events the warnings so far, as in warnings.edn
 * @param history present if the last operation had completed
 */
public record UnfinishedTest(TestPlan plan, Store store, List<Warning> events, Optional<History> history) {
    /** The result without a verdict. */
    public TestResult result() {
        List<Warning> warnings = new ArrayList<>(events);
        // A complete history may show why its analysis did not end.
        history.map(HistoryWarnings::of).ifPresent(warnings::addAll);
        return TestResult.unchecked(history.map(ops -> TestScene.of(plan, ops)), warnings);
    }
}
