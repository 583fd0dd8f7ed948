package dev.glomers.checkers.warning;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reports the error messages of nodes that point to a bug. The checkers accept any failed or indeterminate op, so a node
 * whose handler often throws is valid. This needs only the history, and so works for Maelstrom's tests too.
 */
public final class ErrorReplies {
    private static final int MAX_WARNINGS = 3;
    private static final int MAX_SHOWN = 160;

    /** Maelstrom's name for an error whose code is missing, or is none of its own. */
    private static final String UNKNOWN = "unknown";

    /** Maelstrom's libraries send these if a handler throws, is missing, or cannot read its request. */
    private static final List<String> OF_BUGS = List.of("crash", "not-supported", "malformed-request", UNKNOWN);

    /** Correct nodes send these during faults and while they start, but seldom otherwise. */
    private static final List<String> OF_OUTAGES =
            List.of("timeout", "node-not-found", "temporarily-unavailable", "abort");

    /** Errors of outages are reported if there are this many, and they are this share of one kind of request. */
    private static final int MIN_REFUSALS = 3;

    private static final double MIN_REFUSED_SHARE = 0.2;

    private ErrorReplies() {}

    /**
     * An op that ended with an error message.
     *
     * @param body the whole message. The history has it only if the workload's client does not catch errors
     */
    private record Reply(
            Op op,
            String name,
            @Nullable Object text,
            @Nullable Object body) {
        static Optional<Reply> of(Op op) {
            if (Edn.at(op.extra(), "error", 0) instanceof Keyword name) {
                return Optional.of(new Reply(op, name.name(), Edn.at(op.extra(), "error", 1), null));
            }
            Object data = Edn.at(op.extra(), "exception", "data");
            return Keyword.of("rpc-error").equals(Edn.at(data, "type")) && Edn.at(data, "name") instanceof Keyword name
                    ? Optional.of(new Reply(op, name.name(), Edn.at(data, "body", "text"), Edn.at(data, "body")))
                    : Optional.empty();
        }

        boolean lacksCode() {
            return name.equals(UNKNOWN) && body != null && !(Edn.at(body, "code") instanceof Long);
        }

        String kind() {
            if (!name.equals(UNKNOWN)) {
                return "the error " + name;
            }
            if (body == null) {
                return "an error whose code is missing, or is not one of Maelstrom's";
            }
            return lacksCode()
                    ? "an error without an integer as its code"
                    : "an error whose code is not one of Maelstrom's";
        }
    }

    /**
     * One warning for each kind of request and error, the most frequent first.
     *
     * @param hasOwnCodes whether the workload can declare error codes of its own as definite
     */
    public static List<String> of(History history, boolean hasOwnCodes) {
        Predicate<Reply> hasOwnCode =
                reply -> hasOwnCodes && reply.name.equals(UNKNOWN) && reply.op.type() == OpType.FAIL;
        return describeAll(history, reply -> !reply.lacksCode() && !hasOwnCode.test(reply));
    }

    /** The same for the errors that violate the protocol, because they have no integer as their code. */
    static List<String> withoutCode(History history) {
        return describeAll(history, Reply::lacksCode);
    }

    private static List<String> describeAll(History history, Predicate<Reply> isWanted) {
        Map<List<String>, List<Reply>> groups = new LinkedHashMap<>();
        history.clientOps()
                .filter(op -> op.type() == OpType.FAIL || op.type() == OpType.INFO)
                .flatMap(op -> Reply.of(op).stream())
                .filter(isWanted)
                .forEach(
                        reply -> groups.computeIfAbsent(List.of(reply.op.f(), reply.kind()), first -> new ArrayList<>())
                                .add(reply));
        return groups.values().stream()
                .filter(group -> OF_BUGS.contains(group.get(0).name) || isOutageWithoutFault(group, history))
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .limit(MAX_WARNINGS)
                .map(group -> describe(group, history))
                .toList();
    }

    /** Whether a node answered this op with an error message. */
    public static boolean isIn(Op completion) {
        return Reply.of(completion).isPresent();
    }

    private static boolean isOutageWithoutFault(List<Reply> group, History history) {
        if (!OF_OUTAGES.contains(group.get(0).name) || history.hasEffectiveFaults()) {
            return false;
        }
        int firstSuccess = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .mapToInt(Op::index)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        long refusals = group.stream()
                .filter(reply -> history.began(reply.op) > firstSuccess)
                .count();
        return refusals >= Math.max(MIN_REFUSALS, MIN_REFUSED_SHARE * requestsLike(group.get(0).op, history));
    }

    private static long requestsLike(Op example, History history) {
        return history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE && op.f().equals(example.f()))
                .count();
    }

    private static String describe(List<Reply> group, History history) {
        Reply first = group.get(0);
        Object quoted = first.name.equals(UNKNOWN) && first.body != null ? first.body : first.text;
        String cause = group.size() + " of " + Plural.of(requestsLike(first.op, history), first.op.f() + " request")
                + " got " + first.kind() + ", the first one at index " + first.op.shownIndex()
                + (quoted == null ? "" : ": " + Edn.excerpt(quoted, MAX_SHOWN));
        String fix = first.lacksCode() ? "put the error's number into the field code, and its message into text" : "";
        return new Sentences(cause, fix).text();
    }
}
