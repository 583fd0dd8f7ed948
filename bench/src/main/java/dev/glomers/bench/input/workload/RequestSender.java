package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.client.template.UnresolvedVariables.Need;
import dev.glomers.bench.client.template.UnresolvedVariables.Use;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Fills in the requests of one client, hands them to their protocols, and turns the responses into results. */
final class RequestSender {
    private final DefinedClient.Shared shared;

    /** Those that this client has used, by the keys of their protocols. */
    private final Map<String, Transport<Integer>> transports = new TreeMap<>();

    RequestSender(DefinedClient.Shared shared) {
        this.shared = shared;
    }

    /** Fills in a request's template. If there is a problem, the request must not be sent. */
    Filled fill(Request request, Map<String, ? extends @Nullable Object> variables) {
        return fill(request, sent(request).spec().template(), variables);
    }

    /** The same with another form of its template. */
    Filled fill(Request request, Template template, Map<String, ? extends @Nullable Object> variables) {
        Use use = new Use("the request " + request.name(), "the request was not sent", "correct the variable");
        return shared.variables().fill(template, variables, use, Need.REQUIRED);
    }

    /** @param values the filled-in template */
    PreparedRequest<Response> prepare(Request request, JsonNode values, Client client) {
        RequestForm.Sent sent = sent(request);
        Transport<Integer> transport = transports.computeIfAbsent(
                sent.protocol().key(),
                key -> Objects.requireNonNull(shared.transports().get(key)).apply(client));
        return (node, done) -> transport.send(node, sent.number(), values, done);
    }

    static RequestForm.Sent sent(Request request) {
        if (request.form() instanceof RequestForm.Sent sent) {
            return sent;
        }
        throw new IllegalStateException("No client sends " + request.name());
    }

    @Nullable
    Object defaultResult(Request request, Response response, @Nullable Object sent) {
        return response.defaultResult(sent, shared.singleValueReads().contains(request.name()));
    }

    /** The value of an op that succeeded. */
    Filled result(Request request, Map<String, @Nullable Object> variables, Response response) {
        if (request.result().isEmpty()) {
            return new Filled(defaultResult(request, response, variables.get(Template.VALUE)), Optional.empty());
        }
        Map<String, @Nullable Object> known = new TreeMap<>(variables);
        response.addVariables(known);
        if (response.isAbsent()) {
            return new Filled(request.result().get().with(known), Optional.empty());
        }
        String fix = "correct the variable";
        if (request.isReadOnly() && sent(request).protocol().keys().has("absent")) {
            fix += ", or if such a response means that there is no value, match it with absent";
        }
        String consequence = request.isReadOnly() ? "the op failed" : "the outcome of the op is indeterminate";
        Use use = new Use("the result of " + request.name(), consequence, fix);
        Need need = shared.variables().isWritten(variables.get(Template.KEY))
                ? Need.REQUIRED_AFTER_WRITE
                : Need.REQUIRED_BUT_LISTS;
        return shared.variables().fill(request.result().get(), known, use, need);
    }
}
