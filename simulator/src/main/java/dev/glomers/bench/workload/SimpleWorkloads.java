package dev.glomers.bench.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.history.Op;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workloads in which each op is a single request.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/tree/main/src/maelstrom/workload">maelstrom.workload</a>
 */
final class SimpleWorkloads {
    private static final Rpc ECHO = Rpc.of("echo", "echo", Schema.ANY);
    private static final Rpc GENERATE = Rpc.of("generate", "id", Schema.ANY);
    private static final Rpc TOPOLOGY = Rpc.of("topology");
    private static final Rpc BROADCAST = Rpc.of("broadcast");
    private static final Rpc ADD = Rpc.of("add");
    private static final Plan READ = Plan.invoke("read", null);
    private static final Plan FINAL_READ = READ.with("final?", true);
    private static final int TEXTS = 128;
    /** Counters add numbers from -5 to 4. */
    private static final int DELTAS = 10;

    private static final int MIN_DELTA = -5;

    private SimpleWorkloads() {}

    static Workload echo(WorkloadOptions options) {
        WorkloadClient client = (op, exchange) -> {
            requireFunction(op, "echo");
            ObjectNode request = Json.object().put("echo", String.valueOf(op.value()));
            exchange.call(ECHO, request, reply -> exchange.ok(JsonEdn.body(reply)));
        };
        Generator texts = Generators.eachThread(options.seed().fork("thread"), thread -> {
            Seed seed = options.seed().fork("echo " + thread);
            return Generators.drawn(seed, draw -> Plan.invoke("echo", "Please echo " + draw.below(TEXTS)));
        });
        return Workload.of(() -> client, texts, new EchoChecker());
    }

    static Workload uniqueIds() {
        WorkloadClient client = (op, exchange) -> {
            requireFunction(op, "generate");
            exchange.call(GENERATE, Json.object(), reply -> exchange.ok(JsonEdn.value(reply.path("id"))));
        };
        Generator ops = Generators.repeat(Plan.invoke("generate", null));
        return Workload.of(() -> client, ops, new UniqueIdsChecker()).withReusableClients();
    }

    static Workload broadcast(WorkloadOptions options) {
        // Only the requests of this workload begin with their type on Maelstrom.
        ObjectNode topology =
                Json.body(TOPOLOGY.type()).set("topology", options.topology().toJson(options.nodes()));
        Function<Long, ObjectNode> fields = value -> Json.body(BROADCAST.type()).put("message", value);
        Client client = new Client(Optional.of(topology), BROADCAST, fields, "messages", Schema.listOf(Schema.ANY));
        return Workload.of(
                        () -> client,
                        withReads(options.seed(), Generators.counted(i -> Plan.invoke("broadcast", (long) i))),
                        SetFullChecker.ofMaelstrom("broadcast"))
                .withIdempotent("read")
                .withFinalGenerator(onEachThread(options.seed(), FINAL_READ));
    }

    static Workload growOnlySet(WorkloadOptions options) {
        Client client = new Client(
                Optional.empty(),
                ADD,
                element -> Json.object().put("element", element),
                "value",
                Schema.listOf(Schema.ANY));
        return Workload.of(
                        () -> client,
                        withReads(options.seed(), Generators.counted(i -> Plan.invoke("add", (long) i))),
                        SetFullChecker.ofMaelstrom("add"))
                .withoutCatchingErrors()
                .withFinalGenerator(onEachThread(options.seed(), READ));
    }

    static Workload counter(WorkloadOptions options) {
        return counter(options, deltasAndReads(options.seed()));
    }

    /** The workload g-counter. It has no negative numbers, unlike pn-counter, so there are two reads for each add. */
    static Workload growOnlyCounter(WorkloadOptions options) {
        Predicate<Plan> grows = plan -> !(plan.value() instanceof Long delta && delta < 0);
        return counter(options, Generators.filter(grows, deltasAndReads(options.seed())));
    }

    private static Generator deltasAndReads(Seed seed) {
        Function<Seed, Plan> add = draw -> Plan.invoke("add", (long) draw.below(DELTAS) + MIN_DELTA);
        return withReads(seed, Generators.drawn(seed.fork("delta"), add));
    }

    private static Workload counter(WorkloadOptions options, Generator ops) {
        Client client =
                new Client(Optional.empty(), ADD, delta -> Json.object().put("delta", delta), "value", Schema.INT);
        return Workload.of(() -> client, ops, new CounterChecker())
                .withoutCatchingErrors()
                .withFinalGenerator(onEachThread(options.seed(), FINAL_READ));
    }

    /**
     * Refuses a misspelled op of a scenario or a script. The node would execute it, but the checker would ignore it.
     */
    static void requireFunction(Op op, String function) {
        if (!op.f().equals(function)) {
            throw new IllegalStateException("no such function: " + op);
        }
    }

    private static Generator withReads(Seed seed, Generator updates) {
        return Generators.mix(seed.fork("mix"), List.of(updates, Generators.repeat(READ)));
    }

    private static Generator onEachThread(Seed seed, Plan read) {
        return Generators.eachThread(seed.fork("final"), thread -> Generators.once(read));
    }

    /**
     * Sends numbers to the node in these fields, and reads what it has from another. Any topology is sent before the first
     * op.
     */
    private record Client(
            Optional<ObjectNode> topology,
            Rpc update,
            Function<Long, ObjectNode> fields,
            String readField,
            Schema value)
            implements WorkloadClient {
        @Override
        public void setUp(Exchange exchange) {
            topology.ifPresentOrElse(
                    request -> exchange.call(TOPOLOGY, request, reply -> exchange.ok(null)), () -> exchange.ok(null));
        }

        @Override
        public void invoke(Op op, Exchange exchange) {
            if (!op.f().equals("read")) {
                requireFunction(op, update.type());
                exchange.call(update, fields.apply((Long) op.value()), reply -> exchange.ok(op.value()));
                return;
            }
            exchange.call(Rpc.of("read", readField, value), Json.object(), reply -> {
                JsonNode found = reply.path(readField);
                if (found.isIntegralNumber() && !found.canConvertToLong()) {
                    exchange.crash("Value out of range for long: " + found);
                } else {
                    exchange.ok(JsonEdn.value(found));
                }
            });
        }
    }
}
