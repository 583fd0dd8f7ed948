package dev.glomers.checkers.linearizable;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the indeterminate adds to a {@linkplain Models#set set} whose elements no read returns. A set never shrinks, so such
 * an add can only have happened after all reads, and the verdict is the same without it. Each would double the states
 * that the search must rule out, and each partition of a leader leaves some.
 */
final class UnseenAdds {
    /** So few cost little, and the picture of an error should show them. */
    private static final int MAX_KEPT = 4;

    private UnseenAdds() {}

    /** Matches those of one object's calls that the search should leave out. For other models, it matches none. */
    static <O> Predicate<Call<O>> among(Model<?, O> model, List<Call<O>> calls) {
        if (!Models.isBuiltIn(model)
                || !(model.initial() instanceof Set)
                || calls.stream().noneMatch(Call::isDeterminate)) {
            return call -> false;
        }
        Set<Object> seen = new LinkedHashSet<>();
        for (Call<O> call : calls) {
            if (call.op() instanceof Action action
                    && action.f().equals("read")
                    && action.value() instanceof Collection<?> elements) {
                seen.addAll(elements);
            }
        }
        Predicate<Call<O>> isUnseen = call -> !call.isDeterminate()
                && call.op() instanceof Action action
                && action.f().equals("add")
                && !seen.contains(action.value());
        return calls.stream().filter(isUnseen).count() > MAX_KEPT ? isUnseen : call -> false;
    }
}
