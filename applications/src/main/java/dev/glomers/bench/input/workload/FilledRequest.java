package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.workload.RoundClient;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A request of a round, with the values that its variables have now.
 *
 * @param problem why it cannot be sent
 */
record FilledRequest(
        Request request, Map<String, @Nullable Object> variables, JsonNode fields, Optional<String> problem) {
    /** @param known what the requests of the round have captured */
    static FilledRequest of(
            Request request, RoundClient.Values values, Map<String, @Nullable Object> known, RequestSender sender) {
        Map<String, @Nullable Object> variables = sender.shared().variablesOfRounds(values.unique());
        variables.putAll(known);
        variables.put(Template.VALUE, request.value().choosing(values.choice()).with(variables));
        Template template = RequestSender.sent(request).spec().template().choosing(values.choice());
        UnresolvedVariables.Filled filled = sender.fill(request, template, variables);
        return new FilledRequest(request, variables, EdnJson.of(filled.value()), filled.problem());
    }

    String summary() {
        return problem.isPresent()
                ? "not sent"
                : RequestSender.sent(request).spec().summary(fields);
    }

    /** Ends the exchange, unless the request succeeds. */
    void send(RequestSender sender, Exchange exchange, Consumer<Response> next) {
        if (problem.isPresent()) {
            exchange.refuse(problem.get());
        } else {
            exchange.call(sender.prepare(request, fields, exchange.client()), next);
        }
    }
}
