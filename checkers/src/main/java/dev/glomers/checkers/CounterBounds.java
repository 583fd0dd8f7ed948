package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The possible values of reads of a counter: a read is a sum of adds that were invoked before it ended and didn't fail. The
 * counter is only eventually consistent, so a read may lack any add, even one that an earlier read had.
 *
 * <p>Only the bounds of the sums are checked, so some wrong reads are not found, but no correct one is rejected.
 */
final class CounterBounds {
    private CounterBounds() {}

    /** A read outside its bounds, which are included. */
    record Violation(Op read, long lower, long upper) {
        Map<Keyword, @Nullable Object> toEdn() {
            return Edn.map("op", OpEdn.toTagged(read), "expected", List.of(lower, upper));
        }
    }

    static List<Violation> violations(History history) {
        List<Violation> violations = new ArrayList<>();
        long lower = 0;
        long upper = 0;
        for (Op op : history) {
            if (!(op.value() instanceof Long number)) {
                continue;
            }
            if (op.isInvocation("add") && history.end(op) != OpType.FAIL) {
                lower = Math.addExact(lower, Math.min(number, 0));
                upper = Math.addExact(upper, Math.max(number, 0));
            } else if (op.isOk("read") && (number < lower || number > upper)) {
                violations.add(new Violation(op, lower, upper));
            }
        }
        return violations;
    }
}
