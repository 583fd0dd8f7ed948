package dev.glomers.checkers.elle;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.history.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns the entries that Elle's searches produce into anomalies.
 *
 * @param cycleTexts the long explanations of the cycles, by the name of their kind
 * @param checked the history in which the entries were found
 * @param whole the history of which that is a part, or the same one
 */
public record ElleAnomalies(Map<String, String> cycleTexts, History checked, History whole) {
    /** Separates the cycles in the text of one kind. */
    static final String BETWEEN_CYCLES = "\n\n\n";

    private static final List<AnomalyKind> OF_ONE_RESPONSE =
            List.of(ElleKinds.UNWRITTEN_VALUE, ElleKinds.MISMATCHED_ANSWER, ElleKinds.FUTURE_READ);

    public ElleAnomalies(Map<String, String> cycleTexts, History history) {
        this(cycleTexts, history, history);
    }

    /** The anomalies of all kinds, the clearest first. */
    public List<Anomaly> of(Map<?, ?> entriesByName) {
        List<Anomaly> anomalies = new ArrayList<>();
        entriesByName.forEach((name, entries) -> anomalies.addAll(of(ElleKinds.named(ResultMap.name(name)), entries)));
        anomalies.sort(Comparator.comparing(Anomaly::kind, ElleKinds.clearestFirst()));
        return anomalies;
    }

    /** An anomaly for each entry, and at least one: Elle writes {@code true} for a kind without entries. */
    public List<Anomaly> of(AnomalyKind kind, @Nullable Object entries) {
        Collection<?> all = entries instanceof Map<?, ?> single ? List.of(single) : ResultMap.items(entries);
        if (all.isEmpty()) {
            return List.of(Anomaly.of(kind, kind.description(), List.of()));
        }
        List<Anomaly> anomalies = new ArrayList<>();
        for (Object each : all) {
            ElleEntry entry = new ElleEntry(kind, each);
            int position = anomalies.size();
            Anomaly anomaly = Anomaly.deferred(kind, () -> entry.describe(cycleText(kind, position), checked, whole))
                    .withKeys(entry.keys())
                    .withSubject(entry)
                    .withOpsOf(whole);
            anomalies.add(OF_ONE_RESPONSE.contains(kind) ? anomaly.namingNode(whole) : anomaly);
        }
        return anomalies;
    }

    private String cycleText(AnomalyKind kind, int position) {
        String[] cycles = cycleTexts.getOrDefault(kind.name(), "").split(BETWEEN_CYCLES, -1);
        return position < cycles.length ? cycles[position] : "";
    }

    /** The anomalies whose subject is an {@link ElleEntry}, in the order of Elle's results. */
    public static List<Anomaly> withEntries(List<Anomaly> anomalies) {
        return anomalies.stream()
                .filter(anomaly -> anomaly.subject(ElleEntry.class).isPresent())
                .sorted(Comparator.comparing(anomaly -> anomaly.kind().name()))
                .toList();
    }

    /**
     * The explanation that is easiest to understand: a wrong read rather than a cycle. It is empty if no anomaly is
     * about particular transactions.
     */
    public static Optional<String> simplestExplanation(List<Anomaly> anomalies) {
        Optional<Anomaly> simplest = withEntries(anomalies).stream()
                .filter(anomaly -> transactionsOf(anomaly).isPresent())
                .min(Comparator.comparing(ElleAnomalies::isCycle));
        if (simplest.isPresent()) {
            return simplest.map(Anomaly::explanation);
        }
        return anomalies.stream()
                .filter(anomaly -> anomaly.kind().equals(ElleKinds.INCOMPATIBLE_ORDER))
                .findFirst()
                .map(Anomaly::explanation);
    }

    private static Optional<TransactionAnomaly> transactionsOf(Anomaly anomaly) {
        return anomaly.subject(ElleEntry.class).flatMap(ElleEntry::transactions);
    }

    private static boolean isCycle(Anomaly anomaly) {
        return transactionsOf(anomaly).filter(TransactionAnomaly::isCycle).isPresent();
    }
}
