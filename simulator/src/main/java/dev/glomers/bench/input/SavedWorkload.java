package dev.glomers.bench.input;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What the clients request.
 *
 * @param name without source and definition, the name of a built-in workload
 * @param source a YAML file, optionally followed by #CASE, or JAR:CLASS
 * @param definition the YAML text with which the test ran; a replay takes each [hidden] value from the source
 * @param directory where the paths of jars in the definition start; by default, the directory of the source
 * @param checksums those of the hidden values of the workload, by their paths
 */
record SavedWorkload(
        String name,
        Optional<String> source,
        Optional<String> definition,
        Optional<Path> directory,
        SortedMap<String, String> checksums) {
    private static final String PREFIX = WorkloadLoader.WORKLOAD + ".";

    static SavedWorkload of(NamedWorkload workload, boolean includesDefinition) {
        boolean isBuiltIn = Workloads.builtInNames().contains(workload.flag());
        Optional<String> source = WorkloadFiles.sourceOf(workload);
        Optional<String> text = includesDefinition && !isBuiltIn ? workload.definition() : Optional.empty();
        Optional<String> shown = source.isPresent() ? text.map(HiddenValues::hide) : text;
        SortedMap<String, String> checksums = new TreeMap<>();
        if (!shown.equals(text)) {
            checksums.putAll(valuesIn(text.orElseThrow()));
            checksums.keySet().retainAll(HiddenValues.pathsIn(shown.orElseThrow()));
            checksums.replaceAll((path, value) -> Checksum.ofSecret(value));
        }
        return new SavedWorkload(
                workload.name(),
                source,
                shown,
                includesDefinition ? workload.jarDirectory() : Optional.empty(),
                checksums);
    }

    /** The values below the key {@code workload}, by their paths. */
    private static Map<String, String> valuesIn(String text) {
        Map<String, String> values = new LinkedHashMap<>();
        HiddenValues.valuesIn(text).forEach((path, value) -> values.put(path, YamlValues.canonical(value)));
        values.keySet().removeIf(path -> !path.startsWith(PREFIX));
        return values;
    }

    /** Whether two texts define the same workload. The rest of an experiment does not matter. */
    private static boolean areAlike(String one, String other) {
        return one.equals(other) || workloadIn(one).equals(workloadIn(other));
    }

    private static String workloadIn(String text) {
        return HiddenValues.parse(text).orElse(null) instanceof Yaml.Mapping root
                ? root.get(WorkloadLoader.WORKLOAD).map(YamlValues::canonical).orElse(text)
                : text;
    }

    /** The stored definition with the values of the current one. */
    private String withValuesOf(String current, String file, Consumer<String> notes) {
        if (checksums.isEmpty()) {
            return definition.orElseThrow();
        }
        Map<String, String> values = valuesIn(current);
        checksums.forEach((path, checksum) -> {
            String value = values.get(path);
            if (value == null) {
                throw StoredSecrets.missing(file, path, source.map(Path::of));
            }
            if (!Checksum.mayBeOf(checksum, value)) {
                notes.accept(
                        "The value of " + path + " has changed since the test ran." + StoredSecrets.USES_NEW_VALUE);
            }
        });
        return HiddenValues.reveal(definition.orElseThrow(), current);
    }

    /**
     * Prefers the workload's own file if it is unchanged, so that a scenario that is shrunk from here refers to it.
     *
     * @param file the name of the plan's file in messages
     * @param notes is told what has changed
     */
    NamedWorkload restore(String file, Path workingDirectory, Consumer<String> notes) {
        String flag = source.orElse(name);
        if (definition.isEmpty()) {
            try {
                return WorkloadFiles.find(flag, workingDirectory);
            } catch (UnusableWorkloadException e) {
                throw new JsonMistake(
                        source.isPresent() ? "workload.source" : "workload.name",
                        "can't use the workload " + flag + ": " + e.getMessage());
            }
        }
        Optional<NamedWorkload> current = source.flatMap(any -> usable(flag, workingDirectory));
        Optional<Path> existing =
                source.flatMap(WorkloadFiles::file).map(Path::of).filter(Files::isRegularFile);
        // A file with mistakes may still have the values.
        String now = current.flatMap(NamedWorkload::definition)
                .or(() -> existing.map(StoredSecrets::textOf))
                .orElse("");
        String text = withValuesOf(now, file, notes);
        if (current.isPresent() && areAlike(text, now)) {
            return current.get();
        }
        if (existing.isPresent()) {
            notes.accept(flag
                    + " has changed since the test ran, so the test uses the earlier definition of the workload, which "
                    + file + " contains.");
        }
        if (name.isEmpty() || name.contains("/") || name.equals("..") || name.equals(".")) {
            throw new JsonMistake("workload.name", "expected a name that a directory can have, found \"" + name + "\"");
        }
        Path base = directory
                .or(() -> WorkloadFiles.file(flag).map(path -> Path.of(path).resolveSibling("")))
                .orElse(workingDirectory);
        return JsonMistake.at(
                "workload.definition", () -> WorkloadFiles.ofText(name, checksums.isEmpty() ? name : flag, text, base));
    }

    private static Optional<NamedWorkload> usable(String flag, Path workingDirectory) {
        try {
            return Optional.of(WorkloadFiles.find(flag, workingDirectory));
        } catch (UnusableWorkloadException e) {
            return Optional.empty();
        }
    }
}
