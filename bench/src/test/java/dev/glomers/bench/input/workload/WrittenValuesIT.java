package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ArrayNode;

/** Which value of a write a check judges, and which keys are read at the end. */
final class WrittenValuesIT {
    private static final String ORDERS = """
            workload:
              requests:
                add: {value: $unique, send: {type: add, element: $value}, reply: {id: int}%s}
                read: {read-only: true, at-end: also, send: {type: read}, reply: {%s: [int]}}
              check: %s
            """;

    @TempDir
    private Path folder = Path.of("");

    private Outcome.Judged run(String workload, Supplier<Protocol> service) throws IOException {
        Path file = Files.writeString(folder.resolve("workload.yaml"), workload);
        Simulation simulation = Simulation.of(file.toString(), service)
                .nodes(1)
                .clients(2)
                .rate(20)
                .timeLimit(Duration.ofSeconds(3))
                .maxWritesPerKey(4)
                .seed(1);
        return assertInstanceOf(Outcome.Judged.class, simulation.run());
    }

    /**
     * A service that gives each element an id, and lists both.
     *
     * @param id the id of the nth element
     * @param isListed whether the service keeps the nth element
     * @param isAnswered whether it acknowledges the nth element
     */
    private static Supplier<Protocol> orders(LongUnaryOperator id, LongPredicate isListed, LongPredicate isAnswered) {
        return () -> node -> {
            ArrayNode elements = Json.array();
            ArrayNode ids = Json.array();
            long[] count = {0};
            node.on("add", request -> {
                long n = count[0]++;
                if (isListed.test(n)) {
                    elements.add(request.body().path("element"));
                    ids.add(id.applyAsLong(n));
                }
                if (isAnswered.test(n)) {
                    node.reply(request, Json.body("add_ok").put("id", id.applyAsLong(n)));
                }
            });
            node.on("read", request -> node.reply(request, Json.body("read_ok").set("elements", elements.deepCopy())));
            node.on("ids", request -> node.reply(request, Json.body("ids_ok").set("ids", ids.deepCopy())));
        };
    }

    private static Supplier<Protocol> correctOrders() {
        return orders(n -> 1000 + n, n -> true, n -> true);
    }

    private static String byElement(String check) {
        return ORDERS.formatted("", "elements", check);
    }

    private static String byId() {
        return ORDERS.formatted(", result: $reply.id", "ids", "set").replace("type: read", "type: ids");
    }

    @Test
    void aStoreThatKeepsNothingFailsAlthoughItsWritesAnswerWithWhatItHas() throws IOException {
        String workload = """
                workload:
                  keys: 2
                  requests:
                    read: {read-only: true, send: {type: read, key: $key}, reply: {value: any}}
                    write: {value: $0..9, send: {type: write, key: $key, value: $value}, reply: {value: any}}
                  check: {linearizable: register}
                """;
        Supplier<Protocol> forgets = () -> node -> {
            for (String type : List.of("read", "write")) {
                node.on(
                        type,
                        request -> node.reply(request, Json.body(type + "_ok").putNull("value")));
            }
        };

        assertEquals(Validity.INVALID, run(workload, forgets).verdict().validity());
    }

    @Test
    void theHistoryShowsAWriteWithTheValueThatWasSent() throws IOException {
        Outcome.Judged outcome = run(byElement("set"), correctOrders());

        outcome.assertValid();
        List<Op> adds =
                outcome.history().clientOps().filter(op -> op.isOk("add")).toList();
        assertTrue(adds.size() > 10);
        adds.forEach(add ->
                assertEquals(outcome.history().invocation(add).orElseThrow().value(), add.value()));
    }

    @Test
    void oneCheckJudgesWhatWasSentAndAnotherTheResponse() throws IOException {
        String workload = byElement("[set, {unique-ids: {generate: add}}]");

        run(workload, correctOrders()).assertValid();
        run(workload, orders(n -> 1000 + n % 5, n -> true, n -> true)).assertInvalid();
        run(workload, orders(n -> 1000 + n, n -> n != 3, n -> true)).assertInvalid();
    }

    @Test
    void aResultLetsTheServiceChooseTheValue() throws IOException {
        run(byId(), correctOrders()).assertValid();
        run(byId(), orders(n -> 1000 + n, n -> n != 3, n -> true)).assertInvalid();
    }

    @Test
    void anIdThatTheClientNeverLearnedDoesNotMakeACorrectServiceInvalid() throws IOException {
        Outcome.Judged outcome = run(byId(), orders(n -> 1000 + n, n -> true, n -> n != 3));

        assertEquals(Validity.UNKNOWN, outcome.verdict().validity());
    }

    @Test
    void requestsWithTheSameRoleNeverGetTheSameUniqueNumber() throws IOException {
        String workload = byElement("{append-only: {append: [add, import]}}")
                .replace(
                        "    read:",
                        "    import: {value: $unique, send: {type: add, element: $value}, reply: {id: int}}\n    read:");

        run(workload, correctOrders()).assertValid();
    }

    @Test
    void eachClientReadsEveryKeyAtTheEnd() throws IOException {
        String workload = byElement("set").replace("  requests:", "  keys: 2\n  requests:");

        List<Op> invocations = run(workload, correctOrders())
                .history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .toList();

        Set<Object> used = invocations.stream()
                .filter(op -> !op.isFinal())
                .map(op -> RequestOrder.key(op.value()))
                .collect(Collectors.toSet());
        assertTrue(used.size() > 2, "keys are replaced during the test");
        for (int process = 0; process < 2; process++) {
            int client = process;
            List<Object> read = invocations.stream()
                    .filter(op -> op.isFinal() && op.process() == client)
                    .map(op -> RequestOrder.key(op.value()))
                    .toList();
            assertEquals(used.stream().sorted().toList(), read);
        }
    }
}
