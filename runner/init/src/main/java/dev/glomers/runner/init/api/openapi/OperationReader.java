package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the parameters, the body and the response of operations, in the forms of both Swagger 2 and OpenAPI 3. */
final class OperationReader {
    private static final int MAX_PARAMETERS = 1_000_000;
    /** The client and the login set these headers. */
    private static final Pattern RESERVED_HEADER =
            Pattern.compile("(?i)accept|authorization|content-(type|length)|cookie|host");

    private static final Pattern LINKED_FIELD = Pattern.compile("\\$response\\.body#((?:/[\\w-]++){1,20})");

    private final String description;
    private final References references;
    /** The sources that links declare, by the id of the operation and the name of the parameter. */
    private final Map<List<String>, Source> links = new LinkedHashMap<>();

    private int parameterCount;

    /** @param description its name in messages */
    OperationReader(String description, References references) {
        this.description = description;
        this.references = references;
    }

    /** Notes which parameters of other operations come from this one's response. */
    void addLinks(DeclaredOperation declared, String path) {
        for (JsonNode written : success(declared).path("links")) {
            JsonNode link = references.resolve(written);
            String target = Values.text(link.path("operationId"));
            link.path("parameters").forEachEntry((name, expression) -> {
                Matcher field = LINKED_FIELD.matcher(Values.text(expression));
                if (field.matches() && !target.isEmpty() && !target.equals(declared.id())) {
                    links.putIfAbsent(
                            List.of(target, name.replaceFirst("^(path|query|header)\\.", "")),
                            new Source.Response(
                                    declared.method() + " " + path,
                                    "$reply" + field.group(1).replace('/', '.')));
                }
            });
        }
    }

    Operation read(DeclaredOperation declared, String path) {
        JsonNode node = declared.node();
        List<JsonNode> parameters = declaredParameters(declared);
        JsonNode response = success(declared);
        JsonNode content = response.path("content");
        Optional<String> responseType = MediaTypes.best(content.propertyNames());
        return new Operation(
                declared.method(),
                path,
                declared.id(),
                Values.isTrue(node.path("deprecated")),
                parameters(declared, parameters),
                body(references.resolve(node.path("requestBody"))).or(() -> swaggerBody(node, parameters)),
                responses(declared).propertyNames().stream()
                        .filter(status ->
                                status.matches(declared.method().equals("GET") ? "2\\d\\d" : "2\\d\\d|30[23]"))
                        .map(Integer::valueOf)
                        .sorted()
                        .toList(),
                schema(responseType.map(content::get).orElse(response), Json.object()),
                Optional.empty());
    }

    private JsonNode responses(DeclaredOperation declared) {
        return references.resolve(declared.node().path("responses"));
    }

    /** The first successful response that has a body or links. Beside a success, {@code default} describes errors. */
    private JsonNode success(DeclaredOperation declared) {
        JsonNode responses = responses(declared);
        List<String> statuses = responses.propertyNames().stream()
                .filter(status -> status.startsWith("2"))
                .sorted()
                .toList();
        return (statuses.isEmpty() ? Stream.of("default") : statuses.stream())
                .map(status -> references.resolve(responses.path(status)))
                .filter(response -> Stream.of("schema", "content", "links").anyMatch(response::has))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** A parameter of the operation replaces that of the path item with the same name and location. */
    private List<JsonNode> declaredParameters(DeclaredOperation declared) {
        Map<List<String>, JsonNode> parameters = new LinkedHashMap<>();
        for (JsonNode owner : List.of(declared.item(), declared.node())) {
            for (JsonNode written : references.resolve(owner.path("parameters"))) {
                if (++parameterCount > MAX_PARAMETERS) {
                    throw UserError.badValue(
                            description,
                            "more parameters than the limit",
                            "at most " + UnitFormat.count(MAX_PARAMETERS));
                }
                JsonNode parameter = references.resolve(written);
                parameters.put(List.of(Values.text(parameter.path("in")), name(parameter)), parameter);
            }
        }
        return List.copyOf(parameters.values());
    }

    private static String name(JsonNode parameter) {
        return Values.text(parameter.path("name"));
    }

    private static boolean isRequired(JsonNode node) {
        return Values.isTrue(node.path("required"));
    }

    private static List<JsonNode> in(String location, List<JsonNode> parameters) {
        return parameters.stream()
                .filter(parameter -> Values.text(parameter.path("in")).equals(location))
                .toList();
    }

    private List<Parameter> parameters(DeclaredOperation declared, List<JsonNode> written) {
        List<Parameter> parameters = new ArrayList<>();
        Operation.PARAMETER
                .matcher(declared.path())
                .results()
                .map(match -> match.group(1))
                .forEach(name -> {
                    JsonNode parameter = in("path", written).stream()
                            .filter(each -> name(each).equals(name))
                            .findFirst()
                            .orElseGet(() -> Json.object().put("name", name));
                    parameters.add(parameter(declared, parameter, Parameter.In.PATH));
                });
        parameters.addAll(query(declared, written));
        for (JsonNode header : in("header", written)) {
            if (name(header).matches("[\\w.-]+")
                    && !RESERVED_HEADER.matcher(name(header)).matches()) {
                parameters.add(parameter(declared, header, Parameter.In.HEADER));
            }
        }
        return parameters;
    }

    private Collection<Parameter> query(DeclaredOperation declared, List<JsonNode> written) {
        Map<String, Parameter> query = new LinkedHashMap<>();
        // OpenAPI 3.2 can describe the whole query as one form.
        for (JsonNode whole : in("querystring", written)) {
            addFields(parameter(declared, whole, Parameter.In.QUERY).schema(), true, query);
        }
        for (JsonNode each : in("query", written)) {
            Parameter parameter = parameter(declared, each, Parameter.In.QUERY);
            // By default, each property of an object is a field of the query, as for Spring's Pageable.
            boolean isExploded = each.has("schema")
                    && Values.text(each.path("style")).matches("|form")
                    && !Values.text(each.path("explode")).equals("false");
            if (isExploded && !parameter.schema().properties().isEmpty()) {
                addFields(parameter.schema(), parameter.isRequired(), query);
            } else if (!parameter.name().isEmpty()) {
                query.put(parameter.name(), parameter);
            }
        }
        for (Map.Entry<String, String> field : declared.query()) {
            Schema constant = Schema.of(Json.object().put("const", field.getValue()));
            query.put(field.getKey(), new Parameter(field.getKey(), Parameter.In.QUERY, true, constant));
        }
        return query.values();
    }

    private void addFields(Schema form, boolean isRequired, Map<String, Parameter> query) {
        Set<String> required = isRequired ? form.required() : Set.of();
        Map<String, Schema> fields = form.properties();
        parameterCount += fields.size();
        fields.forEach((name, field) ->
                query.putIfAbsent(name, new Parameter(name, Parameter.In.QUERY, required.contains(name), field)));
    }

    private Parameter parameter(DeclaredOperation declared, JsonNode parameter, Parameter.In in) {
        ObjectNode additions = Json.object();
        Source source = links.get(List.of(declared.id(), name(parameter)));
        if (source != null) {
            additions.putPOJO(Schema.SOURCE, source);
        }
        // A parameter of Swagger 2 is its own schema.
        Schema schema = parameter.has("type") && !parameter.has("schema")
                ? references.schema(additions, parameter)
                : schema(parameter.path("content").valueStream().findFirst().orElse(parameter), additions);
        return new Parameter(name(parameter), in, in == Parameter.In.PATH || isRequired(parameter), schema);
    }

    /** The schema of a parameter or a media type, with the examples and the description that stand beside it. */
    private Schema schema(JsonNode written, ObjectNode additions) {
        JsonNode owner = references.resolve(written);
        ArrayNode examples = additions.putArray("examples").add(owner.path("example"));
        for (JsonNode each : owner.path("examples")) {
            JsonNode example = references.resolve(each);
            examples.add(example.path("dataValue")).add(example.path("value"));
        }
        additions.set("description", owner.path("description"));
        return references.schema(additions, owner.path("schema"));
    }

    private Optional<Body> body(JsonNode body) {
        JsonNode content = references.resolve(body.path("content"));
        return MediaTypes.best(content.propertyNames())
                .map(type -> new Body(MediaTypes.concrete(type), schema(content.path(type), Json.object())));
    }

    private Optional<Body> swaggerBody(JsonNode operation, List<JsonNode> parameters) {
        JsonNode declaring = operation.has("consumes") ? operation : references.root();
        List<String> types = Values.texts(declaring.path("consumes"));
        String type = MediaTypes.best(types).map(MediaTypes::concrete).orElse(Body.JSON);
        return in("body", parameters).stream()
                .reduce((first, last) -> last)
                .map(body -> new Body(type, schema(body, Json.object())))
                .or(() -> swaggerForm(in("formData", parameters), types));
    }

    private Optional<Body> swaggerForm(List<JsonNode> fields, List<String> types) {
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode form = Json.object();
        ObjectNode properties = form.putObject("properties");
        ArrayNode required = form.putArray("required");
        boolean isMultipart = types.contains(Body.MULTIPART) && !types.contains(Body.FORM);
        for (JsonNode field : fields) {
            properties.set(name(field), field);
            if (isRequired(field)) {
                required.add(name(field));
                isMultipart |= Values.text(field.path("type")).equals("file");
            }
        }
        return Optional.of(new Body(isMultipart ? Body.MULTIPART : Body.FORM, references.schema(form)));
    }
}
