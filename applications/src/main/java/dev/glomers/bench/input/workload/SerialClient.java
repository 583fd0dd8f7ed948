package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.http.CookieJar;
import dev.glomers.bench.client.template.NumberForm;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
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
    public List<String> volatileRequests() {
        return workload.volatileRequests();
    }

    @Override
    public void setUp(Exchange exchange) {
        new DefinedClient(definition, shared).setUp(Occasion.ROUND, exchange);
    }

    @Override
    public List<String> warnings() {
        return new DefinedClient(definition, shared).warnings();
    }

    @Override
    public void logIn(Exchange exchange) {
        sender.begin(Occasion.ROUND);
        shared.sessionOfRounds().logIn(sender, shared.variablesOfRounds(0), exchange, () -> exchange.ok(null));
    }

    @Override
    public int repetitions() {
        return shared.retries().repetitions();
    }

    @Override
    public Runnable saveCookies() {
        return sender.cookies().map(CookieJar::save).orElse(() -> {});
    }

    @Override
    public void noteRestart() {
        shared.sessionOfRounds().noteRestart();
    }

    @Override
    public boolean resolves(String name, Map<String, @Nullable Object> results) {
        Request request = Objects.requireNonNull(definition.requests().get(name), name);
        return RequestSender.sent(request).spec().template().references().stream()
                .noneMatch(reference -> reference instanceof Template.Reference.Named named
                        && results.containsKey(named.name())
                        && ValuePath.find(results.get(named.name()), named.path()) instanceof ValuePath.Missing);
    }

    @Override
    public Call prepare(String name, Values values, Map<String, @Nullable Object> known) {
        Request request = Objects.requireNonNull(definition.requests().get(name), name);
        Map<String, @Nullable Object> captured = new TreeMap<>();
        if (!(request.form() instanceof RequestForm.Sent)) {
            return new Call("the effects of the mock", List.of(), exchange -> readEffects(name, exchange), captured);
        }
        FilledRequest first = FilledRequest.of(request, values, known, sender);
        List<String> uniqueTexts = Stream.concat(
                        Stream.of(NumberForm.values()).map(form -> form.of(values.unique())),
                        Stream.of(Long.toString(values.unique())))
                .filter(Json.text(first.fields())::contains)
                .toList();
        Consumer<Exchange> attempt = exchange -> {
            // A new login changes the variables.
            FilledRequest filled =
                    sender.turnedAway().isEmpty() ? first : FilledRequest.of(request, values, known, sender);
            Exchange part = exchange.part(result -> exchange.end(withLocation(result)));
            filled.send(sender, part, response -> complete(request, filled.variables(), response, part, captured));
        };
        Consumer<Exchange> send = exchange -> {
            sender.begin(Occasion.ROUND);
            shared.sessionOfRounds().run(request, sender, exchange, attempt);
        };
        return new Call(Secrets.mask(first.summary()), uniqueTexts, send, captured);
    }

    private Completion withLocation(Completion result) {
        String location = sender.lastRoundTrip()
                .map(trip -> trip.response().header("location"))
                .orElse("");
        return location.isEmpty() ? result : result.with(RoundOps.LOCATION, location);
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
