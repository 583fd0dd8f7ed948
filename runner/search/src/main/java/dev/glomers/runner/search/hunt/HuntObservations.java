package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.Obligations;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.Observation.Outcome;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.Grading;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Says what a cell owes, and turns the result of one of its tests into observations. */
final class HuntObservations {

    private HuntObservations() {}

    /** Everything that is known before the cell's first test. */
    static List<Obligation> obligationsOf(Cell cell, PreparedTest test) {
        List<Obligation> all = new ArrayList<>(List.of(Obligation.VERDICT));
        HuntTest.faultsOf(cell, test).forEach(name -> all.add(fault(name)));
        if (owesRequests(cell, test)) {
            all.addAll(Obligations.of(test.plan()));
        }
        return all;
    }

    /** A scenario chooses its own requests, and a cell that is expected to fail may do so by serving none. */
    private static boolean owesRequests(Cell cell, PreparedTest test) {
        return test.scenario().isEmpty()
                && (cell.expectations().isEmpty()
                        || cell.expectations().contains(new Expectation.Verdict(CellStatus.VALID)));
    }

    private static Obligation fault(String name) {
        return new Obligation(Obligation.Kind.FAULT, name);
    }

    /** @param isKnown whether the user accepts one of the test's failures */
    static List<Observation> of(HuntTestResult test, Predicate<Signature> isKnown) {
        HuntTest planned = test.planned();
        TestResult result = test.grading().result().test();
        List<Observation> ofWorkload = owesRequests(planned.expected(), planned.test())
                ? Obligations.observedIn(planned.test().plan(), result)
                : List.of();
        // Each pair is judged by its own rounds, whatever has become of the others.
        boolean hasPassedPair = !ofWorkload.isEmpty()
                && result.observations().stream().anyMatch(each -> each.outcome() == Outcome.PASSED);
        boolean hasPassed = test.hasPassed() || hasPassedPair;
        Set<Obligation> reported = Observation.decisive(ofWorkload).keySet();
        List<Observation> all = new ArrayList<>();
        if (hasPassed) {
            all.add(Observation.passed(Obligation.VERDICT));
        }
        if (test.evidence().testsWithoutEvidence() > 0 && !reported.contains(Obligation.VERDICT)) {
            all.add(whyWithoutEvidence(test.grading()));
        }
        List<String> listed = HuntTest.faultsOf(planned.expected(), planned.test());
        ofWorkload.stream()
                .filter(each -> each.obligation().kind() != Obligation.Kind.FAULT
                        || listed.contains(each.obligation().subject()))
                // A success that no check has judged shows nothing.
                .filter(each -> hasPassed || test.failed().isPresent() || each.outcome() != Outcome.PASSED)
                .forEach(all::add);
        List<String> struck =
                planned.faultsIn(result).stream().filter(listed::contains).toList();
        if (hasPassed) {
            // The test may know that the system has not worked since a fault.
            planned.testedFaultsIn(result).stream()
                    .filter(listed::contains)
                    .map(HuntObservations::fault)
                    .filter(fault -> !reported.contains(fault))
                    .map(fault ->
                            test.lacksRareWrites() ? withoutRareWrite(fault, ofWorkload) : Observation.passed(fault))
                    .forEach(all::add);
        }
        all.addAll(ofMissedFaults(test));
        all.addAll(ofLimitedMetrics(test));
        for (Signature failure : test.signatures()) {
            // Nobody examines which faults a known failure needs.
            List<String> needed = isKnown.test(failure) && !hasPassed
                    ? struck
                    : test.find().orElseThrow().faults().getOrDefault(failure.toString(), List.of());
            all.addAll(ofFailure(failure, needed));
        }
        return all.stream()
                .map(each -> toArchive(each, test, isKnown))
                .distinct()
                .toList();
    }

    /** That the write succeeds in tests without this fault does not show that it works with it. */
    private static Observation withoutRareWrite(Obligation fault, List<Observation> ofWorkload) {
        String write = ofWorkload.stream()
                .filter(each -> each.obligation().kind() == Obligation.Kind.REQUEST && each.outcome() != Outcome.PASSED)
                .map(each -> "the request " + each.obligation().subject())
                .findFirst()
                .orElse("a rare write");
        return Observation.notTested(
                fault,
                write + " never succeeded in a test with " + fault.subject(),
                "hunt for longer, or see its responses with glomers run");
    }

    /** What counts of a test of pairs that has not run to its end. Its failures are announced, and its gaps may only be its end. */
    static List<Observation> ofUnfinished(HuntTest planned, List<Observation> soFar) {
        return soFar.stream()
                .filter(each -> each.outcome() == Outcome.PASSED || each.outcome() == Outcome.SUSPECT)
                .filter(each -> owesRequests(planned.expected(), planned.test()))
                .map(each -> masked(each, each.outcome()))
                .toList();
    }

    private static List<Observation> ofFailure(Signature failure, List<String> faults) {
        List<Obligation> broken = new ArrayList<>(List.of(Obligation.VERDICT));
        faults.forEach(name -> broken.add(fault(name)));
        if (failure.kind().equals(EvidenceGap.Kind.NO_FINAL_READ.label())) {
            broken.add(Obligation.FINAL_READ);
        }
        return broken.stream()
                .map(each -> new Observation(each, Outcome.FAILED, failure.toString(), ""))
                .toList();
    }

    /** The hunt leaves some of the cell's faults out of a test on purpose, which says nothing about them. */
    private static List<Observation> ofMissedFaults(HuntTestResult test) {
        TestPlan plan = test.planned().test().plan();
        List<String> tried = test.reached().missedFaults().stream()
                .filter(plan.faults().labels()::contains)
                .toList();
        return plan
                .tested(test.grading().result().test().faultEffects())
                .missed(tried, plan.nodes().size())
                .stream()
                .map(missed -> notTested(
                        fault(missed.name()), missed.why().cause(), missed.why().fix()))
                .toList();
    }

    /** A limit that no test could judge must not pass. One that a test has missed counts only if that has failed the test. */
    private static List<Observation> ofLimitedMetrics(HuntTestResult test) {
        CellResult result = test.grading().result();
        List<Observation> all = new ArrayList<>();
        for (Expectation expectation : test.planned().expected().expectations()) {
            if (expectation instanceof Expectation.Figure limit) {
                Obligation metric = new Obligation(Obligation.Kind.METRIC, limit.metric());
                if (!result.metrics().containsKey(limit.metric())) {
                    all.add(Observation.notTested(metric, result.status().whyIsMissing(limit.of()), ""));
                } else if (test.failed().isPresent()
                        || limit.check(result.status(), result.metrics()).met()) {
                    all.add(Observation.passed(metric));
                } else {
                    all.add(Observation.notTested(
                            metric, "only inconclusive tests have missed its limit", "see them with glomers run"));
                }
            }
        }
        return all;
    }

    private static Observation whyWithoutEvidence(Grading grading) {
        if (grading.grade() == Grade.DISTURBED) {
            return Observation.notTested(
                    Obligation.VERDICT,
                    "other programs kept the machine busy",
                    "hunt with fewer --jobs, or on a quiet machine");
        }
        TestResult result = grading.result().test();
        String text = result.explanations().stream()
                .filter(each -> each.kind() == Explanation.Kind.VERDICT)
                .map(Explanation::text)
                .findFirst()
                .orElseGet(grading::explanation);
        String advice = result.verdict()
                .flatMap(verdict -> Explained.adviceFor(text, verdict.results()))
                .orElse("");
        Observation explained = notTested(Obligation.VERDICT, text, advice);
        return grading.isInconclusive()
                ? explained
                : Observation.notTested(
                        Obligation.VERDICT,
                        "under the hunt's own load, latencies and faults, "
                                + clause(Sentences.firstSentence(explained.reason())),
                        "hunt with --hunt seeds, where this counts as a failure");
    }

    private static Observation notTested(Obligation obligation, String cause, String advice) {
        return Observation.notTested(obligation, clause(cause), clause(advice));
    }

    private static String clause(String sentence) {
        String line = sentence.lines().findFirst().orElse("").replaceAll("\\.$", "");
        return line.matches("[A-Z][a-z ].*") ? Character.toLowerCase(line.charAt(0)) + line.substring(1) : line;
    }

    private static Observation toArchive(Observation seen, HuntTestResult test, Predicate<Signature> isKnown) {
        Outcome outcome = seen.outcome();
        if (outcome == Outcome.FAILED) {
            Signature failure = Signature.parse(seen.reason());
            // Later rounds can keep the checker from confirming what the test had found.
            boolean isConfirmed =
                    test.signatures().stream().anyMatch(each -> each.toString().equals(failure.toString()));
            outcome = isKnown.test(failure) ? Outcome.KNOWN : isConfirmed ? Outcome.FAILED : Outcome.SUSPECT;
        }
        return masked(seen, outcome);
    }

    private static Observation masked(Observation seen, Outcome outcome) {
        return new Observation(seen.obligation(), outcome, Secrets.mask(seen.reason()), Secrets.mask(seen.advice()));
    }
}
