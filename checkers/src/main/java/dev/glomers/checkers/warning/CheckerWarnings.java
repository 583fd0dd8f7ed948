package dev.glomers.checkers.warning;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Warns that a checker's verdict says less than it seems to. {@link HistoryWarnings} has the warnings for any checker. */
public final class CheckerWarnings {
    private CheckerWarnings() {}

    /**
     * The checker's own warnings. They are remarks, unless they say that a model is checked only as a weaker one.
     *
     * @param models the consistency models that the user has asked for
     */
    public static List<Warning> of(Checker checker, Collection<String> models) {
        List<String> ofModels = ConsistencyModels.warnings(models);
        return checker.warnings().stream()
                .map(text -> new Warning(ofModels.contains(text) ? Kind.WEAKER_MODEL : Kind.NOTE, text))
                .toList();
    }

    /**
     * Warns if the checker relies on final reads, and none has succeeded.
     *
     * @param checker the workload's own, without the parts that {@link dev.glomers.checkers.Checks#all} adds
     */
    public static Optional<Warning> onFinalReads(History history, Checker checker) {
        Optional<Sentences> gap = Optional.empty();
        if (checker instanceof SetFullChecker set) {
            gap = missingRead(history, set.addFunction());
        } else if (checker instanceof CounterChecker counter) {
            boolean areUnmarked = !has(history, Op::isFinal) && has(history, op -> op.isOk("read"));
            gap = areUnmarked ? Optional.of(unmarkedReads(history, counter)) : missingRead(history, "add");
        } else if (checker instanceof KafkaChecker) {
            gap = missingPoll(history);
        }
        return gap.map(advice -> new Warning(Kind.FEW_RESULTS, advice.text()));
    }

    /** If no read is marked as final, those that began after the last update are the final ones. */
    private static Optional<Sentences> missingRead(History history, String update) {
        boolean areMarked = has(history, Op::isFinal);
        int lastUpdate = history.clientOps()
                .filter(op -> op.isInvocation(update))
                .mapToInt(Op::index)
                .max()
                .orElse(-1);
        Predicate<Op> isFinal = read -> areMarked ? read.isFinal() : history.began(read) > lastUpdate;
        return lastUpdate < 0 || has(history, op -> op.isOk("read") && isFinal.test(op))
                ? Optional.empty()
                : Optional.of(noFinal("read"));
    }

    /** The final polls begin when the first client seeks to the beginning. */
    private static Optional<Sentences> missingPoll(History history) {
        boolean hasFinalPoll =
                history.clientOps().dropWhile(op -> !LocalOps.isSeek(op)).anyMatch(op -> op.isOk("poll"));
        return hasFinalPoll || !history.has("poll") ? Optional.empty() : Optional.of(noFinal("poll"));
    }

    private static Sentences noFinal(String function) {
        return new Sentences(
                "No final " + function + " succeeded, so the last acknowledged values and late losses were not checked",
                "");
    }

    private static Sentences unmarkedReads(History history, CounterChecker counter) {
        boolean shrinks = has(history, op -> op.f().equals("add") && op.value() instanceof Long delta && delta < 0);
        String others = counter.isStrict() ? "so the final sum was not checked" : "and the others are not judged";
        return new Sentences(
                "No read of this counter is marked :final?, " + others,
                "",
                "To require up-to-date reads, use glomers check --checker " + (shrinks ? "linearizable." : "counter."));
    }

    private static boolean has(History history, Predicate<Op> wanted) {
        return history.clientOps().anyMatch(wanted);
    }
}
