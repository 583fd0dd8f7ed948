package dev.glomers.runner.init.api;

import dev.glomers.wire.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.POJONode;

/**
 * A JSON schema whose references and combinations are resolved on demand, so it may contain itself. Of several {@link
 * #alternatives}, it takes the first. Its examples and choices are plain {@link Values}.
 */
public final class Schema {
    /** The keyword under which a reader puts a {@link Source}. That is a Java object, so no document can have one. */
    public static final String SOURCE = "x-source";

    /** The keyword for the values that successful requests of a recording have had. */
    public static final String RECORDED = "x-recorded";

    /** The keyword for the schemas of further recorded requests, each of which can replace the schema that has it. */
    public static final String OTHER_CALLS = "x-other-calls";

    public static final Schema ANY = of(MissingNode.getInstance());

    private static final int MAX_PARTS = 200;
    /** How far an exclusive bound of a fraction moves inward. */
    private static final BigDecimal SMALL_STEP = new BigDecimal("0.01");

    private final List<JsonNode> roots;
    private final UnaryOperator<JsonNode> targets;
    /** The schemas that all apply to the value, the most specific first. */
    private final List<JsonNode> parts = new ArrayList<>();
    /** Those of the first {@code oneOf} or {@code anyOf} that offers a choice. */
    private List<JsonNode> branches = List.of();

    /**
     * @param roots schemas that all apply
     * @param targets gives what the {@code $ref} of a schema names, or the missing node
     */
    public Schema(List<JsonNode> roots, UnaryOperator<JsonNode> targets) {
        this.roots = roots;
        this.targets = targets;
        roots.forEach(this::add);
        // A chosen branch adds further parts, which may have branches too.
        for (int index = 0; index < parts.size(); index++) {
            choose(parts.get(index).path("oneOf"));
            choose(parts.get(index).path("anyOf"));
        }
    }

    /** A schema without references. */
    public static Schema of(JsonNode schema) {
        return new Schema(List.of(schema), reference -> MissingNode.getInstance());
    }

    private void add(JsonNode schema) {
        if (schema.isObject() && parts.size() < MAX_PARTS && !hasPart(schema)) {
            parts.add(schema);
            add(targets.apply(schema));
            schema.path("allOf").forEach(this::add);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Equal references in two files name different schemas.
    private boolean hasPart(JsonNode schema) {
        return parts.stream().anyMatch(part -> part == schema);
    }

    private void choose(JsonNode offered) {
        if (offered.isEmpty()) {
            return;
        }
        List<JsonNode> options = offered.valueStream()
                .filter(option -> !types(option).equals(List.of("null")))
                .limit(MAX_PARTS)
                .toList();
        // A subtype inherits its parent's list of subtypes, in which it is the choice.
        if (options.isEmpty()
                || options.stream().anyMatch(option -> hasPart(option) || hasPart(targets.apply(option)))) {
            return;
        }
        if (branches.isEmpty() && options.size() > 1) {
            branches = options;
        }
        add(options.get(0));
    }

    /** This schema with each other recorded request, and with each branch of its {@code oneOf} or {@code anyOf}. */
    public List<Schema> alternatives() {
        Stream<Schema> calls = all(OTHER_CALLS)
                .flatMap(JsonNode::valueStream)
                .map(call -> new Schema(roots.subList(1, roots.size()), targets).refinedBy(call));
        return Stream.concat(calls, branches.stream().map(this::and)).toList();
    }

    private Schema and(JsonNode other) {
        return new Schema(Stream.concat(roots.stream(), Stream.of(other)).toList(), targets);
    }

    /** This schema together with one that has no references, and that takes precedence. */
    public Schema refinedBy(JsonNode other) {
        return new Schema(Stream.concat(Stream.of(other), roots.stream()).toList(), targets);
    }

    private Stream<JsonNode> all(String keyword) {
        return parts.stream().filter(part -> part.has(keyword)).map(part -> part.get(keyword));
    }

    private Optional<String> text(String keyword) {
        return all(keyword).filter(JsonNode::isString).map(Values::text).findFirst();
    }

    private static List<String> types(JsonNode schema) {
        JsonNode type = schema.path("type");
        return (type.isArray() ? type.valueStream() : Stream.of(type))
                .map(each -> each.isNull() ? "null" : Values.text(each).toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private Stream<String> types() {
        return parts.stream().flatMap(part -> types(part).stream());
    }

    /** One of JSON Schema's types, or empty if it is unknown. A file of Swagger 2 is a binary string. */
    public String type() {
        if (all(RECORDED).anyMatch(values -> values.path(0).isNull())) {
            return "null";
        }
        return types().filter(type -> !type.equals("null"))
                .map(type -> type.equals("file") ? "string" : type)
                .findFirst()
                .or(() -> all("properties").findFirst().map(properties -> "object"))
                .or(() -> all("items").findFirst().map(items -> "array"))
                .orElse("");
    }

    public boolean is(String type) {
        return type().equals(type);
    }

    public String format() {
        return text("format").orElse(types().anyMatch("file"::equals) ? "binary" : "");
    }

    /** The name of the component or the file that defines it, or empty. */
    public String name() {
        return text("$ref").map(Schema::nameIn).orElse("");
    }

    private static String nameIn(String reference) {
        String last = reference.substring(reference.lastIndexOf('/') + 1);
        return reference.contains("#") ? last : last.replaceFirst("\\.(json|ya?ml)$", "");
    }

    /** The media type of an uploaded file. */
    public Optional<String> contentType() {
        return text("contentMediaType");
    }

    public String description() {
        return text("description").orElse("");
    }

    /** The properties that a client may send. */
    public Map<String, Schema> properties() {
        Map<String, Schema> writable = allProperties();
        writable.values().removeIf(Schema::isReadOnly);
        return writable;
    }

    /** Includes those that are only named as required. */
    public Map<String, Schema> allProperties() {
        Map<String, Schema> properties = new LinkedHashMap<>();
        Stream.concat(all("properties").flatMap(each -> each.propertyNames().stream()), requiredNames())
                .forEach(name -> properties.computeIfAbsent(name, this::property));
        return properties;
    }

    /** A property that the schema does not describe can have any value. */
    public Schema property(String name) {
        Schema property = declaredProperty(name);
        return all("discriminator")
                .filter(each -> Values.text(each.isObject() ? each.path("propertyName") : each)
                        .equals(name))
                .flatMap(discriminator -> subtypeNames(discriminator.path("mapping")))
                .filter(value ->
                        property.choices().isEmpty() || property.choices().contains(value))
                .findFirst()
                .map(value -> property.and(Json.object().put("const", value)))
                .orElse(property);
    }

    private Schema declaredProperty(String name) {
        return new Schema(all("properties").map(each -> each.path(name)).toList(), targets);
    }

    /** The values of a discriminator that may select this schema. Without a mapping, that is the subtype's name. */
    private Stream<String> subtypeNames(JsonNode mapping) {
        List<String> names = parts.stream()
                .filter(part -> part.has("$ref") && !targets.apply(part).has("discriminator"))
                .map(part -> nameIn(Values.text(part.get("$ref"))))
                .toList();
        Stream<String> mapped = mapping.propertyStream()
                .filter(entry -> names.contains(nameIn(Values.text(entry.getValue()))))
                .map(Map.Entry::getKey);
        return Stream.concat(mapped, names.stream());
    }

    private Stream<String> requiredNames() {
        // A request that has succeeded knows better than the description.
        return all("required")
                .limit(isRecorded() ? 1 : MAX_PARTS)
                .filter(JsonNode::isArray)
                .flatMap(names -> Values.texts(names).stream());
    }

    /** The properties that a client must send. */
    public Set<String> required() {
        return requiredNames()
                .filter(name -> !declaredProperty(name).isReadOnly())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The values of a map, if the schema describes them. */
    public Optional<Schema> additionalProperties() {
        return all("additionalProperties")
                .filter(JsonNode::isObject)
                .findFirst()
                .map(values -> new Schema(List.of(values), targets));
    }

    /** The elements of a list, or the first element of a tuple. */
    public Schema items() {
        return item(0);
    }

    /** The element at this index. Those of a tuple, or of a recorded list, differ. */
    public Schema item(int index) {
        return new Schema(
                Stream.concat(all("prefixItems"), all("items"))
                        .map(items -> items.isArray() ? items.path(index) : items)
                        .toList(),
                targets);
    }

    /** The only valid values; empty if there is no such list. */
    public List<Object> choices() {
        return Stream.concat(all("const").map(Stream::of), all("enum").map(JsonNode::valueStream))
                .map(this::values)
                .min(Comparator.comparing(List::size))
                .orElse(List.of());
    }

    public boolean isEnumeration() {
        return !choices().isEmpty();
    }

    /** Whether a recorded request has had a value here, even if that has to stay out of the experiment. */
    public boolean isRecorded() {
        return all(RECORDED).findAny().isPresent();
    }

    /** The values that the service has accepted here in a recording. */
    public List<Object> recorded() {
        return values(all(RECORDED).flatMap(JsonNode::valueStream));
    }

    /** The recorded values, the examples, and then the default. */
    public List<Object> examples() {
        Stream<JsonNode> examples = parts.stream()
                .flatMap(part -> Stream.concat(
                        Stream.of(part.path("example"), part.path("x-example")),
                        part.path("examples").isArray() ? part.path("examples").valueStream() : Stream.empty()));
        return values(Stream.of(all(RECORDED).flatMap(JsonNode::valueStream), examples, all("default"))
                .flatMap(each -> each)
                .filter(example -> !example.has("$ref")));
    }

    /** Authors of YAML often leave out the quotes of a string such as 12345. */
    private List<Object> values(Stream<JsonNode> nodes) {
        boolean isText = is("string");
        return nodes.flatMap(node -> Values.of(node).stream())
                .map(value ->
                        isText && (value instanceof Number || value instanceof Boolean) ? value.toString() : value)
                .distinct()
                .toList();
    }

    /** An inclusive bound, also if the schema has an exclusive one. */
    public Optional<BigDecimal> minimum() {
        return bounds("minimum", "exclusiveMinimum", step()).max(Comparator.naturalOrder());
    }

    /** An inclusive bound, also if the schema has an exclusive one. */
    public Optional<BigDecimal> maximum() {
        return bounds("maximum", "exclusiveMaximum", step().negate()).min(Comparator.naturalOrder());
    }

    private BigDecimal step() {
        return is("integer") ? BigDecimal.ONE : SMALL_STEP;
    }

    /** The exclusive keyword is a boolean up to OpenAPI 3.0, and a number since 3.1. */
    private Stream<BigDecimal> bounds(String keyword, String exclusive, BigDecimal inward) {
        Stream<BigDecimal> plain = parts.stream()
                .flatMap(part -> Values.number(part.path(keyword))
                        .map(bound -> Values.isTrue(part.path(exclusive)) ? bound.add(inward) : bound)
                        .stream());
        return Stream.concat(plain, numbers(exclusive).map(inward::add));
    }

    private Stream<BigDecimal> numbers(String keyword) {
        return all(keyword).flatMap(number -> Values.number(number).stream());
    }

    public Optional<BigDecimal> multipleOf() {
        return numbers("multipleOf").filter(factor -> factor.signum() > 0).findFirst();
    }

    private IntStream sizes(String keyword) {
        return numbers(keyword).mapToInt(size -> (int) Math.max(0, size.doubleValue()));
    }

    public int minLength() {
        return sizes("minLength").max().orElse(0);
    }

    public int maxLength() {
        return sizes("maxLength").min().orElse(Integer.MAX_VALUE);
    }

    public int minItems() {
        return sizes("minItems").max().orElse(0);
    }

    public int maxItems() {
        return sizes("maxItems").min().orElse(Integer.MAX_VALUE);
    }

    public Optional<String> pattern() {
        return text("pattern");
    }

    public boolean isReadOnly() {
        return !isRecorded() && all("readOnly").anyMatch(Values::isTrue);
    }

    public Optional<Source> source() {
        return all(SOURCE)
                .filter(JsonNode::isPojo)
                .map(node -> (Source) ((POJONode) node).getPojo())
                .findFirst();
    }
}
