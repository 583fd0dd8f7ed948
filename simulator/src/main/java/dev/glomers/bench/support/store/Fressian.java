package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.edn.Tagged;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.fressian.Reader;
import org.jspecify.annotations.Nullable;

/**
 * Reads Fressian, the binary format in which Jepsen saves tests, into the values of {@link dev.glomers.checkers.edn}.
 * Other values, such as sets or dates, become {@link Tagged} lists of their fields, and bytes become an array. Arrays
 * of numbers are not supported, since tests have none.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/store/fressian.clj">jepsen.store.fressian</a>
 */
final class Fressian {
    private Fressian() {}

    /** @throws IllegalArgumentException if the value is incomplete or malformed */
    static @Nullable Object read(ByteBuffer in) {
        return new BoundedFressianReader(in).next();
    }

    /** Reads all tags, since the library's own code may compute the hash of a list that contains itself many times. */
    static @Nullable Object tagged(Reader in, Object tag, int fields) throws IOException {
        // If a cast fails here or below, the value is malformed.
        String name = (String) tag;
        return switch (name) {
            case "map" -> map((List<?>) in.readObject());
            case "key" -> Keyword.of(name(in));
            case "sym" -> Symbol.of(name(in));
            case "bigint" -> new BigInteger((byte[]) in.readObject());
            case "vec" -> {
                List<@Nullable Object> values = fields(in, fields);
                yield values.size() == 1 && values.get(0) instanceof List<?> list ? list : new Tagged(name, values);
            }
            // The library's reader counts two fields, its writer writes one.
            case "uuid" -> new Tagged(name, fields(in, 1));
            // Their length is not a field, so the end is unknown.
            case "int[]", "long[]", "float[]", "double[]", "boolean[]", "Object[]" ->
                throw malformed("a value that a test has", "an array");
            default -> new Tagged(name, fields(in, fields));
        };
    }

    private static Map<@Nullable Object, @Nullable Object> map(List<?> list) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < list.size(); i += 2) {
            Object key = list.get(i);
            // With the cache, a collection can contain another one many times. Computing its hash could take forever.
            if (key instanceof List<?> || key instanceof Map<?, ?> || key instanceof Tagged) {
                throw malformed("a plain value as key of a map", "a collection");
            }
            map.put(key, list.get(i + 1));
        }
        return Collections.unmodifiableMap(map);
    }

    private static String name(Reader in) throws IOException {
        Object namespace = in.readObject();
        String name = (String) in.readObject();
        return namespace instanceof String first ? first + "/" + name : name;
    }

    private static List<@Nullable Object> fields(Reader in, int count) throws IOException {
        List<@Nullable Object> fields = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            fields.add(in.readObject());
        }
        return Collections.unmodifiableList(fields);
    }

    static IllegalArgumentException malformed(String expected, String found) {
        return new IllegalArgumentException("expected " + expected + ", found " + found);
    }
}
