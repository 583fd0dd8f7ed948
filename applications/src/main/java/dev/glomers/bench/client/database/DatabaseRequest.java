package dev.glomers.bench.client.database;

import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A request to a database.
 *
 * @param name the name of the request in the workload
 * @param service where the workload names the database
 * @param operation what the request does, in the terms of its protocol
 */
public record DatabaseRequest<O>(
        String name, Database database, Optional<Yaml.Scalar> service, Duration timeout, O operation, Template template)
        implements RequestSpec {

    @Override
    public String summary(JsonNode values) {
        return "the request to " + database.service();
    }

    /**
     * Returns empty if the request names no service, which it has reported.
     *
     * @param key the protocol's key, whose value is the service
     */
    public static <O> Optional<DatabaseRequest<O>> read(
            RequestSource source, String key, int usualPort, O operation, Template template) {
        Yaml written = source.keys().get(key).orElseThrow();
        return written.asText("the name of a service")
                .map(service -> new DatabaseRequest<>(
                        source.name(),
                        Database.read(source.workload(), service, usualPort),
                        Optional.of(new Yaml.Scalar(written.position(), service, Yaml.Kind.TEXT)),
                        source.timeout(),
                        operation,
                        template));
    }
}
