package dev.glomers.bench.serial;

import dev.glomers.checkers.serial.Ids;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds out by which field the items of a list can be recognized after they have changed. */
final class ItemIdentity {

    private ItemIdentity() {}

    /** The values that the items have at one path, in two versions of a list. */
    private record Column(List<Object> path, List<Object> before, List<Object> now) {
        boolean keepsPositions() {
            int size = Math.min(before.size(), now.size());
            return before.subList(0, size).equals(now.subList(0, size));
        }

        long countKept() {
            return now.stream().filter(new LinkedHashSet<>(before)::contains).count();
        }
    }

    /**
     * Takes the field without duplicates that keeps most of its values, or else the whole item. A field that stays in its
     * position while most others move is a rank, and no id.
     */
    static UnaryOperator<@Nullable Object> between(List<?> before, List<?> now) {
        if (now.isEmpty()) {
            return item -> item;
        }
        List<List<Object>> paths = Ids.pathsIn(now.get(0));
        List<Column> columns = paths.stream()
                .map(path -> new Column(path, distinctValues(before, path), distinctValues(now, path)))
                .filter(column -> column.before.size() == before.size()
                        && column.now.size() == now.size()
                        && column.countKept() > 0)
                .toList();
        if (now.size() == 1 && 2 * columns.size() <= paths.size()) {
            // No field of a single item has a duplicate, so it is an old item only if most of them agree.
            return item -> item;
        }
        List<Column> moved =
                columns.stream().filter(column -> !column.keepsPositions()).toList();
        Optional<Column> id = (2 * moved.size() > columns.size() ? moved : columns)
                .stream().max(Comparator.comparing(Column::countKept));
        return item -> id.flatMap(column -> Ids.at(item, column.path)).orElse(item);
    }

    private static List<Object> distinctValues(List<?> items, List<Object> path) {
        return items.stream()
                .flatMap(item -> Ids.at(item, path).stream())
                .distinct()
                .toList();
    }
}
