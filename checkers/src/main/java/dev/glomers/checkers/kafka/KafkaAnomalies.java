package dev.glomers.checkers.kafka;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.ElleAnomalies;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns the errors of logs into anomalies, with the operations that sent or polled their messages. */
public final class KafkaAnomalies {
    private static final int MAX_DETAIL_LENGTH = 2400;

    private KafkaAnomalies() {}

    /**
     * The {@linkplain Anomaly#subject subject} of an anomaly in one log.
     *
     * @param position its position among all errors, which are grouped by log and have causes before their effects
     * @param isEffect whether errors before it are about all of its messages
     */
    private record InLog(Object key, LogError error, int position, boolean isEffect) {}

    /**
     * At least one anomaly for each type, the clearest first.
     *
     * @param types the names of the types that make the history invalid
     * @param errors the errors of each type, in Jepsen's format
     */
    public static List<Anomaly> of(Collection<?> types, Map<?, ?> errors, History history) {
        List<String> names = types.stream().map(ResultMap::name).toList();
        Map<Object, List<LogError>> byKey = LogError.byKey(errors);
        Supplier<Map<Object, LogView>> logs = new Lazy<>(() -> LogView.of(history, byKey.keySet()));
        List<Anomaly> anomalies = new ArrayList<>();
        byKey.forEach((key, ofLog) -> {
            Set<@Nullable Object> known = new LinkedHashSet<>();
            for (LogError error : ofLog) {
                if (names.contains(error.type())) {
                    InLog subject = new InLog(key, error, anomalies.size(), !known.addAll(error.messages()));
                    Supplier<Finding> finding = () -> describe(
                            key, error, Objects.requireNonNull(logs.get().get(key)), history);
                    Anomaly anomaly = Anomaly.deferred(KafkaKinds.named(error.type()), finding)
                            .withKey(key)
                            .withSubject(subject);
                    anomalies.add(anomaly.kind().equals(KafkaKinds.UNSENT) ? anomaly.namingNode(history) : anomaly);
                }
            }
        });
        for (String name : names) {
            AnomalyKind kind = KafkaKinds.named(name);
            if (anomalies.stream().noneMatch(anomaly -> anomaly.kind().equals(kind))) {
                anomalies.addAll(betweenLogs(kind, ResultMap.get(errors, name), history));
            }
        }
        anomalies.sort(Comparator.comparing(Anomaly::kind, ElleKinds.clearestFirst()));
        return anomalies;
    }

    /** The anomalies that belong to no single log, such as cycles. They have no picture of their own. */
    private static List<Anomaly> betweenLogs(AnomalyKind kind, @Nullable Object summary, History history) {
        Object entries = Edn.at(summary, "errs");
        return new ElleAnomalies(Map.of(), history)
                .of(kind, entries == null ? summary : entries).stream()
                        .map(anomaly -> anomaly.withSubject(null).reworded(words -> kind + ": " + words))
                        .toList();
    }

    /**
     * The anomalies in the order in which to explain them: those of logs come first, with causes before their effects.
     * Mere effects are left out. Other anomalies keep their order.
     */
    public static List<Anomaly> causesFirst(List<Anomaly> anomalies) {
        return anomalies.stream()
                .filter(anomaly ->
                        !anomaly.subject(InLog.class).map(InLog::isEffect).orElse(false))
                .sorted(Comparator.comparing(anomaly ->
                        anomaly.subject(InLog.class).map(InLog::position).orElse(Integer.MAX_VALUE)))
                .toList();
    }

    /** The errors of each log among these anomalies, with causes before their effects. */
    public static Map<Object, List<LogError>> byLog(List<Anomaly> anomalies) {
        Map<Object, List<LogError>> errors = new LinkedHashMap<>();
        anomalies.stream()
                .flatMap(anomaly -> anomaly.subject(InLog.class).stream())
                .sorted(Comparator.comparing(InLog::position))
                .forEach(each -> errors.computeIfAbsent(each.key, key -> new ArrayList<>())
                        .add(each.error));
        return errors;
    }

    private static Finding describe(Object key, LogError error, LogView log, History history) {
        return new Finding(
                "Key " + Edn.display(key) + ": " + error.words(log),
                error.type() + ": " + Edn.excerpt(error.entry(), MAX_DETAIL_LENGTH),
                witnesses(error, log, history).stream().limit(Anomaly.MAX_OPS).toList(),
                neverPolled(key, error, log));
    }

    /** The ops that saw the messages. They come from the error if it lists any, and otherwise from the log. */
    private static Set<Op> witnesses(LogError error, LogView log, History history) {
        Set<Op> ops = new LinkedHashSet<>(ResultMap.ops(error.entry(), history));
        Map<?, ?> entry = ResultMap.fields(error.entry());
        Collection<?> offsets = ResultMap.get(entry, "offsets") instanceof Collection<?> several
                ? several
                : Collections.singletonList(ResultMap.get(entry, "offset"));
        if (ops.isEmpty()) {
            for (Object message : error.messages()) {
                offsets.forEach(offset -> log.witness(offset, message).ifPresent(ops::add));
            }
        }
        if (ops.isEmpty()) {
            error.messages().forEach(message -> log.witness(message).ifPresent(ops::add));
        }
        return ops;
    }

    /** The acknowledged message that was lost from a log, if the error is about one. */
    private static Optional<MissingValue> neverPolled(Object key, LogError error, LogView log) {
        Object message = error.messages().get(0);
        AnomalyKind kind = KafkaKinds.named(error.type());
        if (message == null || !(kind.equals(KafkaKinds.LOST_WRITE) || kind.equals(KafkaKinds.UNSEEN))) {
            return Optional.empty();
        }
        return log.sender(message)
                .filter(op -> op.type() == OpType.OK)
                .map(op -> new MissingValue(key, message, op, Optional.empty()));
    }
}
