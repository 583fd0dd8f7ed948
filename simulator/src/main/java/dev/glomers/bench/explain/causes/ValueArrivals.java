package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.ActiveFaults;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.Propagation.Hop;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Decides after a test by which message each node first got each value, from what a {@link ValueFollower} has seen. */
final class ValueArrivals {
    private final Scene scene;
    private final ValueField requests;
    /** The requests that have added the acknowledged values. */
    private final Map<Integer, Hop> additions = new TreeMap<>();
    /** For each node, the ends of its pauses by their starts, on the clock of the messages. */
    private final Map<String, NavigableMap<Long, Long>> pauses = new LinkedHashMap<>();

    private final List<ValueField> trusted = new ArrayList<>();
    private boolean lacksRequests;

    private record Journey(int value, String lastNode, long nanos) {}

    /** @param add the function of the ops that add a value */
    ValueArrivals(Scene scene, String add, ValueField requests, ValueFields fields) {
        this.scene = scene;
        this.requests = requests;
        findPauses(findAdditions(add));
        trusted.add(requests);
        // After a pause, a node finds all messages at once, and its threads take them in any order.
        trusted.addAll(fields.passing(
                field -> !field.isRejected() && field.contradictions().stream().allMatch(this::meetsPause)));
    }

    /** Returns when the history begins, on the clock of the messages. An op begins shortly before its request is sent. */
    private long findAdditions(String add) {
        long originNanos = Long.MAX_VALUE;
        for (Operation operation : scene.clientOperations()) {
            Op op = operation.invocation();
            if (operation.type() == OpType.OK && op.f().equals(add) && op.value() instanceof Long value) {
                Optional<Hop> request =
                        scene.node(op.process()).flatMap(node -> requests.arrival(node, value.intValue()));
                if (request.isPresent()) {
                    additions.put(value.intValue(), request.get());
                    originNanos = Math.min(originNanos, request.get().sentNanos() - op.timeNanos());
                } else {
                    lacksRequests = true;
                }
            }
        }
        return originNanos;
    }

    private void findPauses(long originNanos) {
        ActiveFaults faults = new ActiveFaults();
        Map<String, Long> pausedSince = new LinkedHashMap<>();
        for (Operation operation : Operation.ofNemesis(scene.history())) {
            operation.completion().ifPresent(faults::apply);
            for (String node : scene.nodes()) {
                Long since = pausedSince.get(node);
                if (since == null && !faults.runs(node)) {
                    pausedSince.put(node, originNanos + operation.last().timeNanos());
                } else if (since != null && faults.runs(node)) {
                    pausedSince.remove(node);
                    pauses.computeIfAbsent(node, first -> new TreeMap<>())
                            .put(since, originNanos + operation.invocation().timeNanos());
                }
            }
        }
        pausedSince.forEach((node, since) ->
                pauses.computeIfAbsent(node, first -> new TreeMap<>()).put(since, originNanos + scene.endNanos()));
    }

    /** @param responses has the first response in which each node has returned each value */
    Optional<Propagation> propagation(ValueField responses) {
        if (additions.isEmpty() || lacksRequests || scene.nodes().size() < 2 || mayHaveForgotten()) {
            return Optional.empty();
        }
        List<Journey> journeys = new ArrayList<>();
        for (Map.Entry<Integer, Hop> addition : additions.entrySet()) {
            Optional<Hop> last = lastArrival(addition.getKey(), responses);
            if (last.isEmpty()) {
                return Optional.empty();
            }
            long nanos = last.get().receivedNanos() - addition.getValue().sentNanos();
            journeys.add(new Journey(addition.getKey(), last.get().dest(), nanos));
        }
        journeys.sort(Comparator.comparingLong(Journey::nanos));
        Journey slowest = journeys.get(journeys.size() - 1);
        return route(slowest.value, slowest.lastNode)
                .map(route ->
                        new Propagation(journeys.stream().map(Journey::nanos).toList(), slowest.value, route));
    }

    /** No message shows what a node still has after a restart, or when it has joined. */
    private boolean mayHaveForgotten() {
        return scene.faultIntervals().stream()
                .flatMap(interval -> Fault.of(interval.fault().name()).stream())
                .anyMatch(fault ->
                        fault.needsRestart() || fault.has(FaultTrait.RESTARTS_NODES) || fault == Fault.MEMBERSHIP);
    }

    /** Empty if a node never got the value, or if a node has returned it or passed it on before it got it in a trusted field. */
    private Optional<Hop> lastArrival(int value, ValueField responses) {
        List<Hop> arrivals = new ArrayList<>();
        for (String node : scene.nodes()) {
            Optional<Hop> first = firstArrival(node, value).filter(hop -> isFromKnower(hop, value));
            long returnedNanos =
                    responses.arrival(node, value).map(Hop::receivedNanos).orElse(Long.MAX_VALUE);
            if (first.isEmpty() || first.get().receivedNanos() > returnedNanos) {
                return Optional.empty();
            }
            arrivals.add(afterPause(first.get()));
        }
        return arrivals.stream().max(Comparator.comparingLong(Hop::receivedNanos));
    }

    private boolean isFromKnower(Hop hop, int value) {
        return hop.equals(additions.get(value))
                || firstArrival(hop.src(), value)
                        .filter(before -> before.receivedNanos() <= hop.sentNanos())
                        .isPresent();
    }

    private Optional<Hop> firstArrival(String receiver, int value) {
        Optional<Hop> first = Optional.empty();
        for (ValueField field : trusted) {
            Optional<Hop> hop = field.arrival(receiver, value);
            if (hop.isPresent()
                    && (first.isEmpty()
                            || hop.get().receivedNanos() < first.get().receivedNanos())) {
                first = hop;
            }
        }
        return first;
    }

    /** The messages that took a value to a node, from the client's request on. Empty if they do not lead back to it. */
    private Optional<List<Hop>> route(int value, String node) {
        List<Hop> backwards = new ArrayList<>();
        Optional<Hop> hop = firstArrival(node, value);
        while (hop.isPresent() && !backwards.contains(hop.get())) {
            backwards.add(hop.get());
            hop = firstArrival(hop.get().src(), value);
        }
        Collections.reverse(backwards);
        return Optional.of(backwards)
                .filter(route -> route.get(0).equals(additions.get(value)))
                .map(route -> route.stream().map(this::afterPause).toList());
    }

    private boolean meetsPause(Hop hop) {
        return afterPause(hop).receivedNanos() > hop.receivedNanos();
    }

    /** The network delivers to the stdin of a paused node, which reads it only when it runs again. */
    private Hop afterPause(Hop hop) {
        Map.Entry<Long, Long> pause =
                pauses.getOrDefault(hop.dest(), Collections.emptyNavigableMap()).floorEntry(hop.receivedNanos());
        return pause == null || pause.getValue() <= hop.receivedNanos()
                ? hop
                : new Hop(hop.src(), hop.dest(), hop.sentNanos(), pause.getValue());
    }
}
