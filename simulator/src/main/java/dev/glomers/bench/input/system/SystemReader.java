package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.service.Services;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the map {@code services} of a YAML file, and reports its mistakes.
 *
 * @param directory the absolute base of relative paths
 */
public record SystemReader(Path directory) {
    public static final String KEY = ServiceSettings.KEY;

    private static final String EXPECTED = "a map from names to services";
    private static final int MAX_NAME_LENGTH = 63;
    private static final int MAX_SERVICES = 500;

    /**
     * Returns the services in the order in which they start. The result is incomplete after a mistake.
     *
     * @param settings values that replace those of the file, by paths such as {@code app.count} and {@code app.env.FIXED}
     */
    List<Role> read(Yaml services, Map<String, Yaml.Scalar> settings, Optional<NamedWorkload> workload) {
        Map<String, Yaml.Mapping> written = new LinkedHashMap<>();
        services.asEntries(EXPECTED).forEach((name, entry) -> {
            checkName(name, entry.key());
            entry.value().asMap("a map of command, env and so on").ifPresent(map -> written.put(name, map));
        });
        if (!isFewEnough(written.size(), services)) {
            return List.of();
        }
        settings.forEach((path, value) -> set(written, path, value));
        Map<String, Role> all = new LinkedHashMap<>();
        written.forEach((name, map) -> new ServiceReader(directory, workload)
                .read(name, map, written.size() == 1)
                .ifPresent(service -> all.put(name, service)));
        Optional<String> client = workload.flatMap(NamedWorkload::clientService);
        if (client.isPresent()) {
            checkClient(client.get(), services, all, written);
        } else if (all.values().stream().noneMatch(Role::servesClients)) {
            services.position()
                    .refuseAsConsequence(
                            "no service that serves clients",
                            "at least one",
                            "add serves-clients: true to the service that gets the workload's requests");
        }
        return inStartOrder(all, written);
    }

    /** Reports a system with too many services. Comparing all pairs of them would take minutes. */
    public static boolean isFewEnough(int services, Yaml where) {
        if (services > MAX_SERVICES) {
            where.position().refuseWhole(services + " services", "at most " + MAX_SERVICES, "");
        }
        return services <= MAX_SERVICES;
    }

    private static void checkClient(
            String client, Yaml services, Map<String, Role> all, Map<String, Yaml.Mapping> written) {
        Yaml.Mapping keys = written.get(client);
        if (keys == null) {
            services.position()
                    .refuseWhole(
                            "no service " + client + ", which the workload names as its client",
                            "one of " + String.join(", ", written.keySet()) + " below client",
                            Nearest.hint(client, written.keySet()));
            return;
        }
        keys.get("restart")
                .filter(value ->
                        !(value instanceof Yaml.Scalar policy && policy.text().equals("never")))
                .ifPresent(value -> value.refuse(
                        "never, since the exit status of the workload's client is part of the verdict",
                        "write restart: never"));
        if (keys.get("ready").orElse(null) instanceof Yaml.Mapping ready && ready.has("exits")) {
            ready.key("exits")
                    .refuse(
                            "exits in the workload's client",
                            "no readiness check, since nothing waits for the client",
                            "remove ready");
        }
        for (Role other : all.values()) {
            if (dependencies(other).contains(client)) {
                afterOf(other, written)
                        .refuse(
                                "the workload's client " + client,
                                "other services, since the client starts last",
                                "remove it");
            }
        }
    }

    private static void checkName(String name, Yaml.Position position) {
        if (!name.matches(Role.NAME) || name.length() > MAX_NAME_LENGTH) {
            position.refuse(
                    "the name \"" + name + "\"",
                    "a host name of up to " + MAX_NAME_LENGTH + " letters, digits, ., - and _",
                    "");
        } else if (Packet.isClient(name) || Services.IDS.contains(name) || name.equalsIgnoreCase("localhost")) {
            position.refuse("the name " + name + ", which has another meaning in a test", "another name", "");
        }
    }

    private static void set(Map<String, Yaml.Mapping> written, String path, Yaml.Scalar value) {
        // Names can have dots, too.
        Optional<String> name = written.keySet().stream()
                .filter(each -> path.startsWith(each + "."))
                .max(Comparator.comparingInt(String::length));
        if (name.isEmpty()) {
            value.refuse(
                    "a value for " + path,
                    "a service and one of its keys, such as app.count or app.env.FIXED; the services are "
                            + String.join(", ", written.keySet()),
                    written.containsKey(path) ? "" : Nearest.hint(path.split("\\.", -1)[0], written.keySet()));
        } else {
            List<String> keys = List.of(path.substring(name.get().length() + 1).split("\\.", 2));
            written.computeIfPresent(name.get(), (same, service) -> with(service, keys, value));
        }
    }

    private static Yaml.Mapping with(Yaml.Mapping map, List<String> keys, Yaml.Scalar value) {
        Yaml.Mapping inner = map.get(keys.get(0)).orElse(null) instanceof Yaml.Mapping known
                ? known
                : new Yaml.Mapping(value.position(), Map.of());
        Yaml changed = keys.size() == 1 ? value : with(inner, keys.subList(1, keys.size()), value);
        return new Yaml.Mapping(map.position(), Map.of(keys.get(0), new Yaml.Entry(value.position(), changed)))
                .over(map);
    }

    /** Repeatedly takes the first service of the file that waits for no other. */
    private static List<Role> inStartOrder(Map<String, Role> all, Map<String, Yaml.Mapping> written) {
        for (Role service : all.values()) {
            dependencies(service).stream()
                    .filter(other -> !written.containsKey(other))
                    // All mistakes in the list have the same position, where only one is shown.
                    .limit(1)
                    .forEach(other -> afterOf(service, written)
                            .refuse(
                                    "the unknown service " + other,
                                    "some of " + String.join(", ", written.keySet()),
                                    Nearest.hint(other, written.keySet())));
        }
        List<Role> started = new ArrayList<>();
        Map<String, Role> waiting = new LinkedHashMap<>(all);
        while (!waiting.isEmpty()) {
            Optional<Role> next = waiting.values().stream()
                    .filter(service -> dependencies(service).stream().noneMatch(waiting::containsKey))
                    .findFirst();
            if (next.isEmpty()) {
                afterOf(waiting.values().iterator().next(), written)
                        .refuse(
                                "a cycle that keeps " + String.join(", ", waiting.keySet()) + " from starting",
                                "an order in which the services can start",
                                "remove one of the entries below after");
                break;
            }
            started.add(next.get());
            waiting.remove(next.get().name());
        }
        return started;
    }

    private static List<String> dependencies(Role service) {
        return service.after().orElse(List.of());
    }

    private static Yaml afterOf(Role service, Map<String, Yaml.Mapping> written) {
        return Optional.ofNullable(written.get(service.name()))
                .flatMap(map -> map.get("after"))
                .orElseThrow();
    }
}
