package dev.glomers.bench.client;

import dev.glomers.bench.support.yaml.KeyTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The keys of a workload and of its parts, from {@code keys.txt}. */
public final class WorkloadKeys {
    private static final Map<String, KeyTable> TABLES = KeyTable.readAll(WorkloadKeys.class, "keys.txt");

    private WorkloadKeys() {}

    public static List<KeyTable> all() {
        return List.copyOf(TABLES.values());
    }

    public static KeyTable table(String name) {
        return Objects.requireNonNull(TABLES.get(name), name);
    }
}
