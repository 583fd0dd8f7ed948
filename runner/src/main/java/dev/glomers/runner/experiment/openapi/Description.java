package dev.glomers.runner.experiment.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.converter.SwaggerConverter;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A description in Swagger 2, OpenAPI 3.0 or OpenAPI 3.1. */
record Description(List<Endpoint> endpoints, List<SecurityScheme> security) {
    static final String FORM = "application/x-www-form-urlencoded";

    private static final Pattern SWAGGER = Pattern.compile("(?m)(\"swagger\"|^swagger)\\s*:\\s*[\"']?2");
    private static final Pattern OPENAPI = Pattern.compile("(?m)(\"openapi\"|^openapi)\\s*:\\s*[\"']?3");
    /** The paths that a workload can have as they are. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(/[\\w.~:@{}-]*)*+");

    /** Returns empty if the text is no description. It reads no other file or URL. */
    static Optional<Description> parse(String text) {
        ParseOptions options = new ParseOptions();
        // The parser would fetch the documents that references name.
        options.setResolve(false);
        SwaggerParseResult result;
        try {
            if (OPENAPI.matcher(text).find()) {
                result = new OpenAPIV3Parser().readContents(text, null, options);
            } else if (SWAGGER.matcher(text).find()) {
                result = new SwaggerConverter().readContents(text, null, options);
            } else {
                return Optional.empty();
            }
        } catch (RuntimeException e) {
            // The converter throws all kinds of exceptions for malformed documents.
            return Optional.empty();
        }
        OpenAPI api = result == null ? null : result.getOpenAPI();
        return api == null || api.getPaths() == null ? Optional.empty() : Optional.of(of(api));
    }

    private static Description of(OpenAPI api) {
        Components components = Objects.requireNonNullElseGet(api.getComponents(), Components::new);
        String base = orEmpty(api.getServers()).stream()
                .findFirst()
                .map(Description::basePath)
                .orElse("");
        List<Endpoint> endpoints = new ArrayList<>();
        api.getPaths().forEach((path, item) -> {
            if (item != null && PLAIN_PATH.matcher(base + path).matches()) {
                item.readOperationsMap()
                        .forEach((method, operation) ->
                                endpoints.add(endpoint(method.name(), base, path, item, operation, components)));
            }
        });
        return new Description(
                endpoints, List.copyOf(orEmpty(components.getSecuritySchemes()).values()));
    }

    /** Clients ignore the server's host, and send all requests to the service under test. */
    private static String basePath(Server server) {
        String url = Objects.requireNonNullElse(server.getUrl(), "");
        for (var variable : orEmpty(server.getVariables()).entrySet()) {
            url = url.replace(
                    "{" + variable.getKey() + "}",
                    Objects.requireNonNullElse(variable.getValue().getDefault(), ""));
        }
        String path = url.replaceFirst("^([^/]*:)?//[^/]*", "")
                .replaceFirst("^\\.?/?", "/")
                .replaceFirst("/$", "");
        return path.contains("{") ? "" : path;
    }

    private static Endpoint endpoint(
            String method, String base, String path, PathItem item, Operation operation, Components components) {
        Map<String, ?> schemas = orEmpty(components.getSchemas());
        List<Parameter> parameters = new ArrayList<>(orEmpty(item.getParameters()));
        parameters.addAll(orEmpty(operation.getParameters()));
        Map<String, Shape> query = new LinkedHashMap<>();
        String idempotencyHeader = null;
        for (Parameter written : parameters) {
            Parameter parameter = written == null || written.get$ref() == null
                    ? written
                    : referenced(written.get$ref(), orEmpty(components.getParameters()));
            if (parameter == null || parameter.getName() == null) {
                continue;
            }
            if ("query".equals(parameter.getIn()) && parameter.getName().matches("[\\w-]+")) {
                query.put(parameter.getName(), new Shape(parameter.getSchema(), schemas));
            } else if ("header".equals(parameter.getIn())
                    && parameter.getName().matches("(?i)[\\w-]*idempoten[\\w-]*")) {
                idempotencyHeader = parameter.getName();
            }
        }

        RequestBody body = operation.getRequestBody();
        if (body != null && body.get$ref() != null) {
            body = referenced(body.get$ref(), orEmpty(components.getRequestBodies()));
        }
        Map<String, MediaType> content = body == null ? Map.of() : orEmpty(body.getContent());
        Optional<String> json = content.keySet().stream()
                .filter(type -> type.contains("json") || type.equals("*/*"))
                .findFirst();
        MediaType media = content.get(json.orElse(FORM));
        return new Endpoint(
                method,
                base,
                path,
                orEmpty(operation.getTags()),
                query,
                Optional.ofNullable(idempotencyHeader),
                new Shape(media == null ? null : media.getSchema(), schemas),
                json.isEmpty() && media != null,
                new Shape(responseSchema(operation), schemas));
    }

    private static @Nullable Schema<?> responseSchema(Operation operation) {
        return orEmpty(operation.getResponses()).entrySet().stream()
                .filter(response -> response.getKey().startsWith("2") && response.getValue() != null)
                .flatMap(response -> orEmpty(response.getValue().getContent()).values().stream())
                .filter(Objects::nonNull)
                .findFirst()
                .map(MediaType::getSchema)
                .orElse(null);
    }

    /** The component that a reference names, or null if it is missing or in another document. */
    static <T> @Nullable T referenced(String reference, Map<String, T> components) {
        return reference.startsWith("#/") ? components.get(reference.substring(reference.lastIndexOf('/') + 1)) : null;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static <T> Map<String, T> orEmpty(@Nullable Map<String, T> map) {
        return map == null ? Map.of() : map;
    }

    /** The endpoint with this {@link Endpoint#pattern} and the first of these methods that it has. */
    Optional<Endpoint> find(String pattern, String... methods) {
        for (String method : methods) {
            for (Endpoint endpoint : endpoints) {
                if (endpoint.method().equals(method) && endpoint.pattern().equals(pattern)) {
                    return Optional.of(endpoint);
                }
            }
        }
        return Optional.empty();
    }
}
