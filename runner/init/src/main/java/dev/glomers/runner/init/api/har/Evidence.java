package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the whole recording says about a binding, which is the guess that a field of one operation takes its value from a part
 * of another's response. In an empty database all ids begin with 1, so one call proves little.
 */
final class Evidence {
    private static final int MAX_SLOTS_OF_A_VALUE = 200;
    /** So many different small numbers do not follow the newest items by chance. */
    private static final int CONVINCING_VALUES = 3;
    /** A request is usually about the newest item, or about the newest two, as a transfer is. */
    private static final int NEWEST_ITEMS = 2;
    /** It has a digit, and is neither short nor round. */
    private static final Pattern RARE = Pattern.compile("(?=\\D*+\\d)[\\w-]{4,}+(?<!00)");

    private final Map<Field, Integer> calls = new LinkedHashMap<>();
    private final Map<Binding, Integer> explained = new LinkedHashMap<>();
    /** The values that have belonged to one of the newest items. */
    private final Map<Binding, Set<String>> newest = new LinkedHashMap<>();
    /** The nouns that have paths of their own. */
    private final Set<String> resources = new TreeSet<>();
    /** Those of them that precede an id in a path. */
    private final Set<String> collections = new TreeSet<>();

    /** Those of them to whose path a POST goes, so that their ids come from there. */
    private final Set<String> creatable = new TreeSet<>();

    private record Field(String operation, List<String> keys) {
        Field(Call call, Leaf value) {
            this(call.operation(), value.keys());
        }
    }

    /** @param slot as {@link Output#slot} */
    private record Binding(Field field, List<Object> slot) {}

    Evidence(List<Call> recorded, Description description) {
        Map<List<Object>, Integer> responses = new LinkedHashMap<>();
        // For each value, the slots that have had it, and the number of the last such response.
        Map<String, Map<List<Object>, Integer>> slots = new LinkedHashMap<>();
        for (Call call : recorded) {
            for (Leaf value : call.values()) {
                Field field = new Field(call, value);
                calls.merge(field, 1, Integer::sum);
                slots.getOrDefault(value.text(), Map.of()).forEach((slot, number) -> {
                    Binding binding = new Binding(field, slot);
                    explained.merge(binding, 1, Integer::sum);
                    if (responses.getOrDefault(slot, 0) - number < NEWEST_ITEMS) {
                        newest.computeIfAbsent(binding, key -> new TreeSet<>()).add(value.text());
                    }
                });
            }
            for (Output output : call.exchange().isRead() ? List.<Output>of() : Output.all(call, call.noun())) {
                Map<List<Object>, Integer> same =
                        slots.computeIfAbsent(output.field().text(), text -> new LinkedHashMap<>());
                if (same.size() < MAX_SLOTS_OF_A_VALUE) {
                    same.put(output.slot(), responses.merge(output.slot(), 1, Integer::sum));
                }
            }
        }
        Stream.concat(
                        recorded.stream().map(Call::operation),
                        description.operations().stream().map(Operation::name))
                .distinct()
                .forEach(this::addNouns);
    }

    private void addNouns(String operation) {
        String path = operation.substring(operation.indexOf(' ') + 1);
        if (operation.matches("POST [^{]*")) {
            creatable.add(Names.noun(path));
        }
        Words.literals(path).forEach(word -> resources.add(Names.noun(word)));
        Operation.PARAMETER
                .matcher(path)
                .results()
                .forEach(id -> collections.add(Names.noun(path.substring(0, id.start()))));
    }

    /** For how many calls of the operation an earlier write has returned the field's value in the slot of this output. */
    int support(Call call, Leaf value, Output output) {
        return explained.getOrDefault(new Binding(new Field(call, value), output.slot()), 0);
    }

    private boolean explainsAll(Call call, Leaf value, Output output) {
        return support(call, value, output) == calls.getOrDefault(new Field(call, value), 0);
    }

    /** Whether the values alone show the binding, whatever the names are. */
    boolean proves(Call call, Leaf value, Output output) {
        Set<String> values = newest.getOrDefault(new Binding(new Field(call, value), output.slot()), Set.of());
        return (values.size() >= CONVINCING_VALUES || values.stream().anyMatch(RARE.asMatchPredicate()))
                && explainsAll(call, value, output)
                && output.isGenerated();
    }

    /**
     * Whether the id of a thing with this noun may come from the creation of a thing with another. The id of a test's fixture
     * comes from no response, and may well equal that of an unrelated item.
     */
    boolean allows(Call call, Leaf value, String noun, Output output) {
        String created = output.call().noun();
        boolean isOtherKind = creatable.contains(noun) || resources.contains(noun) && collections.contains(created);
        return created.equals(noun) || !isOtherKind && explainsAll(call, value, output);
    }
}
