package dev.glomers.checkers.workload;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the checks of locks and owners need in a user's workload. */
public final class Locks {
    private Locks() {}

    /**
     * A client asked for a lock that another one held. Otherwise, a service that grants every request would be correct,
     * too.
     *
     * @param lockOf the lock that the invocation of an acquire or a release is about
     */
    public static Requirement contention(Function<Op, @Nullable Object> lockOf) {
        return Requirement.of(
                history -> hasContention(history, lockOf),
                "No client tried to acquire what another client held, so mutual exclusion was not tested",
                "use more clients, a higher rate or fewer keys");
    }

    /** The first element of a value {@code [lock other]}; else null, as there is only one lock. */
    public static @Nullable Object lock(Op op) {
        return op.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : null;
    }

    /** The first element of a value {@code [thing owner]}; else the whole value. */
    public static @Nullable Object thing(Op op) {
        return op.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : op.value();
    }

    private static boolean hasContention(History history, Function<Op, @Nullable Object> lockOf) {
        Map<@Nullable Object, Integer> holders = new LinkedHashMap<>();
        Map<Integer, @Nullable Object> waiting = new LinkedHashMap<>();
        for (Op op : history) {
            if (op.isInvocation("acquire")) {
                Object lock = lockOf.apply(op);
                if (holders.getOrDefault(lock, op.process()) != op.process()) {
                    return true;
                }
                waiting.put(op.process(), lock);
            } else if (op.f().equals("acquire")) {
                Object lock = waiting.remove(op.process());
                if (op.type() == OpType.OK) {
                    if (waiting.containsValue(lock)) {
                        return true;
                    }
                    holders.put(lock, op.process());
                }
            } else if (op.isInvocation("release")) {
                holders.remove(lockOf.apply(op));
            }
        }
        return false;
    }

    /** Whether two acquires returned fencing tokens, whose order the check has then compared. */
    public static boolean hasTokens(History history) {
        return Requirements.oks(history, "acquire")
                        .filter(op -> token(op) != null)
                        .count()
                > 1;
    }

    /**
     * The same checker of locks for tokens of any type. A string of digits counts as a number, as in the JSON of etcd.
     * If other tokens do not grow, they may simply have no order, as UUIDs, so the verdict is unknown unless a lock had
     * two holders.
     */
    public static Checker withAnyTokens(Checker locks) {
        return CheckerWrapper.around(locks, (inner, original) -> {
            History history = withTokens(
                    original,
                    token -> token instanceof String text && text.matches("[0-9]{1,40}")
                            ? Edn.canonical(new BigInteger(text))
                            : token);
            Verdict verdict = new CrashSafeChecker(inner).check(history);
            Optional<Op> unordered = Requirements.oks(history, "acquire")
                    .filter(op -> token(op) != null && !(token(op) instanceof Number))
                    .findFirst();
            if (unordered.isEmpty() || verdict.validity() == Validity.VALID) {
                return verdict;
            }
            Verdict ofHolders = inner.check(withTokens(history, token -> null));
            String cause = "The check needs numbers as fencing tokens, but process %s got %s at %s"
                    .formatted(
                            unordered.get().shownProcess(),
                            OpText.value(token(unordered.get())),
                            OpText.time(unordered.get()));
            return ofHolders.validity() == Validity.INVALID
                    ? ofHolders
                    : Verdict.unknown(Sentences.withHint(
                                    cause, "if it is not a fencing token, rename it: result: {id: $reply.token}")
                            .text());
        });
    }

    private static @Nullable Object token(Op acquire) {
        return acquire.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : acquire.value();
    }

    private static History withTokens(History history, Function<@Nullable Object, @Nullable Object> change) {
        return Views.changed(
                history,
                op -> op.isOk("acquire")
                        ? op.withValue(Arrays.<@Nullable Object>asList(lock(op), change.apply(token(op))))
                        : op);
    }
}
