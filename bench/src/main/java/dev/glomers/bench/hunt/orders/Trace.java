package dev.glomers.bench.hunt.orders;

import dev.glomers.bench.hunt.orders.ExploredOrders.Beginning;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.sim.Packet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What each node and service received in a run, in its order. A message that a node sends by itself, for example after
 * a timer, has a position in this order, too.
 *
 * <p>From this follow other orders: if a node received two messages, and the second one was not caused by the first,
 * then they can change places. After Flanagan and Godefroid, <em>Dynamic Partial-Order Reduction for Model Checking
 * Software</em> (POPL 2005).
 */
final class Trace {
    /** The time between two messages that arrive one after the other. */
    private static final long INSTANT_NANOS = 1000;

    private final ExploredOrders played;
    private final long startNanos;
    private final Map<String, Delay> delays;
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final SortedMap<String, List<Step>> steps = new TreeMap<>();
    private boolean isLimited;

    /** @param usual the message, with its delay in the scenario */
    record Delay(MessageRule usual, long nanos) {
        MessageRule rule() {
            return usual.taking(nanos);
        }
    }

    /**
     * @param isAnswer whether its sender had just received one from its receiver
     * @param past how many steps of each node led to it
     */
    private record Sent(String name, MessageRule usual, long sentNanos, boolean isAnswer, Map<String, Integer> past) {
        /** Whether the scenario delivers it once. */
        boolean isMovable() {
            return usual.delaysNanos().size() == 1;
        }

        long usuallyDueNanos() {
            return sentNanos + usual.delaysNanos().get(0);
        }
    }

    /**
     * Without a message, the node sent one by itself. {@code past} is how many steps of each node led to this one, with
     * itself.
     */
    private record Step(int position, String what, @Nullable Sent message, long timeNanos, Map<String, Integer> past) {}

    /**
     * @param delays those that differ from the scenario's
     * @param startNanos when the first op began. Before that, nothing can change places
     */
    Trace(Recording run, Map<String, Delay> delays, long startNanos, ExploredOrders played) {
        this.played = played;
        this.startNanos = startNanos;
        this.delays = new LinkedHashMap<>(delays);
        List<Sent> all = new ArrayList<>();
        List<Sent> underWay = new ArrayList<>();
        Map<String, Map<String, Integer>> clients = new LinkedHashMap<>();
        long endNanos = 0;
        List<MessageRule> rules = run.delays();
        for (MessageJournal.Event event : run.messages().events()) {
            endNanos = event.timeNanos();
            if (event.isSend()) {
                Sent message = sent(rules.get(all.size()), endNanos, clients);
                all.add(message);
                underWay.add(message);
                sent.put(message.name, message);
            } else {
                Sent message = all.get(event.message().number());
                String dest = event.message().packet().dest();
                if (Packet.isClient(dest)) {
                    clients.put(dest, latest(clients.getOrDefault(dest, Map.of()), message.past));
                } else {
                    received(dest, message, endNanos);
                }
                underWay.remove(message);
            }
        }
        // The test ended before these came.
        long end = endNanos;
        underWay.stream()
                .filter(message -> message.isMovable()
                        && !Packet.isClient(message.usual.dest().get(0)))
                .filter(message -> dueNanos(message) > end)
                .sorted(Comparator.comparingLong(this::dueNanos))
                .forEach(message -> add(message.usual.dest().get(0), message.name, message, dueNanos(message)));
    }

    private Sent sent(MessageRule rule, long nowNanos, Map<String, Map<String, Integer>> clients) {
        String src = rule.src().get(0);
        String name = src + " -> " + rule.dest().get(0) + " " + rule.type().orElse("") + " "
                + rule.number().orElse(0);
        Delay delay = delays.get(name);
        MessageRule usual = delay == null ? rule : delay.usual();
        if (Packet.isClient(src)) {
            return new Sent(name, usual, nowNanos, false, clients.getOrDefault(src, Map.of()));
        }
        List<Step> own = steps.getOrDefault(src, List.of());
        Step last = own.isEmpty() ? null : own.get(own.size() - 1);
        Step cause = last == null || last.timeNanos < nowNanos ? add(src, "sends " + name, null, nowNanos) : last;
        boolean isAnswer = cause.message != null && cause.message.usual.src().equals(rule.dest());
        return new Sent(name, usual, nowNanos, isAnswer, cause.past);
    }

    private void received(String node, Sent message, long nowNanos) {
        List<Step> own = steps.getOrDefault(node, List.of());
        // Two messages can come at the same time. To repeat their order, the second one comes later.
        long timeNanos = own.isEmpty() ? nowNanos : Math.max(nowNanos, own.get(own.size() - 1).timeNanos + 1);
        if (message.isMovable() && timeNanos != dueNanos(message)) {
            delays.put(message.name, new Delay(message.usual, timeNanos - message.sentNanos));
        }
        add(node, message.name, message, timeNanos);
    }

    private long dueNanos(Sent message) {
        Delay delay = delays.get(message.name);
        return delay == null ? message.usuallyDueNanos() : message.sentNanos + delay.nanos();
    }

    private Step add(String node, String what, @Nullable Sent message, long nowNanos) {
        List<Step> own = steps.computeIfAbsent(node, key -> new ArrayList<>());
        Step last = own.isEmpty() ? null : own.get(own.size() - 1);
        Map<String, Integer> past =
                latest(last == null ? Map.of() : last.past, message == null ? Map.of() : message.past);
        past.put(node, own.size() + 1);
        Step step = new Step(
                played.after(last == null ? played.start(node) : last.position, what), what, message, nowNanos, past);
        own.add(step);
        return step;
    }

    private static Map<String, Integer> latest(Map<String, Integer> one, Map<String, Integer> other) {
        Map<String, Integer> latest = new TreeMap<>(one);
        other.forEach((node, count) -> latest.merge(node, count, Math::max));
        return latest;
    }

    List<Integer> positions() {
        return steps.values().stream().flatMap(List::stream).map(Step::position).toList();
    }

    /** How many messages the nodes and services received, or would have, since the first op. */
    int messages() {
        return (int) steps.values().stream()
                .flatMap(List::stream)
                .filter(step -> step.message != null && step.timeNanos >= startNanos)
                .count();
    }

    /** Whether there are more orders if messages may come later. */
    boolean isLimited() {
        return isLimited;
    }

    /**
     * The beginnings of other orders. In each, two steps of a node change places, or a message comes as late as
     * possible, since the node may do something by itself until then.
     *
     * @param maxLateNanos how much later than in the scenario a message may come
     * @param isNew whether this message was not late before: any message once, and an answer wherever the node waits
     *     for it
     */
    List<Beginning> others(long maxLateNanos, Predicate<String> isNew) {
        List<Beginning> others = new ArrayList<>();
        steps.forEach((node, own) -> IntStream.range(1, own.size())
                .forEach(i -> swapped(node, own, i, maxLateNanos).ifPresent(others::add)));
        steps.forEach((node, own) -> {
            for (int i = 0; i < own.size(); i++) {
                Sent message = own.get(i).message;
                if (message != null
                        && message.isMovable()
                        && own.get(i).timeNanos >= startNanos
                        && !Packet.isClient(message.usual.src().get(0))
                        && isNew.test(message.isAnswer ? own.get(i).position + " " : message.name)) {
                    Map<String, Delay> changed = unaffected(node, i + 1);
                    move(changed, message, message.usuallyDueNanos() + maxLateNanos);
                    others.add(new Beginning(changed, List.of()));
                }
            }
        });
        return others;
    }

    /** Lets a node's step come before the one that is just before it. */
    private Optional<Beginning> swapped(String node, List<Step> own, int index, long maxLateNanos) {
        Step first = own.get(index - 1);
        Step second = own.get(index);
        boolean isCaused =
                second.message == null ? first.message == null : second.message.past.getOrDefault(node, 0) >= index;
        if (isCaused || first.timeNanos < startNanos) {
            return Optional.empty();
        }
        Map<String, Delay> changed = unaffected(node, index);
        long secondNanos = second.timeNanos;
        if (second.message != null && second.message.isMovable()) {
            long before = index > 1 ? own.get(index - 2).timeNanos + INSTANT_NANOS : 0;
            secondNanos = Math.min(secondNanos, Math.max(second.message.usuallyDueNanos(), before));
            move(changed, second.message, secondNanos);
        }
        if (secondNanos >= first.timeNanos) {
            if (first.message == null || !first.message.isMovable()) {
                return Optional.empty();
            }
            long firstNanos = secondNanos + INSTANT_NANOS;
            if (firstNanos > first.message.usuallyDueNanos() + maxLateNanos) {
                isLimited = true;
                return Optional.empty();
            }
            move(changed, first.message, firstNanos);
        }
        List<Integer> positions = positionsBefore(secondNanos, node, index);
        positions.add(played.after(index > 1 ? own.get(index - 2).position : played.start(node), second.what));
        return Optional.of(new Beginning(changed, positions));
    }

    private static void move(Map<String, Delay> changed, Sent message, long timeNanos) {
        if (timeNanos == message.usuallyDueNanos()) {
            changed.remove(message.name);
        } else {
            changed.put(message.name, new Delay(message.usual, timeNanos - message.sentNanos));
        }
    }

    /** The delays of the messages that were not caused by a node's step with this number, from 1. */
    private Map<String, Delay> unaffected(String node, int number) {
        Map<String, Delay> left = new LinkedHashMap<>(delays);
        left.keySet()
                .removeIf(name -> Stream.ofNullable(sent.get(name))
                        .noneMatch(message -> message.past.getOrDefault(node, 0) < number));
        return left;
    }

    /** Where all other nodes are at a time, without what was caused by a node's step with this number. */
    private List<Integer> positionsBefore(long timeNanos, String node, int number) {
        List<Integer> positions = new ArrayList<>();
        steps.forEach((other, own) -> own.stream()
                .takeWhile(step -> step.timeNanos < timeNanos && step.past.getOrDefault(node, 0) < number)
                .reduce((before, last) -> last)
                .filter(last -> !other.equals(node))
                .ifPresent(last -> positions.add(last.position)));
        return positions;
    }
}
