package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.input.compose.DotEnv;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills in {@code $env.NAME} where a workload has its credentials, so that the file can be committed without them. Plans keep
 * the text of the workload, so a replay reads the variables again.
 *
 * @param envFile has the variables that the environment lacks
 */
record EnvironmentValues(Map<String, String> environment, Path envFile) {
    private static final String DATABASES = "databases";
    private static final List<String> KEYS = List.of(Preparation.LOGIN, Preparation.SETUP, "headers", DATABASES);
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\$|\\$env\\.([A-Z_][A-Z\\d_]*)\\b|\\$\\{env\\.([A-Z_][A-Z\\d_]*)}");

    /** The values for a workload in this directory. */
    static EnvironmentValues of(Path directory) {
        return new EnvironmentValues(System.getenv(), directory.resolve(".env"));
    }

    /** Reports the variables that have no value. From now on, the others are masked. */
    Yaml.Mapping fillIn(Yaml.Mapping workload) {
        boolean capturesEnv = YamlValues.values(workload).keySet().stream()
                .anyMatch(path -> Collections.indexOfSubList(path, List.of(Capture.KEY, "env")) >= 0);
        return capturesEnv ? workload : (Yaml.Mapping) filled(workload, List.of());
    }

    private Yaml filled(Yaml tree, List<String> keys) {
        if (!keys.isEmpty() && !KEYS.contains(keys.get(0))) {
            return tree;
        }
        if (tree instanceof Yaml.Mapping map) {
            Map<String, Yaml.Entry> entries = new LinkedHashMap<>(map.entries());
            entries.replaceAll((key, entry) -> new Yaml.Entry(
                    entry.key(),
                    filled(
                            entry.value(),
                            Stream.concat(keys.stream(), Stream.of(key)).toList())));
            return new Yaml.Mapping(map.position(), entries);
        }
        if (tree instanceof Yaml.Sequence list) {
            return new Yaml.Sequence(
                    list.position(),
                    list.items().stream().map(item -> filled(item, keys)).toList());
        }
        Yaml.Scalar scalar = (Yaml.Scalar) tree;
        String text = REFERENCE.matcher(scalar.text()).replaceAll(match -> {
            String name = match.group(1) == null ? match.group(2) : match.group(1);
            return Matcher.quoteReplacement(name == null ? match.group() : escaped(valueOf(name, scalar), keys));
        });
        return new Yaml.Scalar(scalar.position(), text, scalar.kind());
    }

    /** The account of a database is the only one of these texts that is no template. */
    private static String escaped(String value, List<String> keys) {
        if (keys.get(0).equals(DATABASES)) {
            return value;
        }
        return keys.indexOf("http") == 1 ? UrlEncoding.ofValue(value) : value.replace("$", "$$");
    }

    private String valueOf(String name, Yaml.Scalar position) {
        // CI systems pass a secret that does not exist as an empty variable.
        String inEnvironment = environment.getOrDefault(name, "");
        String value = inEnvironment.isEmpty() ? DotEnv.valuesIn(envFile).getOrDefault(name, "") : inEnvironment;
        if (value.isEmpty()) {
            position.refuse(
                    "no value for $env." + name,
                    "a variable that is set",
                    "export " + name + ", or set it in " + envFile);
            return name;
        }
        Secrets.add(List.of(new Secret(name, value, Secret.Kind.FILE, Optional.empty())));
        return value;
    }
}
