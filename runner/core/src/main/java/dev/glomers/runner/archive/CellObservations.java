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

    /** Counts what the test with this seed has observed. */
    void add(long seed, List<Observation> observations) {
        Count once = new Count(1, seed);
        observations.forEach(each -> counts.merge(each, once, Count::plus));
        List<Observation> open = observations.stream()
                .filter(each -> each.outcome() == Observation.Outcome.NOT_TESTED)
                .toList();
        boolean hasPairs = observations.stream()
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
    void addCutOff(HuntRecord.TestRow test) {
        test.observations().forEach(each -> counts.putIfAbsent(each, new Count(1, test.seed())));
    }

    /** Each observation once. The order does not depend on that in which the tests have ended. */
    public Map<Observation, Count> counts() {
        Map<Observation, Count> all =
                new TreeMap<>(Comparator.comparing(each -> each.fields().toString()));
        all.putAll(counts);
        return all;
    }
}
