package dev.glomers.checkers.picture;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.function.Predicate;

/**
 * A fault such as {@code partition}, and the functions of the nemesis that begin and end it, such as
 * {@code start-partition}.
 *
 * @param cutsPower whether nodes lose their power, and with it changes that they have not synced
 * @param isInForceAfter whether the completion of an op that begins the fault shows that it has hit anything
 */
public record FaultKind(String name, String begins, String ends, boolean cutsPower, Predicate<Op> isInForceAfter) {
    public FaultKind(String name, String begins, String ends) {
        this(name, begins, ends, false, completion -> true);
    }

    /** Whether an op ends a kill or a pause for one node, while the fault goes on for others. */
    public static boolean endsForOneNode(Op invocation) {
        return of(invocation.f()).ends().equals(invocation.f())
                && Keyword.of("one").equals(invocation.value());
    }

    /** The fault that this function begins or ends, in tests of the bench, Maelstrom or Jepsen. */
    public static FaultKind of(String f) {
        return switch (f) {
            case "kill", "start" -> new FaultKind("kill", "kill", "start");
            case "pause", "resume" -> new FaultKind("pause", "pause", "resume");
            case "leave", "join" -> new FaultKind("membership", "leave", "join");
            default -> {
                String name = f.replaceFirst("^(start|stop)-", "");
                yield new FaultKind(name, "start-" + name, "stop-" + name);
            }
        };
    }
}
