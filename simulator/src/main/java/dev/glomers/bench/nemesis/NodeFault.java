package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fault that begins and ends on each of its nodes separately. A {@link NodeNemesis} draws the nodes, and collects the
 * results. Both {@link #begin} and {@link #end} must accept a node in any state.
 */
interface NodeFault extends FaultDefinition {
    /**
     * Begins the fault on one node, and returns the result for the history, which {@link FaultHits} reads.
     *
     * @param seed decides what the parameters leave open
     */
    Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed);

    /** Ends the fault on one node, on which it may never have begun. Passes on the result once, now or later. */
    void end(FaultContext test, String id, Consumer<Keyword> done);

    /** Whether random ops get parameters in this test. */
    default boolean drawsParameters(Fault fault, FaultContext test) {
        return hasOwnParameters();
    }

    default boolean hasOwnParameters() {
        return !parameters().stream().allMatch(FaultParameters.SPARE::equals);
    }

    /** Whether {@link #awaitMoment} begins with a kill and a start of the running targets. */
    default boolean restartsFirst(FaultParameters parameters) {
        return false;
    }

    default FaultParameters drawParameters(Seed seed) {
        return FaultParameters.NONE;
    }

    /** Draws the parameters for the current state of a test. */
    default FaultParameters drawParameters(Fault fault, FaultContext test, Seed seed) {
        return drawParameters(seed);
    }

    /** The nodes from which the targets are drawn. */
    default List<String> candidates(Fault fault, FaultContext test) {
        return test.victims().of(fault);
    }

    /** @param needsNode whether an empty minority, which Jepsen can draw, would waste the fault */
    default @Nullable Keyword drawTarget(Targets targets, boolean needsNode, Seed seed) {
        return targets.draw(needsNode, seed);
    }

    /** Runs the task, which begins the fault on these nodes, at the moment that the parameters name. */
    default void awaitMoment(FaultContext test, List<String> nodes, FaultParameters parameters, Runnable task) {
        task.run();
    }

    @Override
    default Faults create(Fault fault, FaultContext test, Seed seed) {
        NodeNemesis nemesis = NodeNemesis.of(fault, test, seed.fork("targets"), seed.fork("damage"));
        return Faults.alternating(fault, test.intervalSeconds(), seed, nemesis::draw, nemesis);
    }

    @Override
    default AimedOp aim(Fault fault, Aim aim) {
        return aim.atNodes(
                fault,
                kind -> drawsParameters(fault, aim.test())
                        ? drawParameters(fault, aim.test(), aim.seed()).valueFor(kind)
                        : kind);
    }

    @Override
    default Optional<NoEffect> explainNoEffect(List<Op> completions) {
        Sentences fix = new Sentences("", "use it in virtual time, with nodes that are separate processes");
        return NodeResults.anyIs(completions, NodeResults.NOT_SUPPORTED)
                ? Optional.of(new NoEffect(fix, false))
                : Optional.empty();
    }
}
