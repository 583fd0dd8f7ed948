package dev.glomers.bench.explain;

import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains a test in which fewer requests succeeded than its option {@code availability} requires. */
final class MissedAvailability {
    private static final int MAX_NAMED = 3;

    private MissedAvailability() {}

    /** The number of failed requests, and the time, the node and the faults of the first one. Empty if none failed. */
    static Optional<String> describe(Scene scene) {
        List<Operation> all = scene.clientOperations();
        List<Operation> failed =
                all.stream().filter(request -> request.type() != OpType.OK).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(UnitFormat.count(failed.size()) + " of " + Plural.of(all.size(), "request")
                + " failed, which is more than the required availability allows. "
                + (failed.size() == 1 ? "The " : "The first was the ")
                + request(scene, failed.get(0), failed.size() == 1) + withoutFaults(scene, failed));
    }

    /** The fault at the first failure may be a coincidence, if requests also failed between the faults. */
    private static String withoutFaults(Scene scene, List<Operation> failed) {
        List<FaultInterval> faults = scene.effectiveFaults();
        Predicate<Operation> isUndisturbed = request -> faults.stream()
                .noneMatch(fault -> fault.startNanos() <= request.last().timeNanos()
                        && request.invocation().timeNanos() <= fault.stopNanos(Long.MAX_VALUE));
        long count = failed.stream().filter(isUndisturbed).count();
        return count == 0 || isUndisturbed.test(failed.get(0))
                ? ""
                : " But " + UnitFormat.count(count) + " failed while no fault was active.";
    }

    private static String request(Scene scene, Operation request, boolean isOnly) {
        Op invocation = request.invocation();
        Optional<String> node = scene.node(invocation.process());
        String outcome = FailedOps.outcome(request.last());
        boolean hasTime = invocation.timeNanos() != Op.NO_TIME;
        return invocation.f() + " request" + node.map(id -> " to " + id).orElse("")
                + (hasTime ? String.format(Locale.ROOT, " at %.2f s", invocation.timeNanos() / 1e9) : "")
                + (isOnly ? " " : ", which ") + (outcome.isEmpty() ? "did not succeed" : "ended " + outcome)
                + (hasTime ? faults(scene, request, node) : "") + ".";
    }

    /** The faults at the time of the request or, if there were none, those that began while the client waited. */
    private static String faults(Scene scene, Operation request, Optional<String> node) {
        ActiveFaults faults = new ActiveFaults();
        boolean isLater = false;
        for (Operation change : Operation.ofNemesis(scene.history())) {
            Op op = change.last();
            if (scene.history().isOfHarmlessFault(op)) {
                continue;
            }
            if (op.index() > request.invocation().index()) {
                if (!faults.areNone() || op.index() > request.last().index()) {
                    break;
                }
                isLater = true;
            }
            faults.apply(op);
        }
        if (faults.areNone()) {
            return scene.effectiveFaults().size() < scene.faultIntervals().size()
                    ? ", although no fault affected it"
                    : ", while no fault was active";
        }
        String state = node.flatMap(id -> stateOf(id, faults, scene.nodes()))
                .orElseGet(() -> Enumeration.and(faults.names())
                        + (faults.names().size() == 1 ? " was the active fault" : " were the active faults"));
        return (isLater ? "; before it ended, " : ", while ") + state;
    }

    private static Optional<String> stateOf(String node, ActiveFaults faults, List<String> nodes) {
        if (!faults.runs(node)) {
            return Optional.of(node + (faults.isKilled(node) ? " was down" : " was paused"));
        }
        List<String> unreachable = nodes.stream()
                .filter(other -> !faults.passes(node, other) || !faults.passes(other, node))
                .toList();
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(node + " was cut off from " + NodeNames.list(unreachable, MAX_NAMED));
    }
}
