package dev.glomers.bench.nemesis;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The results of a fault for each node, which are the value {@code {node result}} of its completed op. */
final class NodeResults {
    static final Keyword BEGUN = Keyword.of("begun");
    static final Keyword ENDED = Keyword.of("ended");
    static final Keyword KILLED = Keyword.of("killed");
    static final Keyword PAUSED = Keyword.of("paused");
    static final Keyword POWERED_OFF = Keyword.of("powered-off");
    static final Keyword CORRUPTED = Keyword.of("corrupted");
    static final Keyword RESET = Keyword.of("reset");
    static final Keyword LEFT = Keyword.of("left");
    static final Keyword SPARED = Keyword.of("spared");
    static final Keyword NOT_RUNNING = Keyword.of("not-running");
    static final Keyword NOT_SUPPORTED = Keyword.of("not-supported");
    static final Keyword STARTED = Keyword.of("started");
    static final Keyword ALREADY_RUNNING = Keyword.of("already-running");

    private NodeResults() {}

    /** Empty for an invocation, whose value is a target. */
    static Collection<?> of(Op op) {
        return op.value() instanceof Map<?, ?> byNode ? byNode.values() : List.of();
    }

    /** Whether this completion shows that a node runs again. Another fault or a restart policy may have started it. */
    static boolean isUpAfter(Op op, String node) {
        return op.value() instanceof Map<?, ?> byNode
                && (STARTED.equals(byNode.get(node)) || ALREADY_RUNNING.equals(byNode.get(node)));
    }

    static boolean isUntouched(@Nullable Object result) {
        return SPARED.equals(result) || NOT_RUNNING.equals(result) || NOT_SUPPORTED.equals(result);
    }

    static boolean anyIs(List<Op> completions, Keyword result) {
        return completions.stream().anyMatch(op -> of(op).contains(result));
    }
}
