package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Path;
import java.util.Map;

/**
 * The merged files of a Compose project.
 *
 * @param services those of the project, and of the projects that it includes
 * @param definitions the top-level keys, such as {@code volumes} and {@code secrets}
 */
record Project(Map<String, Service> services, Yaml.Mapping definitions, Variables variables) {
    /**
     * A service in its {@link LongForms long form}.
     *
     * @param directory that of its project
     * @param variables those of its project
     */
    record Service(Yaml.Place name, Yaml.Mapping keys, Path directory, Variables variables) {}
}
