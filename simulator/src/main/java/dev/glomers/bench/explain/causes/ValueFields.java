package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Propagation.Hop;
import dev.glomers.wire.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sorts the numbers in the messages of nodes and services into {@link ValueField}s. A field is rejected as soon as it has a number
 * that its sender cannot know as a value, which soon happens to counters, ids and timestamps.
 */
final class ValueFields {
    /** Messages with random keys would have no end of places. */
    private static final int MAX_PLACES = 1000;
    /** In a list of lists that are not longer, such as pairs of an offset and a value, each index has its own meaning. */
    private static final int MAX_TUPLE_LENGTH = 4;

    private static final int MAX_DIGITS = 9;

    // These steps have digits, so no key leads to the same place.
    private static final String ANY_KEY = "key 1";
    private static final String NUMERIC_KEY = "the key 1";
    private static final String FIRST_ITEM = "item 0";
    private static final String LATER_ITEM = "items from 1";

    private final List<Place> places = new ArrayList<>();
    private final Place root = new Place();

    /** A path in the messages, which begins with their type. */
    private final class Place {
        private final Map<String, Place> below = new LinkedHashMap<>();
        private final ValueField field = new ValueField();
        /** For the first item of a list, the place of the others. */
        private @Nullable Place rest;

        /** Null if there are too many places. */
        @Nullable
        Place at(String step) {
            Place place = below.get(step);
            if (place == null && places.size() < MAX_PLACES) {
                place = new Place();
                below.put(step, place);
                places.add(place);
            }
            return place;
        }
    }

    /**
     * The fields that have delivered numbers and pass a check. A list may begin with an offset, so its first item is a field of
     * its own. That field has shown much less than the rest of the list, and counts only if the rest passes too.
     */
    List<ValueField> passing(Predicate<ValueField> check) {
        return places.stream()
                .filter(place -> place.field.hasDelivered() && check.test(place.field))
                .filter(place -> place.rest == null || check.test(place.rest.field))
                .map(place -> place.field)
                .toList();
    }

    /** Holds all fields against what a client's read has returned. */
    void check(Hop read, BitSet returned) {
        for (Place place : places) {
            if (place.field.hasDelivered()) {
                place.field.check(read, returned);
            }
        }
    }

    /**
     * The values in each field of a message, without those that the field has already brought to the receiver.
     *
     * @param knowable the values that may have reached the sender
     */
    Map<ValueField, BitSet> newsIn(Message message, BitSet knowable) {
        Search search = new Search(message.dest(), knowable);
        Place ofType = root.at(message.type());
        if (ofType != null) {
            for (Map.Entry<String, JsonNode> entry : message.body().properties()) {
                if (!entry.getKey().equals("msg_id") && !entry.getKey().equals("in_reply_to")) {
                    search.visitEntry(ofType, entry.getKey(), entry.getValue());
                }
            }
        }
        return search.news;
    }

    /** An integer that can be an index, or else a negative number. */
    static int valueOf(JsonNode number) {
        return number.isIntegralNumber() && number.canConvertToInt() ? number.intValue() : -1;
    }

    private static final class Search {
        private final Map<ValueField, BitSet> news = new LinkedHashMap<>();
        private final String receiver;
        private final BitSet knowable;

        Search(String receiver, BitSet knowable) {
            this.receiver = receiver;
            this.knowable = knowable;
        }

        /** A key can be a value itself. All keys with digits, such as the ids of nodes, lead to the same place. */
        void visitEntry(Place object, String name, JsonNode content) {
            int digits = 0;
            for (int i = 0; i < name.length(); i++) {
                digits += '0' <= name.charAt(i) && name.charAt(i) <= '9' ? 1 : 0;
            }
            if (digits > 0 && digits == name.length()) {
                add(object.at(NUMERIC_KEY), digits > MAX_DIGITS ? -1 : Integer.parseInt(name));
            }
            if (content.isNumber() || content.isContainer()) {
                visit(object.at(digits > 0 ? ANY_KEY : name), content);
            }
        }

        private void visit(@Nullable Place place, JsonNode content) {
            if (content.isNumber()) {
                add(place, valueOf(content));
            } else if (place != null && content.isObject()) {
                content.forEachEntry((name, inner) -> visitEntry(place, name, inner));
            } else if (place != null && content.isArray()) {
                visitList(place, content);
            }
        }

        private void visitList(Place list, JsonNode items) {
            Place first = list.at(FIRST_ITEM);
            Place rest = list.at(LATER_ITEM);
            if (first == null || rest == null) {
                return;
            }
            first.rest = rest;
            for (int i = 0; i < items.size(); i++) {
                JsonNode item = items.get(i);
                if (item.isArray() && item.size() <= MAX_TUPLE_LENGTH) {
                    for (int index = 0; index < item.size(); index++) {
                        visit(rest.at("index " + index), item.get(index));
                    }
                } else {
                    visit(i == 0 && item.isNumber() ? first : rest, item);
                }
            }
        }

        private void add(@Nullable Place place, int number) {
            if (place == null || place.field.isRejected()) {
                return;
            }
            if (number < 0 || !knowable.get(number)) {
                place.field.reject();
            } else if (!place.field.deliveredTo(receiver).get(number)) {
                news.computeIfAbsent(place.field, first -> new BitSet()).set(number);
            }
        }
    }
}
