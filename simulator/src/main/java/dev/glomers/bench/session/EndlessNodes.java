package dev.glomers.bench.session;

import dev.glomers.bench.explain.stacks.Stacks;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.util.Optional;

/**
 * Nodes do something without a pause, so the test would not end soon in virtual time. On the wall clock, it ends in
 * time.
 */
public final class EndlessNodes extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Sentences advice;
    private final String node;
    private final transient Optional<Place> place;

    /** The sentences say which threads compute, and where. The source line is that of the first thread. */
    private record Place(String sentences, String sourceLine, Stacks stacks) {}

    EndlessNodes(String what, String fix) {
        this(Sentences.withHint(what, fix), "", Optional.empty());
    }

    private EndlessNodes(Sentences advice, String node, Optional<Place> place) {
        super(advice.text());
        this.advice = advice;
        this.node = node;
        this.place = place;
    }

    /** @param what the words that follow the name of the node in a sentence */
    static EndlessNodes inLoop(String node, String what) {
        String fix = "if the node has that much to compute, raise compute-limit (--compute-limit); if it waits in a"
                + " loop, sleep in that loop";
        return new EndlessNodes(Sentences.withHint("Node " + node + " " + what, fix), node, Optional.empty());
    }

    EndlessNodes with(String sentences, String sourceLine, Stacks stacks) {
        return new EndlessNodes(advice, node, Optional.of(new Place(sentences, sourceLine, stacks)));
    }

    /** The node that computes without a pause. Empty if no single node is the cause. */
    String node() {
        return node;
    }

    Warning whyReal(SessionRecorder recorder) throws IOException {
        String cause = advice.cause() + ", so this test ran on the real clock, and another run may differ";
        return new Warning(Warning.Kind.REAL_CLOCK, "", withPlace(recorder, cause, advice.fix()));
    }

    /** Why the test ended, if it needs virtual time. */
    NodeFailure failure(SessionRecorder recorder, boolean hasRealClock) throws IOException {
        Sentences why = withPlace(
                recorder,
                advice.cause() + ", so this test would take very long in virtual time",
                advice.fix() + (hasRealClock ? "; or use --clock real" : ""));
        return new NodeFailure(
                new Warning(node.isEmpty() ? Warning.Kind.CRASH : Warning.Kind.HANG, node, why),
                "",
                // The thread is at another line of its loop in each test.
                place.map(known -> "endless loop in " + known.sourceLine.replaceFirst(":\\d+", ""))
                        .orElse(""));
    }

    /** Adds where the node computes, and keeps its stacks. */
    private Sentences withPlace(SessionRecorder recorder, String cause, String fix) throws IOException {
        if (place.isEmpty()) {
            return Sentences.withHint(cause, fix);
        }
        String whereStacksAre = recorder.keepStacks(node, place.get().stacks);
        return Sentences.withHint(cause + ". " + place.get().sentences, fix, whereStacksAre);
    }
}
