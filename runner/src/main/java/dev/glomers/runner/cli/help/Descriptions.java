package dev.glomers.runner.cli.help;

import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A map in a YAML resource that describes checks, faults or workloads.
 *
 * @param location the resource and the keys that lead to this map, for the error about a missing key
 */
public record Descriptions(String location, Yaml.Mapping map) {
    public static Descriptions ofChecks() {
        return beside(LibraryChecker.class, "checks.yaml");
    }

    public static Descriptions ofFaults() {
        return beside(Fault.class, "faults.yaml");
    }

    public static Descriptions ofWorkloads() {
        return beside(Workloads.class, "workloads.yaml");
    }

    private static Descriptions beside(Class<?> owner, String name) {
        Problems problems = new Problems(name);
        Optional<Yaml> root = new YamlReader(problems).read(WordTable.text(owner, name));
        if (!problems.isEmpty()) {
            throw new IllegalStateException(problems.inOrder().toString());
        }
        return new Descriptions(name, (Yaml.Mapping) root.orElseThrow());
    }

    public List<String> keys() {
        return List.copyOf(map.entries().keySet());
    }

    public boolean has(String key) {
        return map.has(key);
    }

    public Descriptions get(String key) {
        return new Descriptions(location + ": " + key, (Yaml.Mapping) required(key));
    }

    public String text(String key) {
        return ((Yaml.Scalar) required(key)).text();
    }

    public List<String> list(String key) {
        return ((Yaml.Sequence) required(key))
                .items().stream().map(item -> ((Yaml.Scalar) item).text()).toList();
    }

    /** A list of paragraphs as Markdown. */
    String paragraphs(String key) {
        return list(key).stream().map(Markup::paragraph).collect(Collectors.joining());
    }

    private Yaml required(String key) {
        return map.get(key).orElseThrow(() -> new IllegalStateException(location + " needs the key '" + key + "'"));
    }
}
