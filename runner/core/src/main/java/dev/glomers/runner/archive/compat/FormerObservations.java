package dev.glomers.runner.archive.compat;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the observations for the rows of {@code plays.csv} from before that column. Such a row names only the faults that
 * its test has missed, so it takes all rows of a cell to know which ones a test has passed.
 */
public final class FormerObservations {
    private final Map<String, List<Row>> byCell = new LinkedHashMap<>();

    /** @param signature empty if the test has not failed */
    public record Row(
            long seed,
            boolean hasTimedOut,
            boolean hasEvidence,
            Optional<String> signature,
            boolean passesWithoutFaults,
            List<String> missedFaults) {}

    public record Observed(String cell, long seed, List<Observation> observations) {}

    public void add(String cell, Row row) {
        byCell.computeIfAbsent(cell, first -> new ArrayList<>()).add(row);
    }

    /** What each of the added tests has observed. */
    public List<Observed> all() {
        List<Observed> all = new ArrayList<>();
        byCell.forEach((cell, rows) -> {
            List<String> faults = rows.stream()
                    .filter(Row::hasEvidence)
                    .flatMap(row -> row.missedFaults().stream())
                    .distinct()
                    .toList();
            for (Row row : rows) {
                List<Observation> observations = new ArrayList<>(ofVerdict(row));
                if (row.hasEvidence()) {
                    faults.forEach(fault -> observations.add(ofFault(row, fault)));
                }
                all.add(new Observed(cell, row.seed(), observations));
            }
        });
        return all;
    }

    private static List<Observation> ofVerdict(Row row) {
        if (row.hasTimedOut()) {
            return List.of(Observation.suspect(
                    Obligation.VERDICT,
                    "a test reached the limit of real time without a verdict",
                    "raise timeout in the experiment, or hunt with fewer --jobs"));
        }
        if (!row.hasEvidence()) {
            return List.of(Observation.notTested(Obligation.VERDICT, "too little happened for a verdict", ""));
        }
        Observation passed = Observation.passed(Obligation.VERDICT);
        if (row.signature().isEmpty()) {
            return List.of(passed);
        }
        // The finds say whether a failure is new.
        Observation known = new Observation(
                Obligation.VERDICT, Observation.Outcome.KNOWN, row.signature().get(), "");
        return row.passesWithoutFaults() ? List.of(known, passed) : List.of(known);
    }

    private static Observation ofFault(Row row, String fault) {
        Obligation owed = new Obligation(Obligation.Kind.FAULT, fault);
        return row.missedFaults().contains(fault)
                ? Observation.notTested(owed, fault + " never affected a node in a conclusive test", "")
                : Observation.passed(owed);
    }
}
