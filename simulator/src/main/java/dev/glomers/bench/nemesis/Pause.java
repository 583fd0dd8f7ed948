package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.function.Consumer;

/** Nodes freeze, and later continue with their memory intact. */
final class Pause implements NodeFault {

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        return setPaused(test, id, true);
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        done.accept(setPaused(test, id, false));
    }

    private Keyword setPaused(FaultContext test, String id, boolean isPaused) {
        TestNode node = test.node(id);
        if (!node.isRunning()) {
            return NodeResults.NOT_RUNNING;
        }
        if (node.isPaused() == isPaused) {
            return Keyword.of(isPaused ? "already-paused" : "not-paused");
        }
        try {
            node.setPaused(isPaused);
            if (!isPaused) {
                test.network().noteResumed(id);
            }
            return isPaused ? NodeResults.PAUSED : Keyword.of("resumed");
        } catch (TestNode.NodeFailure e) {
            test.cluster().warn(id, String.valueOf(e.getMessage()));
            return Keyword.of(isPaused ? "pause-failed" : "resume-failed");
        }
    }
}
