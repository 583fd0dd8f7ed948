package dev.glomers.bench.scenario;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.text.Cut;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a line of a scenario word by word. A word in double quotes may contain spaces. */
final class ScenarioLine {
    private static final int MAX_SHOWN = 60;
    private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|[^\\s\"]\\S*|\"");
    private static final Pattern MILLIS = Pattern.compile("\\d{1,9}(?:\\.\\d{1,6})?");
    private static final Pattern SHARE = Pattern.compile("(?!0+(?:\\.0*)?%)(?:100|\\d{1,2}(?:\\.\\d{1,6})?)%");
    private static final int NANO_DIGITS_OF_MILLIS = 6;

    private final String source;
    private final int number;
    private final String text;
    private final List<String> words = new ArrayList<>();
    private final List<Integer> starts = new ArrayList<>();
    private int next;

    /** @param number from 1 */
    ScenarioLine(String source, int number, String text) {
        this.source = source;
        this.number = number;
        this.text = withoutComment(text);
        Matcher matcher = WORD.matcher(this.text);
        while (matcher.find()) {
            words.add(matcher.group());
            starts.add(matcher.start());
        }
    }

    /**
     * A comment begins with a {@code #} at the beginning of the line, or between spaces. Any other {@code #} belongs to
     * EDN.
     */
    private static String withoutComment(String text) {
        if (text.stripLeading().startsWith("#")) {
            return "";
        }
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (!quoted
                    && c == '#'
                    && Character.isWhitespace(text.charAt(i - 1))
                    && (i + 1 == text.length() || Character.isWhitespace(text.charAt(i + 1)))) {
                return text.substring(0, i);
            }
        }
        return text;
    }

    int number() {
        return number;
    }

    boolean isAtEnd() {
        return next == words.size();
    }

    /** Returns the next word without taking it. Empty at the end of the line. */
    String peek() {
        return peek(0);
    }

    /** Returns the word so many positions after the next one. */
    String peek(int ahead) {
        return next + ahead < words.size() ? words.get(next + ahead) : "";
    }

    String word(String expected) {
        if (isAtEnd()) {
            throw error("expected " + expected + ", found the end of the line");
        }
        String word = words.get(next);
        String unquoted = word.startsWith("\"")
                ? String.valueOf(edn(word, starts.get(next)).get(0))
                : word;
        next++;
        return unquoted;
    }

    /** Takes the next word if it is this one, and returns whether it was. */
    boolean take(String word) {
        if (isAtEnd() || !peek().equals(word)) {
            return false;
        }
        next++;
        return true;
    }

    /** Takes a time in milliseconds, and returns it in nanoseconds. */
    long time(String expected) {
        if (!MILLIS.matcher(peek()).matches()) {
            throw error("expected " + expected + " in ms, such as 1500 or 0.25, found " + shownNext());
        }
        return nanos(word(expected));
    }

    /** Whether this is a delay, such as {@code 0.5ms}. */
    static boolean isDelay(String word) {
        return word.endsWith("ms")
                && MILLIS.matcher(word.substring(0, word.length() - 2)).matches();
    }

    long delay() {
        String word = word("a delay");
        return nanos(word.substring(0, word.length() - 2));
    }

    /** Whether this is a share of the messages, such as {@code 10%}. */
    static boolean isShare(String word) {
        return SHARE.matcher(word).matches();
    }

    /** Takes a share, and returns it as a fraction. */
    double share() {
        String word = word("a share");
        BigDecimal percent = new BigDecimal(word.substring(0, word.length() - 1));
        return percent.movePointLeft(2).doubleValue();
    }

    private static long nanos(String millis) {
        return new BigDecimal(millis).movePointRight(NANO_DIGITS_OF_MILLIS).longValueExact();
    }

    /** Takes the rest of the line, and reads it as EDN. */
    List<@Nullable Object> values() {
        if (isAtEnd()) {
            return List.of();
        }
        int start = starts.get(next);
        List<@Nullable Object> values = edn(text.substring(start), start);
        next = words.size();
        return values;
    }

    private List<@Nullable Object> edn(String part, int start) {
        try {
            return read(part);
        } catch (EdnException e) {
            throw misread(part, start);
        }
    }

    private List<@Nullable Object> read(String edn) {
        List<@Nullable Object> values = new ArrayList<>();
        Edn.readAll(new StringReader(edn), source).forEachRemaining(values::add);
        return values;
    }

    /**
     * Parses the text again with the correct number of lines and columns before it, so that the error names correct
     * positions.
     */
    private ScenarioException misread(String part, int start) {
        try {
            read("\n".repeat(number - 1) + " ".repeat(start) + part);
        } catch (EdnException e) {
            String found = "expected " + e.expected() + ", found " + e.found();
            String hint = "; values are EDN, as in history.edn: [0 3], [[:r 1 nil]], \"text\"";
            return new ScenarioException(e.place(), found + hint, e);
        }
        throw new IllegalStateException("a value was accepted that had been rejected before: " + part);
    }

    String shownNext() {
        return isAtEnd() ? "the end of the line" : "\"" + shown(peek()) + "\"";
    }

    static String shown(String word) {
        return Cut.at(word, MAX_SHOWN);
    }

    /** Throws an error unless this is the end of the line. */
    void end() {
        if (!isAtEnd()) {
            throw error("expected the end of the line, found " + shownNext());
        }
    }

    /** Creates an error at the next word. */
    ScenarioException error(String message) {
        int start = isAtEnd() ? text.stripTrailing().length() : starts.get(next);
        return new ScenarioException(new TextPosition(source, number, start + 1), message);
    }

    /** Creates an error at the previous word. */
    ScenarioException errorBefore(String message) {
        next--;
        return error(message);
    }
}
