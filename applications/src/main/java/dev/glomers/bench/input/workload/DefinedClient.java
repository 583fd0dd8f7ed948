package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.mock.Mocks;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.workload.Functions;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a {@link Definition} for one process. */
final class DefinedClient implements WorkloadClient {

    private final Definition definition;
    private final Shared shared;
    private final RequestSender sender;
    private final UserSession session;
    /** The last successful result of each request. */
    private final Map<String, @Nullable Object> results = new TreeMap<>();

    /**
     * The state that all clients of a test share.
     *
     * @param constants the variables that have one value during the whole test
     * @param captured what the setup has captured
     * @param transports opens the transport of a client, by the key of its protocol
     * @param singleValueReads the requests from which a check expects a single value, and not a list
     * @param postponedRetries empty if each retry follows its request at once
     * @param sessionOfRounds the one session of all clients of the check {@code serial}
     */
    record Shared(
            Map<String, Object> constants,
            Map<String, @Nullable Object> captured,
            ClientAssignment clients,
            Map<String, Function<Client, ProtocolRequests.Channel<?>>> transports,
            List<String> singleValueReads,
            Mocks mocks,
            UnresolvedVariables variables,
            Mistakes mistakes,
            LoginSigns loginSigns,
            Retries retries,
            Optional<PostponedRetries> postponedRetries,
            UserSession sessionOfRounds) {
        /** The variables of a round's request, without those of the round itself. */
        Map<String, @Nullable Object> variablesOfRounds(long unique) {
            Map<String, @Nullable Object> all = new TreeMap<>(Template.sender(unique, 0, 0));
            all.putAll(constants);
            all.putAll(captured);
            all.putAll(sessionOfRounds.captured());
            return all;
        }
    }

    DefinedClient(Definition definition, Shared shared) {
        this.definition = definition;
        this.shared = shared;
        this.sender = new RequestSender(shared);
        this.session = new UserSession(definition.login());
    }

    @Override
    public Optional<Sentences> error() {
        return shared.mocks.variables().error().or(shared.variables::error).or(shared.mistakes::error);
    }

    @Override
    public Optional<Sentences> hopeless(boolean isConclusive) {
        return shared.mistakes.hopeless(isConclusive);
    }

    @Override
    public Optional<Sentences> mismatch() {
        return shared.mistakes.mismatch();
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
        setUp(Occasion.QUIET, exchange);
    }

    void setUp(Occasion occasion, Exchange exchange) {
        sender.begin(occasion);
        Preparation setUp = definition.setUp();
        boolean isFirstNode = exchange.node().equals(Template.part(shared.constants.get(Template.NODES), List.of("0")));
        // The nodes share their database, so it is set up only once.
        boolean isOnce = !setUp.isForEachNode()
                || setUp.requests().stream()
                        .anyMatch(request ->
                                RequestSender.sent(request).spec().service().isPresent());
        if (setUp.requests().isEmpty() || isOnce && !isFirstNode) {
            exchange.ok(null);
            return;
        }
        int size = setUp.requests().size();
        int beforeLogin = setUp.loginAfter().orElse(size);
        Map<String, @Nullable Object> variables = new TreeMap<>(shared.constants);
        setUp(setUp.part(0, beforeLogin), variables, exchange, () -> {
            if (beforeLogin == size) {
                exchange.ok(null);
                return;
            }
            // What the login captures stays with this client, which logs in as the first one does.
            // No op has this value of $unique, so a name that this login takes does not make a later one fail.
            variables.putAll(Template.sender(Integer.MAX_VALUE, 0, 0));
            session.logIn(sender, variables, exchange, () -> {
                variables.putAll(session.captured());
                setUp(setUp.part(beforeLogin, size), variables, exchange, () -> exchange.ok(null));
            });
        });
    }

    private void setUp(Preparation part, Map<String, @Nullable Object> variables, Exchange exchange, Runnable next) {
        new PreparationRun(part, sender, exchange).start(variables, captured -> {
            shared.captured.putAll(captured);
            variables.putAll(captured);
            next.run();
        });
    }

    @Override
    public void invoke(Op op, Exchange exchange) {
        Request request = definition.requests().get(op.f());
        if (request == null) {
            throw new IllegalStateException("no such function: " + op);
        }
        sender.begin(isFinal(request, op) ? Occasion.QUIET : Occasion.RANDOM_OP);
        Runnable send = () -> session.run(request, sender, exchange, attempt -> invoke(request, op, attempt));
        if (request.form() instanceof RequestForm.MockEffects) {
            List<@Nullable Object> undone = shared.mocks.undoneEffects(request.name());
            if (!undone.isEmpty()) {
                exchange.annotate(OnceChecker.UNDONE, undone);
            }
            exchange.ok(shared.mocks.effects(request.name()));
        } else if (session.needsFirstLogin()) {
            session.logIn(sender, variables(op, null, null), exchange, send);
        } else {
            send.run();
        }
    }

    private static boolean isFinal(Request request, Op op) {
        return request.atEnd() == Request.AtEnd.ONLY || op.extra().containsKey(Keyword.of(RequestOrder.FINAL));
    }

    private void invoke(Request request, Op op, Exchange exchange) {
        boolean isKeyed = definition.keys().isPresent();
        Object key = isKeyed ? RequestOrder.key(op.value()) : null;
        Object value = isKeyed ? Template.part(op.value(), List.of("1")) : op.value();
        Map<String, @Nullable Object> variables = variables(op, key, value);
        Consumer<@Nullable Object> succeed = result -> {
            if (!request.isReadOnly()) {
                shared.variables.sawWrite(key);
            }

            results.put(request.name(), result);
            if (definition.functions().flatMap(Functions::client).isPresent()) {
                exchange.annotate(ProgramOps.CALLED_IN, exchange.node());
            }
            if (definition.checks().recordsSentValue(request)) {
                exchange.ok(op.value());
            } else {
                exchange.ok(isKeyed ? Ops.withKey(key, result) : result);
            }
        };
        Consumer<Response> next =
                response -> new PagedRead(request, variables, sender, shared.mistakes, exchange, isFinal(request, op))
                        .begin(response, succeed);
        shared.mocks.recordSentValue(value);
        Filled fields = fill(request, variables);
        if (fields.problem().isPresent()) {
            exchange.refuse(fields.problem().get());
            return;
        }
        PreparedRequest<Response> call = sender.prepare(request, EdnJson.of(fields.value()), exchange.client());
        if (!request.isTwice()) {
            exchange.call(call, next);
            return;
        }
        String other = shared.clients.secondNodeOfProcess(op.process());
        Function<Response, @Nullable Object> shown = response -> sender.defaultResult(request, response, value);
        if (shared.postponedRetries.isEmpty()) {
            exchange.callTwice(call, other, shown, next);
            return;
        }
        int logins = session.logins();
        Supplier<PreparedRequest<Response>> current = () -> session.logins() == logins
                ? call
                : sender.prepare(
                        request,
                        EdnJson.of(fill(request, variables(op, key, value)).value()),
                        exchange.client());
        new RetriedCall(request, sender, session, exchange, current, other).send(shown, next);
    }

    private Filled fill(Request request, Map<String, @Nullable Object> variables) {
        for (String name : RequestSender.sent(request).spec().pathVariables()) {
            boolean isResult = definition.requests().containsKey(name) && !name.equals(request.name());
            if (isResult && variables.get(name) == null) {
                return new Filled(
                        null, Optional.of("the path needs $" + name + ", but this client has no result of " + name));
            }
        }
        return sender.fill(request, variables);
    }

    private Map<String, @Nullable Object> variables(Op op, @Nullable Object key, @Nullable Object value) {
        Map<String, @Nullable Object> variables =
                new TreeMap<>(Template.sender(op.index(), op.process(), shared.clients.clientOf(op.process())));
        variables.keySet().removeAll(definition.requests().keySet());
        variables.putAll(shared.constants);
        variables.putAll(shared.captured);
        variables.putAll(session.captured());
        // A request with the name topology has no result, and goes on sending $topology.
        results.forEach((name, result) -> variables.put(name, result == null ? shared.constants.get(name) : result));
        variables.put(Template.KEY, key);
        variables.put(Template.VALUE, value);
        return variables;
    }
}
