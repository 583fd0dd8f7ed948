package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link NodeFault}. The value of a completed op is {@code {node result}}. The ops of a fault with
 * parameters also list the {@link DiskEvent}s of their nodes.
 */
record NodeNemesis(Fault fault, NodeFault definition, FaultContext test, Targets targets, Seed damage)
        implements Nemesis {
    static NodeNemesis of(Fault fault, FaultContext test, Seed targets, Seed damage) {
        NodeFault definition = (NodeFault) FaultDefinition.of(fault);
        return new NodeNemesis(
                fault, definition, test, new Targets(definition.candidates(fault, test), targets.stream()), damage);
    }

    /** One schedule for these faults, which ends them on {@code :all} nodes, like db-package of jepsen.nemesis.combined. */
    static Faults sharingSchedule(List<Fault> faults, FaultContext test, Seed seed) {
        List<Generator> modes = new ArrayList<>();
        List<Generator> last = new ArrayList<>();
        Map<String, Nemesis> nemeses = new LinkedHashMap<>();
        for (Fault fault : faults) {
            NodeNemesis nemesis =
                    of(fault, test, seed.fork(FaultHits.resultOf(fault).name()), seed);
            Plan undo = Plan.nemesis(fault.ends(), Targets.ALL);
            Generator begin = Generators.drawn(
                    seed.fork(fault.label()), draw -> Plan.nemesis(fault.begins(), nemesis.draw(draw)));
            modes.add(Generators.flipFlop(begin, Generators.repeat(undo)));
            last.add(Generators.once(undo));
            nemeses.put(fault.begins(), nemesis);
            nemeses.put(fault.ends(), nemesis);
        }
        return new Faults(
                Generators.staggerFrom(
                        seed.fork("interval"),
                        test.intervalSeconds(),
                        test.firstKillSeconds(),
                        Generators.mix(seed.fork("mode"), modes)),
                Generators.sequence(last),
                nemeses);
    }

    /** Draws the value of an op that begins the fault. */
    @Nullable
    Object draw(Seed seed) {
        FaultParameters parameters = definition.drawsParameters(fault, test)
                ? definition.drawParameters(fault, test, seed.fork("parameters"))
                : FaultParameters.NONE;
        // An empty minority would waste the parameters, and most faults of a role with few nodes.
        boolean needsNode =
                test.victims().isLimited(fault) || !parameters.values().isEmpty();
        return parameters.valueFor(definition.drawTarget(targets, needsNode, seed));
    }

    @Override
    public void invoke(Op op, Consumer<Object> done) {
        if (op.f().equals(fault.begins())) {
            begin(op, done);
        } else {
            end(op, done);
        }
    }

    private void begin(Op op, Consumer<Object> done) {
        Object target = FaultParameters.target(op.value());
        List<String> hit = target instanceof List || !targets.nodes().isEmpty() ? targets.of(target) : List.of();
        FaultParameters drawn = FaultParameters.of(op.value());
        List<String> restarted = definition.restartsFirst(drawn) ? DiskMoments.watchable(test, hit) : List.of();
        if (restarted.stream().anyMatch(id -> test.filter().spares(fault, id, drawn))) {
            // The restart itself would be a kill that the test avoids.
            done.accept(inject(hit, List.of(), drawn, FaultParameters.NONE.withNames(FaultParameters.SPARE, hit)));
            return;
        }
        restarted.forEach(id -> test.filter().begins(fault, id, drawn).accept(List.of()));
        definition.awaitMoment(test, hit, drawn, () -> {
            FaultParameters amended = test.filter().amend(fault, hit, drawn);
            done.accept(inject(hit, restarted, drawn, amended));
        });
    }

    /**
     * Begins the fault now, and returns the value of its completion.
     *
     * @param restarted the nodes that the op has already killed once, even if it spares them now
     */
    private Object inject(List<String> hit, List<String> restarted, FaultParameters drawn, FaultParameters amended) {
        Map<String, Keyword> results = new LinkedHashMap<>();
        List<DiskEvent> events = new ArrayList<>();
        for (String id : hit) {
            if (amended.spares(id)) {
                results.put(id, restarted.contains(id) ? FaultHits.resultOf(fault) : NodeResults.SPARED);
                events.addAll(takeDiskEvents(id, true));
            } else {
                Consumer<List<DiskEvent>> noteDamage = test.filter().begins(fault, id, amended);
                Keyword result = definition.begin(test, id, amended, damage.fork(id));
                results.put(id, result);
                if (result.equals(NodeResults.KILLED) || result.equals(NodeResults.PAUSED)) {
                    test.network().noteHalted(id, fault.label());
                }
                List<DiskEvent> ofNode = takeDiskEvents(id, false);
                noteDamage.accept(ofNode);
                events.addAll(ofNode);
            }
        }
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        if (!amended.equals(drawn)) {
            entries.put(FaultParameters.AMENDED, amended.values());
        }
        if (fault == Fault.POWER_FAILURE) {
            PowerFailure.sparedFile(test).ifPresent(file -> entries.put(PowerFailure.SPARED_FILE, file));
        }
        return annotated(results, events, entries);
    }

    /** Ends the fault on all its nodes at the same time, and waits for the last one, since nodes need time to start. */
    private void end(Op op, Consumer<Object> done) {
        boolean endsByNode = fault.has(FaultTrait.ENDS_BY_NODE);
        // A scenario may have begun the fault on any node.
        List<String> nodes = endsByNode && !Targets.ALL.equals(op.value())
                ? targets.of(op.value())
                : test.victims().all();
        // Keep the order of the nodes, not that of their responses.
        Map<String, Keyword> results = new LinkedHashMap<>();
        nodes.forEach(id -> results.put(id, Keyword.of("starting")));
        int[] left = {nodes.size()};
        for (String id : nodes) {
            test.filter().ends(fault, id);
            definition.end(test, id, result -> {
                results.put(id, result);
                left[0]--;
                if (left[0] == 0) {
                    done.accept(endsByNode ? results : withDiskEvents(results));
                }
            });
        }
        if (nodes.isEmpty()) {
            done.accept(results);
        }
    }

    private Object withDiskEvents(Map<String, Keyword> results) {
        List<DiskEvent> events = results.keySet().stream()
                .flatMap(id -> takeDiskEvents(id, false).stream())
                .toList();
        return annotated(results, events, Map.of());
    }

    private List<DiskEvent> takeDiskEvents(String id, boolean isSpared) {
        return definition.hasOwnParameters() ? test.takeDiskEvents(id, isSpared) : List.of();
    }

    private static Object annotated(
            Map<String, Keyword> results, List<DiskEvent> events, Map<Keyword, @Nullable Object> more) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        if (!events.isEmpty()) {
            entries.put(DiskEvent.KEY, events.stream().map(DiskEvent::toEdn).toList());
        }
        entries.putAll(more);
        return entries.isEmpty() ? results : new Faults.Annotated(results, entries);
    }
}
