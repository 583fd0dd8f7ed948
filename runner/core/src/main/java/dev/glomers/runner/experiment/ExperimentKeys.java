package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The keys of an experiment, of its parts and of a known failure, from {@code keys.txt}. */
public final class ExperimentKeys {
    private static final Map<String, KeyTable> TABLES = KeyTable.readAll(ExperimentKeys.class, "keys.txt");

    static final KeyTable EXPERIMENT = table("experiment");
    static final KeyTable CASE = table("case");
    static final KeyTable NODE = table("node");
    static final KeyTable EXAMPLE_NODE = table("example-node");
    static final KeyTable SUBMISSIONS = table("submissions");
    static final KeyTable EXPECTATION = table("expectation");
    static final KeyTable REPORT = table("report");
    static final KeyTable RECORD = table("record");
    static final KeyTable TUNE = table("tune");
    static final KeyTable RANGE = table("range");
    static final KeyTable INIT = table("init");
    static final KeyTable COVERAGE = table("coverage");
    static final KeyTable MEMORY = table("memory");
    static final KeyTable KNOWN_FAILURE = table("known-failure");

    private ExperimentKeys() {}

    public static List<KeyTable> all() {
        return List.copyOf(TABLES.values());
    }

    private static KeyTable table(String name) {
        return Objects.requireNonNull(TABLES.get(name), name);
    }

    /** Describes the values of one of the experiment's keys, for the message about a wrong value. */
    static String expected(String name) {
        return EXPERIMENT.key(name).expected();
    }

    /** Whether both a case and the experiment can have this key. The experiment's value is the default of its cases. */
    static boolean isOfCases(String name) {
        return EXPERIMENT.has(name) && CASE.has(name);
    }

    /** Reports a key of the experiment that was written inside one of its maps, and returns whether it did so. */
    static boolean isMisplaced(String name, Yaml.Position position, String map) {
        boolean isMisplaced = EXPERIMENT.has(name);
        if (isMisplaced) {
            String fix = "write " + name + " beside " + map + ", not in it"
                    + (name.equals("nodes") ? ", or write node-count for the number of nodes" : "");
            position.refuse("a key of the experiment", "names such as node-count", fix);
        }
        return isMisplaced;
    }

    static Map<String, Yaml.Entry> entries(Yaml.Mapping all, String name) {
        return all.entries(name, expected(name));
    }

    static List<Yaml> items(Yaml.Mapping all, String name) {
        return all.get(name).map(value -> value.asList(expected(name))).orElse(List.of());
    }
}
