package dev.glomers.checkers.workload;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterReadsChecker;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks each read of a counter against the least and the greatest sum that the adds allow. Adds may be
 * negative. Without negative adds or stale reads, it rejects the same reads as
 * {@link CounterReadsChecker}.
 *
 * <p>Results have {@code :read-count}, and the reads that are {@code :too-low} or {@code :too-high}.
 *
 * @param mayBeStale whether a read may miss adds that were acknowledged before it began
 */
public record CounterBoundsChecker(boolean mayBeStale, long initial) implements Checker {
    /** A checker for a counter that starts at 0. */
    public CounterBoundsChecker(boolean mayBeStale) {
        this(mayBeStale, 0);
    }

    /** The sums of some adds, by sign. */
    private record Sums(long negative, long positive, long count) {
        static final Sums NONE = new Sums(0, 0, 0);

        Sums plus(long delta) {
            return new Sums(
                    Math.addExact(negative, Math.min(delta, 0)),
                    Math.addExact(positive, Math.max(delta, 0)),
                    count + 1);
        }
    }

    @Override
    public Verdict check(History history) {
        Errors errors = new Errors(CounterReadsChecker.TOO_LOW, CounterReadsChecker.TOO_HIGH);
        Sums begun = Sums.NONE;
        Sums acknowledged = Sums.NONE;
        Map<Integer, Sums> acknowledgedBeforeRead = new LinkedHashMap<>();
        long reads = 0;
        for (Op op : history) {
            if (op.isInvocation("add") && history.end(op) != OpType.FAIL) {
                begun = begun.plus(number(op));
            } else if (op.isOk("add")) {
                acknowledged = acknowledged.plus(number(op));
            } else if (op.isInvocation("read") && !mayBeStale) {
                acknowledgedBeforeRead.put(op.process(), acknowledged);
            } else if (op.isOk("read")) {
                reads++;
                judge(op, acknowledgedBeforeRead.getOrDefault(op.process(), Sums.NONE), begun, errors);
            }
        }
        return errors.verdict(Edn.map("read-count", reads));
    }

    /**
     * @param certain the adds that the read must include
     * @param possible the adds that the read may include, which contain the certain ones
     */
    private void judge(Op read, Sums certain, Sums possible, Errors errors) {
        long lower = Math.addExact(initial, certain.positive + possible.negative);
        long upper = Math.addExact(initial, certain.negative + possible.positive);
        long value = number(read);
        if (value >= lower && value <= upper) {
            return;
        }
        String bound = lower == upper ? "" + lower : value < lower ? "at least " + lower : "at most " + upper;
        long others = possible.count - certain.count;
        String reason = mayBeStale
                ? "only " + Plural.of(others, "add") + " could have taken effect by then"
                : Plural.of(certain.count, "add") + " with a sum of " + (certain.negative + certain.positive)
                        + " had been acknowledged before the read began"
                        + (others == 0 ? "" : ", and " + others + " more may have taken effect");
        String start = initial == 0 ? "" : "it started at " + initial + ", and ";
        errors.addOp(
                value < lower ? CounterReadsChecker.TOO_LOW : CounterReadsChecker.TOO_HIGH,
                "Process %s read %s at %s, but the counter had to be %s: %s."
                        .formatted(read.shownProcess(), value, OpText.time(read), bound, start + reason),
                read);
    }

    static long number(Op op) {
        if (op.value() instanceof Long number) {
            return number;
        }
        throw op.unexpected("an integer");
    }
}
