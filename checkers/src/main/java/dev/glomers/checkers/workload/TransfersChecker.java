package dev.glomers.checkers.workload;

import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the final balances of a bank reflect its transfers, whose values have the fields {@code from}, {@code to}
 * and {@code amount}. A history with transfers of another form is valid.
 *
 * <p>The initial balances are unknown, so the first read is the baseline. A transfer that began after the first read
 * had ended, and was acknowledged before a final read began, must be in the difference between the two. Any other
 * transfer that did not fail may or may not be, since the first read may be stale. The check compares each account with
 * the resulting bounds, so it misses errors that cancel out, but it rejects no correct history.
 *
 * <p>Results have the final reads with a {@code :wrong-balance}.
 */
public final class TransfersChecker implements Checker {
    public static final AnomalyKind WRONG_BALANCE = new AnomalyKind(
                    "wrong-balance", "The final balance of an account does not reflect its transfers.")
            .in(AnomalyKind.Category.CONVERGENCE);

    private record Transfer(Op invocation, String from, String to, long amount) {
        long changeOf(String account) {
            return (to.equals(account) ? amount : 0) - (from.equals(account) ? amount : 0);
        }
    }

    @Override
    public Verdict check(History history) {
        List<Op> reads = Requirements.oks(history, "read").toList();
        Optional<List<Transfer>> transfers = transfers(history);
        Errors errors = new Errors(WRONG_BALANCE);
        if (transfers.isPresent() && !history.has("open")) {
            for (Op read : reads) {
                if (read.isFinal() && history.began(read) > reads.get(0).index()) {
                    compare(history, transfers.get(), reads.get(0), read, errors);
                }
            }
        }
        return errors.verdict(Edn.map());
    }

    /** The transfers that may have taken effect; empty if one has a form that this check does not know. */
    private static Optional<List<Transfer>> transfers(History history) {
        List<Transfer> transfers = new ArrayList<>();
        for (Op op : history) {
            if (!op.isInvocation("transfer") || history.end(op) == OpType.FAIL) {
                continue;
            }
            if (!(op.value() instanceof Map<?, ?> fields)
                    || !(fields.get("amount") instanceof Long amount)
                    || fields.get("from") == null
                    || fields.get("to") == null) {
                return Optional.empty();
            }
            transfers.add(
                    new Transfer(op, JsonValues.name(fields.get("from")), JsonValues.name(fields.get("to")), amount));
        }
        return Optional.of(transfers);
    }

    private static void compare(History history, List<Transfer> transfers, Op first, Op last, Errors errors) {
        Map<?, ?> lastBalances = balances(last);
        for (Map.Entry<?, ?> account : balances(first).entrySet()) {
            if (!(account.getValue() instanceof Long before)
                    || !(lastBalances.get(account.getKey()) instanceof Long after)) {
                continue;
            }
            String name = JsonValues.name(account.getKey());
            long lower = before;
            long upper = before;
            for (Transfer transfer : transfers) {
                long change = transfer.changeOf(name);
                boolean isCertain = transfer.invocation.index() > first.index()
                        && history.completion(transfer.invocation)
                                .filter(end -> end.type() == OpType.OK && end.index() < history.began(last))
                                .isPresent();
                lower = Math.addExact(lower, isCertain ? change : Math.min(change, 0));
                upper = Math.addExact(upper, isCertain ? change : Math.max(change, 0));
            }
            if (after < lower || after > upper) {
                String sentence =
                        "Process %s read a final balance of %s for account %s at %s, but the balance was %s at %s,"
                                + " and the transfers leave %s.";
                errors.addWithTwoOps(
                        WRONG_BALANCE,
                        sentence.formatted(
                                last.shownProcess(),
                                after,
                                name,
                                OpText.time(last),
                                before,
                                OpText.time(first),
                                lower == upper ? "" + lower : "between " + lower + " and " + upper),
                        last,
                        first);
                return;
            }
        }
    }

    private static Map<?, ?> balances(Op read) {
        return read.value() instanceof Map<?, ?> balances ? balances : Map.of();
    }
}
