package dev.glomers.bench.session;

import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The last requests to a node have all timed out, and faults do not explain all of them.
 *
 * @param function empty if the node has answered nothing. Otherwise it has answered no request with this function
 * @param sinceNanos in the time of the history
 * @param timeouts the completions of these requests
 */
record UnansweredRequests(String node, Optional<String> function, long sinceNanos, List<Op> timeouts) {
    /** Faults do not explain the timeout of a request that has waited this long while none was active. */
    private static final long TIME_TO_ANSWER_NANOS = 1_000_000_000;

    static List<UnansweredRequests> in(Scene scene) {
        Map<String, List<Operation>> byNode = new LinkedHashMap<>();
        scene.nodes().forEach(node -> byNode.put(node, new ArrayList<>()));
        for (Operation request : scene.requests()) {
            if (request.completion().isPresent()) {
                scene.node(request.invocation().process()).map(byNode::get).ifPresent(all -> all.add(request));
            }
        }
        List<FaultInterval> faults = scene.effectiveFaults();
        List<UnansweredRequests> all = new ArrayList<>();
        byNode.forEach((node, requests) -> of(node, requests, faults).ifPresent(all::add));
        return all;
    }

    private static Optional<UnansweredRequests> of(String node, List<Operation> requests, List<FaultInterval> faults) {
        Optional<UnansweredRequests> ofAll = among(node, Optional.empty(), requests, faults);
        if (ofAll.isPresent()) {
            return ofAll;
        }
        Map<String, List<Operation>> byFunction = new LinkedHashMap<>();
        for (Operation request : requests) {
            byFunction
                    .computeIfAbsent(request.invocation().f(), first -> new ArrayList<>())
                    .add(request);
        }
        return byFunction.entrySet().stream()
                .flatMap(entry -> among(node, Optional.of(entry.getKey()), entry.getValue(), faults).stream())
                .min(Comparator.comparingLong(UnansweredRequests::sinceNanos));
    }

    /** @param requests in the order of their invocations */
    private static Optional<UnansweredRequests> among(
            String node, Optional<String> function, List<Operation> requests, List<FaultInterval> faults) {
        int first = requests.size();
        while (first > 0 && Timeouts.timedOut(requests.get(first - 1).last())) {
            first--;
        }
        List<Operation> unanswered = requests.subList(first, requests.size());
        if (unanswered.stream().noneMatch(request -> hadTimeWithoutFaults(request, faults))) {
            return Optional.empty();
        }
        long lastAnswerNanos = requests.stream()
                .filter(request -> !Timeouts.timedOut(request.last()))
                .mapToLong(request -> request.last().timeNanos())
                .max()
                .orElse(0);
        long sinceNanos =
                Math.max(lastAnswerNanos, unanswered.get(0).invocation().timeNanos());
        return Optional.of(new UnansweredRequests(
                node,
                function,
                sinceNanos,
                unanswered.stream().map(Operation::last).toList()));
    }

    private static boolean hadTimeWithoutFaults(Operation request, List<FaultInterval> faults) {
        long sentNanos = request.invocation().timeNanos();
        long endNanos = request.last().timeNanos();
        long neededNanos = Math.min(TIME_TO_ANSWER_NANOS, endNanos - sentNanos);
        return LongStream.concat(
                        LongStream.of(sentNanos), faults.stream().mapToLong(fault -> fault.stopNanos(endNanos)))
                .filter(from -> from >= sentNanos && from + neededNanos <= endNanos)
                .anyMatch(from -> faults.stream()
                        .noneMatch(fault ->
                                fault.startNanos() < from + neededNanos && fault.stopNanos(Long.MAX_VALUE) > from));
    }

    String sentence() {
        return "Node " + node + " has not answered"
                + function.map(name -> " any " + name).orElse("") + " since " + Seconds.hundredths(sinceNanos) + ".";
    }
}
