package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a test that was interrupted, or that ended with an exception.
 *
 * @param events the warnings so far, as in warnings.edn
 * @param history present if the last operation had completed
 */
public record UnfinishedTest(TestPlan plan, Store store, List<Warning> events, Optional<History> history) {}
