package dev.glomers.runner.archive;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the observations of one cell's tests while their rows are read. */
public final class CellObservations {
    private static final Observation TIMED_OUT = Observation.suspect(
            Obligation.VERDICT,
            "a test reached the limit of real time without a verdict",
            "raise timeout in the experiment, or hunt with fewer --jobs");

    private static final Set<Obligation.Kind> OF_PAIRS = EnumSet.range(Obligation.Kind.SELF_RACE, Obligation.Kind.PAIR);

    private final Map<Observation, Count> counts = new LinkedHashMap<>();

    /** Earlier releases recorded only the faults that a test had missed. These are the lists of their tests with evidence. */
    private final Map<List<String>, Count> formerMisses = new LinkedHashMap<>();

    /** For each reason why a test of pairs had no verdict, the items that such tests have left open. */
    private final Map<Observation, Set<Observation>> openBehind = new LinkedHashMap<>();

    /** How many tests have made an observation, and the lowest of their seeds. */
    public record Count(int tests, long firstSeed) {
        public Count plus(Count other) {
            return new Count(tests + other.tests, Math.min(firstSeed, other.firstSeed));
        }
    }

    /** What made a test that slow may be a bug, for which the other tests cannot vouch. */
    public static List<Observation> ofTimeout() {
        return List.of(TIMED_OUT);
    }

    void add(HuntRecord.TestRecord test) {
        Count once = new Count(1, test.seed());
        boolean isFormer = test.observations().isEmpty();
        (isFormer ? formerVerdict(test) : test.observations()).forEach(each -> counts.merge(each, once, Count::plus));
        if (isFormer && test.evidence().testsWithoutEvidence() == 0) {
            formerMisses.merge(test.missedFaults(), once, Count::plus);
        }
        List<Observation> open = test.observations().stream()
                .filter(each -> each.outcome() == Observation.Outcome.NOT_TESTED)
                .toList();
        boolean hasPairs = test.observations().stream()
                .anyMatch(each -> OF_PAIRS.contains(each.obligation().kind()));
        for (Observation each : open) {
            if (hasPairs && each.obligation().equals(Obligation.VERDICT)) {
                openBehind.computeIfAbsent(each, first -> new LinkedHashSet<>()).addAll(open);
            }
        }
    }

    /** The observations of which any one explains this missing verdict. It is among them. */
    public Set<Observation> explaining(Observation missingVerdict) {
        return openBehind.getOrDefault(missingVerdict, Set.of(missingVerdict));
    }

    /** Comes after all whole tests, one of which may have repeated this one. */
    void addCutOff(HuntRecord.TestRecord test) {
        test.observations().forEach(each -> counts.putIfAbsent(each, new Count(1, test.seed())));
    }

    private static List<Observation> formerVerdict(HuntRecord.TestRecord test) {
        if (test.ending() == HuntRecord.Ending.TIMED_OUT) {
            return ofTimeout();
        }
        if (test.evidence().testsWithoutEvidence() > 0) {
            return List.of(Observation.notTested(Obligation.VERDICT, "too little happened for a verdict", ""));
        }
        // The finds say whether a failure is new.
        Observation known = new Observation(Obligation.VERDICT, Observation.Outcome.KNOWN, test.signature(), "");
        Observation passed = Observation.passed(Obligation.VERDICT);
        if (!test.hasFailed()) {
            return List.of(passed);
        }
        return test.passesWithoutFaults() ? List.of(known, passed) : List.of(known);
    }

    /** Each observation once. The order does not depend on that in which the tests have ended. */
    public Map<Observation, Count> counts() {
        Map<Observation, Count> all =
                new TreeMap<>(Comparator.comparing(each -> each.fields().toString()));
        all.putAll(counts);
        for (String fault :
                formerMisses.keySet().stream().flatMap(List::stream).distinct().toList()) {
            Obligation owed = new Obligation(Obligation.Kind.FAULT, fault);
            Observation missed = Observation.notTested(owed, fault + " never affected a node in a conclusive test", "");
            formerMisses.forEach((misses, count) ->
                    all.merge(misses.contains(fault) ? missed : Observation.passed(owed), count, Count::plus));
        }
        return all;
    }
}
