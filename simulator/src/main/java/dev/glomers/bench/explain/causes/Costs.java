package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.Propagation.Hop;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a test spends most on, for somebody who wants to improve a node: the commonest message between nodes, and the
 * way of the value that took longest to reach all of them.
 */
public record Costs(Scene scene, List<Message> messages) {
    /** Nodes may tell some others twice, such as those whose acknowledgement was lost. */
    private static final double FEW_TIMES = 1.2;

    /**
     * @param judged the results of the test
     * @param topology the one that the test suggested to the nodes of a broadcast
     */
    public static List<Cost> of(
            Scene scene,
            MessageJournal journal,
            @Nullable Object judged,
            Topology topology,
            Optional<Propagation> propagation) {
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
        boolean hasStaleValues = Edn.at(judged, "workload", "worst-stale", 0) != null;
        // Segments of TCP and UDP don't show which values they contain.
        if (hasStaleValues
                && costs.messages.stream().noneMatch(message -> message.packet().isSegment())) {
            costs.repetitions(type, journal.isComplete())
                    .ifPresent(text -> all.add(new Cost(Cost.Subject.MESSAGES, text)));
        }
        overlay.flatMap(Overlay::redundancy).ifPresent(all::add);
        propagation
                .flatMap(times -> way(times, overlay))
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
    private static Optional<String> way(Propagation propagation, Optional<Overlay> overlay) {
        List<Hop> route = propagation.route();
        Map<String, Long> waits = new LinkedHashMap<>();
        long transit = 0;
        // The first message is the client's request.
        for (int i = 1; i < route.size(); i++) {
            Hop hop = route.get(i);
            waits.put(hop.src(), Math.max(0, hop.sentNanos() - route.get(i - 1).receivedNanos()));
            transit += hop.receivedNanos() - hop.sentNanos();
        }
        if (waits.isEmpty()) {
            return Optional.empty();
        }
        Hop last = route.get(route.size() - 1);
        Map.Entry<String, Long> longest = most(waits);
        return Optional.of(
                "Value %s took longest, %s until %s had it: it waited %s in %s, and was %s on its way, in %s."
                        .formatted(
                                propagation.slowest(),
                                Seconds.shown(
                                        last.receivedNanos() - route.get(0).sentNanos()),
                                last.dest(),
                                Seconds.shown(longest.getValue()),
                                longest.getKey(),
                                Seconds.shown(transit),
                                Plural.of(waits.size(), "hop")
                                        + overlay.map(links -> links.afterHops(waits.size()))
                                                .orElse("")));
    }
}
