package dev.glomers.bench.client.database;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.List;
import java.util.Map;

/**
 * Where and as whom a client connects.
 *
 * @param service the name of a service, or of one node
 * @param user empty for the server's usual one
 * @param password empty if there is none
 * @param name the database of that server; empty for the usual one
 */
public record Database(String service, int port, String user, String password, String name) {
    private static final String DATABASES = "databases";

    /** Reports the mistakes in the structure of a workload's {@code databases}. */
    public static void checkEntries(Yaml.Mapping workload) {
        List<String> keys = WorkloadKeys.table("database").names();
        for (Yaml.Entry entry : workload.entries(DATABASES, "a map from services to their users and passwords")
                .values()) {
            entry.value().asMap("a map of " + String.join(", ", keys)).ifPresent(map -> map.allowOnly(keys));
        }
    }

    /** The entry of a service below {@code databases}, or else an empty map. */
    public static Yaml.Mapping entry(Yaml.Mapping workload, String service) {
        if (workload.get(DATABASES).orElse(null) instanceof Yaml.Mapping all
                && all.get(service).orElse(null) instanceof Yaml.Mapping entry) {
            return entry;
        }
        return new Yaml.Mapping(workload.position(), Map.of());
    }

    static Database read(Yaml.Mapping workload, String service, int usualPort) {
        Yaml.Mapping map = entry(workload, service);
        return new Database(
                service,
                map.get("port").flatMap(WorkloadValues::port).orElse(usualPort),
                map.text("user", "the name of a user").orElse(""),
                map.get("password")
                        .flatMap(value -> value.asValue("a password"))
                        .map(Yaml.Scalar::text)
                        .orElse(""),
                map.text("database", "the name or the number of a database").orElse(""));
    }
}
