package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the services of a test say about each other: their start order, what they wait for, and their other names. */
final class Relations {
    /** Only this many are reported, since each is compared with all names. */
    private static final int MAX_UNKNOWN_SERVICES = 100;

    static final String STARTED = "service_started";
    private static final String HEALTHY = "service_healthy";
    private static final String COMPLETED = "service_completed_successfully";

    /** For each service, the values that name the services which start before it. */
    private final Map<String, Map<String, Yaml>> dependencies = new TreeMap<>();

    /** For each service, those of its dependencies that must be ready, and not only started. */
    private final Map<String, Set<String>> awaited = new TreeMap<>();

    /** For each service in the order of their starts, the services that must be ready first. */
    private final Map<String, Map<String, Yaml>> after = new LinkedHashMap<>();

    private final Map<String, Map<String, Yaml>> aliases = new TreeMap<>();
    private final Set<String> mustBeHealthy = new TreeSet<>();
    private final Map<String, Yaml> mustComplete = new TreeMap<>();
    private final Set<String> present;
    private final Set<String> leftOut;
    private final Support support;
    private final Notices notices;
    private int unknownServices;

    /**
     * Reads the relations.
     *
     * @param services those that take part in the test
     * @param own the experiment's services
     * @param leftOut the services that the experiment removes. Nothing waits for them
     */
    Relations(
            Map<String, Project.Service> services,
            Yaml.Mapping own,
            Set<String> leftOut,
            Support support,
            Notices notices) {
        this.present = new TreeSet<>(services.keySet());
        this.present.addAll(own.entries().keySet());
        this.present.removeAll(leftOut);
        this.leftOut = leftOut;
        this.support = support;
        this.notices = notices;
        Set<Set<String>> memberships = new LinkedHashSet<>();
        services.forEach((name, service) -> {
            Yaml.Mapping keys = service.keys();
            readDependencies(name, Trees.mapAt(keys, "depends_on"));
            Mounts.lenders(keys).forEach(lender -> addDependency(name, lender));
            readNames(name, keys);
            Set<String> networks = Trees.mapAt(keys, "networks").entries().keySet();
            memberships.add(new TreeSet<>(networks.isEmpty() ? List.of("default") : networks));
        });
        if (memberships.stream()
                .anyMatch(one -> memberships.stream().anyMatch(other -> Collections.disjoint(one, other)))) {
            memberships.forEach(networks -> networks.forEach(network -> notices.add(Notices.Reason.NETWORKS, network)));
        }
        Set<String> waiting = new LinkedHashSet<>(services.keySet());
        while (!waiting.isEmpty()) {
            String next = waiting.stream()
                    .filter(name -> Collections.disjoint(dependenciesOf(name).keySet(), waiting))
                    .findFirst()
                    .orElseGet(() -> breakCycle(waiting));
            after.put(next, readyBefore(next, own));
            waiting.remove(next);
        }
    }

    private Map<String, Yaml> dependenciesOf(String service) {
        return dependencies.getOrDefault(service, Map.of());
    }

    /** Reports a cycle, and returns one of its services. */
    private String breakCycle(Set<String> waiting) {
        List<String> path = new ArrayList<>();
        String current = waiting.iterator().next();
        while (!path.contains(current)) {
            path.add(current);
            current = dependenciesOf(current).keySet().stream()
                    .filter(waiting::contains)
                    .findFirst()
                    .orElseThrow();
        }
        String cycle = String.join(" -> ", path.subList(path.indexOf(current), path.size())) + " -> " + current;
        Objects.requireNonNull(dependenciesOf(path.get(path.size() - 1)).get(current))
                .refuse("the cycle " + cycle, "an order in which the services can start", "remove one dependency");
        return current;
    }

    /**
     * A service that only needs another one to have started waits for what that one waits for, and starts right behind
     * it. If the experiment says when the other one starts or is ready, the service waits for that.
     */
    private Map<String, Yaml> readyBefore(String service, Yaml.Mapping own) {
        Map<String, Yaml> ready = new LinkedHashMap<>();
        dependenciesOf(service).forEach((other, name) -> {
            Map<String, Yaml> ofOther = after.get(other);
            if (ofOther == null
                    || awaited.getOrDefault(service, Set.of()).contains(other)
                    || Stream.of("ready", "use", "after").anyMatch(Trees.mapAt(own, other)::has)) {
                ready.putIfAbsent(other, name);
            } else {
                ofOther.forEach(ready::putIfAbsent);
            }
        });
        return ready;
    }

    /** The services of the Compose files, each behind its dependencies. */
    Set<String> inStartOrder() {
        return after.keySet();
    }

    List<Yaml> after(String service) {
        return List.copyOf(after.getOrDefault(service, Map.of()).values());
    }

    List<Yaml> aliases(String service) {
        return List.copyOf(aliases.getOrDefault(service, Map.of()).values());
    }

    /** Whether another service waits for this one to be healthy. */
    boolean mustBeHealthy(String service) {
        return mustBeHealthy.contains(service);
    }

    /** The condition with which another service waits for this one to exit. */
    Optional<Yaml> mustComplete(String service) {
        return Optional.ofNullable(mustComplete.get(service));
    }

    private void readDependencies(String service, Yaml.Mapping dependsOn) {
        for (String other : dependsOn.entries().keySet()) {
            Yaml.Mapping keys = Trees.mapAt(dependsOn, other);
            support.check("depends_on", keys, service);
            boolean isRequired = Trees.booleanAt(keys, "required").orElse(true);
            if (isRequired || present.contains(other)) {
                addDependency(service, Trees.text(dependsOn.key(other), other));
            }
            Trees.get(keys, "condition").ifPresent(condition -> {
                if (!Trees.is(condition, STARTED)) {
                    awaited.computeIfAbsent(service, first -> new TreeSet<>()).add(other);
                }
                if (Trees.is(condition, HEALTHY)) {
                    mustBeHealthy.add(other);
                } else if (Trees.is(condition, COMPLETED)) {
                    mustComplete.putIfAbsent(other, condition);
                } else if (!Trees.is(condition, STARTED)) {
                    condition.refuse(STARTED + ", " + HEALTHY + " or " + COMPLETED, "");
                }
            });
        }
    }

    private void addDependency(String service, Yaml.Scalar other) {
        if (present.contains(other.text())) {
            dependencies
                    .computeIfAbsent(service, first -> new LinkedHashMap<>())
                    .putIfAbsent(other.text(), other);
        } else if (!leftOut.contains(other.text()) && ++unknownServices <= MAX_UNKNOWN_SERVICES) {
            other.refuse(
                    "the service " + other.text() + ", which does not exist or is in no active profile",
                    "one of " + String.join(", ", present),
                    Nearest.hint(other.text(), present));
        }
    }

    private void readNames(String service, Yaml.Mapping keys) {
        for (Yaml.Scalar link : Trees.valuesAt(keys, "links")) {
            String[] parts = link.text().split(":", 2);
            addDependency(service, Trees.text(link.position(), parts[0]));
            addAlias(parts[0], Trees.text(link.position(), parts[parts.length - 1]));
        }
        Trees.valuesAt(keys, "container_name").forEach(name -> addAlias(service, name));
        for (Yaml.Scalar name : Trees.valuesAt(keys, "hostname")) {
            addAlias(service, name);
            if (!name.text().equals(service)) {
                notices.add(Notices.Reason.HOSTNAME, name.text());
            }
        }
        Yaml.Mapping networks = Trees.mapAt(keys, "networks");
        for (String network : networks.entries().keySet()) {
            Yaml.Mapping attachment = Trees.mapAt(networks, network);
            support.check("networks", attachment, service);
            Trees.valuesAt(attachment, "aliases").forEach(name -> addAlias(service, name));
        }
    }

    private void addAlias(String service, Yaml.Scalar alias) {
        // Docker takes an alias such as *.example.com, but no program can resolve it.
        if (!alias.text().equals(service)
                && !alias.text().isEmpty()
                && !alias.text().contains("*")) {
            aliases.computeIfAbsent(service, first -> new LinkedHashMap<>()).putIfAbsent(alias.text(), alias);
        }
    }
}
