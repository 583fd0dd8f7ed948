package dev.glomers.checkers.edn;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes values on one line, like Clojure's {@code pr}: strings are escaped, only map entries are separated by commas,
 * big integers end with {@code N}, exact decimals with {@code M}. A keyword that no reader would accept, such as one
 * with a space, becomes a string. A {@code Float} keeps its single precision. Collections are written in their own
 * order.
 */
public record EdnWriter(boolean isReadable, int enough) {
    static final String NAMED_CHARACTERS = "\n \t\r\f\b";
    static final List<String> CHARACTER_NAMES = List.of("newline", "space", "tab", "return", "formfeed", "backspace");
    private static final String NAME_PART = "(?![:#]|[-+.]?\\p{Nd})(?!.*::)[\\p{L}\\p{Nd}.*+!_?$%&=<>:#'-]+(?<!:)";
    /** The names of keywords that every reader of EDN accepts. */
    private static final Pattern NAME = Pattern.compile(NAME_PART + "(/" + NAME_PART + ")?");

    public static final EdnWriter READABLE = new EdnWriter(true, Integer.MAX_VALUE);
    /** Writes strings and characters unquoted, like {@code print}. */
    public static final EdnWriter DISPLAYED = new EdnWriter(false, Integer.MAX_VALUE);

    /**
     * Leaves out elements after so many characters. The text is correct up to there, and longer than that if anything
     * is missing.
     */
    static EdnWriter upTo(int enough) {
        return new EdnWriter(true, enough);
    }

    static String pretty(@Nullable Object value) {
        EdnPrettyPrinter printer = new EdnPrettyPrinter();
        printer.write(value);
        return printer.out.toString();
    }

    /** @throws IllegalArgumentException if the value is or contains an object that is not EDN */
    public void write(@Nullable Object value, StringBuilder out) {
        // The most frequent ones come first, and need no other objects.
        // Asking for a Collection instead of a List and a Set takes a quarter more time.
        if (value instanceof Long number) {
            out.append(number.longValue());
        } else if (value instanceof Keyword keyword && isPlainName(keyword.name())) {
            out.append(':').append(keyword.name());
        } else if (value instanceof Map<?, ?> map) {
            writeMap(map, out);
        } else if (value instanceof List<?> list) {
            boolean parens = list instanceof EdnList;
            writeAll(list, parens ? "(" : "[", parens ? ')' : ']', out);
        } else if (value instanceof Set<?> set) {
            writeAll(set, "#{", '}', out);
        } else if (value instanceof Tagged tagged) {
            out.append(prefix(tagged));
            write(tagged.value(), out);
        } else {
            writeAtom(value, out);
        }
    }

    private void writeAll(Iterable<?> elements, String open, char close, StringBuilder out) {
        out.append(open);
        for (Iterator<?> i = elements.iterator(); i.hasNext() && out.length() < enough; ) {
            write(i.next(), out);
            if (i.hasNext()) {
                out.append(' ');
            }
        }
        out.append(close);
    }

    static String open(Collection<?> elements) {
        return elements instanceof Set ? "#{" : elements instanceof EdnList ? "(" : "[";
    }

    static char close(Collection<?> elements) {
        return elements instanceof Set ? '}' : elements instanceof EdnList ? ')' : ']';
    }

    /**
     * As in Jepsen's files, a map, list or vector follows its tag without a space. A set needs one, or its # would be
     * part of the tag.
     */
    static String prefix(Tagged tagged) {
        boolean joined = tagged.value() instanceof Map || tagged.value() instanceof List;
        return "#" + tagged.tag() + (joined ? "" : " ");
    }

    private void writeMap(Map<?, ?> map, StringBuilder out) {
        out.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (out.length() >= enough) {
                break;
            }
            out.append(separator);
            write(entry.getKey(), out);
            out.append(' ');
            write(entry.getValue(), out);
            separator = ", ";
        }
        out.append('}');
    }

    private void writeAtom(@Nullable Object value, StringBuilder out) {
        if (!isReadable && (value instanceof String || value instanceof Character)) {
            out.append(value);
        } else if (value instanceof String string) {
            writeString(string, out);
        } else if (value instanceof Double || value instanceof Float) {
            out.append(floating(value.toString()));
        } else if (value instanceof Character character) {
            out.append('\\').append(name(character));
        } else if (value instanceof BigInteger || value instanceof BigDecimal) {
            out.append(value).append(value instanceof BigInteger ? 'N' : 'M');
        } else if (value == null) {
            out.append("nil");
        } else if (value instanceof Keyword keyword
                && !NAME.matcher(keyword.name()).matches()) {
            // The JSON of a node can have any keys.
            writeString(keyword.name(), out);
        } else if (value instanceof Number
                || value instanceof Keyword
                || value instanceof Boolean
                || value instanceof Symbol
                || value instanceof Ratio) {
            out.append(value);
        } else {
            throw new IllegalArgumentException(
                    "expected an EDN value, found " + value.getClass().getName() + ": " + value);
        }
    }

    private static String floating(String number) {
        return switch (number) {
            case "NaN" -> "##NaN";
            case "Infinity" -> "##Inf";
            case "-Infinity" -> "##-Inf";
            default -> number;
        };
    }

    private static void writeString(String string, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\t' -> out.append("\\t");
                case '\r' -> out.append("\\r");
                case '\f' -> out.append("\\f");
                case '\b' -> out.append("\\b");
                default -> {
                    if (isLoneSurrogate(string, i)) {
                        out.append("\\u").append(Integer.toHexString(c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }

    /** Whether the character is half a surrogate pair without the other half, which no file in UTF-8 can have. */
    private static boolean isLoneSurrogate(String string, int i) {
        return Character.isSurrogate(string.charAt(i))
                && Character.isBmpCodePoint(string.codePointAt(i))
                && Character.isBmpCodePoint(string.codePointBefore(i + 1));
    }

    /** Recognizes most names that match {@link #NAME}, faster. */
    private static boolean isPlainName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if ((c < 'a' || c > 'z') && (i == 0 || c != '-' && c != '?')) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    private static String name(char c) {
        int known = NAMED_CHARACTERS.indexOf(c);
        return known < 0 ? String.valueOf(c) : CHARACTER_NAMES.get(known);
    }
}
