package dev.glomers.runner.experiment.openapi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A way to create an item that has worked. Places in responses are paths such as {@code data.owner.login}.
 *
 * @param parents the variables for the parameters of the collection's path
 * @param fields the body's template, without a wrapper
 * @param nameField the field that has the name
 * @param idPlaces where the response has the value for each of the resource's id parameters; empty if it lacks one
 * @param primaryKey where the response has the id by which other resources refer to the item
 * @param readPrefix what precedes the item's fields in the response to a read, such as {@code data.}; empty if no read
 *     has shown the item
 * @param repetition the response to a second creation with another name
 */
record Creation(
        Resource resource,
        List<String> parents,
        Map<String, Object> fields,
        Optional<String> nameField,
        List<String> idPlaces,
        Optional<String> primaryKey,
        Optional<String> readPrefix,
        Probe.Response repetition) {

    Map<String, Object> body() {
        return Bodies.wrapped(resource.create().body(), fields);
    }

    /** The arguments of an item's path. */
    List<String> itemArguments(List<String> ids) {
        List<String> arguments = new ArrayList<>(parents.subList(0, resource.inheritedParameters()));
        arguments.addAll(ids);
        return arguments;
    }

    /** The keys of a request in a workload, with this text or variable as the name. */
    Map<String, Object> request(String name) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("http", resource.create().line(parents));
        if (!resource.create().headers(name).isEmpty()) {
            request.put("headers", resource.create().headers(name));
        }
        request.put("send", Templates.fill(body(), Map.of("value", name)));
        return request;
    }

    String padded(String prefix) {
        return padded(resource, prefix);
    }

    /** The beginning of names that are long enough for the resource. */
    static String padded(Resource resource, String prefix) {
        Shape body = resource.create().body();
        return Bodies.textFields(body).stream()
                .findFirst()
                .map(field -> Bodies.padded(prefix, Bodies.fields(body).getOrDefault(field, body)))
                .orElse(prefix);
    }
}
