package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.CauseEvidence.Suspects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the likely causes of one failure, by spectrum-based fault localization with a weighted form of Ochiai's coefficient. A
 * pattern ranks high if many failed tests have it, and nodes seldom survive it. After one failure, that is a narrow pattern.
 * If the failure recurs elsewhere, a wider pattern that all these tests share overtakes it.
 */
final class CauseRanking {
    /** A prime suspect has the weight 1, which is enough to be avoided. Any other must be in two failed tests. */
    private static final double WEIGHT_OF_OTHERS = 0.5;

    /** Each step to a wider circumstance counts as so many faults that a node has survived. */
    private static final double COST_OF_WIDTH = 0.3;

    /** A cause that all failed tests have gives way only to a pattern that ranks this many times as high. */
    private static final double LEAD_OF_WORKING_CAUSE = 2;

    /** A pattern is not worth avoiding unless one in so many of its tests fails. */
    private static final int MAX_TESTS_PER_FAILURE = 4;

    /** An essential fault is given up only after narrower causes have had so many chances. */
    private static final int RECURRENCES_FOR_ESSENTIAL = 2;

    private static final int MAX_CAUSES = 4;

    /** After so many failed tests, the causes stay as they are. */
    private static final int MAX_FAILURES = 64;

    /** How many tests have had a pattern, and how often their nodes have survived it. */
    record Exposure(int tests, int survived) {
        Exposure plus(Exposure other) {
            return new Exposure(tests + other.tests, survived + other.survived);
        }
    }

    /** For each failed test, the weights of its suspects. */
    private final List<Map<FaultPattern, Double>> failures = new ArrayList<>();

    /** A node that goes on after it has lost data does not clear a pattern. */
    private final Map<FaultPattern, Integer> survivedWithFailure = new LinkedHashMap<>();

    private boolean isFatal;
    private boolean needsFaults = true;
    private int recurrences;
    private List<FaultPattern> causes = List.of();

    /** @param isRecurrence whether the hunt knew the failure when it planned this test */
    void add(Suspects suspects, CauseEvidence test, boolean isRecurrence) {
        if (failures.size() == MAX_FAILURES) {
            return;
        }
        Map<FaultPattern, Double> weights = new LinkedHashMap<>();
        suspects.prime().forEach(text -> FaultPattern.parse(text).ifPresent(each -> weights.put(each, 1.0)));
        suspects.others()
                .forEach(text -> FaultPattern.parse(text).ifPresent(each -> weights.put(each, WEIGHT_OF_OTHERS)));
        // Whether a later test has run again without faults depends on the number of jobs.
        if (weights.isEmpty() || failures.isEmpty() && suspects.recursWithoutFaults()) {
            needsFaults = false;
        }
        failures.add(weights);
        recurrences += isRecurrence ? 1 : 0;
        isFatal |= suspects.isFatal();
        if (!suspects.isFatal()) {
            test.survivedByPattern()
                    .forEach((pattern, count) -> survivedWithFailure.merge(pattern, count, Integer::sum));
        }
    }

    /** @param exposures those of all tests so far, by pattern */
    List<FaultPattern> causes(Map<FaultPattern, Exposure> exposures) {
        if (failures.size() < MAX_FAILURES) {
            causes = needsFaults ? explainAll(exposures) : List.of();
        }
        return causes;
    }

    /** Takes the best pattern, then the best for the failed tests that lack it, and so on. */
    private List<FaultPattern> explainAll(Map<FaultPattern, Exposure> exposures) {
        List<FaultPattern> chosen = new ArrayList<>();
        List<Map<FaultPattern, Double>> unexplained = new ArrayList<>(failures);
        while (chosen.size() < MAX_CAUSES) {
            FaultPattern best = best(unexplained, exposures).orElse(null);
            // A test that runs to its end also shows its other failures, so that one is not worth an essential fault.
            if (best == null || best.isEssential() && !isFatal) {
                break;
            }
            chosen.add(best);
            unexplained.removeIf(suspects -> suspects.containsKey(best));
        }
        return chosen;
    }

    private Optional<FaultPattern> best(List<Map<FaultPattern, Double>> tests, Map<FaultPattern, Exposure> exposures) {
        Map<FaultPattern, Double> weights = new LinkedHashMap<>();
        tests.forEach(suspects -> suspects.forEach((pattern, weight) -> weights.merge(pattern, weight, Double::sum)));
        Optional<FaultPattern> best = Optional.empty();
        double bestScore = 0;
        for (Map.Entry<FaultPattern, Double> suspect : weights.entrySet()) {
            FaultPattern pattern = suspect.getKey();
            double weight = suspect.getValue();
            long failed =
                    tests.stream().filter(each -> each.containsKey(pattern)).count();
            Exposure exposure = exposures.getOrDefault(pattern, new Exposure(0, 0));
            int harmless = exposure.survived - survivedWithFailure.getOrDefault(pattern, 0);
            double score = weight
                    * weight
                    / (failed
                            + harmless
                            + COST_OF_WIDTH * pattern.circumstance().ordinal());
            if (causes.contains(pattern) && failed == tests.size()) {
                score *= LEAD_OF_WORKING_CAUSE;
            }
            boolean isWorthIt = weight >= 1 && failed * MAX_TESTS_PER_FAILURE >= exposure.tests;
            boolean isTooEarly = isFatal && pattern.isEssential() && recurrences < RECURRENCES_FOR_ESSENTIAL;
            if (isWorthIt && !isTooEarly && score > bestScore) {
                best = Optional.of(pattern);
                bestScore = score;
            }
        }
        return best;
    }
}
