package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.template.NumberForm;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.linearizable.Call;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Sends the requests of a {@link SerialDefinition}. */
final class SerialClient implements RoundClient {
    /** The status of a success in a protocol that has none. */
    private static final long OK = 200;

    private final SerialDefinition workload;
    private final Definition definition;
    private final DefinedClient.Shared shared;
    private final RequestSender sender;

    SerialClient(SerialDefinition workload, DefinedClient.Shared shared) {
        this.workload = workload;
        this.definition = workload.definition();
        this.shared = shared;
        this.sender = new RequestSender(shared);
    }

    @Override
    public Map<String, Outline> requests() {
        return workload.outlines();
    }

    @Override
    public boolean allowsKills() {
        return workload.allowsKills();
    }

    @Override
    public void setUp(Exchange exchange) {
        new DefinedClient(definition, shared).setUp(exchange);
    }

    @Override
    public List<String> warnings() {
        return new DefinedClient(definition, shared).warnings();
    }

    @Override
    public boolean hasLogin() {
        return !definition.login().requests().isEmpty();
    }

    @Override
    public void logIn(Exchange exchange) {
        new PreparationRun(definition.login(), sender, shared.mistakes(), exchange).start(variables(0), captured -> {
            shared.captured().putAll(captured);
            exchange.ok(null);
        });
    }

    private Map<String, @Nullable Object> variables(long unique) {
        Map<String, @Nullable Object> variables = new TreeMap<>(Template.sender(unique, 0, 0));
        variables.putAll(shared.constants());
        variables.putAll(shared.captured());
        return variables;
    }

    @Override
    public Call prepare(String name, Values values, Map<String, @Nullable Object> known) {
        Request request = Objects.requireNonNull(definition.requests().get(name), name);
        Map<String, @Nullable Object> captured = new TreeMap<>();
        if (!(request.form() instanceof RequestForm.Sent sent)) {
            return new Call("the effects of the mock", List.of(), exchange -> readEffects(name, exchange), captured);
        }
        Map<String, @Nullable Object> variables = variables(values.unique());
        variables.putAll(known);
        variables.put(Template.VALUE, request.value().choosing(values.choice()).with(variables));
        UnresolvedVariables.Filled filled =
                sender.fill(request, sent.spec().template().choosing(values.choice()), variables);
        if (filled.problem().isPresent()) {
            return new Call(
                    "not sent",
                    List.of(),
                    exchange -> exchange.refuse(filled.problem().orElseThrow()),
                    captured);
        }
        JsonNode fields = EdnJson.of(filled.value());
        List<String> uniqueTexts = Stream.concat(
                        Stream.of(NumberForm.values()).map(form -> form.of(values.unique())),
                        Stream.of(Long.toString(values.unique())))
                .filter(Json.text(fields)::contains)
                .toList();
        Consumer<Exchange> send = exchange -> exchange.call(
                sender.prepare(request, fields, exchange.client()),
                response -> complete(request, variables, response, exchange, captured));
        return new Call(Secrets.mask(sent.spec().summary(fields)), uniqueTexts, send, captured);
    }

    private void readEffects(String route, Exchange exchange) {
        exchange.annotate(RoundOps.STATUS, OK);
        exchange.ok(shared.mocks().effects(route));
    }

    private void complete(
            Request request,
            Map<String, @Nullable Object> variables,
            Response response,
            Exchange exchange,
            Map<String, @Nullable Object> captured) {
        Map<String, @Nullable Object> ofResponse = new TreeMap<>(variables);
        response.addVariables(ofResponse);
        exchange.annotate(RoundOps.STATUS, ofResponse.get("status") instanceof Long status ? status : OK);
        new PagedRead(request, variables, sender, shared.mistakes(), exchange, true).begin(response, result -> {
            captured.put(request.name(), result);
            for (Capture capture : request.captures()) {
                UnresolvedVariables.Filled value = capture.from(ofResponse);
                if (value.problem().isPresent()) {
                    // The server has acknowledged the request all the same.
                    exchange.annotate(
                            Keyword.of("error"),
                            "could not capture " + capture.name() + ": "
                                    + value.problem().get());
                    captured.clear();
                    break;
                }
                captured.put(capture.name(), value.value());
            }
            exchange.ok(result);
        });
    }
}
