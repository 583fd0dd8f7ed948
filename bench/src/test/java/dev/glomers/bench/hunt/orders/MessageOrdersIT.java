package dev.glomers.bench.hunt.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.nodes.OwnedRegisters;
import dev.glomers.bench.nodes.RegisterProxy;
import dev.glomers.bench.nodes.ToldSet;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.node.Backoff;
import dev.glomers.node.Fields;
import dev.glomers.node.Protocol;
import dev.glomers.node.RpcOutcome;
import dev.glomers.protocol.Echo;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class MessageOrdersIT {
    private static final long LATE_NANOS = 100_000_000;
    private static final int MAX_RUNS = 3000;

    /** The second client compares after the first one has written, so it must fail. */
    private static final String TWO_UPDATES = """
            0 client 0 write [0 1]
            10 client 0 cas [0 [1 2]]
            20 client 1 cas [0 [1 3]]
            """;

    private static ScenarioRun run(String workload, Supplier<Protocol> protocol, int nodes, int clients, String text) {
        Scenario scenario = Scenario.read("test", text);
        Simulation simulation =
                Simulation.of(workload, protocol).nodes(nodes).clients(clients).scenario(scenario);
        return new ScenarioRun(simulation.run().plan(), scenario);
    }

    private static Orders.Result played(ScenarioRun run) {
        return new Orders(run, LATE_NANOS, runs -> runs < MAX_RUNS).runOrder();
    }

    /** All permutations for each node; the nodes don't matter to one another. */
    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 2, 2", "1, 3, 6", "1, 5, 120", "2, 4, 2 * 2", "4, 4, 1", "2, 6, 6 * 6"})
    void independentRequestsToANodeComeInAnyOrder(int nodes, int clients, String expected) {
        String echoes = IntStream.range(0, clients)
                .mapToObj(client -> "0 client " + client + " echo \"" + client + "\"\n")
                .collect(Collectors.joining());
        Orders.Result orders = played(run("echo", Echo::new, nodes, clients, echoes));
        assertEquals(Optional.empty(), orders.failure());
        assertEquals(clients, orders.messages());
        assertEquals(0, orders.left());
        int product = List.of(expected.split(" \\* ", -1)).stream()
                .mapToInt(Integer::parseInt)
                .reduce(1, (one, other) -> one * other);
        assertEquals(product, orders.count());
    }

    @Test
    void anUpdateIsLostInAnotherOrderThanTheScenarios() {
        ScenarioRun wrong = run("lin-kv", () -> new RegisterProxy("lin-kv", false), 2, 4, TWO_UPDATES);
        assertEquals(Status.VALID, wrong.play().status());
        Orders.Failure failure = played(wrong).failure().orElseThrow();
        assertTrue(failure.number() > 1);
        assertEquals(Status.INVALID, failure.run().play().status());

        Orders.Result right = played(run("lin-kv", () -> new RegisterProxy("lin-kv", true), 2, 4, TWO_UPDATES));
        assertEquals(Optional.empty(), right.failure());
        assertEquals(0, right.left());
        // The service receives a write and a cas of client 0, one after the other, and a cas of client 1 at any time.
        assertEquals(3, right.count());
    }

    /** Asks the first node again after 50 ms, which answers differently then. */
    private static Protocol impatient() {
        Set<String> known = new TreeSet<>();
        return node -> {
            node.on("echo", request -> {
                ObjectNode question = Json.body("ask").set("echo", Fields.any(request, "echo"));
                node.rpcUntilAnswered("n0", question, Backoff.constant(Duration.ofMillis(50)), outcome -> {
                    if (outcome instanceof RpcOutcome.Answered answered) {
                        node.reply(request, Json.body("echo_ok").set("echo", Fields.any(answered.reply(), "echo")));
                    }
                });
            });
            node.on("ask", request -> {
                String text = Fields.any(request, "echo").asString();
                node.reply(request, Json.body("ask_ok").put("echo", known.add(text) ? text : "again"));
            });
        };
    }

    @Test
    void anAnswerComesLateEnoughForTimers() {
        ScenarioRun run = run("echo", MessageOrdersIT::impatient, 2, 2, "0 client 1 echo \"a\"");
        assertEquals(Status.VALID, run.play().status());
        assertTrue(played(run).failure().isPresent());
    }

    /** A value that is late is no error, unless the nodes had time to recover. */
    @Test
    void aReadThatComesTooEarlyDecidesNothing() {
        String text = "0 client 0 add 1\n5 client 0 read\n10 client 1 read\n";
        Orders.Result orders = played(run("g-set", () -> new ToldSet(ToldSet.Flaw.NONE), 2, 2, text));
        assertEquals(Optional.empty(), orders.failure());
        assertTrue(orders.undecided() > 0 && orders.undecided() < orders.count(), () -> orders.undecided() + " orders");
    }

    @Test
    void aScenarioInWhichNoRequestSucceedsFailsInItsOwnOrder() {
        ScenarioRun run = run("echo", () -> node -> {}, 1, 1, "0 client 0 echo \"a\"");

        assertEquals(1, played(run).failure().orElseThrow().number());
    }

    @Test
    void whatIsLeftIsCountedIfTheTimeIsShort() {
        String writes = IntStream.range(0, 6)
                .mapToObj(client -> "0 client " + client + " write [0 1]\n")
                .collect(Collectors.joining());
        ScenarioRun run = run("lin-kv", OwnedRegisters::right, 1, 6, writes);
        Orders.Result orders = new Orders(run, LATE_NANOS, runs -> runs < 20).runOrder();
        assertTrue(orders.count() <= 24, () -> orders.count() + " orders");
        assertTrue(orders.left() > 10 && orders.count() + orders.left() <= 720, () -> orders.left() + " left");
    }

    /** Random delays would find an order that is missing. */
    @Test
    void noRunHasAnOrderThatWasNotPlayed() {
        ScenarioRun run = run(
                "lin-kv",
                () -> new RegisterProxy("lin-kv", true),
                2,
                4,
                "0 client 0 write [0 1]\n10 client 0 cas [0 [1 2]]\n11 client 1 cas [0 [1 3]]\n11 client 2 read [0 nil]\n");
        Orders orders = new Orders(run, LATE_NANOS, runs -> runs < MAX_RUNS);
        assertEquals(0, orders.runOrder().left());
        for (int seed = 0; seed < 500; seed++) {
            TestPlan plan = run.plan()
                    .withSeed(seed)
                    .with(TestOption.OVERTAKING, true)
                    .with(TestOption.LATENCY, 1 + seed % 40)
                    .with(TestOption.LATENCY_DIST, "uniform");
            Orders.Watched random = Orders.Watched.of(new ScenarioRun(plan, run.scenario()));
            assertTrue(orders.include(random), () -> "seed " + plan.seed());
        }
    }
}
