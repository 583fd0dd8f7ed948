package dev.glomers.runner.archive;

import dev.glomers.bench.nemesis.avoid.FaultPattern;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What one test of a hunt shows about the causes of failures. A cause is the key of a pattern of faults.
 *
 * @param survived for each pattern that the test's faults have matched, how often the node went on to serve requests
 * @param avoided the causes that the test has avoided, by the signature of their failure
 */
public record CauseEvidence(Map<String, Integer> survived, List<Suspects> failures, Map<String, List<String>> avoided) {
    public static final CauseEvidence NONE = new CauseEvidence(Map.of(), List.of(), Map.of());

    public CauseEvidence {
        survived = Collections.unmodifiableMap(new TreeMap<>(survived));
        failures = List.copyOf(failures);
        avoided = Collections.unmodifiableMap(new TreeMap<>(avoided));
    }

    public Map<FaultPattern, Integer> survivedByPattern() {
        Map<FaultPattern, Integer> counts = new LinkedHashMap<>();
        survived.forEach((key, count) -> FaultPattern.parse(key).ifPresent(pattern -> counts.put(pattern, count)));
        return counts;
    }

    /**
     * What may have caused one failure. Both lists begin with the likeliest.
     *
     * @param isFatal whether a node has stopped serving, which hides what else is wrong
     * @param recursWithoutFaults whether the test ran again without its faults, and failed in the same way
     * @param prime the patterns of the faults from which that node has not recovered
     * @param others those of all other faults before the failure
     */
    public record Suspects(
            String signature, boolean isFatal, boolean recursWithoutFaults, List<String> prime, List<String> others) {
        public Suspects {
            Objects.requireNonNull(signature);
            prime = List.copyOf(prime);
            others = List.copyOf(others);
        }
    }
}
