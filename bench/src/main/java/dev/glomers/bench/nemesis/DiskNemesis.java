package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fault that has {@link DiskParameters}. It ends on all nodes at once, except for a kill, which {@link NodeNemesis}
 * ends. The value of a completed op is {@code {node result}}, and the op lists the {@link DiskEvent}s of its nodes.
 */
record DiskNemesis(Fault fault, DiskControl control, List<String> nodes, Targets targets, Seed seed)
        implements Nemesis {
    static Faults faults(Fault fault, DiskControl control, Victims victims, double intervalSeconds, Seed seed) {
        List<String> nodes = victims.all();
        List<String> candidates = victims.of(fault).stream()
                .filter(node ->
                        !fault.corruptsFiles() || control.corruptibleNodes().contains(node))
                .toList();
        Targets targets = new Targets(candidates, seed.fork("targets").stream());
        DiskNemesis nemesis = new DiskNemesis(fault, control, nodes, targets, seed.fork("damage"));
        return Faults.alternating(fault, intervalSeconds, seed, nemesis::draw, nemesis);
    }

    private @Nullable Object draw(Seed draw) {
        Keyword target = fault.corruptsFiles() ? Targets.ONE : targets.drawNonEmpty(draw);
        return DiskParameters.draw(fault, draw.fork("parameters")).valueFor(target);
    }

    @Override
    public void invoke(Op op, Consumer<Object> done) {
        if (!op.f().equals(fault.begins())) {
            end(done);
            return;
        }
        Object target = DiskParameters.target(op.value());
        List<String> hit = target instanceof List || !targets.nodes().isEmpty() ? targets.of(target) : List.of();
        DiskParameters parameters = DiskParameters.of(op.value());
        control.aim(hit, parameters, () -> begin(hit, parameters, done));
    }

    private void begin(List<String> hit, DiskParameters parameters, Consumer<Object> done) {
        Map<String, Keyword> results = new LinkedHashMap<>();
        hit.forEach(node -> results.put(node, control.begin(node, fault, parameters, seed.fork(node))));
        complete(results, done);
    }

    /** Waits for the last node, since nodes need time to start. */
    private void end(Consumer<Object> done) {
        // Keep the order of the nodes, not that of their responses.
        Map<String, Keyword> results = new LinkedHashMap<>();
        nodes.forEach(node -> results.put(node, Keyword.of("starting")));
        int[] left = {nodes.size()};
        for (String node : nodes) {
            control.end(node, fault, result -> {
                results.put(node, result);
                left[0]--;
                if (left[0] == 0) {
                    complete(results, done);
                }
            });
        }
    }

    private void complete(Map<String, Keyword> results, Consumer<Object> done) {
        List<?> events = results.keySet().stream()
                .flatMap(node -> control.takeEvents(node).stream())
                .map(DiskEvent::toEdn)
                .toList();
        done.accept(events.isEmpty() ? results : new Faults.Annotated(results, DiskEvent.KEY, events));
    }
}
