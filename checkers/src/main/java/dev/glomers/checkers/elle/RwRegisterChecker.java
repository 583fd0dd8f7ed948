package dev.glomers.checkers.elle;

import dev.glomers.checkers.BackgroundPart;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions that write registers, {@code [:w key value]}, and read them, {@code [:r key value]}. No value is
 * written twice to the same register. This is {@code elle.rw-register} of Elle 0.2.2 as Maelstrom 0.2.4 uses it.
 *
 * <p>Only a part of the order of a register's values is known: the initial value, null, is the first, and a transaction
 * that reads and then writes a register is assumed to have read an earlier value ({@code :wfr-keys?}).
 *
 * <p>So Elle misses many anomalies, even transactions with interleaved writes. The strict checker also uses {@link
 * DirtyWrites}, more of {@link VersionInference}, and {@link StrictReads}, and rejects a transaction that finds a value
 * where it found none before. Its results have the same form.
 *
 * <p>{@link AnomalyReport} describes the results, with Maelstrom's differences: a search for cycles that took too long
 * is ignored, every other anomaly that is shown makes the history invalid, and valid histories have {@code
 * :anomaly-types} and {@code :anomalies} too. The check throws if the history has other operations or keys of several
 * types, or if a value that was read has several writers.
 */
public record RwRegisterChecker(ElleOptions options, boolean isStrict) implements Checker {
    private static final Keyword ANOMALY_TYPES = Keyword.of("anomaly-types");
    private static final Keyword ANOMALIES = Keyword.of("anomalies");
    private static final Keyword TIMEOUT = Keyword.of(CycleAnomalies.CYCLE_SEARCH_TIMEOUT);

    /**
     * The check throws if a model is unknown, as in Elle.
     *
     * @param models all of them must hold; named as in {@link ConsistencyModels}
     */
    public static RwRegisterChecker of(Collection<String> models) {
        return of(ElleOptions.of(models));
    }

    /** The check throws if a model or an anomaly is unknown. */
    public static RwRegisterChecker of(ElleOptions options) {
        return new RwRegisterChecker(options, false);
    }

    /** Also uses versions and dependencies that Elle doesn't look for. */
    @Override
    public RwRegisterChecker strict() {
        return new RwRegisterChecker(options, true);
    }

    @Override
    public Verdict check(History history) {
        return new ObjectModels(history, options, wanted -> new RwRegisterChecker(wanted, isStrict)::check).check();
    }

    @Override
    public List<String> warnings() {
        return ConsistencyModels.warnings(options.models());
    }

    private Verdict check(History history, List<Dependencies> causes) {
        AnomalyReport report = new AnomalyReport(options);
        Transactions transactions = new Transactions(history);
        verify(transactions);
        Supplier<Map<String, Object>> others = BackgroundPart.begin(history, () -> withoutVersions(transactions));
        RegisterIndex index = new RegisterIndex(transactions);
        RegisterVersions versions = versions(new VersionInference(index, report));
        List<Dependencies> sources = new ArrayList<>();
        Dependencies writes = new RegisterDependencies(index, versions, Relation.WW);
        Dependencies overwrites = new RegisterDependencies(index, versions, Relation.RW);
        if (isStrict && options.assumes(Assumption.WRITES_FOLLOW_READS)) {
            // The first source that can explain a step names its relation. Writes go first, so that a cycle of writes
            // is shown as one.
            sources.add(writes);
            sources.add(new DirtyWrites(index));
        }
        sources.addAll(List.of(new RegisterDependencies(index, versions, Relation.WR), writes, overwrites));
        sources.addAll(report.orders(history));
        sources.addAll(causes);
        CycleAnomalies cycles = new CycleAnomalies(history, sources);
        Map<String, Object> anomalies = new TreeMap<>(cycles.entries());
        if (anomalies.containsKey(CycleAnomalies.EMPTY_TRANSACTION_GRAPH)
                && transactions.committed.stream()
                        .anyMatch(op -> overwrites.explain(op, op).isPresent())) {
            // Elle's graph then has a vertex, though no transaction depends on another one.
            anomalies.remove(CycleAnomalies.EMPTY_TRANSACTION_GRAPH);
        }
        anomalies.put(ElleKinds.CYCLIC_VERSIONS.name(), versions.cyclic);
        anomalies.putAll(others.get());
        return withoutTimeouts(report.verdict(anomalies, cycles.cycles()));
    }

    private Map<String, Object> withoutVersions(Transactions transactions) {
        Map<String, Object> anomalies = new TreeMap<>(isStrict ? StrictReads.in(transactions) : Map.of());
        boolean nothingIsValue = isStrict || options.assumes(Assumption.NOTHING_IS_A_VALUE);
        anomalies.put(ElleKinds.INTERNAL.name(), DirectAnomalies.internalOfRegisters(transactions, nothingIsValue));
        anomalies.put(ElleKinds.ABORTED_READ.name(), DirectAnomalies.abortedReads(transactions));
        anomalies.put(ElleKinds.INTERMEDIATE_READ.name(), DirectAnomalies.intermediateReads(transactions, false));
        anomalies.put(ElleKinds.LOST_UPDATE.name(), DirectAnomalies.lostUpdates(transactions));
        return anomalies;
    }

    private RegisterVersions versions(VersionInference inference) {
        RegisterVersions versions = new RegisterVersions();
        versions.add("initial-state", inference::initialFirst);
        if (options.assumes(Assumption.WRITES_FOLLOW_READS)) {
            versions.add("wfr-keys", inference::readsFirst);
        }
        if (options.assumes(Assumption.SEQUENTIAL_KEYS)) {
            versions.add("sequential-keys", edges -> inference.inOrder(false, edges));
        }
        if (options.assumes(Assumption.LINEARIZABLE_KEYS)) {
            versions.add("linearizable-keys", edges -> inference.inOrder(true, edges));
        }
        if (isStrict && inference.report().prohibits("G1c")) {
            versions.add("implied", inference::implied);
        }
        if (isStrict && inference.report().prohibits("G0-realtime")) {
            // Two sources, so that reads that contradict the order of writes don't hide it.
            versions.add("realtime-writes", edges -> inference.inRealtime(false, edges));
            versions.add("realtime-reads", edges -> inference.inRealtime(true, edges));
        }
        return versions;
    }

    private static Verdict withoutTimeouts(Verdict verdict) {
        Map<@Nullable Object, @Nullable Object> anomalies = new LinkedHashMap<>();
        if (verdict.results().get(ANOMALIES) instanceof Map<?, ?> found) {
            anomalies.putAll(found);
            anomalies.remove(TIMEOUT);
        }
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(ANOMALY_TYPES, EdnList.copyOf(anomalies.keySet()));
        results.put(ANOMALIES, verdict.results().isEmpty() ? null : anomalies);
        return verdict.with(anomalies.isEmpty() ? Validity.VALID : Validity.INVALID, results);
    }

    private static void verify(Transactions transactions) {
        Class<?> keys = null;
        for (Op op : transactions.ops) {
            for (MicroOp microOp : transactions.microOps(op)) {
                Object key = microOp.key();
                if (!microOp.isRead() && !microOp.f().equals(MicroOp.WRITE)) {
                    throw new IllegalArgumentException("expected reads and writes only, found "
                            + Edn.write(microOp.toEdn()) + " in " + Edn.write(OpEdn.toMap(op)));
                }
                if (key != null && keys != null && !key.getClass().equals(keys)) {
                    throw new IllegalArgumentException("expected keys of one type, found " + Edn.write(key) + " in "
                            + Edn.write(OpEdn.toMap(op)) + " after keys of another type");
                }
                keys = key == null ? keys : key.getClass();
            }
        }
    }
}
