package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Guesses which part of a response identifies a resource. */
final class Ids {
    /** The names of identifying fields, the likeliest first. */
    static final String WORDS = "id|uuid|uid|pk|number|slug|key|code|sku|login|username|name|token";

    /** The names for an item's number within its parent. No read tells that from the id as long as the two are equal. */
    private static final List<String> ORDINALS = List.of("number", "index", "iid", "num", "no", "nr", "seq");

    private static final int MAX_DEPTH = 3;
    private static final int MAX_GUESSES = 4;

    private Ids() {}

    /** The name of the resource in a name such as {@code product_id}; empty for {@code id}. */
    static String stem(String name) {
        return Words.singular(name)
                .replaceFirst("username$", "user")
                .replaceFirst("(^|-)(" + WORDS + "|ref|index)$", "");
    }

    /** Templates for the value that a parameter or a field takes from a producer, the likeliest first. */
    static List<String> of(Request producer, String name, Schema schema, Draft draft) {
        Response sample = draft.sample(producer);
        String noun = producer.operation().noun();
        List<String> ids = new ArrayList<>();
        if (Templates.isUnique(producer.path())) {
            ids.add(draft.capture(
                    producer, name, producer.path().replaceAll("/$", "").replaceFirst(".*/", "")));
        }
        pointers(sample.body(), name, noun, schema)
                .forEach(pointer -> ids.add(Templates.variable(producer.name(), pointer)));
        if (sample.header("location").isPresent()) {
            String id = draft.capture(
                    producer,
                    "id",
                    new TreeMap<>(Map.of("regex", "([^/?#]+)/?(?:[?#]|$)", "in", "${headers.Location}")));
            // A form may always lead to the same page.
            draft.confirmFresh(id).ifPresent(ids::add);
        }
        Object sent = producer.fields();
        for (List<String> pointer : pointers(sent, name, noun, schema)) {
            String value = Trees.at(sent, pointer).orElseThrow().toString();
            if (Templates.isInvented(value)) {
                ids.add(draft.capture(producer, Trees.field(pointer), value));
            } else if (!Templates.isUnique(value)) {
                ids.add(value);
            }
        }
        // Whatever its name, a value that is new in each response may be an id.
        Map<List<String>, Object> values = Trees.scalars(sample.body());
        draft.varyingPointers(producer).stream()
                .filter(pointer -> mayBeId(pointer, values.getOrDefault(pointer, "")))
                .sorted(Comparator.comparing(pointer ->
                        values.getOrDefault(pointer, "").toString().contains(String.valueOf(sample.unique()))))
                .limit(MAX_GUESSES)
                .forEach(pointer -> ids.add(Templates.variable(producer.name(), pointer)));
        return ids.stream().distinct().toList();
    }

    /** The pointers into an item that may have the value for this name, the likeliest first. */
    static List<List<String>> pointers(Object item, String name, String noun, Schema schema) {
        String own = Words.key(name);
        List<String> usual = List.of(WORDS.split("\\|", -1));
        List<String> wanted = new ArrayList<>(List.of(own, Words.singular(name).replaceFirst(".*-", "")));
        usual.forEach(word -> wanted.add(own + word));
        if (Words.endsWith(name, String.join("|", ORDINALS))) {
            wanted.addAll(ORDINALS);
        }
        int exactNames = wanted.size();
        wanted.add(Words.key(noun) + "id");
        wanted.addAll(usual);
        // A response that is only a number or a word has the empty pointer.
        wanted.add("");
        Map<List<String>, Integer> ranks = new LinkedHashMap<>();
        Trees.scalars(item).forEach((pointer, value) -> {
            if (!mayBeId(pointer, value)) {
                return;
            }
            int whole = wanted.indexOf(Words.key(String.join("-", pointer)));
            if (whole < 0 && pointer.size() == 1 && Words.endsWith(pointer.get(0), noun + "-id")) {
                // The id of a key may be called accessKeyId.
                whole = exactNames;
            }
            int position = whole >= 0 ? whole : wanted.indexOf(Words.key(Trees.field(pointer)));
            boolean hasOtherType =
                    value instanceof Number ? schema.is("string") && !own.endsWith("id") : schema.is("integer");
            int flaws =
                    (whole >= 0 ? 0 : 2 * pointer.size()) + (hasOtherType ? 1 : 0) + (position < exactNames ? 0 : 1);
            if (position >= 0) {
                ranks.put(pointer, flaws * wanted.size() + position);
            } else if (pointer.size() == 1 && Words.endsWith(pointer.get(0), own)) {
                ranks.put(pointer, Integer.MAX_VALUE);
            }
        });
        return ranks.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .limit(MAX_GUESSES)
                .toList();
    }

    private static boolean mayBeId(List<String> pointer, Object value) {
        return pointer.size() <= MAX_DEPTH
                && !(value instanceof Boolean)
                && Templates.canName(pointer)
                && value.toString().matches("[^\\n<]{1,200}");
    }

    /** Where a response has its list of items, which may be empty. */
    static Optional<List<String>> listIn(Object body) {
        return Trees.parts(body).entrySet().stream()
                .filter(part -> part.getValue() instanceof List
                        && part.getKey().size() < MAX_DEPTH
                        && Templates.canName(part.getKey()))
                .min(Comparator.comparing(part -> part.getValue().equals(List.of())))
                .map(Map.Entry::getKey);
    }
}
