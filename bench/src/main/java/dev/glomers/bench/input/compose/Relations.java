package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the services of a test say about each other: their start order, what they wait for, and their other names. */
final class Relations {
    /** Only this many are reported, since each is compared with all names. */
    private static final int MAX_UNKNOWN_SERVICES = 100;

    private static final String STARTED = "service_started";
    private static final String HEALTHY = "service_healthy";
    private static final String COMPLETED = "service_completed_successfully";

    private final Map<String, Map<String, Yaml>> after = new TreeMap<>();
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
     * @param services the Compose keys of those that take part in the test
     * @param added the services that only the experiment has
     * @param leftOut the services that the experiment removes. Nothing waits for them
     */
    Relations(
            Map<String, Yaml.Mapping> services,
            Set<String> added,
            Set<String> leftOut,
            Support support,
            Notices notices) {
        this.present = new TreeSet<>(services.keySet());
        this.present.addAll(added);
        this.leftOut = leftOut;
        this.support = support;
        this.notices = notices;
        Set<Set<String>> memberships = new LinkedHashSet<>();
        services.forEach((name, keys) -> {
            readDependencies(name, Trees.mapAt(keys, "depends_on"));
            readNames(name, keys);
            Set<String> networks = Trees.mapAt(keys, "networks").entries().keySet();
            memberships.add(new TreeSet<>(networks.isEmpty() ? List.of("default") : networks));
        });
        if (memberships.stream()
                .anyMatch(one -> memberships.stream().anyMatch(other -> Collections.disjoint(one, other)))) {
            memberships.forEach(networks -> networks.forEach(network -> notices.add(Notices.Reason.NETWORKS, network)));
        }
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

    private void readDependencies(String service, Yaml.Mapping dependencies) {
        for (String other : dependencies.entries().keySet()) {
            Yaml.Mapping keys = Trees.mapAt(dependencies, other);
            support.check("depends_on", keys, service);
            boolean isRequired = Trees.booleanAt(keys, "required").orElse(true);
            if (isRequired || present.contains(other)) {
                addDependency(service, Trees.text(dependencies.key(other), other));
            }
            Trees.get(keys, "condition").ifPresent(condition -> {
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
            after.computeIfAbsent(service, first -> new LinkedHashMap<>()).putIfAbsent(other.text(), other);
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
            addDependency(service, Trees.text(link.place(), parts[0]));
            addAlias(parts[0], Trees.text(link.place(), parts[parts.length - 1]));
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
        Trees.valuesAt(keys, "network_mode").stream()
                .filter(mode -> !List.of("", "bridge", "default").contains(mode.text()))
                .forEach(mode ->
                        Support.refuse(mode.place(), "the network_mode " + mode.text(), service, "network_mode"));
    }

    private void addAlias(String service, Yaml.Scalar alias) {
        if (!alias.text().equals(service) && !alias.text().isEmpty()) {
            aliases.computeIfAbsent(service, first -> new LinkedHashMap<>()).putIfAbsent(alias.text(), alias);
        }
    }
}
