package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.ValueMessages;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a test spends most on, for somebody who wants to improve a node: the commonest message between nodes, and the
 * way of the value that took longest to reach all of them.
 */
public record Costs(Scene scene, List<Message> messages) {
    private static final int MAX_VALUE_LENGTH = 40;
    /** Nodes may tell some others twice, such as those whose acknowledgement was lost. */
    private static final double FEW_TIMES = 1.2;

    /**
     * @param judged the results of the test
     * @param topology the one that the test suggested to the nodes of a broadcast
     */
    public static List<Cost> of(Scene scene, MessageJournal journal, @Nullable Object judged, Topology topology) {
        Costs costs = new Costs(
                scene,
                journal.messages().stream()
                        .filter(message -> !message.packet().involvesClient())
                        .toList());
        if (costs.messages.isEmpty()) {
            return List.of();
        }
        Optional<Overlay> overlay = scene.name().equals("broadcast")
                ? Optional.of(new Overlay(scene.nodes(), costs.messages, topology))
                : Optional.empty();
        List<Cost> all = new ArrayList<>();
        overlay.flatMap(Overlay::distance).ifPresent(all::add);
        Map.Entry<String, Integer> type = costs.most(message -> message.type().split(" ", 2)[0]);
        all.add(new Cost(Cost.Subject.ANY, costs.commonest(type)));
        Optional<MissingValue> slowest = costs.slowest(judged);
        // Segments of TCP and UDP don't show which values they contain.
        if (costs.messages.stream().noneMatch(message -> message.packet().isSegment())) {
            slowest.flatMap(value -> costs.repetitions(type, journal.isComplete()))
                    .ifPresent(text -> all.add(new Cost(Cost.Subject.MESSAGES, text)));
        }
        overlay.flatMap(Overlay::redundancy).ifPresent(all::add);
        slowest.flatMap(value -> costs.way(value, overlay))
                .ifPresent(text -> all.add(new Cost(Cost.Subject.LATENCY, text)));
        return all;
    }

    /** {@code 62 % of the messages between nodes have the type gossip, and n0 sends 48 % of all.} */
    private String commonest(Map.Entry<String, Integer> type) {
        Map.Entry<String, Integer> sender = most(Message::src);
        return "%s %% of the messages between nodes have the type %s, and %s sends %s %% of all."
                .formatted(percent(type.getValue()), type.getKey(), sender.getKey(), percent(sender.getValue()));
    }

    private Map.Entry<String, Integer> most(Function<Message, String> property) {
        Map<String, Integer> counts = new TreeMap<>();
        messages.forEach(message -> counts.merge(property.apply(message), 1, Integer::sum));
        return most(counts);
    }

    private static <T extends Comparable<T>> Map.Entry<String, T> most(Map<String, T> counts) {
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
    }

    private String percent(int count) {
        return Rounding.percent((double) count / messages.size());
    }

    /** The element with the largest stable latency. */
    private Optional<MissingValue> slowest(@Nullable Object judged) {
        Object element = Edn.at(judged, "workload", "worst-stale", 0, "element");
        return element == null
                ? Optional.empty()
                : scene.history()
                        .clientOps()
                        .filter(op -> op.type() == OpType.OK && element.equals(op.value()))
                        .findFirst()
                        .map(op -> new MissingValue(null, element, op, Optional.empty()));
    }

    /** {@code There were 9,234 gossip messages for 270 values, though 6,480 would be enough to reach all nodes.} */
    private Optional<String> repetitions(Map.Entry<String, Integer> type, boolean isComplete) {
        long values = scene.history()
                .clientOps()
                .filter(op -> op.isOk("broadcast") || op.isOk("add"))
                .count();
        long enough = values * (scene.nodes().size() - 1);
        String known = Plural.of(values, "value") + ", though " + UnitFormat.count(enough)
                + " would be enough to reach all nodes";
        String count = (isComplete ? "" : "at least ") + UnitFormat.count(type.getValue());
        return Optional.of("There were " + count + " " + type.getKey() + " messages for " + known + ".")
                .filter(words -> type.getValue() - 1 > FEW_TIMES * enough);
    }

    /**
     * {@code Value 512 took longest, 0.56 s until n17 had it: it waited 0.36 s in n0, and was 0.2 s on its way, in 2
     * hops.}
     */
    private Optional<String> way(MissingValue value, Optional<Overlay> overlay) {
        Op added = scene.history().invocation(value.added()).orElse(value.added());
        String origin = scene.node(added.process()).orElse("");
        List<Message> carriers = ValueMessages.of(scene, messages, value);
        Map<String, Message> arrivals = ValueMessages.arrivals(carriers, origin, added.timeNanos(), Long.MAX_VALUE);
        Optional<Message> last = scene.nodes().stream()
                .filter(node -> !node.equals(origin))
                .flatMap(node -> Stream.ofNullable(arrivals.get(node)))
                .max(Comparator.comparing(Message::receivedNanos));
        // The journal may end while the value is on its way, and the last arrival in it is then not the last one.
        boolean reachedAll = scene.nodes().stream().allMatch(node -> node.equals(origin) || arrivals.containsKey(node));
        if (last.isEmpty() || !reachedAll) {
            return Optional.empty();
        }
        Map<String, Long> waits = new LinkedHashMap<>();
        long transit = 0;
        for (String node = last.get().dest(); !node.equals(origin); ) {
            Message arrival = arrivals.get(node);
            node = arrival == null ? origin : arrival.src();
            if (arrival == null || waits.containsKey(node)) {
                return Optional.empty();
            }
            transit += arrival.receivedNanos() - arrival.sentNanos();
            Message before = arrivals.get(node);
            long known = before == null ? added.timeNanos() : before.receivedNanos();
            waits.put(node, arrival.sentNanos() - known);
        }
        Map.Entry<String, Long> longest = most(waits);
        return Optional.of(
                "Value %s took longest, %s until %s had it: it waited %s in %s, and was %s on its way, in %s."
                        .formatted(
                                Edn.excerpt(value.value(), MAX_VALUE_LENGTH),
                                Seconds.shown(last.get().receivedNanos() - added.timeNanos()),
                                last.get().dest(),
                                Seconds.shown(longest.getValue()),
                                longest.getKey(),
                                Seconds.shown(transit),
                                Plural.of(waits.size(), "hop")
                                        + overlay.map(links -> links.afterHops(waits.size()))
                                                .orElse("")));
    }
}
