package dev.glomers.bench.result;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the nodes that have served clients, and then stopped for good without a fault. Checkers accept such a history, since
 * an error or a timeout is no wrong response. {@link IdleNodes} has the nodes that never served, and {@link DeadNodes} those
 * that did not survive a fault.
 */
final class StoppedNodes {
    /** An election, or the recovery from a fault, may take this long. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

    /** Each timeout takes seconds, in which its client sends nothing else. */
    private static final int MIN_TIMEOUTS = 2;

    private static final int MIN_REFUSALS = 5;

    /** A node that fails now and then can end with a series of failures by chance. */
    private static final int MIN_FACTOR_OVER_EARLIER_SERIES = 4;

    /** The workloads whose specification asks for a final read on each node. */
    private static final List<String> WITH_FINAL_READS = List.of("broadcast", "g-set", "g-counter", "pn-counter");

    private final Scene scene;
    private final boolean isOfMaelstrom;
    private final List<FaultInterval> faults;
    private final Map<String, List<Operation>> requests = new LinkedHashMap<>();

    StoppedNodes(Scene scene) {
        this.scene = scene;
        this.isOfMaelstrom = Workloads.names().contains(scene.name());
        this.faults = scene.effectiveFaults();
        scene.clients().nodes().forEach(node -> requests.put(node, new ArrayList<>()));
        for (Operation request : scene.requests()) {
            // No checker looks at the response to an assign, so it does not show that its node serves the log.
            if (request.completion().isPresent() && !request.last().isOk("assign")) {
                scene.node(request.invocation().process()).map(requests::get).ifPresent(all -> all.add(request));
            }
        }
    }

    Optional<EvidenceGap> gap() {
        return stopped().or(this::withoutFinalRead).map(text -> new EvidenceGap(EvidenceGap.Kind.STOPPED_NODES, text));
    }

    private Optional<String> stopped() {
        List<String> nodes = requests.keySet().stream().filter(this::hasStopped).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> failed = finalFailures(nodes.get(0));
        return Optional.of("%s stopped serving without a fault: from %s on, all %s to %s failed."
                .formatted(
                        NodeNames.subject(nodes),
                        Seconds.hundredths(failed.get(0).invocation().timeNanos()),
                        Plural.of(failed.size(), "request"),
                        nodes.get(0)));
    }

    private boolean hasStopped(String node) {
        List<Operation> all = requestsTo(node);
        List<Operation> failed = finalFailures(node);
        long firstFaultNanos =
                faults.stream().mapToLong(FaultInterval::startNanos).min().orElse(Long.MAX_VALUE);
        List<Operation> unexcused = failed.stream()
                .filter(request -> request.last().timeNanos() < firstFaultNanos)
                .toList();
        if (unexcused.isEmpty() || failed.size() == all.size()) {
            return false;
        }
        long sinceNanos = unexcused.get(0).invocation().timeNanos();
        boolean areTimeouts = unexcused.stream().allMatch(request -> Timeouts.timedOut(request.last()));
        int earlierSeries = longestFailures(all.subList(0, all.size() - failed.size()));
        Op lastServed = all.get(all.size() - failed.size() - 1).invocation();
        return unexcused.size() >= (areTimeouts ? MIN_TIMEOUTS : MIN_REFUSALS)
                && unexcused.size() >= MIN_FACTOR_OVER_EARLIER_SERIES * earlierSeries
                && unexcused.get(unexcused.size() - 1).last().timeNanos() - sinceNanos >= PATIENCE_NANOS
                && requests.values().stream().noneMatch(toOther -> takesOver(toOther, lastServed));
    }

    /** Whether a node began to serve after this op. It may be a new leader, and the former one may then refuse all requests. */
    private boolean takesOver(List<Operation> toNode, Op lastServed) {
        return IntStream.range(0, toNode.size())
                .filter(i -> toNode.get(i).invocation().index() > lastServed.index())
                .anyMatch(i -> isServed(toNode.get(i)) && (i == 0 || !isServed(toNode.get(i - 1))));
    }

    /** The requests to a node after the last one that it has served. */
    private List<Operation> finalFailures(String node) {
        List<Operation> all = requestsTo(node);
        int first = all.size();
        while (first > 0 && !isServed(all.get(first - 1))) {
            first--;
        }
        return all.subList(first, all.size());
    }

    private int longestFailures(List<Operation> requests) {
        int longest = 0;
        int series = 0;
        for (Operation request : requests) {
            series = isServed(request) ? 0 : series + 1;
            longest = Math.max(longest, series);
        }
        return longest;
    }

    /** The server of a user's workload may refuse a request's data with any error, as when a stock is sold out. */
    private boolean isServed(Operation request) {
        return IdleNodes.wasServed(request) || !isOfMaelstrom && !Outages.isOutage(request.last());
    }

    private Optional<String> withoutFinalRead() {
        if (!WITH_FINAL_READS.contains(scene.name()) || Fault.mayNeedOperator(scene.history())) {
            return Optional.empty();
        }
        List<Op> finalReads = FinalReads.invocations(scene);
        List<String> nodes = new ArrayList<>();
        requests.forEach((node, all) -> {
            List<Operation> reads = all.stream()
                    .filter(request -> finalReads.contains(request.invocation()))
                    .toList();
            if (!reads.isEmpty() && reads.stream().noneMatch(read -> IdleNodes.wasServed(read) || isDisturbed(read))) {
                nodes.add(node);
            }
        });
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(NodeNames.subject(nodes) + " gave no final read, although no fault was in force.");
    }

    private boolean isDisturbed(Operation read) {
        return faults.stream()
                .anyMatch(fault ->
                        fault.stopNanos(Long.MAX_VALUE) >= read.invocation().timeNanos() - PATIENCE_NANOS);
    }

    private List<Operation> requestsTo(String node) {
        return requests.getOrDefault(node, List.of());
    }
}
