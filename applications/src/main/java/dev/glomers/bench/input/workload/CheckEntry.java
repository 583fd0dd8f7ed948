package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.InitialValues;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One checker below the key {@code check}, as the workload's file names it.
 *
 * @param found describes the name in an error message
 * @param details the YAML below the name, if there is any
 */
record CheckEntry(String name, Yaml.Position position, String found, Optional<Yaml> details) {
    /**
     * Reads a name, a map from names to their details, or a list of these.
     *
     * @param checkerNames the names that an error message offers
     */
    static List<CheckEntry> readAll(Yaml check, List<String> checkerNames) {
        List<CheckEntry> entries = new ArrayList<>();
        if (check instanceof Yaml.Sequence list && !list.items().isEmpty()) {
            for (Yaml item : list.items()) {
                entries.addAll(readAll(item, checkerNames));
            }
        } else if (check instanceof Yaml.Mapping map && !map.entries().isEmpty()) {
            map.entries()
                    .forEach((name, entry) -> entries.add(
                            new CheckEntry(name, entry.key(), "an unknown key", Optional.of(entry.value()))));
        } else {
            Optional<String> name = check.asText("the name of a checker: " + String.join(", ", checkerNames));
            if (name.isPresent()) {
                entries.add(new CheckEntry(name.get(), check.position(), check.describe(), Optional.empty()));
            }
        }
        return entries;
    }

    /** Reads the checker's options: by name from a map, or else a single value for the first option. */
    Map<CheckerOption, String> readOptions(List<CheckerOption> options) {
        Map<CheckerOption, String> values = new LinkedHashMap<>();
        if (details.isEmpty()) {
            return values;
        }
        Yaml given = details.get();
        if (given instanceof Yaml.Mapping map) {
            for (CheckerOption option : options) {
                map.get(option.label()).ifPresent(value -> readOption(option, value, values));
            }
        } else if (options.isEmpty()) {
            given.refuse("a map of its requests, such as {read: list}", "or write check: " + name);
        } else {
            readOption(options.get(0), given, values);
        }
        return values;
    }

    private static void readOption(CheckerOption option, Yaml value, Map<CheckerOption, String> values) {
        Optional<String> text = InitialValues.isOption(option)
                ? InitialValueReader.edn(option, value)
                : value.asText(option.expected());
        if (text.isEmpty()) {
            return;
        }
        if (option.takes(text.get())) {
            values.put(option, text.get());
        } else {
            value.refuse(option.expected(), "");
        }
    }

    /** Reports each key of the details that is neither an option nor a role of the checker. */
    void allowOnly(List<CheckerOption> options, List<String> knownRoles) {
        List<String> keys = new ArrayList<>();
        options.forEach(option -> keys.add(option.label()));
        keys.addAll(knownRoles);
        detailsAsMap().allowOnly(keys);
    }

    /**
     * Returns the role of each request that has one, by the request's name. A role that the details do not mention
     * belongs to the request of the same name.
     */
    Map<String, String> readRoles(List<String> knownRoles, Collection<String> requestNames) {
        Yaml.Mapping map = detailsAsMap();
        Map<String, String> roles = new LinkedHashMap<>();
        for (String role : knownRoles) {
            for (Yaml value : valuesOf(map, role)) {
                Optional<String> request = value.asText("the name of a request");
                if (request.isEmpty()) {
                    continue;
                }
                if (!requestNames.contains(request.get()) || roles.containsKey(request.get())) {
                    value.refuse(
                            "a request without another role: " + String.join(", ", requestNames),
                            Nearest.hint(request.get(), requestNames));
                }
                roles.put(request.get(), role);
            }
        }
        for (String role : knownRoles) {
            if (requestNames.contains(role) && !map.has(role)) {
                roles.putIfAbsent(role, role);
            }
        }
        return roles;
    }

    /** The items of the list below a key, or the single value there. */
    private static List<Yaml> valuesOf(Yaml.Mapping map, String key) {
        Optional<Yaml> value = map.get(key);
        if (value.isEmpty()) {
            return List.of();
        }
        return value.get() instanceof Yaml.Sequence list ? list.items() : List.of(value.get());
    }

    /** The details if they are a map, and otherwise an empty map. */
    private Yaml.Mapping detailsAsMap() {
        return details.orElse(null) instanceof Yaml.Mapping map ? map : new Yaml.Mapping(position, Map.of());
    }
}
