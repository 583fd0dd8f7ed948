package dev.glomers.bench.nemesis.avoid;

import dev.glomers.bench.nemesis.Fault;
import java.util.List;

/**
 * A fault that has hit one node.
 *
 * @param patterns all that it matches
 * @param earlierCrashes at how many different places the node had crashed by itself before
 * @param isSurvived whether the node has served a request after the fault, before it ever crashed
 */
public record Injection(Fault fault, String node, List<FaultPattern> patterns, int earlierCrashes, boolean isSurvived) {
    Injection survived() {
        return new Injection(fault, node, patterns, earlierCrashes, true);
    }
}
