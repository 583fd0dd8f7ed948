package dev.glomers.checkers.edn;

import dev.glomers.checkers.text.Cut;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes EDN. Files are UTF-8; invalid bytes are read as U+FFFD, since the rest of the file may still be
 * useful. Reading one value throws {@link EdnException} if there is none, if there are several, or if it is not EDN.
 *
 * @see EdnReader for what is read
 * @see EdnWriter for how values are written
 */
public final class Edn {
    private Edn() {}

    /** Reads a text with one value. */
    public static @Nullable Object read(String text) {
        return single(new EdnReader(new StringReader(text), "EDN", EdnLimits.DEFAULT));
    }

    /**
     * Reads an input with one value. Doesn't close the reader.
     *
     * @param name the name of the input in errors
     * @throws UncheckedIOException if the reader fails
     */
    public static @Nullable Object read(Reader reader, String name) {
        return single(new EdnReader(reader, name, EdnLimits.DEFAULT));
    }

    /** Reads a file with one value, such as results.edn. */
    public static @Nullable Object read(Path file) throws IOException {
        try (Reader reader = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            return read(reader, file.toString());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Like {@link #read(String)}, but null if the text is no EDN, such as one that was cut. */
    public static @Nullable Object readOrNull(String text) {
        try {
            return read(text);
        } catch (EdnException e) {
            return null;
        }
    }

    /**
     * Reads the values of an input one by one. Doesn't close the reader.
     *
     * @param name the name of the input in errors
     */
    public static Iterator<@Nullable Object> readAll(Reader reader, String name) {
        return new EdnReader(reader, name, EdnLimits.DEFAULT);
    }

    /**
     * Creates a map with keywords as keys: {@code map("key", 5, "value", null)} is <code>{:key 5, :value nil}</code>.
     * It keeps the order and can be changed. Ints become longs, as if the map had been read.
     */
    public static Map<Keyword, @Nullable Object> map(@Nullable Object... namesAndValues) {
        Map<Keyword, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            Object value = namesAndValues[i + 1];
            map.put(
                    Keyword.of(String.valueOf(namesAndValues[i])),
                    value instanceof Integer number ? (Object) number.longValue() : value);
        }
        return map;
    }

    /**
     * Gets a nested value: {@code at(exception, "via", 0, "type")}. Null if there is none.
     *
     * @param path the name of a keyword for each map or record, and a position for each list
     */
    public static @Nullable Object at(@Nullable Object value, Object... path) {
        Object here = value;
        for (Object step : path) {
            Object fields = here instanceof Tagged tagged ? tagged.value() : here;
            here = null;
            if (step instanceof String name && fields instanceof Map<?, ?> map) {
                here = map.get(Keyword.of(name));
            } else if (step instanceof Integer index && fields instanceof List<?> list && index < list.size()) {
                here = list.get(index);
            }
        }
        return here;
    }

    /** Writes the value on one line, like Clojure's {@code pr}. */
    public static String write(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        EdnWriter.READABLE.write(value, out);
        return out.toString();
    }

    /**
     * The beginning of {@link #write}, with an ellipsis if there is more. Fast even for a huge collection.
     *
     * @param length the maximum length without the ellipsis
     */
    public static String excerpt(@Nullable Object value, int length) {
        StringBuilder out = new StringBuilder();
        EdnWriter.upTo(length).write(value, out);
        return Cut.at(out.toString(), length);
    }

    /** Writes the value like Clojure's {@code print}, with strings and characters unquoted, even nested ones. */
    public static String display(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        EdnWriter.DISPLAYED.write(value, out);
        return out.toString();
    }

    /** Writes the value over several lines of about 80 columns, without a newline at the end. */
    public static String pretty(@Nullable Object value) {
        return EdnWriter.pretty(value);
    }

    private static @Nullable Object single(EdnReader reader) {
        if (!reader.hasNext()) {
            throw new EdnException(reader.start(), "a value", "nothing");
        }
        Object value = reader.next();
        if (reader.hasNext()) {
            throw new EdnException(reader.start(), "the end of the input after its value", "another value");
        }
        return value;
    }

    /**
     * Makes Java's {@code equals} work like Clojure's {@code =} on numbers, including nested ones: {@code 1N} becomes
     * {@code 1}, and {@code -0.0} becomes {@code 0.0}. {@code 1.0} doesn't equal {@code 1} in Clojure either. Returns
     * the same object if nothing changes, as with nearly every value.
     */
    public static @Nullable Object canonical(@Nullable Object value) {
        Object changed = changed(value);
        return Objects.equals(changed, value) ? value : changed;
    }

    private static @Nullable Object changed(@Nullable Object value) {
        if (value instanceof BigInteger big && big.bitLength() < Long.SIZE) {
            return big.longValue();
        }
        if (value instanceof Double number) {
            return number + 0.0;
        }
        if (value instanceof Collection<?> elements) {
            Collection<@Nullable Object> changed = value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
            elements.forEach(element -> changed.add(changed(element)));
            return value instanceof EdnList ? EdnList.copyOf(changed) : changed;
        }
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((key, element) -> entries.put(changed(key), changed(element)));
            return entries;
        }
        return value;
    }
}
