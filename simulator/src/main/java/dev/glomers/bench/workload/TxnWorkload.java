package dev.glomers.bench.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.workload.TransactionGenerator.Limits;
import dev.glomers.bench.workload.TransactionGenerator.TransactionStep;
import dev.glomers.bench.workload.TransactionGenerator.TransactionStep.Write;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.Op;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workloads with transactions. The value of an op is a vector of steps {@code [:r key nil]} and
 * {@code [:append key value]} or {@code [:w key value]}. The node gets the same with strings instead of keywords, and
 * returns it with the values that were read. The checker compares the steps of the reply with those of the request.
 */
record TxnWorkload(String write, Schema read) {
    private static final String READ = "r";
    private static final String TXN = "txn";
    private static final TxnWorkload LIST_APPEND = new TxnWorkload("append", Schema.listOf(Schema.ANY));
    private static final TxnWorkload RW_REGISTER = new TxnWorkload("w", Schema.ANY);

    static Workload listAppend(WorkloadOptions options) {
        return LIST_APPEND.create(options, ListAppendChecker.of(options.consistencyModels()));
    }

    static Workload rwRegister(WorkloadOptions options) {
        return RW_REGISTER.create(options, RwRegisterChecker.of(options.consistencyModels()));
    }

    private Workload create(WorkloadOptions options, Checker checker) {
        Rpc rpc = Rpc.of(TXN, TXN, Schema.listOf(Schema.either(step(READ, read), step(write, Schema.ANY))));
        Generator ops = TransactionGenerator.of(options.seed().fork("transactions"), Limits.of(options.keys()))
                .generator(steps ->
                        Plan.invoke(TXN, steps.stream().map(this::toEdn).toList()));
        return Workload.of(() -> new Client(rpc), ops, checker).withReusableClients();
    }

    private static Schema step(String name, Schema value) {
        return Schema.tuple(
                new Schema.Element("f", Schema.exactly(name)),
                new Schema.Element("k", Schema.ANY),
                new Schema.Element("v", value));
    }

    private List<@Nullable Object> toEdn(TransactionStep step) {
        return step instanceof Write toWrite
                ? Arrays.asList(Keyword.of(write), toWrite.key(), toWrite.value())
                : Arrays.asList(Keyword.of(READ), step.key(), null);
    }

    private record Client(Rpc rpc) implements WorkloadClient {
        @Override
        public void invoke(Op op, Exchange exchange) {
            SimpleWorkloads.requireFunction(op, TXN);
            ObjectNode request = Json.object();
            ArrayNode steps = request.putArray(TXN);
            for (Object step : (List<?>) Objects.requireNonNull(op.value())) {
                List<?> parts = (List<?>) Objects.requireNonNull(step);
                ArrayNode json = steps.addArray().add(((Keyword) parts.get(0)).name());
                json.add((Long) parts.get(1)).add((Long) parts.get(2));
            }
            exchange.call(rpc, request, reply -> exchange.ok(completed(reply.path(TXN))));
        }

        private static List<List<@Nullable Object>> completed(JsonNode txn) {
            List<List<@Nullable Object>> steps = new ArrayList<>();
            for (JsonNode step : txn) {
                steps.add(Arrays.asList(
                        Keyword.of(step.path(0).stringValue()),
                        JsonEdn.value(step.path(1)),
                        JsonEdn.value(step.path(2))));
            }
            return steps;
        }
    }
}
