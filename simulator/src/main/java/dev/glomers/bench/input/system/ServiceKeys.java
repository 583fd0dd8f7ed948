package dev.glomers.bench.input.system;

import dev.glomers.bench.support.yaml.KeyTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The keys of a service, from {@code keys.txt}. */
public final class ServiceKeys {
    private static final Map<String, KeyTable> TABLES = KeyTable.readAll(ServiceKeys.class, "keys.txt");

    static final KeyTable SERVICE = Objects.requireNonNull(TABLES.get("service"));
    static final KeyTable READY = Objects.requireNonNull(TABLES.get("service-ready"));
    static final KeyTable BUILD = Objects.requireNonNull(TABLES.get("service-build"));

    private ServiceKeys() {}

    public static List<KeyTable> all() {
        return List.copyOf(TABLES.values());
    }
}
