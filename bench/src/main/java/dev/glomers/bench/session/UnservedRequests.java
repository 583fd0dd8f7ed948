package dev.glomers.bench.session;

import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.explain.Timeouts;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the kinds of requests that the nodes never served in a scenario. That would fail a test with random ops. A
 * scenario stays valid, because a correct system may serve none of a few writes during an election or a partition, and
 * the shrinker would take that for a failure.
 */
final class UnservedRequests {
    private UnservedRequests() {}

    /** The warning for a valid scenario; empty if each kind of request was served at least once. */
    static Optional<Warning> warning(Scene scene) {
        SortedMap<String, List<Operation>> unserved = new TreeMap<>();
        for (Operation op : scene.clientOperations()) {
            unserved.computeIfAbsent(op.invocation().f(), first -> new ArrayList<>())
                    .add(op);
        }
        // These ops are no requests.
        TestChecks.KAFKA_CLIENT_OPS.forEach(unserved::remove);
        ProgramOps.RESERVED.forEach(unserved::remove);
        unserved.values().removeIf(ops -> ops.stream().anyMatch(IdleNodes::wasServed));
        if (unserved.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> ops = unserved.values().stream().flatMap(List::stream).toList();
        long timeouts = ops.stream().filter(op -> Timeouts.timedOut(op.last())).count();
        String text = "No " + String.join(" or ", unserved.keySet()) + " succeeded"
                + (timeouts == 0 ? "" : " (" + timeouts + " of " + Plural.of(ops.size(), "op") + " timed out)")
                + ". A scenario is valid without such evidence, so this verdict only says that no response was wrong.";
        return Optional.of(new Warning(Warning.Kind.REMARK, "", text));
    }
}
