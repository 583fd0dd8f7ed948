package dev.glomers.bench.nemesis;

import dev.glomers.bench.picture.Outage;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures what the faults of a test did, in the same way for each engine. {@link TestedFaults} judges the result. */
public record FaultEffects(Scene scene, FaultTraffic traffic) {
    /** What a history shows by itself: when faults were in force, but not what they met. */
    public static FaultEffects ofSchedule(History history) {
        return new FaultEffects(new Scene("", "", List.of(), 1, Fault.kinds(), history), FaultTraffic.UNKNOWN);
    }

    /** The effect of each fault that has hit a node, a link or a message. */
    public List<FaultEffect> all() {
        return Arrays.stream(Fault.values())
                .filter(fault -> times(fault) > 0 || traffic.hits().getOrDefault(fault, 0L) > 0)
                .map(this::of)
                .toList();
    }

    public FaultEffect of(Fault fault) {
        return new FaultEffect(
                fault.label(),
                times(fault),
                millisOf(periods(fault)),
                traffic.hits().get(fault),
                requests(fault));
    }

    /** The test's history, which now knows the faults that met nothing. */
    public History markedHistory() {
        return scene.history()
                .withHarmlessFaults(Arrays.stream(Fault.values())
                        .filter(fault -> scene.history().nemesisOps().stream()
                                .anyMatch(op ->
                                        op.f().equals(fault.begins()) || op.f().equals(fault.ends())))
                        .filter(fault -> of(fault).metNothing())
                        .flatMap(fault -> Stream.of(fault.begins(), fault.ends()))
                        .toList());
    }

    /** How often the fault has hit a node or a link. */
    public long times(Fault fault) {
        return scene.history().nemesisOps().stream()
                .mapToLong(op -> FaultHits.count(fault, op))
                .sum();
    }

    /** When the fault was in force. */
    public List<FaultInterval> periods(Fault fault) {
        return FaultInterval.of(scene.history(), List.of(fault.kind()));
    }

    /** For how long at least one fault was in force. */
    public long durationMs() {
        return millisOf(FaultInterval.of(scene.history(), Fault.kinds()));
    }

    private long millisOf(List<FaultInterval> periods) {
        long endNanos = scene.endNanos();
        long nanos = 0;
        long countedUntil = 0;
        for (FaultInterval period : periods.stream()
                .sorted(Comparator.comparingLong(FaultInterval::startNanos))
                .toList()) {
            long from = Math.max(countedUntil, period.startNanos());
            countedUntil = Math.max(from, period.stopNanos(endNanos));
            nanos += countedUntil - from;
        }
        return Math.round(UnitFormat.millisOf(nanos));
    }

    private @Nullable Long requests(Fault fault) {
        // A client that is a program chooses the node of each op itself.
        if (!fault.haltsNodes() || scene.history().clientOps().anyMatch(ProgramOps::isReported)) {
            return null;
        }
        List<FaultInterval> periods = periods(fault);
        List<Outage> outages = Outage.of(scene).stream()
                .filter(outage -> outage.hasEndedNode() == (fault != Fault.PAUSE)
                        && outage.isPowerFailure() == fault.has(FaultTrait.CUTS_POWER))
                .filter(outage -> periods.stream().anyMatch(period -> beginsIn(outage, period)))
                .toList();
        if (outages.stream()
                .allMatch(outage -> scene.clients().clientsOf(outage.node()).isEmpty())) {
            return null;
        }
        return scene.requests().stream()
                .filter(request -> outages.stream().anyMatch(outage -> meets(request, outage)))
                .count();
    }

    private static boolean beginsIn(Outage outage, FaultInterval period) {
        return period.startNanos() <= outage.fromNanos() && outage.fromNanos() <= period.stopNanos(Outage.NEVER);
    }

    private boolean meets(Operation request, Outage outage) {
        return request.invocation().timeNanos() < outage.toNanos()
                && request.completion().map(Op::timeNanos).orElse(Outage.NEVER) >= outage.fromNanos()
                && scene.clients().nodeOfProcess(request.invocation().process()).equals(outage.node());
    }
}
