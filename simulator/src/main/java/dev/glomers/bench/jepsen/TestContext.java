package dev.glomers.bench.jepsen;

import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.process.load.MachineLoad;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The facts about a test that only the runner knows.
 *
 * @param executable the nodes' program on this machine, if it is known and is not one of ours
 * @param isOurs whether the nodes are our programs, which are known to flush their messages
 * @param conditions the load of the machine during the test, if it was measured
 * @param missedFaults finds the requested faults that were not tested
 * @param hasLimits whether the cell has limits, so that it matters what the test spent its messages and time on
 * @param rigor applies to a test that Maelstrom ran. A store of the simulator says itself how it was judged
 */
public record TestContext(
        Optional<Path> executable,
        boolean isOurs,
        Optional<MachineLoad> conditions,
        Function<FaultEffects, List<TestedFaults.Missed>> missedFaults,
        boolean hasLimits,
        Rigor rigor) {
    /** What a pass needs beside the approval of Maelstrom's checkers. */
    public enum Rigor {
        /** Nothing. */
        MAELSTROM,
        /** No gap in the evidence, no hang and no untested fault, as in the releases before the strict default. */
        EVIDENCE,
        /** The evidence, the strict checks, and no warning with a consequence. */
        STRICT
    }

    /** For reading a store again, which then keeps the verdict that it has. */
    public static final TestContext NONE =
            new TestContext(Optional.empty(), false, Optional.empty(), effects -> List.of(), false, Rigor.EVIDENCE);

    /** For the first verdict on a test that ran elsewhere. */
    public static final TestContext IMPORTED =
            new TestContext(Optional.empty(), false, Optional.empty(), effects -> List.of(), false, Rigor.STRICT);

    boolean isStrict() {
        return rigor == Rigor.STRICT;
    }

    /** Why the machine was busy: {@code other programs used 2.3 of 4 cores}; empty if it was not. */
    Optional<String> disturbance() {
        return conditions.filter(MachineLoad::isDisturbed).map(MachineLoad::reason);
    }

    /** A sentence about other programs that kept the machine busy, or an empty text. */
    String meanwhile() {
        return disturbance().map(reason -> "Meanwhile, " + reason + ".").orElse("");
    }
}
