package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one direction of a connection to Redis into values.
 *
 * @see <a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">RESP, versions 2 and 3</a>
 */
final class RespStream {
    private static final int MAX_DEPTH = 100;

    private final StringBuilder rest = new StringBuilder();
    private int at;

    /** @param type the first byte, which is an underscore for each kind of null */
    record Value(char type, String text, List<Value> items) {
        /** Whether it is null or an error. */
        boolean isRefusal() {
            return "_-!".indexOf(type) >= 0;
        }
    }

    /** Returns the values that these bytes complete. */
    List<Value> add(String payload) {
        rest.append(payload);
        List<Value> values = new ArrayList<>();
        int end = 0;
        at = 0;
        for (Value value = next(0); value != null; value = next(0)) {
            values.add(value);
            end = at;
        }
        rest.delete(0, end);
        return values;
    }

    /** Null if the value is incomplete. */
    private @Nullable Value next(int depth) {
        if (depth > MAX_DEPTH) {
            throw new ConnectionReader.Unreadable(Traffic.UNKNOWN);
        }
        int end = rest.indexOf("\r\n", at);
        if (end < 0) {
            return null;
        }
        char type = rest.charAt(at);
        String line = rest.substring(at + 1, end);
        at = end + 2;
        boolean isString = "$=!".indexOf(type) >= 0;
        if (!isString && "*~>%".indexOf(type) < 0) {
            return new Value(type, line, List.of());
        }
        int size = Integer.parseInt(line);
        if (size < 0) {
            return new Value('_', "", List.of());
        }
        if (isString) {
            at += size + 2;
            return at > rest.length() ? null : new Value(type, rest.substring(end + 2, at - 2), List.of());
        }
        List<Value> items = new ArrayList<>();
        while (items.size() < (type == '%' ? 2L * size : size)) {
            Value item = next(depth + 1);
            if (item == null) {
                return null;
            }
            items.add(item);
        }
        return new Value(type, "", items);
    }
}
