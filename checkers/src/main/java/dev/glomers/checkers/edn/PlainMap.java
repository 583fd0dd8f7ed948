package dev.glomers.checkers.edn;

import java.util.Arrays;
import java.util.Map;

/**
 * Reads a map straight into packed numbers if it has certain keys alone, and plain values: whole numbers, keywords,
 * strings, nil, and vectors and maps of them, written as Clojure writes them. Nearly all ops of long histories are such
 * maps, and without objects they are read several times faster. {@link EdnReader} reads all others.
 */
public final class PlainMap {
    /** Nested deeper, a vector is not plain. */
    private static final int MAX_DEPTH = 8;
    /** Any number with this many digits can be packed. */
    private static final int MAX_DIGITS = 17;

    private static final int RECENT_TEXTS = 1 << 10;
    private static final char[] SEPARATOR = {',', ' '};
    private static final char[] NIL = {'n', 'i', 'l'};

    private final PackedValues values;
    private final int nil;
    /** With the colon before and the space after them. */
    private final char[][] keys;

    private final long[] entries;
    /** Recent keywords and strings, with the colon or the quote before them. */
    private final char[][] texts = new char[RECENT_TEXTS][0];
    /** The packed value of each of them. */
    private final int[] packedTexts = new int[RECENT_TEXTS];

    private char[] text = {};
    private int index;

    /** @param keys in their usual order */
    public PlainMap(PackedValues values, Keyword... keys) {
        this.values = values;
        nil = values.add(null);
        this.keys = Arrays.stream(keys).map(key -> (key + " ").toCharArray()).toArray(char[][]::new);
        entries = new long[keys.length];
    }

    /** The packed value of a key, by the key's position; {@link PackedValues#NONE} if the map doesn't have it. */
    public long entry(int key) {
        return entries[key];
    }

    /** Returns the index after the map that begins here, or -1 if something else does. The buffer ends with a 0. */
    int read(char[] buffer, int start) {
        text = buffer;
        index = start;
        values.clearPending();
        Arrays.fill(entries, PackedValues.NONE);
        if (text[index++] != '{') {
            return -1;
        }
        int expected = 0;
        do {
            int key = key(expected);
            if (key < 0 || entries[key] != PackedValues.NONE) {
                return -1;
            }
            entries[key] = value(0);
            if (entries[key] == PackedValues.NONE) {
                return -1;
            }
            expected = key + 1;
        } while (skip(SEPARATOR));
        return text[index] == '}' ? index + 1 : -1;
    }

    private boolean skip(char[] expected) {
        for (int i = 0; i < expected.length; i++) {
            if (text[index + i] != expected[i]) {
                return false;
            }
        }
        index += expected.length;
        return true;
    }

    private int key(int expected) {
        for (int i = 0; i < keys.length; i++) {
            int key = (expected + i) % keys.length;
            if (skip(keys[key])) {
                return key;
            }
        }
        return -1;
    }

    private long value(int depth) {
        return switch (text[index]) {
            case '[' -> depth == MAX_DEPTH ? PackedValues.NONE : vector(depth);
            case '{' -> depth == MAX_DEPTH ? PackedValues.NONE : map(depth);
            case ':' -> keyword();
            case '"' -> string();
            case 'n' -> skip(NIL) && isEnd(text[index]) ? nil : PackedValues.NONE;
            default -> number();
        };
    }

    private long vector(int depth) {
        index++;
        int length = 0;
        while (text[index] != ']') {
            if (length > 0 && text[index++] != ' ') {
                return PackedValues.NONE;
            }
            long element = value(depth + 1);
            if (element == PackedValues.NONE) {
                return PackedValues.NONE;
            }
            values.addPending(element);
            length++;
        }
        index++;
        return values.vectorOfPending(length);
    }

    private long map(int depth) {
        index++;
        int length = 0;
        while (text[index] != '}') {
            if (length > 0 && !skip(SEPARATOR)) {
                return PackedValues.NONE;
            }
            long key = value(depth + 1);
            long element = key == PackedValues.NONE || text[index++] != ' ' ? PackedValues.NONE : value(depth + 1);
            if (element == PackedValues.NONE) {
                return PackedValues.NONE;
            }
            values.addPending(key);
            values.addPending(element);
            length += 2;
        }
        index++;
        int packed = values.mapOfPending(length);
        // EdnReader reports a key that comes twice.
        boolean isDistinct = length <= 2 || values.get(packed) instanceof Map<?, ?> map && 2 * map.size() == length;
        return isDistinct ? packed : PackedValues.NONE;
    }

    private long number() {
        // Fields would be written back to memory for each digit.
        char[] digits = text;
        boolean isNegative = digits[index] == '-';
        int first = isNegative ? index + 1 : index;
        int end = first;
        long number = 0;
        for (char next = digits[end]; next >= '0' && next <= '9'; next = digits[++end]) {
            number = number * 10 + (next - '0');
        }
        int length = end - first;
        index = end;
        boolean isPlain = length == 1 || length > 1 && length <= MAX_DIGITS && digits[first] != '0';
        return isPlain && isEnd(digits[end]) ? PackedValues.whole(isNegative ? -number : number) : PackedValues.NONE;
    }

    private long keyword() {
        char[] name = text;
        int first = index + 1;
        int end = first;
        int hash = 0;
        for (char next = name[end]; next >= 'a' && next <= 'z' || next == '-'; next = name[++end]) {
            hash = 31 * hash + next;
        }
        index = end;
        if (end == first || !isEnd(name[end])) {
            return PackedValues.NONE;
        }
        return packed(first - 1, hash);
    }

    private long string() {
        char[] string = text;
        int first = index + 1;
        int end = first;
        int hash = 0;
        for (char next = string[end]; next >= ' ' && next != '"' && next != '\\'; next = string[++end]) {
            hash = 31 * hash + next;
        }
        index = end;
        if (string[end] != '"') {
            return PackedValues.NONE;
        }
        long packed = packed(first - 1, hash);
        index++;
        return packed;
    }

    /** The keyword or string that begins here, and ends before this index. */
    private long packed(int first, int hash) {
        int slot = hash & (RECENT_TEXTS - 1);
        if (!Arrays.equals(texts[slot], 0, texts[slot].length, text, first, index)) {
            texts[slot] = Arrays.copyOfRange(text, first, index);
            String name = new String(text, first + 1, index - first - 1);
            packedTexts[slot] = values.add(text[first] == ':' ? Keyword.of(name) : name);
        }
        return packedTexts[slot];
    }

    /** Whether a number or name ends before this. */
    private static boolean isEnd(char next) {
        return next == ' ' || next == ']' || next == ',' || next == '}';
    }
}
