package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.bench.nemesis.avoid.Injection;
import dev.glomers.bench.result.TestResult;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.CauseEvidence.Suspects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads from the result of one test which of its faults may have caused its failures. */
final class Suspicion {
    /** The effects of a fault of the network may be thousands of messages, which say no more than a few faults. */
    private static final int MAX_COUNTED_EFFECTS = 5;

    private final HuntTestResult test;
    private final TestResult result;

    /** Those that have had an effect. */
    private final List<Fault> faults;

    private final List<Injection> injections;

    Suspicion(HuntTestResult test) {
        this.test = test;
        this.result = test.grading().result().test();
        this.faults = test.planned().faultsIn(result).stream().map(Fault::named).toList();
        this.injections = result.coverage().injections().stream()
                .filter(each -> faults.contains(each.fault()))
                .toList();
    }

    /** The failures for which a cause is sought. A missed limit and a timeout have none among the faults. */
    List<Signature> failures() {
        return test.hasTimedOut() || result.isValid() ? List.of() : test.signatures();
    }

    /** @param withoutFaults the failures that the test is known to have without its faults too */
    CauseEvidence evidence(List<Signature> withoutFaults, Map<String, List<String>> avoided) {
        Map<String, Integer> survived = new TreeMap<>();
        for (Injection injection : injections) {
            injection
                    .patterns()
                    .forEach(pattern ->
                            survived.merge(pattern.toString(), injection.isSurvived() ? 1 : 0, Integer::sum));
        }
        for (String kind : kindsWithoutInjections()) {
            survived.put(kind, (int)
                    Math.min(MAX_COUNTED_EFFECTS, test.reached().injections().getOrDefault(kind, 0L)));
        }
        return new CauseEvidence(
                survived,
                failures().stream()
                        .map(each -> suspects(each, withoutFaults.contains(each)))
                        .toList(),
                avoided);
    }

    /** Such as partitions, which hit no single node. */
    private List<String> kindsWithoutInjections() {
        return faults.stream()
                .filter(fault -> injections.stream().noneMatch(each -> each.fault() == fault))
                .map(Fault::label)
                .toList();
    }

    private Suspects suspects(Signature failure, boolean recursWithoutFaults) {
        Optional<Explanation> stop = result.observed().stream()
                .filter(each -> each.kind() == Explanation.Kind.CRASH || each.kind() == Explanation.Kind.HANG)
                .filter(each -> each.signature().equals(Optional.of(failure)))
                .findFirst();
        boolean isFatal = stop.isPresent()
                || result.verdict().isPresent() && result.lastingGap().isPresent();
        String node = stop.map(Explanation::node).orElse("");
        int crashes = stop.map(this::crashesBefore).orElse(0);
        List<Injection> before = new ArrayList<>(injections);
        before.removeIf(each -> each.node().equals(node) && each.earlierCrashes() > crashes);
        // A crash follows its cause closely, whereas faults go on during an outage.
        if (stop.isPresent()) {
            Collections.reverse(before);
        }
        List<String> prime = patternsOf(before.stream()
                .filter(each -> isFatal && !each.isSurvived() && each.earlierCrashes() == crashes)
                .filter(each -> node.isEmpty() || each.node().equals(node)));
        List<String> others = new ArrayList<>(patternsOf(before.stream()));
        others.addAll(kindsWithoutInjections());
        others.removeAll(prime);
        return new Suspects(failure.toString(), isFatal, recursWithoutFaults, prime, others);
    }

    /** A result has the crashes of each node in their order, and before its hangs. */
    private int crashesBefore(Explanation stop) {
        return (int) result.observed().stream()
                .takeWhile(each -> !each.equals(stop))
                .filter(each ->
                        each.kind() == Explanation.Kind.CRASH && each.node().equals(stop.node()))
                .count();
    }

    private static List<String> patternsOf(Stream<Injection> some) {
        return some.flatMap(each -> each.patterns().stream())
                .map(FaultPattern::toString)
                .distinct()
                .toList();
    }
}
