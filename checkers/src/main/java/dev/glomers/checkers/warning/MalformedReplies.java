package dev.glomers.checkers.warning;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports responses with the wrong format. Their ops end as {@code :info}, with the exception of Maelstrom's client,
 * whose message has the reason.
 *
 * <p>The reason is an error of Prismatic's schema library, which Maelstrom quotes. {@link #words} translates it:
 * {@code {:echo missing-required-key}} becomes "echo is missing".
 *
 * @see <a href="https://github.com/plumatic/schema/blob/master/src/cljc/schema/utils.cljc">schema.utils</a>
 */
public final class MalformedReplies {
    private static final String BEFORE_REASON = "This is malformed because:";
    private static final String AFTER_REASON = "See doc/protocol.md";
    private static final String BEFORE_FORM = "expected a response of the form:";
    private static final String AFTER_FORM = "... but instead received";
    private static final int MAX_REASONS = 2;
    private static final int MAX_FIELDS = 3;
    private static final int MAX_SHOWN = 60;
    private static final Symbol MISSING = Symbol.of("missing-required-key");
    private static final Symbol DISALLOWED = Symbol.of("disallowed-key");

    private MalformedReplies() {}

    /** Describes all of them with the most frequent reasons: "12 of 40 answers were malformed: echo is missing." */
    public static Optional<String> of(History history) {
        List<Op> malformed = new ArrayList<>();
        Map<String, Integer> reasons = new LinkedHashMap<>();
        history.clientOps()
                .forEach(op -> reason(op).ifPresent(why -> {
                    malformed.add(op);
                    reasons.merge(why, 1, Integer::sum);
                }));
        return malformed.stream().findFirst().map(first -> {
            long ended =
                    history.clientOps().filter(op -> op.type() != OpType.INVOKE).count();
            String cause = malformed.size() + " of " + Plural.of(ended, "response")
                    + (malformed.size() == 1 ? " was malformed" : " were malformed")
                    + describe(reasons, malformed.size());
            String where = "The first one is at index " + first.shownIndex() + " (" + first.f()
                    + "); these ops are indeterminate.";
            return new Sentences(cause, fix(message(first)), where).text();
        });
    }

    /** The most frequent reasons, with their numbers if there are several. */
    private static String describe(Map<String, Integer> reasons, int all) {
        String words = reasons.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MAX_REASONS)
                .filter(reason -> !reason.getKey().isEmpty())
                .map(reason -> reason.getKey() + (reason.getValue() == all ? "" : " (" + reason.getValue() + ")"))
                .collect(Collectors.joining(", "));
        return words.isEmpty() ? "" : ": " + words + (reasons.size() > MAX_REASONS ? ", ..." : "");
    }

    /**
     * The reason why an op's response was malformed, such as "echo is missing"; an empty text if the exception has
     * none.
     */
    public static Optional<String> reason(Op op) {
        Object type = Edn.at(op.extra().get(Keyword.of("exception")), "data", "type");
        return op.type() == OpType.INFO && Keyword.of("malformed-rpc-response").equals(type)
                ? Optional.of(reason(message(op)))
                : Optional.empty();
    }

    /** The message of an op's exception; may be empty. */
    private static String message(Op op) {
        Object exception = op.extra().get(Keyword.of("exception"));
        Object first = Edn.at(exception, "via", 0);
        Object text = first == null ? Edn.at(exception, "cause") : Edn.at(first, "message");
        return text instanceof String message ? message : "";
    }

    /** The fields of a correct response, from an exception's message; may be empty. */
    public static String fix(String message) {
        int start = message.indexOf(BEFORE_FORM);
        int end = message.indexOf(AFTER_FORM);
        List<String> fields = new ArrayList<>();
        // Not EDN if it mentions a Java object.
        if (start >= 0
                && end >= start
                && Edn.readOrNull(message.substring(start + BEFORE_FORM.length(), end)) instanceof Map<?, ?> form) {
            form.forEach((field, schema) -> {
                // The optional msg_id is not a keyword.
                if (field instanceof Keyword name) {
                    fields.add(name.name() + value(schema));
                }
            });
        }
        int last = fields.size() - 1;
        return last < 1 ? "" : "send " + String.join(", ", fields.subList(0, last)) + " and " + fields.get(last);
    }

    /** {@code (eq "echo_ok")}, or {@code [Any]}. */
    private static String value(@Nullable Object schema) {
        if (schema instanceof EdnList parts) {
            return parts.size() == 2 && parts.get(1) instanceof String text ? " " + Edn.write(text) : "";
        }
        return schema instanceof List<?> ? " (a list)" : "";
    }

    /** The text after "This is malformed because" in an exception, in words; empty if there is none. */
    public static String reason(String message) {
        int start = message.lastIndexOf(BEFORE_REASON);
        if (start < 0) {
            return "";
        }
        int end = message.indexOf(AFTER_REASON, start);
        String problems = message.substring(start + BEFORE_REASON.length(), end < 0 ? message.length() : end);
        try {
            return words(Edn.read(problems));
        } catch (EdnException e) {
            // Not EDN if it mentions a Java object: then keep the original text.
            return problems.strip().replaceAll("\\s+", " ");
        }
    }

    /** @param problems a map from fields to their errors; anything else is quoted */
    public static String words(@Nullable Object problems) {
        if (!(problems instanceof Map<?, ?> fields) || fields.isEmpty()) {
            return excerpt(problems);
        }
        String words = fields.entrySet().stream()
                .limit(MAX_FIELDS)
                .map(field -> field(name(field.getKey()), field.getValue()))
                .collect(Collectors.joining(" and "));
        return fields.size() > MAX_FIELDS ? words + " and more" : words;
    }

    private static String name(@Nullable Object key) {
        return key instanceof Keyword keyword ? keyword.name() : key instanceof String text ? text : excerpt(key);
    }

    private static String field(String name, @Nullable Object problem) {
        if (MISSING.equals(problem)) {
            return name + " is missing";
        }
        if (DISALLOWED.equals(problem)) {
            return name + " does not belong there";
        }
        Object kind = Edn.at(problem, 0);
        if (Symbol.of("not").equals(kind)
                && Edn.at(problem, 1) instanceof List<?> test
                && test.size() >= 2
                && test.get(0) instanceof Symbol predicate) {
            return name + test(predicate.name(), test);
        }
        if (Symbol.of("named").equals(kind) && Edn.at(problem, 1) instanceof List<?> inner) {
            return field(name, inner);
        }
        if (problem instanceof Map<?, ?> parts && !parts.isEmpty()) {
            Map.Entry<?, ?> first = parts.entrySet().iterator().next();
            return field(name + "." + name(first.getKey()), first.getValue());
        }
        if (problem instanceof List<?> items && !(problem instanceof EdnList)) {
            int wrong = (int) items.stream().takeWhile(Objects::isNull).count();
            return field(name + "[" + wrong + "]", Edn.at(items, wrong));
        }
        return name + " is wrong: " + excerpt(problem);
    }

    /** {@code (integer? "5")}, {@code (instance? java.lang.String 5)}, {@code (= "read_ok" "read")}. */
    private static String test(String predicate, List<?> test) {
        String found = " is " + shownValue(test.get(test.size() - 1));
        String kind = kind(String.valueOf(test.get(1)));
        return switch (predicate) {
            case "integer?" -> found + ", not an integer";
            case "map?" -> found + ", not an object";
            case "sequential?" -> found + ", not a list";
            case "=" -> found + " instead of " + shownValue(test.get(1));
            case "instance?" ->
                found + ", not " + (kind.startsWith("integer") || kind.startsWith("object") ? "an " : "a ") + kind;
            default -> " is wrong: " + excerpt(test);
        };
    }

    private static String shownValue(@Nullable Object value) {
        if (value == null || Symbol.of("nil").equals(value)) {
            return "null";
        }
        // Schema only names the class of a long value.
        return value instanceof Symbol symbol && symbol.name().startsWith("a-")
                ? "a long " + kind(symbol.name().substring(2))
                : excerpt(value);
    }

    private static String kind(String className) {
        String simple = className.substring(className.lastIndexOf('.') + 1);
        return switch (simple) {
            case "String" -> "string";
            case "PersistentVector", "LazySeq", "List" -> "list";
            case "Long", "Integer", "BigInteger", "BigInt" -> "integer";
            case "Double", "BigDecimal", "Number" -> "number";
            default -> simple.endsWith("Map") ? "object" : simple;
        };
    }

    private static String excerpt(@Nullable Object value) {
        return Edn.excerpt(value, MAX_SHOWN);
    }
}
