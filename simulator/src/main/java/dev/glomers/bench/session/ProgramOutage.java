package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notices a system that is dead behind a client program that lives. Only the program can send requests, so a {@link Recovery}
 * cannot find out whether the system would still come back. The ops that it has reported are all the evidence.
 */
final class ProgramOutage {
    private static final String ADVICE =
            "correct the system, or let the program read once more after the faults have ended";

    /** A program that waits for the end of the faults gives the system this long too. */
    private static final Duration USUAL_RECOVERY = Duration.ofSeconds(Workloads.RECOVERY_SECONDS);

    private final List<Operation> ops;
    private final List<FaultInterval> faults;

    ProgramOutage(Scene scene) {
        this.ops = scene.clientOperations().stream()
                .filter(op -> !ProgramOps.RESERVED.contains(op.invocation().f()))
                .toList();
        this.faults = scene.faultIntervals();
    }

    /** The kinds of faults after whose first beginning the program has tried in vain. Another test may still pass them. */
    List<Observation> unsurvivedFaults() {
        Map<Fault, Long> firstNanos = new EnumMap<>(Fault.class);
        faults.forEach(each -> Fault.begunBy(each.fault().begins())
                .ifPresent(fault -> firstNanos.putIfAbsent(fault, each.startNanos())));
        List<Operation> failed = finalFailures();
        return firstNanos.entrySet().stream()
                .filter(first -> !failed.isEmpty() && lastSuccessNanos() <= first.getValue())
                .map(first -> Observation.notTested(
                        new Obligation(Obligation.Kind.FAULT, first.getKey().label()),
                        "no operation succeeded after it had begun",
                        ADVICE))
                .toList();
    }

    /** Present if all ops have failed since a fault, although the system has had time. Beyond the user's limit, that is a suspicion. */
    Optional<Observation> missingRecovery(Optional<Duration> limit) {
        List<Operation> failed = finalFailures();
        // Failures that begin without a fault can be answers, as when a stock is sold out.
        if (failed.isEmpty()
                || !meetsFault(lastSuccessNanos(), failed.get(0).last().timeNanos())
                || longestQuietNanos(failed) <= limit.orElse(USUAL_RECOVERY).toNanos()) {
            return Optional.empty();
        }
        Observation.Outcome outcome = limit.isPresent() ? Observation.Outcome.SUSPECT : Observation.Outcome.NOT_TESTED;
        return Optional.of(new Observation(
                Obligation.VERDICT,
                outcome,
                "no operation succeeded any more after a fault, also long after it had ended",
                ADVICE));
    }

    /** When the last op was sent that has succeeded. */
    private long lastSuccessNanos() {
        return ops.stream()
                .filter(op -> op.last().type() == OpType.OK)
                .mapToLong(ProgramOutage::sentNanos)
                .max()
                .orElse(0);
    }

    /** The ops that were invoked after the last one that has succeeded. */
    private List<Operation> finalFailures() {
        int first = ops.size();
        while (first > 0 && ops.get(first - 1).last().type() != OpType.OK) {
            first--;
        }
        return ops.subList(first, ops.size());
    }

    /** The longest time without any fault in which these ops were sent. */
    private long longestQuietNanos(List<Operation> failed) {
        long longestNanos = 0;
        long sinceNanos = sentNanos(failed.get(0));
        for (Operation op : failed) {
            if (meetsFault(sinceNanos, sentNanos(op))) {
                sinceNanos = sentNanos(op);
            }
            longestNanos = Math.max(longestNanos, sentNanos(op) - sinceNanos);
        }
        return longestNanos;
    }

    private boolean meetsFault(long fromNanos, long toNanos) {
        return faults.stream()
                .anyMatch(fault -> fault.startNanos() <= toNanos && fromNanos <= fault.stopNanos(Long.MAX_VALUE));
    }

    private static long sentNanos(Operation op) {
        return op.invocation().timeNanos();
    }
}
