package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Words;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The parameters and the body of one recorded request, as {@link Samples} writes them. */
record CallSchemas(Call call, Map<Parameter.In, ObjectNode> parameters, Optional<ObjectNode> body) {

    static CallSchemas of(Call call, IdFlow flow, Credentials credentials) {
        Exchange exchange = call.exchange();
        Set<String> selectors = exchange.selectors().keySet();
        Predicate<Leaf> isSelector = field -> field.steps().size() == 1 && selectors.contains(field.name());
        Predicate<Leaf> isFixed = exchange.isRead() ? field -> !Names.isPlainId(field.name()) : isSelector;
        Function<Leaf, Optional<Source>> sources =
                field -> isSelector.test(field) ? Optional.empty() : flow.ofField(call, field);
        Map<Parameter.In, ObjectNode> parameters = new LinkedHashMap<>();

        ObjectNode arguments = Json.object();
        Map<String, Source> ids = new LinkedHashMap<>();
        for (Call.Argument argument : call.arguments()) {
            arguments.put(argument.name(), argument.value());
            flow.ofArgument(call, argument).ifPresent(source -> ids.put(argument.name(), source));
        }
        parameters.put(
                Parameter.In.PATH,
                new Samples(credentials, true, field -> Optional.ofNullable(ids.get(field.name())), field -> false)
                        .schema(arguments));

        // With this field, jQuery only bypasses caches.
        JsonNode query = ((ObjectNode) exchange.query()).deepCopy().without("_");
        parameters.put(Parameter.In.QUERY, new Samples(credentials, true, sources, isFixed).schema(query));

        ObjectNode headers = Json.object();
        Traffic.ownHeaders(exchange).forEach((name, value) -> {
            if (!Names.isCredentialHeader(name)) {
                headers.put(name, value);
            }
        });
        parameters.put(
                Parameter.In.HEADER,
                new Samples(
                                credentials,
                                false,
                                sources,
                                field -> !Names.isId(field.name()) && !Names.isVersion(field.name()))
                        .schema(headers));

        boolean isForm = exchange.isForm();
        Predicate<Leaf> isPreset =
                field -> isForm && (field.text().isEmpty() || flow.pages().isPreset(call, field));
        Samples body = new Samples(credentials, isForm, sources, isFixed.or(isPreset));
        return new CallSchemas(
                call,
                parameters,
                Optional.of(exchange.request().body())
                        .filter(sent -> !sent.isMissingNode() && !exchange.lacksBody())
                        .map(body::schema));
    }

    ObjectNode parameters(Parameter.In in) {
        return Objects.requireNonNull(parameters.get(in));
    }

    /** The names of all fields that it sends, with those values that look like constants. */
    Set<List<String>> shape() {
        return call.exchange().fields().stream()
                .map(field -> Words.isConstant(field.text()) ? Leaf.below(field.keys(), field.text()) : field.keys())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
