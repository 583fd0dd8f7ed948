package dev.glomers.bench.client.template;

import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A value with slots to fill in, such as {@code {from: $a|b|c, amount: $1..9}}. */
@FunctionalInterface
public interface Template {
    // The variables that a request can use, besides the results of other requests.
    String VALUE = "value";
    String KEY = "key";
    String UNIQUE = "unique";
    String NODES = "nodes";
    String TOPOLOGY = "topology";

    /** The body of a response, in {@code result}. */
    String REPLY = "reply";

    /** The headers of a message. Their names are in lower case. */
    String HEADERS = "headers";

    /** Stands for parts of a value that any client can send. No text has it. */
    String OTHER = "\0";

    /** Names that stand for a number of the op's own. The client stays the same when its process is replaced. */
    List<String> OF_OP = List.of("client", "process", UNIQUE);

    /** The value as histories have it: a map has keywords as its keys. */
    @Nullable
    Object fill(Function<Reference, @Nullable Object> values);

    /**
     * Draws the value of an op. {@code unique} is its number among those of its request, and {@code client} that of its
     * thread.
     */
    default @Nullable Object draw(Seed seed, long unique, int process, int client) {
        Map<String, Object> sender = sender(unique, process, client);
        int[] draws = {0};
        return fill(reference -> {
            Seed own = seed.fork("draw " + draws[0]++);
            return reference instanceof Reference.Drawn drawn
                    ? drawn.byIndex().apply(own.below(drawn.count()))
                    : ((Reference.Named) reference).in(sender);
        });
    }

    static Template listOf(List<Template> items) {
        return values -> {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(item.fill(values)));
            return list;
        };
    }

    default List<Reference> references() {
        List<Reference> references = new ArrayList<>();
        fill(references::add);
        return references;
    }

    /** The template that takes the value with this index, counted in a circle, wherever this one would draw. */
    default Template choosing(int index) {
        return values -> fill(reference -> {
            if (!(reference instanceof Reference.Drawn drawn)) {
                return values.apply(reference);
            }
            Object chosen = drawn.byIndex().apply(index % drawn.count());
            return List.of("true", "false").contains(chosen.toString()) ? Boolean.valueOf(chosen.toString()) : chosen;
        });
    }

    /** Whether the template uses this variable, or a part of it. */
    default boolean refersTo(String name) {
        return references().stream()
                .anyMatch(each ->
                        each instanceof Reference.Named named && named.name().equals(name));
    }

    /** The value of a template that draws nothing, with null for a variable that does not resolve. */
    default @Nullable Object with(Map<String, ? extends @Nullable Object> names) {
        return fill(reference -> ((Reference.Named) reference).in(names));
    }

    /** The value of an op, if this client sends it: what names the client or its process changes, and nothing else. */
    default @Nullable Object sentBy(int process, int client, @Nullable Object value) {
        return changed(of(process, client), of(-1, -1), value);
    }

    /** The value with {@link #OTHER} for all that does not depend on the sender. */
    private @Nullable Object of(int process, int client) {
        Map<String, Object> sender = sender(0, process, client);
        return fill(reference ->
                reference instanceof Reference.Named named && !named.name().equals(UNIQUE) ? named.in(sender) : OTHER);
    }

    private static @Nullable Object changed(@Nullable Object own, @Nullable Object others, @Nullable Object value) {
        if (own instanceof Map<?, ?> map && others instanceof Map<?, ?> other && value instanceof Map<?, ?> all) {
            Map<Object, @Nullable Object> fields = new LinkedHashMap<>(all);
            fields.replaceAll((name, field) -> changed(map.get(name), other.get(name), field));
            return fields;
        }
        if (own instanceof List<?> list && others instanceof List<?> other && value instanceof List<?> all) {
            List<@Nullable Object> items = new ArrayList<>(all);
            for (int i = 0; i < Math.min(list.size(), all.size()); i++) {
                items.set(i, changed(list.get(i), other.get(i), all.get(i)));
            }
            return items;
        }
        return Objects.equals(own, others) || String.valueOf(own).contains(OTHER) ? value : own;
    }

    /** What is known about an op before its reply, by the names of {@link #OF_OP}. */
    static Map<String, Object> sender(long unique, int process, int client) {
        Map<String, Object> variables = new LinkedHashMap<>();
        variables.put("client", (long) client);
        variables.put("process", (long) process);
        variables.put(UNIQUE, unique);
        return variables;
    }

    /** The part at the end of a {@link ValuePath}, or null if there is none. */
    static @Nullable Object part(@Nullable Object whole, List<String> path) {
        return ValuePath.find(whole, path) instanceof ValuePath.Found found ? found.value() : null;
    }

    /** A number if the text is one. */
    static Object value(String text) {
        return text.matches("-?[0-9]{1,18}") ? (Object) Long.valueOf(text) : text;
    }

    /** What a {@code $} in a {@link Template} stands for. */
    sealed interface Reference {
        /** One of so many values, which is drawn for each op. */
        record Drawn(long count, LongFunction<Object> byIndex) implements Reference {}

        /** {@code $value.from}: a part of what has this name. */
        record Named(String name, List<String> path) implements Reference {
            @Nullable
            Object in(Map<String, ? extends @Nullable Object> names) {
                return part(names.get(name), path);
            }

            /** The variable as a workload has it. */
            public String written() {
                return "$" + name + path.stream().map(step -> "." + step).collect(Collectors.joining());
            }
        }
    }
}
