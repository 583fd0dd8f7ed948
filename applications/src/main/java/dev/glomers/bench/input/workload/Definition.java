package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.mock.Mock;
import dev.glomers.bench.client.http.mock.Mocks;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Functions;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import dev.glomers.bench.workload.Tolerance;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.generator.Generator;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A workload that a YAML file defines.
 *
 * @param keys how many keys are in use at a time; empty if requests have no key
 * @param setUp what the nodes get before the first op
 * @param login what each client sends first
 * @param requests by name, in the order of the file
 * @param protocols how the requests are sent, by the keys of their protocols
 * @param servers empty if the workload sends messages
 * @param functions present if the requests call functions
 */
record Definition(
        Optional<Integer> keys,
        Preparation setUp,
        Preparation login,
        Map<String, Request> requests,
        WorkloadChecks checks,
        Map<String, ProtocolRequests<?>> protocols,
        Optional<Servers> servers,
        Optional<Functions> functions,
        List<Mock> mocks,
        Tolerance tolerance)
        implements WorkloadDefinition {

    Definition {
        requests = Collections.unmodifiableMap(new LinkedHashMap<>(requests));
    }

    @Override
    public NamedWorkload named(String name, String flag, String text) {
        return new NamedWorkload(
                name,
                flag,
                Optional.of(text),
                this::workload,
                options -> SelfTest.warnings(this, options),
                servers,
                Optional.empty(),
                functions,
                Optional.empty());
    }

    /** Begins a test. */
    DefinedClient.Shared sharedByClients(WorkloadOptions options) {
        Map<String, Object> constants = new TreeMap<>();
        constants.put(Template.NODES, options.nodes());
        constants.put(Template.TOPOLOGY, JsonEdn.body(options.topology().toJson(options.nodes())));
        Mocks mocked = new Mocks(mocks, options.seed().fork("mocks"));
        Mistakes mistakes = new Mistakes();
        Map<String, Function<Client, ProtocolRequests.Channel<?>>> transports = new TreeMap<>();
        protocols.forEach((key, each) -> transports.put(key, each.start(mistakes)));
        return new DefinedClient.Shared(
                constants,
                new TreeMap<>(),
                options.clients(),
                transports,
                names(this::readsOneValue),
                mocked,
                new UnresolvedVariables(),
                mistakes,
                new LoginSigns(login),
                new Retries(mistakes, setUp, login),
                retriesAfterRestart() ? Optional.of(new PostponedRetries(options.concurrency())) : Optional.empty(),
                new UserSession(login));
    }

    Workload workload(WorkloadOptions options) {
        DefinedClient.Shared shared = sharedByClients(options);
        return workload(options, shared, () -> new DefinedClient(this, shared));
    }

    Workload workload(WorkloadOptions options, DefinedClient.Shared shared, Supplier<WorkloadClient> clients) {
        Workload workload = Workload.of(clients, ops(options), checks.checker(options))
                .withIdempotent(names(Request::isReadOnly).toArray(String[]::new))
                .withRule(order())
                .withTolerance(tolerance)
                .withMocks(shared.mocks().servers(shared.mistakes()));
        return finalOps(options).map(workload::withFinalGenerator).orElse(workload);
    }

    /** The ops before the time limit, without a rate and without an end. */
    Generator ops(WorkloadOptions options) {
        Seed seed = options.seed();
        Generator ops = Ops.usual(seed, requests.values(), checks::sameRole);
        if (keys.isPresent()) {
            int count = options.keys().count().orElse(keys.get());
            Predicate<String> isWrite =
                    name -> !Objects.requireNonNull(requests.get(name)).isReadOnly();
            Predicate<String> hasRival =
                    name -> Objects.requireNonNull(requests.get(name)).with().isPresent();
            ops = Ops.keyed(seed, count, options.keys().maxWritesPerKey(), isWrite, hasRival, ops);
        }
        return Ops.followedUp(seed, order(), ops);
    }

    /** The ops after the last fault, if any request is sent then. */
    Optional<Generator> finalOps(WorkloadOptions options) {
        List<Request> last = requests.values().stream()
                .filter(request -> request.atEnd() != Request.AtEnd.NO)
                .toList();
        if (last.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                keys.isPresent() ? FinalOps.forEachKey(options.seed(), last) : FinalOps.once(options.seed(), last));
    }

    /** This workload, in which each client also sends the named request at the end. */
    Definition withFinalRequest(String name) {
        Map<String, Request> changed = new LinkedHashMap<>(requests);
        changed.computeIfPresent(name, (same, request) -> request.alsoAtEnd());
        return new Definition(keys, setUp, login, changed, checks, protocols, servers, functions, mocks, tolerance);
    }

    /** Whether a check expects a single value from this request, and not a list. */
    private boolean readsOneValue(Request request) {
        return checks.checks().stream()
                .flatMap(check -> check.data().stream())
                .anyMatch(data -> data.isReadBy(request.name())
                        && data.type().readsOneValue(data.roles().getOrDefault(request.name(), "")));
    }

    /** A message for a node that is down waits for that node anyway. */
    private boolean retriesAfterRestart() {
        return servers.isPresent() || functions.isPresent();
    }

    private RequestOrder order() {
        List<String> retried = names(request -> retriesAfterRestart()
                && request.isTwice()
                && !request.isReadOnly()
                && request.atEnd() != Request.AtEnd.ONLY);
        return new RequestOrder(requests, keys.isPresent(), retried, checks.ignored());
    }

    private List<String> names(Predicate<Request> wanted) {
        return requests.values().stream().filter(wanted).map(Request::name).toList();
    }
}
