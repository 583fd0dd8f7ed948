package dev.glomers.runner.search.hunt;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Aims the tests of one cell at what it still owes, and knows when more tests are of no use for that. The first tests
 * share everything at which a test can aim. The next ones wait for them, and share what is left, and so on until a pass
 * settles nothing. So no test depends on timing or on the number of jobs. Tests are numbered from 0 within their shard. Thread-safe.
 */
final class OpenItems {
    /** An item that only chance can settle, such as a fault or a rare request, is given up after so many tests without progress. */
    private static final int PATIENCE = 10;

    private final List<Obligation> obligations;
    private final Function<List<Obligation>, List<List<Obligation>>> divide;

    /** What each test aims at, as far as that is decided. */
    private final List<List<Obligation>> batches = new ArrayList<>();

    /** The first test that has passed each obligation, or has found something that no other test can take back. */
    private final Map<Obligation, Integer> settledBy = new HashMap<>();

    /** The outcome so far of each item that is owed, with those of running tests. It is only shown, and decides nothing. */
    private final Map<Obligation, Observation.Outcome> outcomes = new HashMap<>();

    private final BitSet ended = new BitSet();
    private List<Obligation> ofLastPass;
    private boolean isAiming;
    private int testsWithoutProgress;

    /** @param divide makes a batch for each test from those obligations at which tests can aim */
    OpenItems(List<Obligation> all, HuntRun.HuntPart part, Function<List<Obligation>, List<List<Obligation>>> divide) {
        this.divide = divide;
        Set<Obligation> own = new LinkedHashSet<>(all);
        List<List<Obligation>> ofAllShards = divide.apply(all);
        for (int i = 0; i < ofAllShards.size(); i++) {
            if (i % part.count() == part.index() - 1) {
                batches.add(ofAllShards.get(i));
            } else {
                ofAllShards.get(i).forEach(own::remove);
            }
        }
        this.obligations = List.copyOf(own);
        own.stream().filter(Obligation::isOwed).forEach(each -> outcomes.put(each, Observation.Outcome.NOT_TESTED));
        this.ofLastPass = batches.stream().flatMap(List::stream).toList();
        this.isAiming = !batches.isEmpty();
    }

    /** Without those that are left to other shards. */
    List<Obligation> obligations() {
        return obligations;
    }

    /** Notes that a test has ended, or is left out and has no observations. Only the first call for a test counts. */
    synchronized void add(int test, List<Observation> observations) {
        if (ended.get(test)) {
            return;
        }
        ended.set(test);
        show(observations);
        int before = settledBy.size();
        observations.stream()
                .filter(each -> each.obligation().isOwed() && each.outcome() != Observation.Outcome.NOT_TESTED)
                .forEach(each -> settledBy.merge(each.obligation(), test, Math::min));
        if (!observations.isEmpty()) {
            testsWithoutProgress = settledBy.size() > before ? 0 : testsWithoutProgress + 1;
        }
        while (isAiming && ended.nextClearBit(0) >= batches.size()) {
            planNextPass();
        }
        notifyAll();
    }

    /** Counts what a test has observed so far for the line of progress. */
    synchronized void show(List<Observation> observations) {
        observations.stream()
                .filter(each -> each.obligation().isOwed())
                .forEach(each -> outcomes.merge(
                        each.obligation(), each.outcome(), BinaryOperator.maxBy(Comparator.naturalOrder())));
    }

    synchronized long countOwed() {
        return outcomes.size();
    }

    synchronized long countTested() {
        return outcomes.values().stream()
                .filter(outcome -> outcome != Observation.Outcome.NOT_TESTED && outcome != Observation.Outcome.SUSPECT)
                .count();
    }

    private void planNextPass() {
        List<Obligation> left = ofLastPass.stream()
                .filter(each -> settledBy.getOrDefault(each, Integer.MAX_VALUE) >= batches.size())
                .toList();
        isAiming = !left.isEmpty() && left.size() < ofLastPass.size();
        ofLastPass = left;
        if (isAiming) {
            batches.addAll(divide.apply(left));
        }
    }

    /** What this test should try first. Each earlier test must be {@linkplain #add added} at some time, however the hunt ends. */
    synchronized List<Obligation> awaitFor(int test) throws InterruptedException {
        while (isAiming && test >= batches.size()) {
            wait();
        }
        return test < batches.size() ? batches.get(test) : List.of();
    }

    /** Waits for so many of the first tests, and returns whether they have settled all that is owed. */
    synchronized boolean awaitIsCoveredBy(int tests) throws InterruptedException {
        while (ended.nextClearBit(0) < tests) {
            wait();
        }
        return obligations.stream()
                .filter(Obligation::isOwed)
                .allMatch(each -> settledBy.getOrDefault(each, Integer.MAX_VALUE) < tests);
    }

    /** How many more tests the open items need at least. It is 0 if there are none, or if more tests are of no use. */
    synchronized int testsLeft() {
        if (isAiming) {
            return batches.size() - ended.get(0, batches.size()).cardinality();
        }
        boolean isAnyOpen = obligations.stream()
                .anyMatch(each -> each.isOwed() && !settledBy.containsKey(each) && !ofLastPass.contains(each));
        return isAnyOpen && testsWithoutProgress < PATIENCE ? 1 : 0;
    }
}
