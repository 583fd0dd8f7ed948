package dev.glomers.checkers.linearizable;

import static dev.glomers.checkers.linearizable.LinearizabilityError.text;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Looks for a short proof that a register cannot have had the value that a read or a cas found. */
final class RegisterContradiction {
    private final List<Call<RegisterOp>> calls;
    private final int index;
    private final CallText text;
    private final Call<RegisterOp> refused;
    private final @Nullable Object found;
    private final boolean isInitial;
    /** The calls that may have written the value that was found. */
    private final List<Integer> sources;

    /**
     * @param calls a read of null among them has an unknown result
     * @param index the position of the call that no order explains
     */
    RegisterContradiction(List<Call<RegisterOp>> calls, int index, @Nullable Object initial, CallText text) {
        this.calls = calls;
        this.index = index;
        this.text = text;
        refused = calls.get(index);
        found = refused.op() instanceof RegisterOp.Cas cas ? cas.expected() : ((RegisterOp.Read) refused.op()).value();
        isInitial = Objects.equals(found, initial);
        sources = all(call -> writes(calls.get(call).op(), found));
    }

    /** What the refused call did, such as {@code read 4}. */
    String action() {
        return action(refused.op());
    }

    private static String action(RegisterOp op) {
        return op instanceof RegisterOp.Cas cas
                ? "changed " + text(cas.expected()) + " to " + text(cas.replacement())
                : "read " + text(((RegisterOp.Read) op).value());
    }

    /**
     * Empty if the error has no short proof.
     *
     * @param failed the completions of the register's failed ops, with the values of their invocations and no key
     */
    Optional<Contradiction> find(List<Op> failed) {
        if (sources.isEmpty() && !isInitial) {
            return Optional.of(new Contradiction(neverWritten(failed), List.of()));
        }
        return overwritten()
                .or(this::newerValueWasRead)
                .or(this::otherValueWasReadMeanwhile)
                .or(this::replacedTwice);
    }

    private String neverWritten(List<Op> failed) {
        return failed.stream()
                .filter(op -> op.index() < refused.returned() && !op.f().equals("read"))
                // A cas that found another value has failed rightly.
                .filter(op -> !Edn.write(op.extra().get(Keyword.of("error"))).contains(":precondition-failed"))
                .filter(op -> Objects.equals(op.f().equals("cas") ? Edn.at(op.value(), 1) : op.value(), found))
                .findFirst()
                .map(write -> "the " + write.f() + " of " + text(found) + " by process " + write.shownProcess()
                        + " had failed. An op that may still happen must end as info, not as fail (in Maelstrom's"
                        + " protocol, with an indefinite error such as 13)")
                .orElseGet(() -> "nobody had written " + text(found) + " by then" + otherType());
    }

    /** A client of a text protocol easily returns a string for the number that was written. */
    private String otherType() {
        boolean isNumberAsString = found instanceof String string
                && !all(call -> calls.get(call).op() instanceof RegisterOp.Write write
                                && write.value() instanceof Number number
                                && number.toString().equals(string))
                        .isEmpty();
        return isNumberAsString ? ". The number " + found + " was written, but the read returned a string" : "";
    }

    /**
     * The call at whose end all writes of the value were certainly over. If the value has only one source, a call that
     * found it also shows that, which matters for a write that timed out.
     */
    private Optional<Integer> lastSource() {
        Comparator<Integer> byEnd = Comparator.comparing(call -> calls.get(call).returned());
        if (!hasOneSource() || isInitial) {
            return sources.stream().max(byEnd);
        }
        return all(call -> sources.contains(call) || finds(calls.get(call).op())).stream()
                .min(byEnd);
    }

    private boolean hasOneSource() {
        return sources.size() + (isInitial ? 1 : 0) == 1;
    }

    /** The calls that took effect after the value was written for the last time, and ended before the refused call began. */
    private List<Integer> between() {
        long written = lastSource().map(call -> calls.get(call).returned()).orElse(Long.MIN_VALUE);
        // A cas that has replaced the value came after its only source, however early the cas began.
        return all(call -> calls.get(call).returned() < refused.invoked()
                && (calls.get(call).invoked() > written
                        || hasOneSource() && replaces(calls.get(call).op())));
    }

    private Optional<Contradiction> overwritten() {
        return between().stream()
                .filter(call -> !(calls.get(call).op() instanceof RegisterOp.Read))
                .max(Comparator.comparing(call -> calls.get(call).returned()))
                .map(call -> proof(
                        text.acknowledged(call, newer() + noun(calls.get(call).op())), call));
    }

    private String newer() {
        return sources.isEmpty() ? "" : "newer ";
    }

    private static String noun(RegisterOp op) {
        return op instanceof RegisterOp.Cas cas
                ? "cas from " + text(cas.expected()) + " to " + text(cas.replacement())
                : "write of " + text(((RegisterOp.Write) op).value());
    }

    private Optional<Contradiction> newerValueWasRead() {
        return between().stream()
                .filter(this::readsOtherValue)
                .max(Comparator.comparing(call -> calls.get(call).returned()))
                .map(call -> proof(
                        text.did(call, "had already " + action(calls.get(call).op())) + ", and nobody wrote "
                                + text(found) + " after that",
                        call));
    }

    private Optional<Contradiction> otherValueWasReadMeanwhile() {
        return all(call -> calls.get(call).returned() >= refused.invoked() && readsOtherValue(call)).stream()
                .filter(this::isUnchangedWith)
                .findFirst()
                .map(call -> new Contradiction(
                        text.did(call, action(calls.get(call).op())) + ", and nobody wrote during these two ops",
                        List.of(call)));
    }

    private Optional<Contradiction> replacedTwice() {
        if (!hasOneSource() || !replaces(refused.op())) {
            return Optional.empty();
        }
        return all(call -> calls.get(call).returned() < refused.returned()
                        && replaces(calls.get(call).op()))
                .stream()
                .findFirst()
                .map(call -> proof(
                        text.acknowledged(call, noun(calls.get(call).op())) + ", and nobody wrote " + text(found)
                                + " again",
                        call));
    }

    private Contradiction proof(String clause, int witness) {
        List<Integer> witnesses = new ArrayList<>();
        lastSource().filter(call -> call != witness).ifPresent(witnesses::add);
        witnesses.add(witness);
        return new Contradiction(clause, witnesses);
    }

    private boolean readsOtherValue(int call) {
        return calls.get(call).isDeterminate()
                && calls.get(call).op() instanceof RegisterOp.Read read
                && read.value() != null
                && !read.value().equals(found);
    }

    private boolean finds(RegisterOp op) {
        return op instanceof RegisterOp.Cas cas
                ? Objects.equals(cas.expected(), found)
                : op instanceof RegisterOp.Read read
                        && read.value() != null
                        && read.value().equals(found);
    }

    private boolean replaces(RegisterOp op) {
        return op instanceof RegisterOp.Cas && finds(op) && !writes(op, found);
    }

    private static boolean writes(RegisterOp op, @Nullable Object value) {
        return op instanceof RegisterOp.Cas cas
                ? Objects.equals(cas.replacement(), value)
                : op instanceof RegisterOp.Write write && Objects.equals(write.value(), value);
    }

    /** Whether no other write can have happened during that read and the refused call, if that is a read too. */
    private boolean isUnchangedWith(int read) {
        long from = Math.min(calls.get(read).invoked(), refused.invoked());
        long to = Math.max(calls.get(read).returned(), refused.returned());
        return calls.stream()
                .noneMatch(call ->
                        !(call.op() instanceof RegisterOp.Read) && call.returned() > from && call.invoked() < to);
    }

    /** The other calls that had begun when the refused one ended. */
    private List<Integer> all(IntPredicate which) {
        return IntStream.range(0, calls.size())
                .filter(call -> call != index && calls.get(call).invoked() < refused.returned())
                .filter(which)
                .boxed()
                .toList();
    }
}
