package dev.glomers.checkers.serial;

import dev.glomers.checkers.ResultMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the paths in a result that may hold an id. A path is the list of the keys that lead to it. */
public final class Ids {
    private Ids() {}

    /** The paths of all texts and whole numbers outside of lists. */
    public static List<List<Object>> pathsIn(@Nullable Object result) {
        List<List<Object>> paths = new ArrayList<>();
        if (result instanceof String || result instanceof Long) {
            paths.add(List.of());
        }
        ResultMap.fields(result)
                .forEach((key, value) -> pathsIn(value)
                        .forEach(inner -> paths.add(
                                Stream.concat(Stream.of(key), inner.stream()).toList())));
        return paths;
    }

    public static Optional<Object> at(@Nullable Object result, List<?> path) {
        Object value = result;
        for (Object key : path) {
            value = ResultMap.fields(value).get(key);
        }
        return Optional.ofNullable(value);
    }
}
