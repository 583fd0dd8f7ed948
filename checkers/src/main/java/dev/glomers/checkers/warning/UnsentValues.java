package dev.glomers.checkers.warning;

import dev.glomers.checkers.ElementIds;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports values that were read but never sent. Most were sent in another form, "17" for 17, and the checker only
 * reports 17 as lost.
 */
public final class UnsentValues {
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_SHOWN = 60;
    private static final List<String> OF_SETS = List.of("add", "broadcast", "read");

    private final ElementIds sent = new ElementIds();
    private final Map<String, @Nullable Object> sentByLook = new LinkedHashMap<>();
    private final ElementIds known = new ElementIds();
    private final List<@Nullable Object> foreign = new ArrayList<>();

    private final boolean isOfSets;

    private UnsentValues(History history) {
        boolean hasAdds = history.has("broadcast") || history.has("add");
        // With other ops, a value may have come from one of those.
        isOfSets = hasAdds && history.clientOps().allMatch(op -> OF_SETS.contains(op.f()));
        boolean isKeyed = IndependentChecker.isKeyed(history);
        History ops = isKeyed ? IndependentChecker.withoutKeys(history) : history;
        // An add may return what it stored, such as the id of a new row.
        ops.clientOps()
                .filter(op -> op.type() == OpType.INVOKE || op.isOk("add") || ops.hasOnlyCompletions())
                .forEach(op -> sentBy(op, this::send));
        ops.clientOps().filter(op -> op.type() == OpType.OK).forEach(op -> readBy(op, hasAdds, this::read));
    }

    /** The warning, with a fix for those who wrote the node. */
    public static Optional<String> remark(History history) {
        return new UnsentValues(history).describe().map(Sentences::text);
    }

    /** The warning about the history of an unknown system. */
    public static Optional<String> withoutFix(History history) {
        return new UnsentValues(history).describe().map(advice -> Sentences.sentence(advice.cause()));
    }

    /** The first value that was read in another form than it was sent: {@code "3" (a string) where 3 was sent}. */
    public static Optional<String> firstInAnotherForm(History history) {
        UnsentValues values = new UnsentValues(history);
        return values.similar().stream().limit(1).map(values::example).findFirst();
    }

    private static void sentBy(Op op, Consumer<@Nullable Object> sink) {
        switch (op.f()) {
            case "broadcast", "add", "write" -> sink.accept(op.value());
            case "cas" -> secondOf(op.value(), sink);
            default ->
                steps(op.value(), (f, sent) -> {
                    if (f.equals("append") || f.equals("w") || f.equals("send")) {
                        sink.accept(sent);
                    }
                });
        }
    }

    private static void readBy(Op op, boolean hasAdds, Consumer<@Nullable Object> sink) {
        if (op.f().equals("read") && hasAdds) {
            eachOf(op.value(), sink);
        } else if (op.f().equals("read")) {
            // Other reads than those of a register return lists of all that was written.
            sink.accept(op.value() instanceof Collection<?> ? null : op.value());
        } else {
            steps(op.value(), (f, read) -> {
                if (f.equals("r") && read instanceof Collection<?>) {
                    eachOf(read, sink);
                } else if (f.equals("r")) {
                    sink.accept(read);
                } else if (f.equals("poll") && read instanceof Map<?, ?> logs) {
                    logs.values().forEach(log -> eachOf(log, message -> secondOf(message, sink)));
                }
            });
        }
    }

    private static void secondOf(@Nullable Object tuple, Consumer<@Nullable Object> sink) {
        if (tuple instanceof List<?> list && list.size() == 2) {
            sink.accept(list.get(1));
        }
    }

    private static void eachOf(@Nullable Object values, Consumer<@Nullable Object> sink) {
        if (values instanceof Collection<?> collection) {
            collection.forEach(sink);
        }
    }

    /**
     * The function and the last element of each step in a transaction or an op on logs:
     * {@code [[:r 1 [2]] [:append 1 3]]}.
     */
    private static void steps(@Nullable Object value, BiConsumer<String, @Nullable Object> sink) {
        eachOf(value, each -> {
            if (each instanceof List<?> step && step.size() > 1 && step.get(0) instanceof Keyword f) {
                sink.accept(f.name(), step.get(step.size() - 1));
            }
        });
    }

    private void send(@Nullable Object value) {
        if (sent.get(value) == ElementIds.NONE) {
            sent.add(value);
            sentByLook.putIfAbsent(look(value), value);
        }
    }

    private void read(@Nullable Object value) {
        if (value != null && sent.get(value) == ElementIds.NONE && known.get(value) == ElementIds.NONE) {
            known.add(value);
            foreign.add(value);
        }
    }

    private List<@Nullable Object> similar() {
        List<@Nullable Object> similar = new ArrayList<>(foreign);
        similar.removeIf(value -> !sentByLook.containsKey(look(value)));
        return similar;
    }

    /**
     * For sets, reports all values. Otherwise only those that look like a value that was sent, since the checkers
     * report the others.
     */
    private Optional<Sentences> describe() {
        List<@Nullable Object> similar = similar();
        List<@Nullable Object> told = isOfSets ? foreign : similar;
        if (told.isEmpty()) {
            return Optional.empty();
        }
        String examples = told.stream().limit(MAX_EXAMPLES).map(this::example).collect(Collectors.joining(", "));
        int more = told.size() - MAX_EXAMPLES;
        String cause = told.size() + (told.size() == 1 ? " value was" : " values were")
                + " read that nobody sent: found " + examples + (more > 0 ? ", and " + more + " more" : "");
        String fix = told.stream().noneMatch(String.class::isInstance)
                ? "send values back as they came"
                : "send values back as they came; as a key of a JSON object, a number becomes a string";
        return Optional.of(new Sentences(cause, similar.isEmpty() ? "" : fix));
    }

    private String example(@Nullable Object value) {
        String shown = Edn.excerpt(value, MAX_SHOWN);
        String look = look(value);
        return sentByLook.containsKey(look)
                ? shown + " (" + kind(value) + ") where " + Edn.excerpt(sentByLook.get(look), MAX_SHOWN) + " was sent"
                : shown;
    }

    private static String kind(@Nullable Object value) {
        if (value instanceof String) {
            return "a string";
        }
        if (value instanceof Map<?, ?>) {
            return "a map";
        }
        if (value instanceof Collection<?>) {
            return "a list";
        }
        return value instanceof Double ? "a number with a fraction" : "of another type";
    }

    /** A text that is equal for values that look the same to people: {@code 17}, {@code 17.0}, {@code "17"}. */
    private static String look(@Nullable Object value) {
        if (value instanceof Double number && !number.isInfinite() && !number.isNaN()) {
            return plain(BigDecimal.valueOf(number));
        }
        if (value instanceof BigDecimal number) {
            return plain(number);
        }
        if (value instanceof Collection<?> collection && collection.size() == 1) {
            return look(collection.iterator().next());
        }
        if (value instanceof Map<?, ?> map && map.size() == 1) {
            return look(map.values().iterator().next());
        }
        return value instanceof String || value instanceof Long || value instanceof BigInteger
                ? value.toString().strip()
                : Edn.excerpt(value, MAX_SHOWN);
    }

    private static String plain(BigDecimal number) {
        // The digits of a number with a huge exponent would use all memory.
        return Math.abs(number.scale()) > MAX_SHOWN
                ? number.toString()
                : number.stripTrailingZeros().toPlainString();
    }
}
