package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.mock.Mocks;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.client.template.UnresolvedVariables.Need;
import dev.glomers.bench.client.template.UnresolvedVariables.Use;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import dev.glomers.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Sends the requests of a {@link Definition} for one process. */
final class DefinedClient implements WorkloadClient {

    private static final String LOGIN_FAILED = "the login failed: ";

    private final Definition definition;
    private final Shared shared;
    /** The last successful result of each request. */
    private final Map<String, @Nullable Object> results = new TreeMap<>();

    /** Those that this client has used, by the keys of their protocols. */
    private final Map<String, Transport<Integer>> transports = new TreeMap<>();

    /**
     * The state that all clients of a test share.
     *
     * @param constants the variables that have one value during the whole test
     * @param transports opens the transport of a client, by the key of its protocol
     * @param singleValueReads the requests from which a check expects a single value, and not a list
     */
    record Shared(
            Map<String, Object> constants,
            ClientAssignment clients,
            Map<String, Function<Client, Transport<Integer>>> transports,
            List<String> singleValueReads,
            Mocks mocks,
            UnresolvedVariables variables,
            Mistakes mistakes) {}

    DefinedClient(Definition definition, Shared shared) {
        this.definition = definition;
        this.shared = shared;
    }

    @Override
    public Optional<Advice> error() {
        return shared.mocks.variables().error().or(shared.variables::error).or(shared.mistakes::error);
    }

    @Override
    public Optional<Advice> hopeless(boolean isConclusive) {
        return shared.mistakes.hopeless(isConclusive);
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(shared.mistakes.warnings());
        warnings.addAll(shared.variables.warnings());
        warnings.addAll(shared.mocks.warnings());
        return warnings;
    }

    @Override
    public void setUp(Exchange exchange) {
        // The nodes share their database, so it is set up only once.
        boolean isFirstNode = exchange.node().equals(Template.part(shared.constants.get(Template.NODES), List.of("0")));
        if (definition
                .setUp()
                .filter(setUp -> isFirstNode || sent(setUp).spec().service().isEmpty())
                .isEmpty()) {
            exchange.ok(null);
            return;
        }
        prepare(
                definition.setUp().orElseThrow(),
                shared.constants,
                exchange,
                call -> exchange.call(call, response -> exchange.ok(null)));
    }

    @Override
    public void invoke(Op op, Exchange exchange) {
        Request request = definition.requests().get(op.f());
        if (request == null) {
            throw new IllegalStateException("no such function: " + op);
        }
        Optional<Request> login = definition.login();
        if (request.form() instanceof RequestForm.MockEffects) {
            List<@Nullable Object> undone = shared.mocks.undoneEffects(request.name());
            if (!undone.isEmpty()) {
                exchange.annotate(OnceChecker.UNDONE, undone);
            }
            exchange.ok(shared.mocks.effects(request.name()));
        } else if (login.isPresent() && !results.containsKey(login.get().name())) {
            logIn(login.get(), op, exchange, () -> invoke(request, op, exchange));
        } else {
            invoke(request, op, exchange);
        }
    }

    /** Each client logs in before its first request. */
    private void logIn(Request login, Op op, Exchange exchange, Runnable next) {
        Map<String, @Nullable Object> variables = variables(op, null, null);
        Consumer<Response> loggedIn = response -> {
            Filled result = result(login, variables, response);
            if (result.problem().isPresent()) {
                exchange.refuse(LOGIN_FAILED + result.problem().get());
            } else {
                results.put(login.name(), result.value());
                next.run();
            }
        };
        prepare(login, variables, exchange, call -> exchange.call(asLogin(call), loggedIn));
    }

    /** If a login does not succeed, for whatever reason, the op fails, because its own request is never sent. */
    private static PreparedRequest<Response> asLogin(PreparedRequest<Response> call) {
        return (node, done) -> call.send(node, reply -> {
            if (reply.problem().isEmpty()) {
                done.accept(reply);
                return;
            }
            String why = reply.problem().get() instanceof Cause.Described described ? described.text() : "no answer";
            done.accept(new Reply.Failed<>(new Cause.Described(ErrorCode.TEMPORARILY_UNAVAILABLE, LOGIN_FAILED + why)));
        });
    }

    private void invoke(Request request, Op op, Exchange exchange) {
        boolean isKeyed = definition.keys().isPresent();
        Object key = isKeyed ? RequestOrder.key(op.value()) : null;
        Object value = isKeyed ? Template.part(op.value(), List.of("1")) : op.value();
        Map<String, @Nullable Object> variables = variables(op, key, value);
        Consumer<Response> next = response -> {
            Filled filled = result(request, variables, response);
            if (filled.problem().isPresent()) {
                exchange.unusableReply(filled.problem().get());
                return;
            }
            if (!request.isReadOnly()) {
                shared.variables.sawWrite(key);
            }
            Object result = filled.value();
            results.put(request.name(), result);
            if (definition.checks().recordsSentValue(request)) {
                exchange.ok(op.value());
            } else {
                exchange.ok(isKeyed ? Ops.withKey(key, result) : result);
            }
        };
        shared.mocks.recordSentValue(value);
        prepare(request, variables, exchange, call -> {
            if (request.isTwice()) {
                String other = shared.clients.secondNodeOfProcess(op.process());
                exchange.callTwice(call, other, response -> defaultResult(request, response, value), next);
            } else {
                exchange.call(call, next);
            }
        });
    }

    private Map<String, @Nullable Object> variables(Op op, @Nullable Object key, @Nullable Object value) {
        Map<String, @Nullable Object> variables =
                new TreeMap<>(Template.sender(op.index(), op.process(), shared.clients.clientOf(op.process())));
        variables.keySet().removeAll(definition.requests().keySet());
        variables.putAll(shared.constants);
        // A request with the name topology has no result, and goes on sending $topology.
        results.forEach((name, result) -> variables.put(name, result == null ? shared.constants.get(name) : result));
        variables.put(Template.KEY, key);
        variables.put(Template.VALUE, value);
        return variables;
    }

    /** Fills in a request, and continues with it. If a variable does not resolve, the op fails and nothing is sent. */
    private void prepare(
            Request request,
            Map<String, ? extends @Nullable Object> variables,
            Exchange exchange,
            Consumer<PreparedRequest<Response>> next) {
        RequestForm.Sent sent = sent(request);
        for (String name : sent.spec().pathVariables()) {
            boolean isResult = definition.requests().containsKey(name) && !name.equals(request.name());
            if (isResult && variables.get(name) == null) {
                exchange.refuse("the path needs $" + name + ", but this client has no result of " + name);
                return;
            }
        }
        Use use = new Use("the request " + request.name(), "the request was not sent", "correct the variable");
        Filled fields = shared.variables.fill(sent.spec().template(), variables, use, Need.REQUIRED);
        if (fields.problem().isPresent()) {
            exchange.refuse(fields.problem().get());
            return;
        }
        Transport<Integer> transport = transports.computeIfAbsent(
                sent.protocol().key(),
                key -> Objects.requireNonNull(shared.transports.get(key)).apply(exchange.client()));
        JsonNode values = EdnJson.of(fields.value());
        next.accept((node, done) -> transport.send(node, sent.number(), values, done));
    }

    private static RequestForm.Sent sent(Request request) {
        if (request.form() instanceof RequestForm.Sent sent) {
            return sent;
        }
        throw new IllegalStateException("No client sends " + request.name());
    }

    private @Nullable Object defaultResult(Request request, Response response, @Nullable Object sent) {
        return response.defaultResult(sent, shared.singleValueReads.contains(request.name()));
    }

    /** The value of an op that succeeded. */
    private Filled result(Request request, Map<String, @Nullable Object> variables, Response response) {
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
        Need need = shared.variables.isWritten(variables.get(Template.KEY))
                ? Need.REQUIRED_AFTER_WRITE
                : Need.REQUIRED_BUT_LISTS;
        return shared.variables.fill(request.result().get(), known, use, need);
    }
}
