import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.HashMap;
import java.util.Map;

/**
 * Fails a test in which two clients bought the same ticket.
 *
 * <p>The history has two entries for each operation: its invocation and its completion. {@code isOk} selects the
 * completions that succeeded, whose value is the result. An indeterminate operation may or may not have taken effect,
 * so it proves nothing here.
 */
public class SoldOnce implements Checker {
    @Override
    public Verdict check(History history) {
        Map<Object, Op> sold = new HashMap<>();
        for (Op op : history) {
            Op before = op.isOk("buy") ? sold.put(op.value(), op) : null;
            if (before != null) {
                // The diagrams of the test mark these two operations. An AnomalyKind as the first argument would give
                // the failure its own name in hunts.
                return Verdict.invalid("Ticket " + op.value() + " was sold twice.", op, before);
            }
        }
        return Verdict.of(Validity.VALID);
    }
}
