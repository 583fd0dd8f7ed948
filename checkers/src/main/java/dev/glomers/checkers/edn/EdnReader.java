package dev.glomers.checkers.edn;

import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN values one by one. Accepts what {@code clojure.edn} accepts, and returns the types that the {@linkplain
 * dev.glomers.checkers.edn package} lists. Collections are immutable and keep the order of the input. Metadata is
 * dropped. Names are checked less strictly than in Clojure.
 *
 * <p>{@link #hasNext} and {@link #next} throw {@link EdnException}, and {@link java.io.UncheckedIOException} if the
 * input can't be read.
 */
public final class EdnReader implements Iterator<@Nullable Object> {
    /** Returned at the end of a collection or of the input. */
    private static final Object NONE = new Object();

    // Estimated bytes of memory: of a tag without the characters of its name, of an empty vector or list with its
    // reference, of each element, and of a map or set with its entries.
    private static final int TAGGED = 96;
    private static final int SEQUENCE = 48;
    private static final int ELEMENT = 4;
    private static final int TABLE = 144;
    private static final int ENTRY = 64;

    private final CharSource source;
    private final int maxDepth;
    private final TokenReader tokens;
    /** The next value, if {@link #lookedAhead}. */
    private @Nullable Object ahead;

    private boolean lookedAhead;
    private TextPosition start;
    /** The start of the sequence whose elements are returned; null if the top-level values are. */
    private @Nullable TextPosition sequence;
    /** The elements of all collections that are not closed yet. */
    private final List<@Nullable Object> pending = new ArrayList<>();

    private int close = CharSource.END;

    /** @param name the name of the input in errors, such as a file's path */
    public EdnReader(Reader reader, String name, EdnLimits limits) {
        this.source = new CharSource(reader, name, limits);
        this.maxDepth = limits.maxDepth();
        this.tokens = new TokenReader(source);
        this.start = source.position();
    }

    @Override
    public boolean hasNext() {
        if (!lookedAhead) {
            begin();
            ahead = value(close, sequence == null ? 0 : 1, sequence);
            lookedAhead = true;
            if (ahead == NONE && sequence != null) {
                requireEnd(sequence);
            }
        }
        return ahead != NONE;
    }

    @Override
    public @Nullable Object next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no further value at " + source.position());
        }
        lookedAhead = false;
        return ahead;
    }

    /**
     * Takes the next value if it is a plain map that this can use; else {@link #next} returns it. Call this before
     * {@link #hasNext}.
     */
    public boolean take(PlainMap map, BooleanSupplier use) {
        begin();
        return source.take(map, use);
    }

    private void begin() {
        source.beginValue();
        skipSpace();
        start = source.position();
    }

    /**
     * If the input is a vector or list, its elements become top-level values; nothing may follow it. Call this before
     * reading anything.
     */
    public void enterSequence() {
        skipSpace();
        while (source.peek() == ';') {
            skipComment();
            skipSpace();
        }
        int open = source.peek();
        if (open == '[' || open == '(') {
            sequence = source.position();
            close = open == '[' ? ']' : ')';
            source.next();
        }
    }

    private void requireEnd(TextPosition open) {
        skipSpace();
        TextPosition next = source.position();
        if (value(CharSource.END, 0, null) != NONE) {
            throw new EdnException(next, "the end of the input after the sequence of " + open, "another value");
        }
    }

    /** The start of the latest value that {@link #next} returned or {@link #hasNext} found. */
    public TextPosition start() {
        return start;
    }

    public long footprintBytes() {
        return source.usedBytes();
    }

    private void skipSpace() {
        while (TokenReader.isSpace(source.peek())) {
            source.next();
        }
    }

    /**
     * The next value; or NONE after taking the closing character.
     *
     * @param close the character that ends the current collection, or {@link CharSource#END}
     * @param depth the number of open collections, tags and so on
     * @param open the start of the current collection; null if there is none
     */
    private @Nullable Object value(int close, int depth, @Nullable TextPosition open) {
        while (true) {
            int next = source.peek();
            if (next == close) {
                source.next();
                return NONE;
            }
            if (TokenReader.isSpace(next)) {
                source.next();
            } else if (next == ';') {
                skipComment();
            } else if (next == '#') {
                TextPosition start = source.position();
                source.next();
                if (source.peek() != '_') {
                    return dispatch(depth, start);
                }
                source.next();
                required("a value to discard", depth + 1, start);
            } else if (next == ')' || next == ']' || next == '}' || next == CharSource.END) {
                String expected = open == null ? "a value" : "a value or the " + (char) close + " for " + open;
                throw new EdnException(source.position(), expected, TokenReader.describe(next));
            } else {
                return form(next, depth);
            }
        }
    }

    private void skipComment() {
        int next = source.next();
        while (next != '\n' && next != CharSource.END) {
            next = source.next();
        }
    }

    /** The next value, which must exist. */
    private @Nullable Object required(String what, int depth, TextPosition start) {
        checkDepth(depth, start);
        Object value = value(CharSource.END, depth, null);
        if (value == NONE) {
            throw new EdnException(source.position(), what + " for " + start, TokenReader.describe(CharSource.END));
        }
        return value;
    }

    private void checkDepth(int depth, TextPosition start) {
        if (depth > maxDepth) {
            throw new EdnException(start, "at most " + maxDepth + " levels of nesting", "more");
        }
    }

    private @Nullable Object form(int first, int depth) {
        return switch (first) {
            case '(' -> EdnList.of(elements(')', depth));
            case '[' -> Collections.unmodifiableList(Arrays.asList(elements(']', depth)));
            case '{' -> map(depth, null);
            case '"' -> tokens.string();
            case '\\' -> tokens.character();
            case '^' -> {
                TextPosition start = source.position();
                source.next();
                required("metadata", depth + 1, start);
                yield required("a value with that metadata", depth + 1, start);
            }
            default -> tokens.atom();
        };
    }

    /** Reads what follows a {@code #}, except for a discarded value. */
    private @Nullable Object dispatch(int depth, TextPosition start) {
        int next = source.peek();
        switch (next) {
            case '{':
                return set(depth, start);
            case '#':
                source.next();
                return tokens.symbolicNumber(start);
            case ':':
                source.next();
                return map(depth, tokens.namespace(start));
            case '^':
                return form('^', depth);
            default:
                if (!Character.isLetter(next)) {
                    throw new EdnException(start, "a tag, or one of { # : ^ _ after #", TokenReader.describe(next));
                }
                String tag = tokens.tag();
                source.use(TAGGED + 2L * tag.length());
                return new Tagged(tag, required("a value for the tag #" + tag, depth + 1, start));
        }
    }

    /** The values up to the closing character. The opening character is still to be read. */
    private @Nullable Object[] elements(int close, int depth) {
        TextPosition start = source.position();
        checkDepth(depth + 1, start);
        source.next();
        source.use(SEQUENCE);
        int begin = pending.size();
        for (Object element = value(close, depth + 1, start);
                element != NONE;
                element = value(close, depth + 1, start)) {
            source.use(ELEMENT);
            pending.add(element);
        }
        List<@Nullable Object> own = pending.subList(begin, pending.size());
        @Nullable Object[] elements = own.toArray();
        own.clear();
        return elements;
    }

    private Set<@Nullable Object> set(int depth, TextPosition start) {
        @Nullable Object[] elements = elements('}', depth);
        source.use(TABLE + (long) ENTRY * elements.length);
        Set<@Nullable Object> set = new LinkedHashSet<>();
        for (Object element : elements) {
            if (!set.add(element)) {
                throw new EdnException(start, "a set of distinct values", "twice " + shown(element));
            }
        }
        return Collections.unmodifiableSet(set);
    }

    /** Reads a map. Keys without a namespace get the given one. */
    private Map<@Nullable Object, @Nullable Object> map(int depth, @Nullable String namespace) {
        skipSpace();
        TextPosition start = source.position();
        if (source.peek() != '{') {
            throw new EdnException(start, "{ after #:" + namespace, TokenReader.describe(source.peek()));
        }
        @Nullable Object[] elements = elements('}', depth);
        if (elements.length % 2 != 0) {
            String found = "none for " + shown(elements[elements.length - 1]);
            throw new EdnException(start, "a map with a value for each key", found);
        }
        source.use(TABLE + (long) ENTRY * elements.length / 2);
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>(elements.length);
        for (int i = 0; i < elements.length; i += 2) {
            Object key = namespace == null ? elements[i] : TokenReader.qualify(elements[i], namespace);
            map.put(key, elements[i + 1]);
            if (map.size() <= i / 2) {
                throw new EdnException(start, "a map with distinct keys", "twice " + shown(key));
            }
        }
        return Collections.unmodifiableMap(map);
    }

    private static String shown(@Nullable Object value) {
        return Edn.excerpt(value, EdnException.MAX_SHOWN);
    }
}
