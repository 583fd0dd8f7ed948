package dev.glomers.runner.archive.results;

import static java.util.Comparator.comparingLong;

import dev.glomers.bench.explain.ActiveFaults;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds out from a history what each fault broke, and which outages fell into its time. */
final class FaultImpacts {
    /** An outage begins with the invocation of a request, which can precede the fault that makes the request fail. */
    private static final long IN_FLIGHT_NANOS = Duration.ofMillis(500).toNanos();

    private final Scene scene;
    private final ServiceLevel service;
    private final List<Operation> nemesis;
    private final List<FaultInterval> faults;
    private final long endNanos;

    private FaultImpacts(Scene scene, ServiceLevel service, List<FaultInterval> faults) {
        this.scene = scene;
        this.service = service;
        this.nemesis = Operation.ofNemesis(scene.history());
        this.faults = faults;
        this.endNanos = scene.endNanos();
    }

    /** The faults that began before the clients stopped sending requests, in the order of time. */
    static List<FaultImpact> of(Scene scene) {
        List<FaultInterval> faults = FaultInterval.of(scene.history(), Fault.kinds());
        if (faults.isEmpty()) {
            return List.of();
        }
        return ServiceLevel.of(Request.of(scene.history()), scene.concurrency())
                .map(service -> new FaultImpacts(scene, service, faults).all())
                .orElse(List.of());
    }

    private List<FaultImpact> all() {
        return faults.stream()
                .filter(fault -> fault.startNanos() < service.measured().toNanos())
                .sorted(comparingLong(FaultInterval::startNanos))
                .map(this::impact)
                .toList();
    }

    private FaultImpact impact(FaultInterval fault) {
        List<Period> down = service.outages().stream()
                .flatMap(outage -> share(fault, outage).stream())
                .toList();
        boolean isShared = faults.stream()
                .filter(other -> !other.equals(fault) && active(other).overlaps(active(fault)))
                .anyMatch(other -> down.stream().anyMatch(active(other)::overlaps));
        Damage damage = damage(fault);
        return new FaultImpact(
                fault.fault().name(),
                TimeSeriesBuilder.roundedSeconds(fault.startNanos()),
                TimeSeriesBuilder.roundedSeconds(fault.stopNanos(endNanos)),
                damage.shape(),
                FaultVictims.of(fault.fault(), opsDuring(fault), scene.nodes()),
                damage.hasMajority(),
                TimeSeriesBuilder.roundedSeconds(
                        down.stream().mapToLong(Period::nanos).sum()),
                isShared);
    }

    private Period active(FaultInterval fault) {
        return new Period(fault.startNanos(), fault.stopNanos(endNanos));
    }

    /** The part of an outage that counts for a fault. It lasts until the service is back, or a later fault takes over. */
    private Optional<Period> share(FaultInterval fault, Period outage) {
        if (!countsFor(fault, outage)) {
            return Optional.empty();
        }
        long until = faults.stream()
                .filter(later ->
                        later.startNanos() > fault.startNanos() && later.startNanos() >= fault.stopNanos(endNanos))
                .filter(later -> countsFor(later, outage))
                .mapToLong(FaultInterval::startNanos)
                .reduce(outage.toNanos(), Math::min);
        Period share = new Period(Math.max(outage.fromNanos(), fault.startNanos()), until);
        // If a later fault took over so soon, this one alone might have caused no outage.
        boolean isTooShort = until < outage.toNanos() && share.nanos() < ServiceLevel.MIN_OUTAGE_NANOS;
        return isTooShort ? Optional.empty() : Optional.of(share);
    }

    private boolean countsFor(FaultInterval fault, Period outage) {
        Period active = active(fault);
        boolean wasDown = outage.fromNanos() < active.fromNanos() - IN_FLIGHT_NANOS
                || outage.fromNanos() == service.measured().fromNanos();
        if (wasDown) {
            // A service that comes up in spite of the fault, as after its first election, was not stopped by it.
            long end = Math.min(active.toNanos(), service.measured().toNanos());
            long downNanos = end - Math.max(active.fromNanos(), outage.fromNanos());
            return outage.toNanos() >= end && downNanos >= ServiceLevel.MIN_OUTAGE_NANOS;
        }
        // The end of a fault can itself cause an outage, as when a node comes back and forces an election.
        return outage.fromNanos() < active.toNanos() + ServiceLevel.MIN_OUTAGE_NANOS;
    }

    private record Damage(
            @Nullable PartitionShape shape, @Nullable Boolean hasMajority) {}

    /** What the fault broke at its worst, since it can strike again before it ends. */
    private Damage damage(FaultInterval fault) {
        Map<String, Set<String>> drops = ActiveFaults.grudge(fault.start().last());
        Set<String> known = new TreeSet<>(scene.nodes());
        known.addAll(drops.keySet());
        drops.values().forEach(known::addAll);
        List<String> nodes = List.copyOf(known);
        if (fault.fault().cutsPower() && fault.start().last().value() instanceof Map<?, ?> byNode) {
            return new Damage(null, nodes.isEmpty() ? null : 2 * byNode.size() < nodes.size());
        }
        ActiveFaults broken = new ActiveFaults();
        boolean stopsNodes = false;
        boolean hasMajority = true;
        for (Op op : opsDuring(fault)) {
            broken.apply(op);
            stopsNodes |= !nodes.stream().allMatch(broken::runs);
            hasMajority &= hasMajority(nodes, broken);
        }
        return drops.isEmpty()
                ? new Damage(null, stopsNodes ? hasMajority : null)
                : new Damage(PartitionShape.of(nodes, broken::passes), hasMajority);
    }

    /** The completions of the fault's own ops, without the one that ends it for all nodes. */
    private List<Op> opsDuring(FaultInterval fault) {
        List<String> functions = List.of(fault.fault().begins(), fault.fault().ends());
        int end = fault.stop().map(nemesis::indexOf).orElse(nemesis.size());
        return nemesis.subList(nemesis.indexOf(fault.start()), end).stream()
                .map(Operation::last)
                .filter(op -> functions.contains(op.f()))
                .toList();
    }

    /** Whether some node could lead. Its followers need not reach each other. */
    private static boolean hasMajority(List<String> nodes, ActiveFaults broken) {
        List<String> running = nodes.stream().filter(broken::runs).toList();
        return running.stream()
                .mapToLong(leader -> running.stream()
                        .filter(other -> broken.passes(leader, other) && broken.passes(other, leader))
                        .count())
                .anyMatch(reached -> 2 * reached > nodes.size());
    }
}
