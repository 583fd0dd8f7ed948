package dev.glomers.bench.explain.causes;

import dev.glomers.wire.Message;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sorts the numbers in the messages of nodes and services into {@link ValueField}s. A field is rejected as soon as it has a number
 * that its sender cannot know as a value, which soon happens to counters, ids and timestamps.
 */
final class ValueFields {
    /** Messages with random keys would have no end of fields. */
    private static final int MAX_FIELDS = 200;
    /** In a list of lists that are not longer, such as pairs of an offset and a value, each index has its own meaning. */
    private static final int MAX_TUPLE_LENGTH = 4;

    private static final int MAX_DIGITS = 9;
    private static final String ITEM = "[]";

    private final Map<String, ValueField> byPath = new LinkedHashMap<>();

    Collection<ValueField> all() {
        return byPath.values();
    }

    /**
     * The values in each field of a message, without those that the field has already brought to the receiver.
     *
     * @param knowable the values that may have reached the sender
     */
    Map<ValueField, BitSet> newsIn(Message message, BitSet knowable) {
        Search search = new Search(message.dest(), knowable);
        message.body().forEachEntry((name, content) -> {
            if (!name.equals("msg_id") && !name.equals("in_reply_to")) {
                search.visitEntry(message.type(), name, content);
            }
        });
        return search.news;
    }

    /** A number that can be an index, or else -1. */
    static int valueOf(JsonNode number) {
        return number.isIntegralNumber() && number.canConvertToInt() ? number.intValue() : -1;
    }

    private @Nullable ValueField fieldAt(String path) {
        return byPath.size() < MAX_FIELDS ? byPath.computeIfAbsent(path, first -> new ValueField()) : byPath.get(path);
    }

    private final class Search {
        private final Map<ValueField, BitSet> news = new LinkedHashMap<>();
        private final String receiver;
        private final BitSet knowable;

        Search(String receiver, BitSet knowable) {
            this.receiver = receiver;
            this.knowable = knowable;
        }

        /** A key can be a value itself. All keys with digits, such as the ids of nodes, lead to the same fields. */
        void visitEntry(String path, String name, JsonNode content) {
            int digits = 0;
            for (int i = 0; i < name.length(); i++) {
                digits += Character.isDigit(name.charAt(i)) ? 1 : 0;
            }
            if (digits > 0 && digits == name.length()) {
                add(fieldAt(path + "{}"), digits > MAX_DIGITS ? -1 : Integer.parseInt(name));
            }
            visit(path + "." + (digits > 0 ? "*" : name), content);
        }

        private void visit(String path, JsonNode content) {
            if (content.isNumber()) {
                add(fieldAt(path), valueOf(content));
            } else if (content.isObject()) {
                content.forEachEntry((name, inner) -> visitEntry(path, name, inner));
            } else if (content.isArray()) {
                visitList(path, content);
            }
        }

        private void visitList(String path, JsonNode list) {
            boolean isTuple = path.endsWith(ITEM) && list.size() <= MAX_TUPLE_LENGTH;
            String items = path + ITEM;
            // Long lists of numbers are most of the work, so their field is looked up only once.
            ValueField field = fieldAt(items);
            for (int i = 0; i < list.size(); i++) {
                if (isTuple || !list.get(i).isNumber()) {
                    visit(isTuple ? path + i : items, list.get(i));
                } else {
                    add(field, valueOf(list.get(i)));
                }
            }
        }

        private void add(@Nullable ValueField field, int number) {
            if (field == null || field.isRejected()) {
                return;
            }
            if (number < 0 || !knowable.get(number)) {
                field.reject();
            } else if (!field.deliveredTo(receiver).get(number)) {
                news.computeIfAbsent(field, first -> new BitSet()).set(number);
            }
        }
    }
}
