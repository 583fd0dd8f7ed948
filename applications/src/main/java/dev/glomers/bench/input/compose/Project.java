package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Path;
import java.util.Map;

/**
 * The merged files of a Compose project.
 *
 * @param services those of the project, and of the projects that it includes
 * @param root all top-level keys, such as {@code volumes} and {@code secrets}
 */
record Project(Map<String, Service> services, Yaml.Mapping root, Path directory, Variables variables) {
    static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    String name() {
        return variables.get(NAME_VARIABLE, root.position()).orElseThrow();
    }

    /**
     * A service in its {@link LongForms long form}.
     *
     * @param directory that of its project
     * @param variables those of its project
     */
    record Service(Yaml.Position name, Yaml.Mapping keys, Path directory, Variables variables) {
        Service with(Yaml.Mapping otherKeys) {
            return new Service(name, otherKeys, directory, variables);
        }
    }
}
