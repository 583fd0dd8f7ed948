package dev.glomers.bench.result;

import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the nodes that served no client. Such a node may work correctly: a follower may refuse all requests, and a
 * fault may last for the whole test. A node only counts as absent if neither explains its failed requests.
 */
public final class IdleNodes {
    /** Fewer requests can all fail by chance. */
    private static final int MIN_REQUESTS = 3;

    private static final Keyword ERROR = Keyword.of("error");
    /** A node that works sends these errors, because of its data or its role. */
    private static final List<Keyword> REGULAR_ERRORS = Stream.of(
                    ErrorCode.KEY_DOES_NOT_EXIST,
                    ErrorCode.KEY_ALREADY_EXISTS,
                    ErrorCode.PRECONDITION_FAILED,
                    ErrorCode.TXN_CONFLICT,
                    ErrorCode.NOT_A_MEMBER)
            .map(code -> Keyword.of(code.label()))
            .toList();

    private final Scene scene;
    private final NodeActivity activity;
    /** All requests to each node that served no client. Muted nodes have their own warning. */
    private final Map<String, List<Operation>> requests = new LinkedHashMap<>();

    IdleNodes(Scene scene, NodeActivity activity) {
        this.scene = scene;
        this.activity = activity;
        for (Operation request : scene.requests()) {
            // No checker looks at the response to an assign, so it does not show that its node serves the log.
            if (request.last().isOk("assign")) {
                continue;
            }
            scene.node(request.invocation().process())
                    .ifPresent(node -> requests.computeIfAbsent(node, first -> new ArrayList<>())
                            .add(request));
        }
        requests.keySet().removeAll(activity.muted());
        requests.values().removeIf(all -> all.stream().anyMatch(IdleNodes::wasServed));
    }

    /** Whether the request succeeded, or got an error that a working node sends. */
    public static boolean wasServed(Operation request) {
        Object errorName = Edn.at(request.last().extra().get(ERROR), 0);
        return request.type() == OpType.OK || errorName != null && REGULAR_ERRORS.contains(errorName);
    }

    /**
     * A warning about all nodes that served no client. Empty if no request succeeded at all, which the checkers report.
     */
    Optional<String> warning() {
        boolean isAnyOk = scene.history().clientOps().anyMatch(op -> op.type() == OpType.OK);
        return isAnyOk && !requests.isEmpty() ? Optional.of(describe(requests.keySet())) : Optional.empty();
    }

    /** Present if a node is absent. The sentence names all nodes that served no client. */
    Optional<EvidenceGap> gap() {
        List<Operation> toAbsentNodes = requests.keySet().stream()
                .filter(this::isAbsent)
                .flatMap(node -> requestsTo(node).stream())
                .toList();
        if (toAbsentNodes.isEmpty()) {
            return Optional.empty();
        }
        EvidenceGap.Kind kind =
                haveAllTimedOut(toAbsentNodes) ? EvidenceGap.Kind.SILENT_NODES : EvidenceGap.Kind.ABSENT_NODES;
        return Optional.of(new EvidenceGap(kind, describe(requests.keySet())));
    }

    private static boolean haveAllTimedOut(List<Operation> requests) {
        return requests.stream().allMatch(request -> Timeouts.timedOut(request.last()));
    }

    private boolean isAbsent(String node) {
        List<Operation> all = requestsTo(node);
        List<FaultInterval> faults = scene.effectiveFaults();
        List<Outage> outages = Outage.of(scene);
        Predicate<Operation> isUnexplained = switch (activity.peerTraffic().apply(node)) {
            case NONE -> request -> outages.stream().noneMatch(outage -> isDuring(outage, node, request));
            case UNCERTAIN -> request -> faults.stream().noneMatch(fault -> isDuring(fault, request));
            // A follower that refuses requests at least responds to them.
            case SEEN -> {
                boolean isSilent = faults.isEmpty() && haveAllTimedOut(all);
                yield request -> isSilent;
            }
        };
        return all.stream().filter(isUnexplained).count() >= MIN_REQUESTS;
    }

    private boolean isDuring(Outage outage, String node, Operation request) {
        long sentNanos = request.invocation().timeNanos();
        return outage.node().equals(node)
                && sentNanos >= outage.fromNanos()
                && sentNanos - activity.startupNanos() <= outage.toNanos();
    }

    /** Whether the request overlapped with the fault, or with the time that nodes have to recover from it. */
    static boolean isDuring(FaultInterval fault, Operation request) {
        return request.last().timeNanos() >= fault.startNanos()
                && request.invocation().timeNanos() - Workloads.RECOVERY_NANOS <= fault.stopNanos(Long.MAX_VALUE);
    }

    private List<Operation> requestsTo(String node) {
        return requests.getOrDefault(node, List.of());
    }

    private String describe(Collection<String> nodes) {
        int count = nodes.stream().mapToInt(node -> requestsTo(node).size()).sum();
        return NodeNames.subject(nodes) + " served no client: 0 of " + Plural.of(count, "request") + " to "
                + (nodes.size() == 1 ? "it" : "them") + " succeeded.";
    }
}
