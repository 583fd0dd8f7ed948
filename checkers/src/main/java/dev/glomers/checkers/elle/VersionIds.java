package dev.glomers.checkers.elle;

import dev.glomers.checkers.ElementIds;
import dev.glomers.checkers.TupleIds;
import org.jspecify.annotations.Nullable;

/** Assigns consecutive ids to versions, starting at 0. A version is a key with one of its values. */
final class VersionIds {
    static final int NONE = TupleIds.NONE;

    private final ElementIds keys = new ElementIds();
    private final ElementIds values = new ElementIds();
    private final TupleIds versions = new TupleIds();

    /** Returns the version's number. New versions get the next one. */
    int add(@Nullable Object key, @Nullable Object value) {
        return versions.add(keys.add(key), values.add(value));
    }

    int get(@Nullable Object key, @Nullable Object value) {
        return versions.get(keys.get(key), values.get(value));
    }

    boolean hasKey(@Nullable Object key) {
        return keys.get(key) != ElementIds.NONE;
    }

    int size() {
        return versions.size();
    }
}
