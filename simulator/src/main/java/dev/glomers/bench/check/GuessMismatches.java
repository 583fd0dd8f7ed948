package dev.glomers.bench.check;

import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.warning.UnsentValues;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds signs that a history is not of the kind that was guessed from the names of its ops. The guessed checker then
 * rejects correct histories, too. Each method returns the first sign as a clause, such as
 * {@code a get returned a list, not a string}.
 */
public final class GuessMismatches {
    private static final int MAX_SHOWN = 60;
    /** The functions whose completions the checkers read as what was written. */
    private static final List<String> UPDATES = List.of("write", "add", "put", "append", "push", "enqueue");

    private static final Keyword WRITE_STEP = Keyword.of("w");

    private final StoredHistory stored;
    private final History values;

    public GuessMismatches(StoredHistory stored) {
        this.stored = stored;
        this.values = stored.values();
    }

    /**
     * Finds a sign that a checker does not fit the history.
     *
     * @param known the functions that the checker knows; empty for all
     */
    public Optional<String> ofChecker(List<String> known) {
        return Stream.of(
                        unknownFunctions(known),
                        changedValue(),
                        otherForm(),
                        UnsentValues.firstInAnotherForm(stored.history()).map(example -> "a read returned " + example),
                        plainEcho(),
                        repeatedWrite())
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Finds a sign that the {@link ObjectModel} with this label does not fit the history. */
    public Optional<String> ofModel(String label) {
        return switch (ObjectModel.of(label)) {
            case STACK -> Optional.of("queues have push and pop, too");
            case MUTEX -> severalLocks().or(this::reentrantLock);
            case TEXT -> listInsteadOfText();
            default -> Optional.empty();
        };
    }

    /** A read of a counter that ended before the first add began shows the initial value. */
    public Optional<String> ofCounter() {
        return values.clientOps()
                .takeWhile(op -> !op.f().equals("add"))
                .filter(op -> op.isOk("read") && op.value() instanceof Long sum && sum != 0)
                .findFirst()
                .map(op -> "a read returned " + op.value() + " before the first add, so the counter may not start at 0"
                        + " (--initial-value " + op.value() + " checks such a counter)");
    }

    private Optional<String> unknownFunctions(List<String> known) {
        if (known.isEmpty()) {
            return Optional.empty();
        }
        Set<String> unknown = new LinkedHashSet<>();
        for (Op op : values) {
            boolean mayHaveHappened = op.type() == OpType.OK || op.type() == OpType.INFO;
            if (op.isClient() && mayHaveHappened && !known.contains(op.f())) {
                unknown.add(op.f());
            }
        }
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the history has " + String.join(" and ", unknown) + " ops, which the checker ignores");
    }

    private Optional<String> changedValue() {
        for (Op op : values) {
            if (op.isClient() && op.type() == OpType.OK && UPDATES.contains(op.f())) {
                Object sent = values.invocation(op).orElse(op).value();
                if (!Objects.equals(sent, op.value())) {
                    return Optional.of("the " + op.f() + " of " + shown(sent) + " completed with another value, "
                            + shown(op.value()) + ", at index " + op.shownIndex());
                }
            }
        }
        return Optional.empty();
    }

    /** Registers whose reads return more than the value, such as {@code [version value]}. */
    private Optional<String> otherForm() {
        List<Object> read = results("read").toList();
        boolean isOtherForm = values.has("write")
                && !read.isEmpty()
                && read.stream().allMatch(GuessMismatches::isComposite)
                && results("write").noneMatch(GuessMismatches::isComposite);
        return isOtherForm
                ? Optional.of("writes have plain values, and all reads return values such as " + shown(read.get(0)))
                : Optional.empty();
    }

    private static boolean isComposite(Object value) {
        return value instanceof Collection || value instanceof Map;
    }

    private Optional<String> plainEcho() {
        return results("echo")
                .filter(value -> !(value instanceof Map))
                .findFirst()
                .map(value -> "an echo returned " + shown(value) + ", not the body of a Maelstrom message");
    }

    /** Elle identifies a transaction by the values that it writes. */
    private Optional<String> repeatedWrite() {
        Set<@Nullable Object> written = new LinkedHashSet<>();
        for (Op op : values) {
            if (op.isClient() && values.began(op) >= op.index() && op.value() instanceof List<?> steps) {
                for (Object step : steps) {
                    if (WRITE_STEP.equals(Edn.at(step, 0)) && !written.add(step)) {
                        return Optional.of("the checker needs unique values, and " + shown(step) + " occurs twice");
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> listInsteadOfText() {
        if (values.has("append") && results("get").anyMatch(Collection.class::isInstance)) {
            return Optional.of("a get returned a list, not a string");
        }
        return Optional.empty();
    }

    private Optional<String> severalLocks() {
        List<String> names = values.clientOps()
                .filter(op -> op.isInvocation("acquire") && op.value() != null)
                .map(op -> shown(op.value()))
                .distinct()
                .limit(2)
                .toList();
        return names.size() < 2
                ? Optional.empty()
                : Optional.of("acquires have values such as " + String.join(" and ", names)
                        + ", which may name several locks");
    }

    private Optional<String> reentrantLock() {
        boolean isKeyed = IndependentChecker.isKeyed(stored.history());
        Set<List<@Nullable Object>> held = new LinkedHashSet<>();
        for (Op op : stored.history()) {
            Object key = isKeyed ? Edn.at(op.value(), 0) : null;
            List<@Nullable Object> hold = Arrays.asList(op.process(), key);
            if (op.isInvocation("release")) {
                held.remove(hold);
            } else if (op.isOk("acquire") && !held.add(hold)) {
                return Optional.of("process " + op.shownProcess() + " acquired the lock again at index "
                        + op.shownIndex() + " without a release, as a reentrant lock allows");
            }
        }
        return Optional.empty();
    }

    /** The values of the ok ops of a function, without nil. */
    private Stream<Object> results(String f) {
        return values.clientOps().filter(op -> op.isOk(f)).flatMap(op -> Stream.ofNullable(op.value()));
    }

    private static String shown(@Nullable Object value) {
        return Edn.excerpt(value, MAX_SHOWN);
    }
}
