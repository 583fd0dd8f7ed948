package dev.glomers.bench.session;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests of a workload that a test with random ops has never sent. No check sees that they are missing. */
record UnsentRequests(OpRule rule, History history) {
    /** Makes a valid verdict unknown if no seed could send some request. */
    Verdict addTo(Verdict verdict) {
        List<Observation> gaps = rule.unreachableRequests().stream()
                .map(name -> Observation.notTested(
                        new Obligation(Obligation.Kind.REQUEST, name),
                        "it is never sent, since its after leads in a circle or to a request with at-end: only",
                        "correct or remove after"))
                .toList();
        return gaps.isEmpty() ? verdict : TestObservations.requirePassed(TestObservations.addTo(verdict, gaps), false);
    }

    /** Names those that this seed has happened to leave out. */
    Optional<Warning> warning() {
        List<String> unsent = new ArrayList<>(rule.requestNames());
        unsent.removeAll(history.clientOps().map(Op::f).distinct().toList());
        if (unsent.isEmpty()) {
            return Optional.empty();
        }
        Sentences text = Sentences.withHint(
                "The test never sent " + Enumeration.and(unsent) + ", so its verdict covers only the other requests",
                "raise weight, rate or time-limit");
        return Optional.of(new Warning(Warning.Kind.FEW_RESULTS, "", text.text()));
    }
}
