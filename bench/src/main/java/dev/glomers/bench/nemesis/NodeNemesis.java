package dev.glomers.bench.nemesis;

import dev.glomers.bench.generator.Generator;
import dev.glomers.bench.generator.Generators;
import dev.glomers.bench.generator.Plan;
import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.random.Seed;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A fault of nodes, or of their machines. The value of a completed op is {@code {node result}}. */
record NodeNemesis(Fault fault, NodeControl control, List<String> nodes, Targets targets) implements Nemesis {
    /** A fault of machines, which ends on all of them at once. */
    static Faults ofMachines(Fault fault, NodeControl control, Victims victims, double intervalSeconds, Seed seed) {
        Targets targets = new Targets(victims.of(fault), seed.fork("targets").stream());
        return Faults.alternating(
                fault,
                intervalSeconds,
                seed,
                draw -> draw(targets, victims.isLimited(fault), draw),
                new NodeNemesis(fault, control, victims.all(), targets));
    }

    /**
     * {@code PAUSE}, {@code KILL} or both, like db-package of jepsen.nemesis.combined: one schedule, which ends on
     * {@code :all} nodes.
     */
    static Faults ofNodes(
            Set<Fault> chosen,
            NodeControl control,
            DiskControl disks,
            Victims victims,
            double intervalSeconds,
            Seed seed) {
        List<Generator> modes = new ArrayList<>();
        List<Generator> last = new ArrayList<>();
        Map<String, Nemesis> nemeses = new LinkedHashMap<>();
        for (Fault fault : List.of(Fault.PAUSE, Fault.KILL)) {
            if (chosen.contains(fault)) {
                Targets targets =
                        new Targets(victims.of(fault), seed.fork(fault == Fault.KILL ? "killed" : "paused").stream());
                Nemesis nemesis = new NodeNemesis(fault, control, victims.all(), targets);
                Plan undo = Plan.nemesis(fault.ends(), Targets.ALL);
                Generator begin = Generators.drawn(seed.fork(fault.label()), draw -> {
                    DiskParameters parameters = DiskParameters.areWorthDrawing(fault, disks, victims)
                            ? DiskParameters.draw(fault, draw.fork("parameters"))
                            : DiskParameters.NONE;
                    boolean needsNode =
                            victims.isLimited(fault) || parameters.moment().isPresent();
                    return Plan.nemesis(fault.begins(), parameters.valueFor(draw(targets, needsNode, draw)));
                });
                modes.add(Generators.flipFlop(begin, Generators.repeat(undo)));
                last.add(Generators.once(undo));
                nemeses.put(
                        fault.begins(),
                        fault == Fault.KILL ? new DiskNemesis(fault, disks, victims.all(), targets, seed) : nemesis);
                nemeses.put(fault.ends(), nemesis);
            }
        }
        return new Faults(
                Generators.stagger(seed.fork("interval"), intervalSeconds, Generators.mix(seed.fork("mode"), modes)),
                Generators.sequence(last),
                nemeses);
    }

    /** Jepsen's draw can be an empty minority. That would waste an aimed kill, and most faults of a role with few nodes. */
    private static @Nullable Keyword draw(Targets targets, boolean needsNode, Seed seed) {
        return needsNode ? targets.drawNonEmpty(seed) : Targets.draw(seed);
    }

    /** Changes all nodes at the same time, and waits for the last one, since nodes need time to start. */
    @Override
    public void invoke(Op op, Consumer<Object> done) {
        boolean begins = op.f().equals(fault.begins());
        // A scenario may have begun the fault on any node.
        boolean isOfAll = !begins && (fault.isOfMachine() || Targets.ALL.equals(op.value()));
        List<String> hit = isOfAll ? nodes : targets.of(op.value());
        // Keep the order of the nodes, not that of their answers.
        Map<String, Keyword> results = new LinkedHashMap<>();
        hit.forEach(node -> results.put(node, Keyword.of("starting")));
        int[] left = {hit.size()};
        for (String node : hit) {
            control.change(node, fault, begins, result -> {
                results.put(node, result);
                left[0]--;
                if (left[0] == 0) {
                    done.accept(results);
                }
            });
        }
        if (hit.isEmpty()) {
            done.accept(results);
        }
    }
}
