package dev.glomers.checkers.stored;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.ElementAnomalies;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.OwnerChecker;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.UntypedResults;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.ElleAnomalies;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaAnomalies;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.RegisterAnomalies;
import dev.glomers.checkers.serial.SerialChecker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invalid results of one checker. Nothing in them names the checker, so their fields decide how they are read.
 *
 * @param explanations the texts of Elle's cycles, by the name of their kind; may be empty
 */
record WorkloadResults(Map<?, ?> results, Map<String, String> explanations, History history) {
    /** The number of elements in an error of echo: a label, the value that was sent, a label, and the response. */
    private static final int ECHO_ERROR_SIZE = 4;

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");

    /** At least one anomaly, the clearest first. */
    List<Anomaly> anomalies() {
        List<Anomaly> anomalies = new ArrayList<>(ofKeys());
        anomalies.addAll(SerialChecker.anomaliesIn(results));
        if (anomalies.isEmpty()) {
            anomalies.addAll(ofTransactions());
            anomalies.addAll(KafkaAnomalies.of(items("bad-error-types"), results, history));
        }
        if (anomalies.isEmpty()) {
            anomalies.addAll(ofValues());
        }
        if (!items(Errors.KINDS.name()).isEmpty()) {
            return withNamedKinds(anomalies);
        }
        return anomalies.isEmpty() ? List.of(untyped()) : anomalies;
    }

    private Anomaly untyped() {
        return new UntypedResults(results).anomaly(explanations).withSubject(null);
    }

    /** Our own checkers name their kinds, and explain the first one. The other fields only add anomalies of these. */
    private List<Anomaly> withNamedKinds(List<Anomaly> listed) {
        List<Anomaly> anomalies = new ArrayList<>();
        for (Object name : items(Errors.KINDS.name())) {
            AnomalyKind kind = kind(ResultMap.name(name));
            List<Anomaly> ofKind = listed.stream()
                    .filter(anomaly -> anomaly.kind().equals(kind))
                    .toList();
            if (anomalies.isEmpty() && !isExplainedBy(ofKind)) {
                anomalies.add(Anomaly.deferred(kind, untyped()::finding));
            } else if (ofKind.isEmpty()) {
                anomalies.add(Anomaly.of(kind, kind.description(), ResultMap.ops(get(kind.storedName()))));
            }
            anomalies.addAll(ofKind);
        }
        return anomalies;
    }

    /** Whether the explanation of the results only repeats that of the first of these anomalies. */
    private boolean isExplainedBy(List<Anomaly> anomalies) {
        return !anomalies.isEmpty()
                && Explained.of(results).orElse("").endsWith(anomalies.get(0).explanation());
    }

    private AnomalyKind kind(String storedName) {
        List<AnomalyKind> kinds = AnomalyKinds.storedAs(storedName);
        if (kinds.contains(OnceChecker.LOST_EFFECT)) {
            return get("effect-count") != null ? OnceChecker.LOST_EFFECT : OwnerChecker.LOST_OWNERSHIP;
        }
        if (kinds.contains(UniqueIdsChecker.DUPLICATE_ID)) {
            return isOfIds() ? UniqueIdsChecker.DUPLICATE_ID : SetFullChecker.DUPLICATE_VALUE;
        }
        return kinds.isEmpty() ? AnomalyKind.undeclared(storedName) : kinds.get(0);
    }

    private boolean isOfIds() {
        return get("duplicated") instanceof Map && get("stable-count") == null;
    }

    /** The format of {@code jepsen.independent}: the results of each key. */
    private List<Anomaly> ofKeys() {
        Map<@Nullable Object, @Nullable Object> registers = new LinkedHashMap<>();
        List<Anomaly> anomalies = new ArrayList<>();
        ResultMap.map(results, "results").forEach((key, value) -> {
            Map<?, ?> own = ResultMap.fields(value);
            if (ResultMap.isInvalid(ResultMap.map(own, "linearizable"))) {
                registers.put(key, ResultMap.get(own, "linearizable"));
            } else if (ResultMap.isInvalid(own) && ResultMap.get(own, "states") != null) {
                Anomaly untyped = new UntypedResults(own).anomaly(Map.of());
                anomalies.add(Anomaly.deferred(Linearizability.NONLINEARIZABLE, untyped::finding)
                        .underKey(key));
            } else if (ResultMap.isInvalid(own)) {
                new WorkloadResults(own, Map.of(), historyOf(key))
                        .anomalies()
                        .forEach(anomaly -> anomalies.add(anomaly.underKey(key)));
            }
        });
        anomalies.addAll(new RegisterAnomalies(history).inResults(registers));
        return anomalies;
    }

    private History historyOf(@Nullable Object key) {
        return History.part(checkedOps()
                .filter(op ->
                        op.value() instanceof List<?> pair && pair.size() == 2 && Objects.equals(pair.get(0), key))
                .map(op -> op.withValue(Edn.at(op.value(), 1)))
                .toList());
    }

    /** The ops that the checker saw. The results name their functions if the workload has other requests, too. */
    private Stream<Op> checkedOps() {
        Collection<?> requests = items("requests");
        return history.clientOps().filter(op -> requests.isEmpty() || requests.contains(op.f()));
    }

    private List<Anomaly> ofTransactions() {
        Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>(ResultMap.map(results, "anomalies"));
        items("anomaly-types").forEach(name -> entries.putIfAbsent(name, true));
        return new ElleAnomalies(explanations, history).of(entries);
    }

    /** The formats of sets, unique ids, counters and echo. */
    private List<Anomaly> ofValues() {
        ElementAnomalies elements = new ElementAnomalies(
                items("requests").isEmpty()
                        ? history
                        : History.part(checkedOps().toList()));
        List<Anomaly> anomalies = new ArrayList<>(elements.lost(elements("lost")));
        anomalies.addAll(elements.unexpected(elements("unexpected")));
        anomalies.addAll(
                isOfIds()
                        ? elements.duplicatedIds(ResultMap.map(results, "duplicated"))
                        : elements.duplicated(elements("duplicated")));
        for (Object error : firstItems("errors")) {
            List<Op> ops = ResultMap.ops(error);
            if (error instanceof List<?> echo && echo.size() == ECHO_ERROR_SIZE) {
                anomalies.add(wrongEcho(echo.get(1), echo.get(3)));
            } else if (!ops.isEmpty() && get("acceptable") != null) {
                anomalies.add(CounterChecker.wrongSum(ops.get(0), items("acceptable")));
            }
        }
        for (Object error : firstItems("impossible-reads")) {
            List<Op> ops = ResultMap.ops(error);
            if (!ops.isEmpty()) {
                anomalies.add(CounterChecker.impossibleRead(ops).namingNode(history));
            }
        }
        return anomalies;
    }

    /** Some of the elements in a field: a collection, a map with their counts, or a text such as {@code #{3 7..9}}. */
    private Collection<?> elements(String field) {
        if (get(field) instanceof String runs) {
            return INTEGER.matcher(runs)
                    .results()
                    .map(number -> Long.valueOf(number.group()))
                    .toList();
        }
        return get(field) instanceof Map<?, ?> counts ? counts.keySet() : items(field);
    }

    private Anomaly wrongEcho(@Nullable Object sent, @Nullable Object received) {
        return Anomaly.deferred(EchoChecker.WRONG_ECHO, () -> {
            List<Op> completions = checkedOps()
                    .filter(op -> op.type() != OpType.INVOKE && Objects.equals(op.value(), received))
                    .filter(op ->
                            Objects.equals(history.invocation(op).orElse(op).value(), sent))
                    .limit(Anomaly.MAX_OPS)
                    .toList();
            return EchoChecker.describe(sent, received, completions);
        });
    }

    private @Nullable Object get(String field) {
        return ResultMap.get(results, field);
    }

    private Collection<?> items(String field) {
        return ResultMap.items(get(field));
    }

    private List<?> firstItems(String field) {
        return items(field).stream().limit(Anomaly.MAX_PER_KIND).toList();
    }
}
