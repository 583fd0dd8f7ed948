package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.workload.generator.Plan;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An op of the nemesis whose target is already chosen.
 *
 * @param plan the op as the history shows it, with the kind of its target
 * @param target empty if the nemesis draws the target, or needs none
 * @param nodes the nodes that the op is meant for
 */
public record AimedOp(Fault fault, Plan plan, Optional<FaultTarget> target, List<String> nodes) {
    /** The op that begins a fault. */
    public static AimedOp of(Fault fault, @Nullable Object value, FaultTarget target, List<String> nodes) {
        return new AimedOp(fault, Plan.nemesis(fault.begins(), value), Optional.of(target), nodes);
    }

    /** The op that begins a fault whose nemesis draws the target. */
    static AimedOp withoutTarget(Fault fault, @Nullable Object value) {
        return new AimedOp(fault, Plan.nemesis(fault.begins(), value), Optional.empty(), List.of());
    }
}
