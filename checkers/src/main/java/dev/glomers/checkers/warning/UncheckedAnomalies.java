package dev.glomers.checkers.warning;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.EmptyReads;
import dev.glomers.checkers.RepeatedElements;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Warns about what a history shows and the checker in use does not judge, even with the strict checks. The gaps of
 * Maelstrom's checkers are known by their types. Of any other checker, this claims only what that checker's own verdict on a
 * sample shows.
 */
public final class UncheckedAnomalies {
    private static final int MAX_SHOWN = 120;

    private final History history;
    private final Checker checker;

    /** @param checker the workload's own, without the parts that {@link dev.glomers.checkers.Checks#all} adds */
    public UncheckedAnomalies(History history, Checker checker) {
        this.history = history;
        this.checker = checker;
    }

    /** The warnings, with fixes for those who write nodes for Maelstrom's workloads. */
    public List<String> withFixes() {
        return all().stream().map(Sentences::text).toList();
    }

    /** The warnings about the history of an unknown system. */
    public List<String> withoutFixes() {
        return all().stream()
                .map(advice -> new Sentences(advice.cause(), "", advice.evidence()).text())
                .toList();
    }

    private List<Sentences> all() {
        List<Sentences> found = new ArrayList<>();
        if (checker instanceof SetFullChecker set) {
            missingFinalRead(set.addFunction()).ifPresent(found::add);
            if (set.isOfMaelstrom()) {
                repeatedElements().ifPresent(found::add);
            }
        } else if (checker instanceof CounterChecker counter) {
            (has(Op::isFinal) ? missingFinalRead("add") : unmarkedReads(counter)).ifPresent(found::add);
        } else if (checker instanceof KafkaChecker) {
            missingFinalPoll().ifPresent(found::add);
        } else if (!(checker instanceof LinearizableRegisterChecker)) {
            emptyReads().ifPresent(found::add);
        }
        return found;
    }

    private Optional<Sentences> emptyReads() {
        List<Op> reads = new ArrayList<>(EmptyReads.in(history));
        // A checker may reject reads that return nil, and ignore those that fail.
        for (OpType type : List.of(OpType.OK, OpType.FAIL)) {
            Optional<Op> first =
                    reads.stream().filter(read -> read.type() == type).findFirst();
            if (first.isPresent() && !isAccepted(first.get())) {
                reads.removeIf(read -> read.type() == type);
            }
        }
        return reads.stream()
                .findFirst()
                .map(first -> new Sentences(
                        EmptyReads.describe(first) + ". " + Plural.of(reads.size(), "read")
                                + " found nothing like this",
                        "",
                        "The check accepts such reads."));
    }

    /** Whether the checker accepts a history of only this read and an acknowledged write before it. */
    private boolean isAccepted(Op read) {
        Object key = Edn.at(read.value(), 0);
        Optional<Op> write = history.clientOps()
                .filter(op -> op.type() == OpType.OK && !op.f().equals(read.f()))
                .filter(op -> Objects.equals(Edn.at(op.value(), 0), key))
                .findFirst();
        List<Op> sample = new ArrayList<>();
        for (Op completion : List.of(write.orElse(read), read)) {
            history.invocation(completion).ifPresent(sample::add);
            sample.add(completion);
        }
        return write.isPresent()
                && new CrashSafeChecker(checker).check(History.part(sample)).validity() == Validity.VALID;
    }

    /** If no read is marked as final, those that began after the last update are the final ones. */
    private Optional<Sentences> missingFinalRead(String update) {
        boolean areMarked = has(Op::isFinal);
        int lastUpdate = lastIndex(op -> op.isInvocation(update));
        return lastUpdate < 0
                        || has(op -> op.isOk("read") && (areMarked ? op.isFinal() : history.began(op) > lastUpdate))
                ? Optional.empty()
                : Optional.of(noFinal("read"));
    }

    private Optional<Sentences> missingFinalPoll() {
        int seek = lastIndex(LocalOps::isSeek);
        return !history.has("poll") || seek >= 0 && has(op -> op.index() > seek && op.isOk("poll"))
                ? Optional.empty()
                : Optional.of(noFinal("poll"));
    }

    private static Sentences noFinal(String function) {
        return new Sentences(
                "No final " + function + " succeeded, so the last acknowledged values and late losses were not checked",
                "");
    }

    private Optional<Sentences> unmarkedReads(CounterChecker counter) {
        if (!has(op -> op.isOk("read"))) {
            return missingFinalRead("add");
        }
        boolean shrinks = has(op -> op.f().equals("add") && op.value() instanceof Long delta && delta < 0);
        String others = counter.isStrict() ? "so the final sum was not checked" : "and the others are not judged";
        return Optional.of(new Sentences(
                "No read of this counter is marked :final?, " + others,
                "",
                "To require up-to-date reads, use glomers check --checker "
                        + (shrinks ? "linearizable." : "counter.")));
    }

    private Optional<Sentences> repeatedElements() {
        RepeatedElements repeated = RepeatedElements.of(history);
        return repeated.first().map(read -> {
            Map.Entry<?, Long> example = repeated.times().entrySet().iterator().next();
            String cause = repeated.reads() + (repeated.reads() == 1 ? " read shows" : " reads show")
                    + " a value more than once, the first one at index " + read.shownIndex() + ": "
                    + Edn.excerpt(example.getKey(), MAX_SHOWN) + " up to " + example.getValue() + " times";
            return new Sentences(cause, "keep values in a set, not in a list", "The workload allows this.");
        });
    }

    private boolean has(Predicate<Op> wanted) {
        return history.clientOps().anyMatch(wanted);
    }

    private int lastIndex(Predicate<Op> wanted) {
        return history.clientOps().filter(wanted).mapToInt(Op::index).max().orElse(-1);
    }
}
