package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Rewrites the keys that have several forms into one, with absolute paths, so that files can be merged.
 *
 * @param directory the base of relative paths
 */
record LongForms(Path directory) {
    static final String SOURCE = "source";
    static final String TARGET = "target";
    static final String TYPE = "type";
    static final String BIND = "bind";

    Yaml.Mapping ofService(Yaml.Mapping service) {
        Yaml.Mapping result = change(service, "environment", LongForms::assignments);
        result = change(result, "depends_on", value -> byName(value, LongForms::plainDependency));
        result = change(result, "extra_hosts", LongForms::asAssignments);
        result = change(result, "sysctls", LongForms::asAssignments);
        result = change(result, "networks", value -> byName(value, Trees::emptyMap));
        result = change(result, "build", this::build);
        result = change(result, "tmpfs", value -> each(value, UnaryOperator.identity()));
        result = change(result, "env_file", value -> each(value, item -> withPath(asMap(item, "path"), "path")));
        result = change(result, "volumes", value -> each(value, this::volume));
        result = change(result, "secrets", value -> each(value, item -> asMap(item, SOURCE)));
        return change(result, "configs", value -> each(value, item -> asMap(item, SOURCE)));
    }

    /** For the top-level {@code secrets} and {@code configs}. */
    Yaml ofFiles(Yaml files) {
        return files instanceof Yaml.Mapping map
                ? Trees.withValues(map, file -> Merge.belowTag(file, each -> withPath(each, "file")))
                : files;
    }

    static Yaml.Mapping change(Yaml.Mapping map, String key, UnaryOperator<Yaml> change) {
        return Trees.get(map, key)
                .map(value -> Trees.with(map, key, Merge.belowTag(value, change)))
                .orElse(map);
    }

    private static Yaml each(Yaml list, UnaryOperator<Yaml> change) {
        return new Yaml.Sequence(
                list.position(), Trees.items(list).stream().map(change).toList());
    }

    private static Yaml asMap(Yaml value, String key) {
        return value instanceof Yaml.Mapping ? value : Trees.map(key, value);
    }

    private Yaml withPath(Yaml value, String key) {
        return value instanceof Yaml.Mapping map ? change(map, key, this::absolute) : value;
    }

    private Yaml absolute(Yaml path) {
        return Trees.path(path, directory)
                .<Yaml>map(file -> Trees.text(path.position(), file.toString()))
                .orElse(path);
    }

    /** Turns a list of {@code NAME=value} and {@code NAME} into a map. */
    private static Yaml assignments(Yaml value) {
        if (!(value instanceof Yaml.Sequence list)) {
            return value;
        }
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (Yaml item : list.items()) {
            item.asValue("NAME=value").ifPresent(scalar -> {
                String[] parts = scalar.text().split("=", 2);
                Yaml.Position position = item.position();
                entries.put(
                        parts[0],
                        new Yaml.Entry(
                                position,
                                parts.length == 1 ? Trees.nothing(position) : Trees.text(position, parts[1])));
            });
        }
        return new Yaml.Mapping(value.position(), entries);
    }

    /** Turns a map into a list of {@code NAME=value}. */
    private static Yaml asAssignments(Yaml value) {
        if (!(value instanceof Yaml.Mapping map)) {
            return value;
        }
        List<Yaml> items = new ArrayList<>();
        for (String name : map.entries().keySet()) {
            Trees.valuesAt(map, name).forEach(each -> items.add(Trees.text(each.position(), name + "=" + each.text())));
        }
        return new Yaml.Sequence(value.position(), items);
    }

    /** The short form also replaces what an earlier file says about the dependency. */
    private static Yaml plainDependency(Yaml.Position position) {
        return Trees.with(
                Trees.map("condition", Trees.text(position, Relations.STARTED)),
                "required",
                Trees.text(position, "true"));
    }

    private static Yaml byName(Yaml value, Function<Yaml.Position, Yaml> settings) {
        if (!(value instanceof Yaml.Sequence list)) {
            return value;
        }
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (Yaml item : list.items()) {
            item.asText("a name")
                    .ifPresent(name ->
                            entries.put(name, new Yaml.Entry(item.position(), settings.apply(item.position()))));
        }
        return new Yaml.Mapping(value.position(), entries);
    }

    static boolean isRemote(Yaml context) {
        return context instanceof Yaml.Scalar url && url.text().matches("[a-z-]+://.*|git@.*|github\\.com/.*");
    }

    private Yaml build(Yaml build) {
        Yaml.Mapping map = change((Yaml.Mapping) asMap(build, "context"), "args", LongForms::assignments);
        return change(map, "context", context -> isRemote(context) ? context : absolute(context));
    }

    private Yaml volume(Yaml volume) {
        Yaml result = volume instanceof Yaml.Scalar line ? shortVolume(line) : volume;
        boolean isBind = result instanceof Yaml.Mapping map
                && map.get(TYPE).filter(type -> Trees.is(type, BIND)).isPresent();
        return isBind ? withPath(result, SOURCE) : result;
    }

    private static Yaml shortVolume(Yaml.Scalar line) {
        Yaml.Position position = line.position();
        List<String> parts = List.of(line.text().split(":", -1));
        if (parts.size() > 3 || parts.contains("")) {
            return Trees.map("invalid", line);
        }
        Yaml.Mapping volume = Trees.map(TARGET, Trees.text(position, parts.get(parts.size() == 1 ? 0 : 1)));
        boolean isBind = parts.size() > 1 && parts.get(0).matches("[./~].*");
        volume = Trees.with(volume, TYPE, Trees.text(position, isBind ? BIND : "volume"));
        if (parts.size() > 1) {
            volume =
                    Trees.with(volume, SOURCE, Trees.text(position, parts.get(0).equals("~") ? "~/" : parts.get(0)));
        }
        // Compose passes over unknown options, and the others concern the host.
        for (String option : parts.size() == 3 ? parts.get(2).split(",", -1) : new String[0]) {
            if (option.equals("ro") || option.equals("rw")) {
                volume = Trees.with(volume, "read_only", Trees.text(position, String.valueOf(option.equals("ro"))));
            } else if (option.equals("nocopy")) {
                volume = Trees.with(volume, "volume", Trees.map(option, Trees.text(position, "true")));
            }
        }
        return volume;
    }
}
