package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Values;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes a recorded text unique and keeps its shape, so that it still passes the validation that the recorded one has passed. */
final class RecordedText {
    private static final String DIGITS = "${unique}";
    private static final String LETTERS = "${unique.to-letters}";
    /** The length of both of these. */
    private static final int UNIQUE_LENGTH = 7;

    /**
     * @param pattern matches the whole text, and its first group is the part to replace
     * @param isFree whether other values of this shape are usually valid too, unlike those of a date or an enumeration
     */
    private record Shape(Pattern pattern, boolean isFree, List<String> replacements) {
        Shape(String regex, boolean isFree, String... replacements) {
            this(Pattern.compile(regex, Pattern.DOTALL), isFree, List.of(replacements));
        }
    }

    /** The first that matches applies. */
    private static final List<Shape> SHAPES = List.of(
            // ada@example.org
            new Shape("[^@\\s]+()@[\\w.-]+", true, DIGITS),
            // 2026-03-04T10:00:00Z
            new Shape("(\\d{4}-\\d\\d-\\d\\d)(?:[T ].*)?", false, "${unique.to-date}"),
            // A phone number, an ISBN or an account.
            new Shape("[+\\w -]*(\\d{7})", false, DIGITS),
            // A decimal, a time, a colour, a language, or a document in another format.
            new Shape(
                    "()(?:[\\d.,:/-]*[.,:/][\\d.,:/-]*|#\\p{XDigit}+|[a-z]{2}[_-][A-Z]{2}|[{\\[].*|data:.*|true|false|)",
                    false),
            new Shape("(\\d+)", false, DIGITS),
            // https://example.org/a.png, example.org and report.pdf
            new Shape("\\S*\\w()\\.[a-z]{2,4}/?", true, DIGITS),
            // SKU-17 and user1
            new Shape(".*\\p{L}[ _-]?(\\d++)", true, DIGITS),
            // PENDING, draft and Europe/Paris
            new Shape("(?:[A-Z_]+|[a-z]\\w*|\\w+/\\w+)()", false, DIGITS, LETTERS),
            // <p>Hello</p>
            new Shape("(?:<[^<>]*+>){1,9}+[^<>]*+()<.*", true, DIGITS),
            new Shape(".*()", true, DIGITS, LETTERS));

    private RecordedText() {}

    /** The templates for a field of a write, the likeliest first. A unique text lets reads tell two writes apart. */
    static List<String> candidates(String text) {
        Stream<String> literal = Stream.of(Values.literal(text));
        List<String> unique = unique(text);
        int beforeLiteral = shapeOf(text).isFree ? 1 : 0;
        return Stream.of(
                        unique.stream().limit(beforeLiteral),
                        literal,
                        unique.stream().skip(beforeLiteral))
                .flatMap(each -> each)
                .toList();
    }

    /** The templates that give another value each time, the likeliest first. Some shapes have none. */
    static List<String> unique(String text) {
        Shape shape = shapeOf(text);
        Matcher part = shape.pattern.matcher(text);
        if (!part.matches()) {
            throw new IllegalStateException("The text does not have its own shape.");
        }
        String before = text.substring(0, part.start(1));
        String after = Values.literal(text.substring(part.end(1)));
        // The field may have no room for a longer text.
        int excess = Math.max(0, UNIQUE_LENGTH - part.group(1).length());
        int length = before.codePointCount(0, before.length());
        String shorter =
                before.substring(0, before.offsetByCodePoints(0, Math.min(length, Math.max(1, length - excess))));
        return Stream.of(before, shorter)
                .flatMap(start -> shape.replacements.stream().map(each -> Values.literal(start) + each + after))
                .distinct()
                .toList();
    }

    private static Shape shapeOf(String text) {
        return SHAPES.stream()
                .filter(shape -> shape.pattern.matcher(text).matches())
                .findFirst()
                .orElseThrow();
    }
}
