package dev.glomers.bench.session;

import dev.glomers.checkers.Checks;
import dev.glomers.checkers.MissingEvidence;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds to the results of the workload's checker what only the session has observed. */
final class TestObservations {
    private TestObservations() {}

    static Verdict addTo(Verdict verdict, List<Observation> more) {
        if (more.isEmpty()) {
            return verdict;
        }
        List<Observation> all =
                Stream.concat(more.stream(), in(verdict).stream()).distinct().toList();
        return withEntries(verdict, verdict.validity(), Edn.map(Observation.KEY, Observation.toEdn(all)));
    }

    /**
     * Makes a test that has found nothing unknown, unless it has cleared each suspicion, and everything owed that it
     * has tried has passed.
     *
     * @param isScenario a scenario owes each pair that it names
     */
    static Verdict requirePassed(Verdict verdict, boolean isScenario) {
        Optional<Observation> open = Observation.decisive(in(verdict)).values().stream()
                .filter(each -> each.outcome() != Observation.Outcome.PASSED)
                .filter(each ->
                        isScenario || each.obligation().isOwed() || each.outcome() == Observation.Outcome.SUSPECT)
                .min(Comparator.comparing(each -> each.obligation().kind()));
        if (open.isEmpty() || verdict.validity() != Validity.VALID && !MissingEvidence.explains(verdict)) {
            return verdict;
        }
        Observation first = open.get();
        String subject = first.obligation().equals(Obligation.VERDICT)
                ? "the system"
                : first.obligation().toString();
        Sentences why =
                Sentences.withHint("The test could not judge " + subject + ": " + first.reason(), first.advice());
        return withEntries(
                verdict, Validity.UNKNOWN, MissingEvidence.verdict(why).toEdn());
    }

    private static List<Observation> in(Verdict verdict) {
        return Observation.allIn(Edn.at(verdict.results(), Checks.WORKLOAD));
    }

    private static Verdict withEntries(Verdict verdict, Validity validity, Map<Keyword, @Nullable Object> entries) {
        Map<@Nullable Object, @Nullable Object> workload =
                new LinkedHashMap<>(ResultMap.map(verdict.results(), Checks.WORKLOAD));
        workload.putAll(entries);
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(Checks.WORKLOAD), workload);
        return verdict.with(validity, results);
    }
}
