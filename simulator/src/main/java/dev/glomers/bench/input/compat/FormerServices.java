package dev.glomers.bench.input.compat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A plan of an earlier release has no checksums of its services, but it has their variables themselves. */
public final class FormerServices {
    private FormerServices() {}

    /**
     * Describes each variable that the stored role lacks, or has with another value.
     *
     * @param settings today's values of the service, by paths such as {@code services, db, env, USER}
     */
    public static SortedMap<String, String> changesOf(JsonNode role, Map<List<String>, String> settings) {
        SortedMap<String, String> changes = new TreeMap<>();
        JsonNode stored = role.at("/launch/environment");
        settings.forEach((path, value) -> {
            boolean isVariable = path.size() > 3 && path.get(2).equals("env");
            if (isVariable && !value.equals(stored.path(path.get(3)).stringValue(""))) {
                changes.put("env." + path.get(3), " has changed");
            }
        });
        return changes;
    }
}
