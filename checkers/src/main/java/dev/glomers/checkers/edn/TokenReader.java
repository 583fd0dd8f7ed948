package dev.glomers.checkers.edn;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads atoms: names, numbers, strings and characters. */
final class TokenReader {
    // Estimated bytes of memory: of a number, of an empty string with its owner, and of a short exact number.
    private static final int BOXED = 20;
    private static final int NAMED = 72;
    private static final int EXACT = 160;
    private static final int NAME_CACHE = 1 << 10;
    /** The maximum length of a number. Parsing takes time that grows with the square of the length. */
    private static final int MAX_NUMBER_LENGTH = 10_000;

    private static final int MAX_ASCII = 0x7F;
    private static final int MAX_OCTAL = 0377;
    private static final Pattern HEX_CHARACTER = Pattern.compile("u[0-9a-fA-F]{4}");
    private static final Pattern OCTAL_CHARACTER = Pattern.compile("o[0-3]?[0-7]{1,2}");

    /** For each character of ASCII whether it ends a token. */
    private static final boolean[] TOKEN_ENDS = new boolean[MAX_ASCII + 1];

    static {
        for (int next = 0; next <= MAX_ASCII; next++) {
            TOKEN_ENDS[next] = isSpace(next) || "()[]{}\";^\\".indexOf(next) >= 0;
        }
    }

    private final CharSource source;
    private char[] token = new char[64];
    private int length;
    /** Recent keywords by hash: a history has few different ones, but millions in all. */
    private final @Nullable Keyword[] keywords = new @Nullable Keyword[NAME_CACHE];

    TokenReader(CharSource source) {
        this.source = source;
    }

    /**
     * Whether the character separates values. A comma does, and so do the no-break and zero-width blanks of web pages
     * and editors.
     */
    static boolean isSpace(int next) {
        if (next > MAX_ASCII) {
            return Character.isWhitespace(next)
                    || Character.isSpaceChar(next)
                    || "\u200b\u2060\ufeff".indexOf(next) >= 0;
        }
        return next <= ' ' ? next != CharSource.END && Character.isWhitespace(next) : next == ',';
    }

    static String describe(int next) {
        return switch (next) {
            case CharSource.END -> "the end of the input";
            case '\n' -> "the end of the line";
            case ' ' -> "a space";
            default -> next < ' ' || next == 0x7F ? "a control character (" + next + ")" : "" + (char) next;
        };
    }

    private static boolean isTokenEnd(int next) {
        return next < 0 || next > MAX_ASCII ? next == CharSource.END || isSpace(next) : TOKEN_ENDS[next];
    }

    private void append(int next) {
        if (length == token.length) {
            token = Arrays.copyOf(token, 2 * length);
        }
        token[length++] = (char) next;
    }

    private void readToken() {
        length = 0;
        extendToken();
    }

    private void extendToken() {
        while (!isTokenEnd(source.peek())) {
            append(source.next());
        }
    }

    /** Where the token begins, which was just read. */
    private TextPosition start() {
        TextPosition end = source.position();
        return new TextPosition(end.source(), end.line(), end.column() - length);
    }

    private String text() {
        return new String(token, 0, length);
    }

    /** Reads a keyword, number, symbol, nil, true or false. */
    @Nullable
    Object atom() {
        readToken();
        if (token[0] == ':') {
            return keyword();
        }
        if (isDigit(token[0]) || (length > 1 && (token[0] == '-' || token[0] == '+') && isDigit(token[1]))) {
            return number();
        }
        return named();
    }

    private Object number() {
        if (length > MAX_NUMBER_LENGTH) {
            throw new EdnException(start(), "a number of at most " + MAX_NUMBER_LENGTH + " characters", text());
        }
        Object number = NumberSyntax.parse(token, length);
        if (number == null) {
            throw new EdnException(start(), "a number", text());
        }
        if (!(number instanceof Long small) || small != small.byteValue()) {
            // Java has an object for each small number.
            source.use(number instanceof Long || number instanceof Double ? BOXED : EXACT + length);
        }
        return number;
    }

    private @Nullable Object named() {
        String name = text();
        return switch (name) {
            case "nil" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> {
                if (isNoName(name)) {
                    throw new EdnException(start(), "a symbol", name);
                }
                source.use(NAMED + 2L * length);
                yield Symbol.of(name);
            }
        };
    }

    private Keyword keyword() {
        int hash = 0;
        for (int i = 1; i < length; i++) {
            hash = 31 * hash + token[i];
        }
        int slot = hash & (NAME_CACHE - 1);
        Keyword cached = keywords[slot];
        if (cached != null && isToken(cached.name())) {
            return cached;
        }
        String name = new String(token, 1, length - 1);
        if (name.isEmpty() || name.startsWith(":") || isNoName(name)) {
            throw new EdnException(start(), "a keyword", text());
        }
        source.use(NAMED + 2L * length);
        Keyword keyword = Keyword.of(name);
        keywords[slot] = keyword;
        return keyword;
    }

    /** Whether the token is a colon followed by this name. */
    private boolean isToken(String name) {
        if (name.length() != length - 1) {
            return false;
        }
        for (int i = 1; i < length; i++) {
            if (name.charAt(i - 1) != token[i]) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNoName(String name) {
        return name.endsWith(":")
                || name.contains("::")
                || (name.length() > 1 && (name.startsWith("/") || (name.endsWith("/") && !name.endsWith("//"))));
    }

    private static boolean beginsLikeNumber(String name) {
        int first = name.startsWith("-") || name.startsWith("+") ? 1 : 0;
        return name.length() > first && isDigit(name.charAt(first));
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Reads what follows {@code ##}. */
    Double symbolicNumber(TextPosition start) {
        readToken();
        return switch (text()) {
            case "NaN" -> Double.NaN;
            case "Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> throw new EdnException(start, "##NaN, ##Inf or ##-Inf", "##" + text());
        };
    }

    /** Reads what follows {@code #:}, up to the map. */
    String namespace(TextPosition start) {
        readToken();
        String namespace = text();
        if (namespace.isEmpty()
                || namespace.indexOf('/') >= 0
                || namespace.indexOf(':') >= 0
                || beginsLikeNumber(namespace)) {
            throw new EdnException(start, "a namespace after #:", namespace.isEmpty() ? "none" : namespace);
        }
        return namespace;
    }

    /** For a key of a map {@code #:namespace{...}}. A key with a namespace keeps its own; {@code _} means none. */
    static @Nullable Object qualify(@Nullable Object key, String namespace) {
        if (key instanceof Keyword keyword) {
            return Keyword.of(qualify(keyword.name(), namespace));
        }
        if (key instanceof Symbol symbol) {
            return Symbol.of(qualify(symbol.name(), namespace));
        }
        return key;
    }

    private static String qualify(String name, String namespace) {
        // Something that looks like a number is not a name.
        if (name.startsWith("_/") && !beginsLikeNumber(name.substring(2))) {
            return name.substring(2);
        }
        return name.indexOf('/') > 0 ? name : namespace + "/" + name;
    }

    String tag() {
        readToken();
        return text();
    }

    /** Reads a string, starting at the opening quote. */
    String string() {
        TextPosition start = source.position();
        source.next();
        length = 0;
        int next = source.next();
        while (next != '"') {
            if (next == CharSource.END) {
                throw new EdnException(source.position(), "the \" that ends the string of " + start, describe(next));
            }
            append(next == '\\' ? escape() : next);
            next = source.next();
        }
        source.use(NAMED + 2L * length);
        return text();
    }

    /** Reads an escape after its backslash. */
    private char escape() {
        TextPosition start = source.position();
        int next = source.next();
        return switch (next) {
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'n' -> '\n';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '\\', '"' -> (char) next;
            case 'u' -> hexEscape(start);
            case '0', '1', '2', '3', '4', '5', '6', '7' -> octalEscape(start, next - '0');
            default -> throw new EdnException(start, "an escape: one of t r n b f \\ \" u 0 to 7", describe(next));
        };
    }

    private char hexEscape(TextPosition start) {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int next = source.next();
            int digit = next == CharSource.END ? -1 : Character.digit(next, 16);
            if (digit < 0) {
                throw new EdnException(start, "four hexadecimal digits after \\u", describe(next));
            }
            value = value * 16 + digit;
        }
        return (char) value;
    }

    private char octalEscape(TextPosition start, int first) {
        int value = first;
        for (int i = 1; i < 3 && source.peek() >= '0' && source.peek() <= '7'; i++) {
            value = value * 8 + (source.next() - '0');
        }
        if (value > MAX_OCTAL) {
            throw new EdnException(start, "an octal escape of at most 377", Integer.toOctalString(value));
        }
        return (char) value;
    }

    /** Reads a character, starting at the backslash. */
    Character character() {
        TextPosition start = source.position();
        source.next();
        int first = source.next();
        if (first == CharSource.END) {
            throw new EdnException(start, "a character after \\", describe(first));
        }
        length = 0;
        append(first);
        extendToken();
        if (length == 1) {
            return (char) first;
        }
        String name = text();
        int known = EdnWriter.CHARACTER_NAMES.indexOf(name);
        if (known >= 0) {
            return EdnWriter.NAMED_CHARACTERS.charAt(known);
        }
        if (HEX_CHARACTER.matcher(name).matches()) {
            return (char) Integer.parseInt(name.substring(1), 16);
        }
        if (OCTAL_CHARACTER.matcher(name).matches()) {
            return (char) Integer.parseInt(name.substring(1), 8);
        }
        throw new EdnException(start, "a character, its name, or its code (\\u0041)", "\\" + name);
    }
}
