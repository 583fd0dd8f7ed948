package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each {@code request} had its effect once, such as a payment for an order. Requests have distinct values,
 * and the last {@code effects} returns those of all effects. The verdict is invalid if there are requests whose effect
 * is
 *
 * <ul>
 *   <li>{@code :repeated}
 *   <li>{@code :missing}, although the request was ok before they were read
 *   <li>{@code :unwanted}, since the request failed, or nobody made it
 * </ul>
 *
 * <p>An effect may differ from its request only in type, as {@code "7"} does from {@code 7}. That may be an error of
 * the service or of the workload, so the verdict is unknown, unless the history has an error even if the two are taken
 * as equal.
 */
public final class OnceChecker implements Checker {
    public static final AnomalyKind DUPLICATE_EFFECT = new AnomalyKind(
                    "duplicate-effect", "A request took effect more than once, such as a double payment.")
            .storedAs("repeated");
    public static final AnomalyKind LOST_EFFECT = new AnomalyKind(
                    "lost-effect", "A request was acknowledged, but had no effect.")
            .storedAs("missing")
            .in(AnomalyKind.Category.CONVERGENCE);
    public static final AnomalyKind UNEXPECTED_EFFECT = new AnomalyKind(
                    "unexpected-effect", "There is an effect of a request that failed, or that no client sent.")
            .storedAs("unwanted");

    /** The entry of a read of effects that lists those which it leaves out because they were undone. */
    public static final Keyword UNDONE = Keyword.of("undone");

    @Override
    public Verdict check(History history) {
        Optional<Op> last = history.clientOps().filter(op -> op.isOk("effects")).reduce((first, second) -> second);
        if (last.isEmpty() || !(last.get().value() instanceof Collection<?> effects)) {
            return Verdict.unknown("There was nothing to judge: no effects were read at the end.");
        }
        Verdict exact = judge(history, last.get(), effects, Edn::canonical);
        Optional<String> mismatch =
                exact.validity() == Validity.VALID ? Optional.empty() : typeMismatch(history, effects);
        if (mismatch.isEmpty()) {
            return exact;
        }
        Verdict asText = judge(history, last.get(), effects, Edn::display);
        return asText.validity() == Validity.INVALID ? asText : Verdict.unknown(mismatch.get());
    }

    /** Describes the first effect that no request has, but that has the same text as a request. */
    private static Optional<String> typeMismatch(History history, Collection<?> effects) {
        Set<@Nullable Object> sent = new LinkedHashSet<>();
        Map<String, Op> byText = new LinkedHashMap<>();
        history.clientOps().filter(op -> op.isInvocation("request")).forEach(request -> {
            sent.add(Edn.canonical(request.value()));
            byText.putIfAbsent(Edn.display(request.value()), request);
        });
        for (Object effect : effects) {
            Op request = byText.get(Edn.display(effect));
            if (request != null && !sent.contains(Edn.canonical(effect))) {
                String type = effect instanceof String ? " (a string)" : effect instanceof Number ? " (a number)" : "";
                return Optional.of("Among the effects, the check found " + Edn.write(effect) + type + " where "
                        + Edn.write(request.value()) + " was sent at " + OpText.time(request)
                        + ".\nFix: give the request a value of the same type as its effect, such as order-$unique.");
            }
        }
        return Optional.empty();
    }

    /** @param identity equal for a request and its effect */
    private static Verdict judge(
            History history, Op last, Collection<?> effects, Function<@Nullable Object, @Nullable Object> identity) {
        Map<@Nullable Object, Integer> counts = new LinkedHashMap<>();
        effects.forEach(effect -> counts.merge(identity.apply(effect), 1, Integer::sum));
        int began = history.began(last);
        Errors errors = new Errors(DUPLICATE_EFFECT, LOST_EFFECT, UNEXPECTED_EFFECT);
        // A request that failed may have been sent again. Then the effect belongs to the attempt that did not fail.
        List<Op> requests = history.clientOps()
                .filter(op -> op.isInvocation("request"))
                .sorted(Comparator.comparing(op -> history.end(op) == OpType.FAIL))
                .toList();
        requests.forEach(op -> {
            Integer found = counts.remove(identity.apply(op.value()));
            int count = found == null ? 0 : found;
            OpType end = history.end(op);
            String what = "The request with the value " + Edn.write(op.value()) + ", which began at " + OpText.time(op);
            if (count > 1) {
                errors.add(
                        DUPLICATE_EFFECT, what + ", had its effect " + count + " times.", OpEdn.toTagged(op), op, last);
            } else if (count == 0
                    && end == OpType.OK
                    && history.completion(op).filter(it -> it.index() < began).isPresent()) {
                boolean wasUndone = last.extra().get(UNDONE) instanceof Collection<?> undone
                        && undone.stream()
                                .anyMatch(effect -> Edn.display(effect).equals(Edn.display(op.value())));
                String loss = wasUndone ? "had its effect undone." : "had no effect.";
                errors.add(LOST_EFFECT, what + " and succeeded, " + loss, OpEdn.toTagged(op), op, last);
            } else if (count == 1 && end == OpType.FAIL) {
                errors.add(UNEXPECTED_EFFECT, what + " and failed, had its effect.", OpEdn.toTagged(op), op, last);
            }
        });
        counts.forEach((value, count) -> errors.add(
                UNEXPECTED_EFFECT,
                "Nobody made a request for the effect " + Edn.write(value) + ", which was read at " + OpText.time(last)
                        + ".",
                value,
                last));
        return errors.verdict(Edn.map("effect-count", (long) effects.size()));
    }
}
