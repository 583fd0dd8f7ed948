package dev.glomers.bench.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Plural;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * lin-kv: linearizable registers by key with read, write and compare-and-set. Each key has twice as many clients as
 * nodes. As in Jepsen, half of the clients of the first key only read, and those of the other keys never read. A key
 * ends after 20 processes.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/workload/lin_kv.clj">maelstrom.workload.lin-kv</a>
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/linearizable_register.clj">jepsen.tests.linearizable-register</a>
 */
final class RegisterWorkload {
    private static final Rpc READ = Rpc.of("read", "value", Schema.ANY);
    private static final Rpc WRITE = Rpc.of("write");
    private static final Rpc CAS = Rpc.of("cas");
    private static final int VALUES = 5;
    private static final int PROCESSES_PER_KEY = 20;
    private static final long MIN_TIMEOUT_MS = 1000;

    private RegisterWorkload() {}

    static Workload create(WorkloadOptions options, Checker checker) {
        int nodes = options.nodes().size();
        Seed seed = options.seed();
        Generator ops = Generators.concurrentKeys(
                seed.fork("groups"), clientGroup(nodes), key -> ofKey(seed.fork("key " + key), nodes));
        return Workload.of(() -> RegisterWorkload::invoke, ops, checker)
                .withIdempotent("read")
                .withReusableClients()
                .withTimeout(Duration.ofMillis(Math.max(10 * options.latencyMs(), MIN_TIMEOUT_MS)));
    }

    static int clientGroup(int nodes) {
        return 2 * nodes;
    }

    /**
     * See {@link WorkloadFactory#problem}: the clients must make up whole groups, and a group must not exceed the limit of a
     * key.
     */
    static Optional<String> problem(int nodes, int clients) {
        int group = clientGroup(nodes);
        if (group > PROCESSES_PER_KEY) {
            return Optional.of("lin-kv uses twice as many clients as nodes for each key, and at most "
                    + PROCESSES_PER_KEY
                    + " processes. So it can't have more than " + PROCESSES_PER_KEY / 2 + " nodes, found " + nodes
                    + " (Maelstrom would begin new keys without end)");
        }
        if (clients % group != 0) {
            return Optional.of("lin-kv uses twice as many clients as nodes for each key. With "
                    + Plural.of(nodes, "node") + ", it needs a multiple of " + group + " clients, found " + clients
                    + "; --concurrency 2n uses one key at a time, 4n two");
        }
        return Optional.empty();
    }

    private static Generator ofKey(Seed seed, int readers) {
        Generator writes = Generators.drawn(seed.fork("write"), draw -> Plan.invoke("write", value(draw, "value")));
        Generator updates =
                Generators.mix(seed.fork("mix"), List.of(writes, cas(seed.fork("cas 1")), cas(seed.fork("cas 2"))));
        Generator reads = Generators.repeat(Plan.invoke("read", null));
        return Generators.processLimit(
                PROCESSES_PER_KEY, Generators.reserve(seed.fork("reserve"), readers, reads, updates));
    }

    private static Generator cas(Seed seed) {
        return Generators.drawn(seed, draw -> Plan.invoke("cas", List.of(value(draw, "from"), value(draw, "to"))));
    }

    private static long value(Seed draw, String purpose) {
        return draw.fork(purpose).below(VALUES);
    }

    private static void invoke(Op op, Exchange exchange) {
        List<?> pair = (List<?>) Objects.requireNonNull(op.value());
        ObjectNode request = Json.object().put("key", (Long) pair.get(0));
        switch (op.f()) {
            case "read" ->
                exchange.call(READ, request, reply -> {
                    Object value = JsonEdn.value(reply.path("value"));
                    exchange.ok(Collections.unmodifiableList(Arrays.asList(pair.get(0), value)));
                });
            case "write" ->
                exchange.call(WRITE, request.put("value", (Long) pair.get(1)), reply -> exchange.ok(op.value()));
            case "cas" -> {
                List<?> swap = (List<?>) pair.get(1);
                request.put("from", (Long) swap.get(0)).put("to", (Long) swap.get(1));
                exchange.call(CAS, request, reply -> exchange.ok(op.value()));
            }
            default -> throw new IllegalStateException("no such function: " + op);
        }
    }
}
