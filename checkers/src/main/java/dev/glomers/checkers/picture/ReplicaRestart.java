package dev.glomers.checkers.picture;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The restart of one node in a rolling restart. The completed op lists these under {@code :restarts}. All times are
 * those of the history.
 *
 * @param signalNanos when the node got its stop signal
 * @param endNanos when it exited, or was killed
 * @param exitStatus empty if it did not exit by itself, and was killed
 * @param backNanos when it was ready again, or the nemesis stopped waiting for that
 */
public record ReplicaRestart(
        String node, long signalNanos, long endNanos, OptionalInt exitStatus, long backNanos, boolean isReady) {
    public static final Keyword KEY = Keyword.of("restarts");

    /** The restarts that an op of the nemesis lists. Entries of another form, as in a foreign history, are ignored. */
    public static List<ReplicaRestart> of(Op op) {
        List<ReplicaRestart> restarts = new ArrayList<>();
        for (Object entry : op.extra().get(KEY) instanceof List<?> all ? all : List.of()) {
            if (Edn.at(entry, "node") instanceof String node
                    && Edn.at(entry, "signal") instanceof Long signal
                    && Edn.at(entry, "end") instanceof Long end
                    && Edn.at(entry, "back") instanceof Long back) {
                OptionalInt status = Edn.at(entry, "status") instanceof Number number
                        ? OptionalInt.of(number.intValue())
                        : OptionalInt.empty();
                restarts.add(new ReplicaRestart(
                        node, signal, end, status, back, Boolean.TRUE.equals(Edn.at(entry, "ready?"))));
            }
        }
        return restarts;
    }

    public Map<Keyword, @Nullable Object> toEdn() {
        Long status = exitStatus.isPresent() ? Long.valueOf(exitStatus.getAsInt()) : null;
        return Edn.map(
                "node",
                node,
                "signal",
                signalNanos,
                "end",
                endNanos,
                "status",
                status,
                "back",
                backNanos,
                "ready?",
                isReady);
    }

    /** {@code n1 exited with status 0}, or {@code n1 was killed}. */
    public String describe() {
        return node + (exitStatus.isPresent() ? " exited with status " + exitStatus.getAsInt() : " was killed");
    }
}
