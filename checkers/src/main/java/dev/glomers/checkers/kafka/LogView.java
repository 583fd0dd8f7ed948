package dev.glomers.checkers.kafka;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A kafka log as clients saw it: the messages at each offset, and the clients that sent and polled them. */
public final class LogView {
    private final TreeMap<Long, Set<@Nullable Object>> messages = new TreeMap<>();

    private final Map<@Nullable Object, Set<Long>> offsets = new LinkedHashMap<>();
    private final Map<@Nullable Object, Op> senders = new LinkedHashMap<>();
    private final List<Pass> passes = new ArrayList<>();
    /**
     * The first op that received a message. There is an entry for the message alone, and one for its offset and the
     * message.
     */
    private final Map<List<@Nullable Object>, Op> witnesses = new LinkedHashMap<>();
    /** The current pass of each process. */
    private final Map<Integer, Pass> open = new LinkedHashMap<>();

    /**
     * What a process polled, by offset, while its offsets grew. When it goes back to a lower one, a new pass begins.
     */
    public record Pass(Op first, TreeMap<Long, @Nullable Object> polled) {}

    private LogView() {}

    public static Map<Object, LogView> of(History history, Collection<Object> keys) {
        Map<Object, LogView> logs = new LinkedHashMap<>();
        keys.forEach(key -> logs.put(key, new LogView()));
        if (keys.isEmpty()) {
            return logs;
        }
        history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE && op.value() instanceof List<?>)
                .forEach(op -> read(op, logs));
        return logs;
    }

    /** The messages at each offset. There are several if clients saw different ones. */
    public NavigableMap<Long, Set<@Nullable Object>> messages() {
        return Collections.unmodifiableNavigableMap(messages);
    }

    public List<Pass> passes() {
        return Collections.unmodifiableList(passes);
    }

    private static void read(Op op, Map<Object, LogView> logs) {
        if (op.f().equals("assign") || op.f().equals("subscribe")) {
            // After an assign, the process can continue at any offset.
            logs.values().forEach(log -> log.open.remove(op.process()));
            return;
        }
        for (Object each : ResultMap.items(op.value())) {
            if (!(each instanceof List<?> step) || step.size() < 2) {
                continue;
            }
            if (step.get(0).equals(Keyword.of("send"))) {
                Optional.ofNullable(logs.get(step.get(1))).ifPresent(log -> log.send(op, step.get(2)));
            } else if (step.get(1) instanceof Map<?, ?> polled && op.type() == OpType.OK) {
                polled.forEach((key, entries) -> Optional.ofNullable(logs.get(key))
                        .ifPresent(log -> ResultMap.items(entries).forEach(entry -> log.poll(op, entry))));
            }
        }
    }

    private void send(Op op, @Nullable Object sent) {
        List<?> entry = sent instanceof List<?> offsetAndMessage && offsetAndMessage.size() == 2
                ? offsetAndMessage
                : Arrays.<@Nullable Object>asList(null, sent);
        senders.put(entry.get(1), op);
        locate(op, entry.get(0), entry.get(1));
    }

    private void poll(Op op, @Nullable Object shown) {
        if (shown instanceof List<?> entry && entry.size() == 2 && entry.get(0) instanceof Long offset) {
            locate(op, offset, entry.get(1));
            Pass pass = open.get(op.process());
            if (pass == null || pass.polled().lastKey() >= offset) {
                pass = new Pass(op, new TreeMap<>());
                open.put(op.process(), pass);
                passes.add(pass);
            }
            pass.polled().put(offset, entry.get(1));
        }
    }

    /** @param offset nil if the node did not name it */
    private void locate(Op op, @Nullable Object offset, @Nullable Object message) {
        remember(op, Collections.singletonList(message));
        if (offset instanceof Long position) {
            remember(op, Arrays.asList(offset, message));
            messages.computeIfAbsent(position, each -> new LinkedHashSet<>()).add(message);
            offsets.computeIfAbsent(message, each -> new TreeSet<>()).add(position);
        }
    }

    private void remember(Op op, List<@Nullable Object> message) {
        if (op.type() == OpType.OK) {
            witnesses.putIfAbsent(message, op);
        }
    }

    /** The first op that sent or polled this: a message, or its offset and the message. */
    Optional<Op> witness(@Nullable Object... offsetAndMessage) {
        return Optional.ofNullable(witnesses.get(Arrays.asList(offsetAndMessage)));
    }

    /** The offsets of a message in ascending order: several if clients saw it at different ones. */
    public List<Long> offsets(@Nullable Object message) {
        return List.copyOf(offsets.getOrDefault(message, Set.of()));
    }

    /** The first offset at which clients saw more than one of these messages. */
    Optional<Long> shared(Collection<? extends @Nullable Object> several) {
        return messages.entrySet().stream()
                .filter(at -> at.getValue().stream().filter(several::contains).count() > 1)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public Optional<Op> sender(@Nullable Object message) {
        return Optional.ofNullable(senders.get(message));
    }
}
