package dev.glomers.bench.nemesis.avoid;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultFilter;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.PowerFailure;
import dev.glomers.bench.nemesis.avoid.FaultPattern.Circumstance;
import dev.glomers.bench.nemesis.point.Shapes;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.TestNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Records the {@link Injection}s of one test, and keeps its faults from matching the patterns that the plan avoids. It decides at
 * the moment of each fault, whatever has chosen that moment. It acts only by amending the fault's parameters, so a scenario
 * repeats the test without a guard.
 */
public final class FaultGuard implements FaultFilter {
    private final FaultContext test;
    private final List<FaultPattern> avoided;
    private final Map<String, Circumstances> nodes = new TreeMap<>();
    private final List<Injection> injections = new ArrayList<>();

    /** The positions of the injections that their nodes may still survive. */
    private final List<Integer> undecided = new ArrayList<>();

    public FaultGuard(FaultContext test, List<FaultPattern> avoided) {
        this.test = test;
        this.avoided = avoided;
        test.victims()
                .roles()
                .forEach((role, ids) -> ids.stream()
                        .filter(test.victims().all()::contains)
                        .forEach(id -> nodes.put(id, new Circumstances(test, id, role))));
    }

    private Circumstances of(String node) {
        return nodes.computeIfAbsent(node, id -> new Circumstances(test, id, id));
    }

    @Override
    public boolean spares(Fault fault, String node, FaultParameters parameters) {
        return !avoided.isEmpty() && !Collections.disjoint(avoided, of(node).before(fault, parameters));
    }

    @Override
    public FaultParameters amend(Fault fault, List<String> targets, FaultParameters drawn) {
        List<String> spared =
                targets.stream().filter(node -> spares(fault, node, drawn)).toList();
        FaultParameters amended = drawn.withNames(FaultParameters.SPARE, spared);
        List<String> untorn = files(fault, targets, Circumstance.TEARING);
        if (!fault.has(FaultTrait.CUTS_POWER)) {
            return untorn.isEmpty() ? amended : amended.withoutTear();
        }
        return amended.withNames(PowerFailure.KEEP, files(fault, targets, Circumstance.UNDOING))
                .withNames(PowerFailure.LOSE, untorn);
    }

    private List<String> files(Fault fault, List<String> targets, Circumstance damage) {
        return avoided.stream()
                .filter(pattern -> pattern.circumstance() == damage && pattern.isOf(fault))
                .filter(pattern ->
                        targets.stream().anyMatch(node -> of(node).role().equals(pattern.role())))
                .map(pattern -> Shapes.toGlob(pattern.detail()))
                .toList();
    }

    @Override
    public Consumer<List<DiskEvent>> begins(Fault fault, String id, FaultParameters parameters) {
        TestNode node = test.node(id);
        List<FaultPattern> patterns = of(id).before(fault, parameters);
        of(id).noteBegin(fault);
        if (node.hasCrashed() && !node.hasExitedForItsDisk()
                || !node.isRunning() && !fault.has(FaultTrait.NEEDS_MACHINE)) {
            // The fault comes too late to be a cause, or has no effect.
            return events -> {};
        }
        int earlierCrashes = node.countCrashPlaces();
        return events -> {
            patterns.addAll(of(id).ofDamage(fault, parameters, events));
            // A file that loses everything is not torn. If the failure recurs, it needs a wider cause.
            patterns.removeAll(avoided);
            undecided.add(injections.size());
            injections.add(new Injection(fault, id, patterns.stream().distinct().toList(), earlierCrashes, false));
        };
    }

    @Override
    public void ends(Fault fault, String node) {
        of(node).noteEnd(fault);
    }

    /**
     * Notes that an op has succeeded.
     *
     * @param hasServed tells the nodes that may have had a part in it
     * @param invokedNanos on the event loop's clock
     */
    public void succeeded(Predicate<String> hasServed, long invokedNanos) {
        for (Map.Entry<String, Circumstances> node : nodes.entrySet()) {
            if (hasServed.test(node.getKey()) && runsSince(node.getKey(), invokedNanos)) {
                node.getValue().noteServed();
            }
        }
        for (Integer position : List.copyOf(undecided)) {
            Injection injection = injections.get(position);
            if (test.node(injection.node()).countCrashPlaces() > 0) {
                undecided.remove(position);
            } else if (hasServed.test(injection.node())
                    && runsSince(injection.node(), invokedNanos)
                    && !of(injection.node()).isUnder(injection.fault())) {
                injections.set(position, injection.survived());
                undecided.remove(position);
            }
        }
    }

    private boolean runsSince(String id, long nanos) {
        TestNode node = test.node(id);
        return node.isRunning() && node.startedNanos() <= nanos;
    }

    /** Oldest first. */
    public List<Injection> injections() {
        return List.copyOf(injections);
    }
}
