package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The part of a long test that explains a finding: its ops, a few that were concurrent, and the nearest faults. */
final class Excerpt {
    private static final int MAX_CONCURRENT_OPS = 4;
    private static final int MAX_FAULTS = 3;

    private final List<Operation> blamed;

    /** The blamed ops without the final reads, which only show the failure, unless there are no others. */
    private final List<Operation> focus;

    private final List<Operation> operations = new ArrayList<>();
    private final List<FaultInterval> faults;

    Excerpt(Scene scene, Finding finding) {
        List<Operation> all = scene.clientOperations();
        Set<Integer> indexes =
                finding.ops().stream().map(scene.history()::began).collect(Collectors.toCollection(TreeSet::new));
        this.blamed = all.stream()
                .filter(each -> indexes.contains(each.invocation().index()))
                .toList();
        List<Operation> early =
                blamed.stream().filter(each -> !each.invocation().isFinal()).toList();
        this.focus = early.isEmpty() ? blamed : early;
        long endNanos = blamed.stream().mapToLong(Excerpt::endNanos).max().orElse(0);
        this.faults = scene.faultIntervals().stream()
                .filter(fault -> fault.startNanos() <= endNanos)
                .sorted(Comparator.comparing(fault -> distanceNanos(fault.startNanos(), fault.stopNanos(endNanos))))
                .limit(MAX_FAULTS)
                .toList();
        operations.addAll(blamed);
        all.stream()
                .filter(each -> !blamed.contains(each) && !each.invocation().isFinal())
                .filter(each -> distanceNanos(each.invocation().timeNanos(), endNanos(each)) == 0)
                .sorted(Comparator.comparing(this::beginsNanosApart))
                .limit(MAX_CONCURRENT_OPS)
                .forEach(operations::add);
    }

    private static long endNanos(Operation operation) {
        return operation.last().timeNanos();
    }

    /** The time between a period and the nearest op of the focus; 0 if they overlap. */
    private long distanceNanos(long fromNanos, long untilNanos) {
        return focus.stream()
                .mapToLong(op -> Math.max(
                        0, Math.max(fromNanos - endNanos(op), op.invocation().timeNanos() - untilNanos)))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private long beginsNanosApart(Operation other) {
        return focus.stream()
                .mapToLong(op -> Math.abs(
                        op.invocation().timeNanos() - other.invocation().timeNanos()))
                .min()
                .orElse(0);
    }

    boolean isEmpty() {
        return blamed.isEmpty();
    }

    boolean shows(Operation operation) {
        return operations.contains(operation);
    }

    /** Whether this is the request with which one of the ops began, or the response with which it ended. */
    boolean shows(Message message) {
        Packet packet = message.packet();
        return operations.stream()
                .anyMatch(each -> Packet.isClient(packet.src())
                                && message.sentNanos() == each.invocation().timeNanos()
                        || Packet.isClient(packet.dest()) && message.arrivals().contains(endNanos(each)));
    }

    boolean shows(FaultInterval fault) {
        return faults.contains(fault);
    }

    boolean shows(Outage outage) {
        return faults.stream()
                .anyMatch(fault -> outage.fromNanos() >= fault.startNanos()
                        && outage.fromNanos() < fault.stopNanos(Long.MAX_VALUE));
    }

    boolean shows(LogLine line) {
        return distanceNanos(line.timeNanos(), line.timeNanos()) == 0;
    }

    /** Says what the picture leaves out of a test with this many ops. */
    String describe(int allOps) {
        return "This shows " + operations.size() + " of " + UnitFormat.count(allOps) + " ops, with the nearest faults.";
    }
}
