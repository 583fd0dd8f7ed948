package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.warning.UnsentValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds nodes that never return what clients wrote through other nodes, or that do so without any message. */
final class UnsharedWrites {
    /** Keys are soon retired, so one node of several may miss the others' writes for a while by chance. */
    private static final int MIN_CHANCES_OF_SOME_NODES = 10 * UndoneTasks.MIN_CHANCES;

    private final Scene scene;
    private final Map<Item, String> writers = new LinkedHashMap<>();
    private final Map<Object, String> lastWriters = new LinkedHashMap<>();

    /** The nodes that have returned a value of another node. */
    private final SortedSet<String> informed = new TreeSet<>();

    /** The reads of keys whose last write had gone to another node. */
    private final List<Span> chances = new ArrayList<>();

    /** A value of a register, a message of a log, or an element of a set, whose key is empty. */
    private record Item(Object key, @Nullable Object value) {}

    UnsharedWrites(Scene scene) {
        this.scene = scene;
    }

    static Sentences withoutMessages(String node) {
        return Hint.SHARE_IN_MESSAGES.after(
                node + " returned what clients had sent only to other nodes, although the nodes exchanged no messages");
    }

    Optional<Sentences> find(boolean isSilent) {
        int nodes = scene.clients().nodes().size();
        boolean isSet = !scene.history().has("txn") && !scene.history().has("send");
        // The checker of sets requires replication, and guessed elements have their own warning.
        if (nodes < 2
                || (isSet && (!isSilent || UnsentValues.remark(scene.history()).isPresent()))) {
            return Optional.empty();
        }
        scene.history().clientOps().takeWhile(op -> informed.size() < nodes).forEach(this::add);
        if (isSilent && !informed.isEmpty()) {
            return Optional.of(withoutMessages(informed.first()));
        }
        CalmPeriods calm = new CalmPeriods(scene);
        List<Span> missed = chances.stream()
                .filter(read -> !informed.contains(read.node()))
                .filter(read -> isSilent || (read.fromNanos() > CalmPeriods.PATIENCE_NANOS && calm.contain(read)))
                .toList();
        if (missed.size() < (informed.isEmpty() ? UndoneTasks.MIN_CHANCES : MIN_CHANCES_OF_SOME_NODES)) {
            return Optional.empty();
        }
        String cause = (informed.isEmpty() ? "No node ever" : missed.get(0).node() + " never")
                + " read a value that was written through another node";
        return Optional.of(Hint.none(isSilent ? cause + ", and the nodes exchanged no messages" : cause));
    }

    private void add(Op op) {
        String node = scene.node(op.process()).orElseThrow();
        if (op.type() == OpType.INVOKE) {
            written(op).forEach(item -> {
                writers.put(item, node);
                lastWriters.put(item.key, node);
            });
        } else if (op.type() == OpType.OK) {
            read(op).forEach(item -> {
                if (!writers.getOrDefault(item, node).equals(node)) {
                    informed.add(node);
                } else if (!lastWriters.getOrDefault(item.key, node).equals(node)) {
                    chances.add(Span.of(op, scene));
                }
            });
        }
    }

    private static Stream<Item> written(Op invocation) {
        return switch (invocation.f()) {
            case "txn", "send" -> steps(invocation, false);
            case "broadcast", "add" -> Stream.of(new Item("", invocation.value()));
            default -> Stream.empty();
        };
    }

    private static Stream<Item> read(Op completion) {
        return switch (completion.f()) {
            case "txn" -> steps(completion, true);
            case "read" -> ResultMap.items(completion.value()).stream().map(element -> new Item("", element));
            case "poll" ->
                ResultMap.fields(Edn.at(completion.value(), 0, 1)).entrySet().stream()
                        .flatMap(log -> ResultMap.items(log.getValue()).stream()
                                .map(entry -> new Item(String.valueOf(log.getKey()), Edn.at(entry, 1))));
            default -> Stream.empty();
        };
    }

    private static Stream<Item> steps(Op op, boolean areRead) {
        return ObservedStep.of(op).stream()
                .filter(step -> step.isRead() == areRead)
                .map(step -> new Item(step.key(), step.value()));
    }
}
