package dev.glomers.bench.client;

import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.yaml.Yaml;
import java.time.Duration;

/**
 * A request as it is written in a workload file.
 *
 * @param name the name of the request, for messages to the user
 * @param keys the map of the request
 * @param workload the map of the whole workload, which has the settings that all requests share
 * @param templates reads a value with the variables that this request can use
 * @param timeout that of the request, or else of the workload
 */
public record RequestSource(
        String name,
        Yaml.Mapping keys,
        Yaml.Mapping workload,
        TemplateReader templates,
        boolean isReadOnly,
        Purpose purpose,
        Duration timeout) {
    public enum Purpose {
        /** It is below {@code requests}. */
        OP,
        /** It is below {@code requests}, in a workload with the check {@code serial}. */
        ROUND,
        /** It belongs to the login, or to a setup that runs once. */
        PREPARATION,
        /** It is the setup that each node gets. */
        NODE_SETUP
    }
}
