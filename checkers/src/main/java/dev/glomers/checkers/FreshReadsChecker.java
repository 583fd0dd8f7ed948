package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a register whose reads may be stale for a limited time, such as a value behind a cache. No {@code read} may
 * return a value that had certainly been overwritten more than {@code limit} before the read began. An indeterminate
 * {@code write} may take effect at any time or never, so it overwrites nothing, and its value is never stale.
 *
 * <p>The history does not record the initial value, so all reads of a value that nobody had written must agree on it. The
 * set-up may have stored that value just before the first op, so a read may still miss it during the first {@code limit}.
 */
public record FreshReadsChecker(Duration limit) implements Checker {
    @Override
    public Verdict check(History history) {
        List<Op> writes = history.clientOps()
                .filter(op -> op.isInvocation("write") && history.end(op) != OpType.FAIL)
                .toList();
        RegisterWrites register = new RegisterWrites(history, false);
        writes.forEach(write -> register.add(write, write.value(), Edn.canonical(write.value())));

        Errors errors = new Errors(ConvergenceChecker.STALENESS_EXCEEDED, SetChecker.UNEXPECTED_VALUE);
        List<Op> reads = history.clientOps().filter(op -> op.isOk("read")).toList();
        List<Op> ofInitialValue = new ArrayList<>();
        for (Op read : reads) {
            Op began = register.began(read);
            Optional<RegisterWrites.Write> overwrite = register.overwriteInRealTime(Edn.canonical(read.value()), read)
                    .filter(write -> isDue(write.end(), began));
            if (overwrite.isEmpty()) {
                if (!register.wasWrittenBefore(Edn.canonical(read.value()), read)
                        && (read.value() != null || isDue(history.ops().get(0), began))) {
                    ofInitialValue.add(read);
                }
                continue;
            }
            if (read.value() != null && writes.stream().noneMatch(write -> haveSameForm(write.value(), read.value()))) {
                return incomparable(read, overwrite.get());
            }
            errors.addWithTwoOps(
                    ConvergenceChecker.STALENESS_EXCEEDED,
                    explanation(read, began, overwrite.get()),
                    read,
                    overwrite.get().end());
        }
        judgeInitialValue(ofInitialValue, errors);
        return missingEvidence(history)
                .map(MissingEvidence::verdict)
                .orElseGet(() -> errors.verdict(Edn.map("read-count", (long) reads.size())));
    }

    private static void judgeInitialValue(List<Op> reads, Errors errors) {
        for (Op read : reads) {
            Op first = reads.get(0);
            if (!Objects.equals(Edn.canonical(read.value()), Edn.canonical(first.value()))) {
                String explanation =
                        "Process %s, and process %s. No write explains either, and only one can be the initial value."
                                .formatted(describe(first), describe(read));
                errors.addWithTwoOps(SetChecker.UNEXPECTED_VALUE, explanation, read, first);
            }
        }
    }

    private static String describe(Op read) {
        String value = read.value() == null ? "no value" : OpText.value(read.value());
        return read.shownProcess() + " read " + value + " at " + OpText.time(read);
    }

    /** Whether a read that began then must reflect the write with this acknowledgement. */
    private boolean isDue(Op acknowledgement, Op began) {
        return began.timeNanos() - acknowledgement.timeNanos() > limit.toNanos();
    }

    private static boolean haveSameForm(@Nullable Object written, Object read) {
        if (written instanceof Map<?, ?> fields && read instanceof Map<?, ?> others) {
            return fields.keySet().equals(others.keySet());
        }
        return written instanceof Number && read instanceof Number
                || written instanceof Collection && read instanceof Collection
                || read.getClass().isInstance(written);
    }

    private String explanation(Op read, Op began, RegisterWrites.Write overwrite) {
        long ageNanos = began.timeNanos() - overwrite.end().timeNanos();
        return "Process %s, but the write of %s had been acknowledged at %s, %s ms before the read began."
                        .formatted(
                                describe(read),
                                OpText.value(overwrite.value()),
                                OpText.time(overwrite.end()),
                                Duration.ofNanos(ageNanos).toMillis())
                + " Reads must be fresh within " + limit.toMillis() + " ms.";
    }

    private static Verdict incomparable(Op read, RegisterWrites.Write write) {
        String cause = OpText.read(read) + ", which cannot be compared with a written value such as "
                + OpText.value(write.value());
        return Verdict.unknown(
                new Sentences(cause, "use result to give reads the form and the type of the writes").text());
    }

    /** Says why a history proves nothing, if no read was late enough to have to reflect a write. */
    public Optional<Sentences> missingEvidence(History history) {
        Optional<Op> first = history.clientOps().filter(op -> op.isOk("write")).findFirst();
        boolean hasLateRead = first.isPresent()
                && history.clientOps()
                        .anyMatch(op ->
                                op.isInvocation("read") && history.end(op) == OpType.OK && isDue(first.get(), op));
        String cause = "No successful read began more than " + limit.toMillis()
                + " ms after an acknowledged write, so there is nothing to judge";
        return hasLateRead
                ? Optional.empty()
                : Optional.of(new Sentences(
                        cause, ProgramOps.fixForFinalOps(history, "write at-end: also below the request that reads")));
    }
}
