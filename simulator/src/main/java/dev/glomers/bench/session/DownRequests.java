package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.result.Outages;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the requests that the system has not served since a fault, although it has had quiet moments. */
final class DownRequests {
    /** Fewer attempts can all fail by chance. */
    private static final int MIN_ATTEMPTS = 5;

    private final History history;
    private final List<Operation> ops;
    private final List<FaultInterval> faults;

    DownRequests(Scene scene) {
        this.history = scene.history();
        this.ops = scene.clientOperations();
        this.faults = scene.faultIntervals();
    }

    /** The last invocation of each such request. */
    List<Op> invocations() {
        if (faults.isEmpty() || Fault.mayNeedOperator(history)) {
            return List.of();
        }
        Map<String, List<Operation>> byRequest = ops.stream()
                .collect(Collectors.groupingBy(op -> op.invocation().f(), TreeMap::new, Collectors.toList()));
        return byRequest.values().stream()
                .filter(attempts -> endInOutage(attempts) && !failWithoutFaults(attempts))
                .map(attempts -> attempts.get(attempts.size() - 1).invocation())
                // The checks already judge final reads.
                .filter(last -> !last.isFinal())
                .toList();
    }

    /** Whether no request of any kind was served at the end, in a test without final reads to say so. */
    boolean areAll() {
        return !faults.isEmpty() && endInOutage(ops) && history.clientOps().noneMatch(Op::isFinal);
    }

    private boolean endInOutage(List<Operation> attempts) {
        int quietAttempts = 0;
        for (int i = attempts.size() - 1;
                i >= 0 && Outages.isOutage(attempts.get(i).last());
                i--) {
            long sentNanos = attempts.get(i).invocation().timeNanos();
            boolean isQuiet = sentNanos > firstFaultNanos()
                    && faults.stream()
                            .noneMatch(fault ->
                                    fault.startNanos() <= sentNanos && sentNanos <= fault.stopNanos(Long.MAX_VALUE));
            quietAttempts += isQuiet ? 1 : 0;
        }
        return quietAttempts >= MIN_ATTEMPTS;
    }

    /** Then such an error is one of the system's usual answers, as for a lock that is taken. */
    private boolean failWithoutFaults(List<Operation> attempts) {
        return attempts.stream()
                .map(Operation::last)
                .dropWhile(Outages::isOutage)
                .anyMatch(op -> op.timeNanos() < firstFaultNanos() && Outages.isOutage(op));
    }

    private long firstFaultNanos() {
        return faults.stream().mapToLong(FaultInterval::startNanos).min().orElseThrow();
    }
}
