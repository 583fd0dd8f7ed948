package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the recorded calls of one operation, and its description if it has one. The values of one call fit together, so the
 * first guess repeats one whole call, and other calls are its alternatives.
 *
 * @param calls the best one first
 */
record RecordedOperation(List<CallSchemas> calls, Optional<Operation> described) {
    private static final int MAX_OTHER_CALLS = 3;

    /** In the order of their first calls. */
    static List<Operation> all(List<Call> calls, Description description, IdFlow flow, Credentials credentials) {
        Map<String, List<CallSchemas>> operations = new LinkedHashMap<>();
        for (Call call : calls) {
            operations
                    .computeIfAbsent(call.operation(), name -> new ArrayList<>())
                    .add(CallSchemas.of(call, flow, credentials));
            flow.add(call);
        }
        return operations.values().stream()
                .map(same -> new RecordedOperation(
                        ranked(same, flow),
                        description.match(same.get(0).call().exchange()).map(Description.Match::operation)))
                .map(each -> each.operation(flow, credentials))
                .toList();
    }

    /**
     * The best read has the fewest filters. The best write is one whose item went on to be used, since tests also send odd
     * values, and a form may refuse them with a redirect back to itself.
     */
    private static List<CallSchemas> ranked(List<CallSchemas> calls, IdFlow flow) {
        Comparator<Call> order = calls.get(0).call().exchange().isRead()
                ? Comparator.comparing(call -> call.exchange().fields().size())
                : Comparator.comparing((Call call) -> -flow.graph().uses(call))
                        .thenComparing(call -> call.exchange().leadsBack())
                        .thenComparing(call -> call.exchange().request().body().isEmpty());
        return calls.stream()
                .sorted(Comparator.comparing(CallSchemas::call, order))
                .toList();
    }

    private Call best() {
        return calls.get(0).call();
    }

    private Operation operation(IdFlow flow, Credentials credentials) {
        Exchange exchange = best().exchange();
        List<Exchange> alike = calls.stream()
                .map(each -> each.call().exchange())
                .filter(each -> each.isRedirect() == exchange.isRedirect() && each.leadsBack() == exchange.leadsBack())
                .toList();
        List<String> redirects = alike.stream()
                .filter(Exchange::isRedirect)
                .map(each -> UrlText.shape(each.response().header("Location")))
                .filter(shape -> !shape.isEmpty() && !credentials.areIn(shape))
                .distinct()
                .toList();
        return new Operation(
                exchange.method(),
                best().path(),
                best().variant().isEmpty() ? described.map(Operation::id).orElse("") : best().variant(),
                false,
                Stream.of(Parameter.In.values())
                        .flatMap(in -> parameters(in).stream())
                        .toList(),
                body(),
                alike.stream().map(Exchange::status).distinct().sorted().toList(),
                described.map(Operation::response).orElse(Schema.ANY),
                Optional.of(new Operation.Recorded(
                        exchange.isRead() ? List.of() : flow.graph().predecessors(best()),
                        redirects,
                        exchange.graphQl(),
                        !exchange.isRead())));
    }

    private List<Parameter> parameters(Parameter.In in) {
        ObjectNode recorded =
                completed(calls.stream().map(each -> each.parameters(in)).toList());
        List<String> sent = Values.texts(recorded.path("required"));
        Map<String, Parameter> parameters = new LinkedHashMap<>();
        described.ifPresent(operation -> operation
                .parameters(in)
                .forEach(each -> parameters.put(each.name().toLowerCase(Locale.ROOT), each)));
        recorded.path("properties")
                .forEachEntry((name, schema) -> parameters.compute(name.toLowerCase(Locale.ROOT), (key, declared) -> {
                    if (declared == null) {
                        return new Parameter(name, in, sent.contains(name), Schema.of(schema));
                    }
                    // A test's filter or page size would hide what our writes do.
                    boolean isFilter = best().exchange().isRead()
                            && !declared.isRequired()
                            && !schema.has(Schema.SOURCE)
                            && in == Parameter.In.QUERY;
                    return isFilter
                            ? declared
                            : new Parameter(
                                    declared.name(),
                                    in,
                                    sent.contains(name),
                                    declared.schema().refinedBy(schema));
                }));
        return List.copyOf(parameters.values());
    }

    private Optional<Body> body() {
        Optional<Body> declared = described.flatMap(Operation::body);
        String type = best().exchange().request().type();
        if (calls.get(0).body().isEmpty()) {
            return declared;
        }
        ObjectNode schema =
                completed(calls.stream().flatMap(each -> each.body().stream()).toList());
        ArrayNode others = schema.putArray(Schema.OTHER_CALLS);
        // Calls with other fields come before those with only other values.
        Set<Set<List<String>>> shapes = new LinkedHashSet<>();
        Stream.concat(calls.stream().filter(each -> shapes.add(each.shape())), calls.stream())
                .flatMap(each -> each.body().stream())
                .distinct()
                .skip(1)
                .limit(MAX_OTHER_CALLS)
                .forEach(others::add);
        // The last alternative is the description alone.
        declared.ifPresent(any -> others.addObject());
        return Optional.of(new Body(
                type.isEmpty() ? Body.JSON : type,
                declared.map(Body::schema).orElse(Schema.ANY).refinedBy(schema)));
    }

    private static ObjectNode completed(List<ObjectNode> schemas) {
        ObjectNode first = schemas.get(0).deepCopy();
        schemas.stream().skip(1).forEach(other -> Samples.complete(first, other));
        return first;
    }
}
