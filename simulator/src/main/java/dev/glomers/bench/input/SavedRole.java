package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.Key;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A role together with the ids of its nodes.
 *
 * @param nodes the ids of the nodes; a mock has none
 * @param after the roles that must be ready before this one starts; by default, all earlier ones
 * @param readiness a role that serves clients may leave this to the workload
 */
record SavedRole(
        String name,
        List<String> nodes,
        @Key(absent = "true") boolean servesClients,
        List<String> aliases,
        Optional<List<String>> after,
        SavedLaunch launch,
        Optional<Readiness> readiness) {
    static SavedRole of(Role role, List<String> nodes) {
        return new SavedRole(
                role.name(),
                nodes,
                role.servesClients(),
                role.aliases(),
                role.after(),
                SavedLaunch.of(role.launch()),
                Optional.of(role.readiness()));
    }

    /** @param key the path of this role in the file */
    Role restore(String key, NamedWorkload workload, Path workingDirectory) {
        Launch restored = JsonMistake.at(key + ".launch", () -> launch.restore(workingDirectory));
        if (restored instanceof Launch.Mock) {
            return Role.mock(name);
        }
        if (readiness.isEmpty() && !servesClients) {
            throw new JsonMistake(key, "a service that serves no clients needs the key readiness");
        }
        Readiness check = readiness.orElse(Readiness.of(workload));
        return JsonMistake.at(key, () -> new Role(name, nodes.size(), restored, check, servesClients, aliases, after));
    }
}
