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
    private static final Symbol NO_ALTERNATIVE = Symbol.of("some-matching-either-clause?");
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
                    + wrongStep(message(first))
                            .map(step -> ", with the step " + excerpt(step))
                            .orElse("")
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

    /** The EDN between two phrases of an exception's message. Null if there is none, or if it mentions a Java object. */
    private static @Nullable Object between(String message, String before, String after) {
        int start = message.indexOf(before);
        if (start < 0) {
            return null;
        }
        int end = message.indexOf(after, start);
        return Edn.readOrNull(message.substring(start + before.length(), end < 0 ? message.length() : end));
    }

    /**
     * The first step of a transaction that fits none of the allowed forms. The schema's error does not say why, and omits
     * long values, so the step comes from the response.
     */
    private static Optional<Object> wrongStep(String message) {
        if (Edn.at(between(message, BEFORE_REASON, AFTER_REASON), "txn") instanceof List<?> problems) {
            for (int i = 0; i < problems.size(); i++) {
                if (NO_ALTERNATIVE.equals(Edn.at(problems, i, 1, 0))) {
                    return Optional.ofNullable(Edn.at(between(message, AFTER_FORM, BEFORE_REASON), "txn", i));
                }
            }
        }
        return Optional.empty();
    }

    /** Keys and written values can be anything, and only txn-list-append restricts what a read returns. */
    private static String describeStep(Object step) {
        if (!(step instanceof List<?> parts) || parts.size() != 3) {
            return "each step of txn must be a list of its function, key and value";
        }
        return "r".equals(parts.get(0))
                ? "a read in txn must return a list, or null"
                : "a step of txn has the function " + shownValue(parts.get(0)) + ", which this workload does not have";
    }

    /** Whether the list of {@link #fix} shows what to change. It says nothing about the content of the fields. */
    private static boolean isAboutFields(Map.Entry<?, ?> problem) {
        return name(problem.getKey()).equals("type")
                || MISSING.equals(problem.getValue())
                || DISALLOWED.equals(problem.getValue())
                || Symbol.of("sequential?").equals(Edn.at(problem.getValue(), 1, 0));
    }

    /** The fields of a correct response, from an exception's message. Empty if the node has sent just these. */
    public static String fix(String message) {
        if (between(message, BEFORE_REASON, AFTER_REASON) instanceof Map<?, ?> problems
                && problems.entrySet().stream().noneMatch(MalformedReplies::isAboutFields)) {
            return "";
        }
        List<String> fields = new ArrayList<>();
        if (between(message, BEFORE_FORM, AFTER_FORM) instanceof Map<?, ?> form) {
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
            return wrongStep(message).map(MalformedReplies::describeStep).orElse(words(Edn.read(problems)));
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
        if (Symbol.of("named").equals(kind)) {
            return field(name, Edn.at(problem, 1));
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
            case "number?" -> found + ", not a number";
            case "boolean?" -> found + ", not true or false";
            case "present?" -> " is missing";
            case "has-extra-elts?" -> " does not belong there";
            case "some-matching-either-clause?" -> found + ", which has none of the allowed forms";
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
