package dev.glomers.checkers;

import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.picture.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the anomalies that a checker finds, together with their entries in its results, and makes its verdict. */
public final class Errors {
    /** The key of invalid results that lists the stored names of their kinds of anomalies, the clearest first. */
    public static final Keyword KINDS = Keyword.of("error-kinds");

    private final Map<AnomalyKind, Found> byKind = new LinkedHashMap<>();

    /** What was found of one kind: all entries for the results, and the first anomalies. */
    private record Found(Keyword resultsKey, List<@Nullable Object> entries, List<Anomaly> anomalies) {
        Found(String resultsKey) {
            this(Keyword.of(resultsKey), new ArrayList<>(), new ArrayList<>());
        }

        void add(@Nullable Object entry, Supplier<Anomaly> anomaly) {
            entries.add(entry);
            if (anomalies.size() < Anomaly.MAX_PER_KIND) {
                anomalies.add(anomaly.get());
            }
        }
    }

    /**
     * @param kinds all that the checker can find, the clearest first. The results list the entries of each kind under
     *     its stored name, and have the explanation of the first anomaly.
     */
    public Errors(AnomalyKind... kinds) {
        for (AnomalyKind kind : kinds) {
            byKind.put(kind, new Found(kind.storedName()));
        }
    }

    /** For a checker with one kind, whose entries the results list under another key than its stored name. */
    Errors(AnomalyKind kind, String resultsKey) {
        byKind.put(kind, new Found(resultsKey));
    }

    /**
     * Adds an anomaly.
     *
     * @param entry what the results show about it
     * @param ops the operations that prove it
     */
    public void add(AnomalyKind kind, String explanation, @Nullable Object entry, Op... ops) {
        found(kind).add(entry, () -> Anomaly.of(kind, explanation, List.of(ops)));
    }

    /** Adds an anomaly whose entry in the results is its op. */
    public void addOp(AnomalyKind kind, String explanation, Op op) {
        add(kind, explanation, OpEdn.toTagged(op), op);
    }

    /** Adds an anomaly whose entry in the results is the list of its two ops. */
    public void addWithTwoOps(AnomalyKind kind, String explanation, Op first, Op second) {
        add(kind, explanation, List.of(OpEdn.toTagged(first), OpEdn.toTagged(second)), first, second);
    }

    /** Adds an anomaly whose entry in the results is an element of a collection. */
    public void addElement(AnomalyKind kind, @Nullable Object element, Supplier<Finding> finding) {
        found(kind).add(element, () -> Anomaly.deferred(kind, finding));
    }

    /**
     * Adds an anomaly for each element. The explanation of the first one begins with a summary, such as {@code 2
     * elements were lost: 3, 17.}
     *
     * @param what what happened to the elements, such as {@code lost}
     * @param proof explains the anomaly of one element
     */
    public void addElements(
            AnomalyKind kind,
            Collection<? extends @Nullable Object> elements,
            String what,
            Function<@Nullable Object, Finding> proof) {
        elements.forEach(element -> addElement(kind, element, () -> proof.apply(element)));
        if (!elements.isEmpty()) {
            List<Anomaly> anomalies = found(kind).anomalies;
            anomalies.set(0, anomalies.get(0).reworded(first -> Explained.elements(elements, what) + " " + first));
        }
    }

    private Found found(AnomalyKind kind) {
        return Objects.requireNonNull(byKind.get(kind), () -> "the checker did not announce the kind " + kind);
    }

    /** @param results what the results have before the entries of the anomalies */
    public Verdict verdict(Map<Keyword, @Nullable Object> results) {
        Map<Keyword, @Nullable Object> all = new LinkedHashMap<>(results);
        List<Keyword> kinds = new ArrayList<>();
        List<Anomaly> anomalies = new ArrayList<>();
        byKind.forEach((kind, found) -> {
            all.put(found.resultsKey, EdnList.copyOf(found.entries));
            anomalies.addAll(found.anomalies);
            if (!found.entries.isEmpty()) {
                kinds.add(Keyword.of(kind.storedName()));
            }
        });
        if (anomalies.isEmpty()) {
            return Verdict.of(true, all);
        }
        all.put(KINDS, List.copyOf(kinds));
        all.put(Keyword.of(Explained.KEY), anomalies.get(0).explanation());
        return new Verdict(Validity.INVALID, all, Map.of(), Map.of(), anomalies);
    }
}
