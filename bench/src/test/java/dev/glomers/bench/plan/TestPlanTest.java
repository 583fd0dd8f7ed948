package dev.glomers.bench.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TestPlanTest {
    private static final NamedWorkload ECHO = WorkloadLoader.find("echo", Path.of(""));
    private static final NamedWorkload SHOP =
            WrittenWorkloads.installed().ofText("shop", "shop.yaml", """
            workload:
              port: 3000
              ready: GET /healthz
              mocks: {payments: {charge: {http: POST /charges}}}
              requests: {buy: {value: $unique, http: POST /orders}}
              check: {once: {request: buy, effects: charge}}
            """, Path.of(""));
    private static final Launch SERVER = Launch.process(Path.of("server"), List.of());
    private static final Readiness PORT = new Readiness.OpenPort(80, Duration.ofSeconds(1));
    private static final Role DATABASE = Role.backing("db", 1, SERVER, PORT);
    private static final Role APPLICATION = Role.serving("app", 2, SERVER, PORT);

    private static TestPlan shop(Role... roles) {
        return TestPlan.builder(SHOP).roles(List.of(roles)).build();
    }

    @Test
    void theFileOfAnHttpWorkloadYieldsThePortTheReadinessAndTheMocks() {
        TestPlan plan =
                TestPlan.builder(SHOP).equalNodes(SERVER, List.of("a", "b")).build();

        Readiness ready = new Readiness.HttpRequest(3000, "GET /healthz", Duration.ofSeconds(30));
        assertEquals(List.of(Role.serving(Role.DEFAULT_NAME, 2, SERVER, ready), Role.mock("payments")), plan.roles());
        assertEquals(List.of("a", "b"), plan.nodes());
    }

    @Test
    void clientsAreDealtOutToTheNodesThatServeThem() {
        TestPlan plan = shop(DATABASE, APPLICATION).withConcurrency(3);

        // The processes 3 to 5 replace the first ones of the three clients.
        assertEquals(
                List.of("n1", "n2", "n1", "n1", "n2", "n1"),
                IntStream.range(0, 6).mapToObj(plan.clients()::nodeOfProcess).toList());
        assertEquals("n1", plan.clients().secondNodeOfProcess(1));
        assertEquals(List.of(), plan.clients().clientsOf("n0"));
    }

    @Test
    void theNodesThatAreKeptKeepTheirRoles() {
        TestPlan plan = shop(APPLICATION, DATABASE).withOnlyNodes(List.of("n1", "n2"));

        assertEquals(List.of("n0"), plan.clients().nodes());
        assertEquals(DATABASE, plan.roleOf("n1"));
    }

    @Test
    void eachOptionSurvivesTheWayThroughTheTypedSettings() {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            values.put(
                    option,
                    switch (option) {
                        case LATENCY_DIST -> "uniform";
                        case NEMESIS -> "kill,partition";
                        case NEMESIS_TIMING -> "messages";
                        case PARTITION_SHAPE -> "bridge";
                        case NEMESIS_TARGETS -> "kill: app";
                        case NEMESIS_AVOID -> "crash:db:right-after:truncates FORMAT";
                        case NEMESIS_LEDGER -> "bxkq2mmza1";
                        case NEMESIS_SCRIPT -> "2500 kill n0; 4000 start n0";
                        case FILE_SYSTEM -> "posix";
                        case CORRUPT_NODES -> "all";
                        case TOPOLOGY -> "line";
                        case DATE -> "2030-01-02T03:04:05Z";
                        case FAULT_MODEL -> "1";
                        case NETWORK -> "host";
                        case CONSISTENCY_MODELS -> "read-committed";
                        case AVAILABILITY, RATE -> "0.35";
                        default ->
                            option.isSwitch()
                                    ? String.valueOf(!Boolean.parseBoolean(option.defaultValue()))
                                    : String.valueOf(
                                            100 + option.label().chars().sum() % 800);
                    });
        }
        values.keySet().removeAll(List.of(TestOption.NODE_COUNT, TestOption.CONCURRENCY));

        assertEquals(
                values, shop(APPLICATION).toBuilder().options(values).build().values());
        assertEquals(Map.of(), shop(APPLICATION).values());
    }

    private static void assertRefused(String part, Runnable build) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, build::run).getMessage());
        assertTrue(message.contains(part), message);
    }

    @Test
    void rolesThatDoNotFitAreRefused() {
        assertRefused("Role.serving", () -> shop(DATABASE));
        assertRefused("called app", () -> shop(APPLICATION, APPLICATION));
        assertRefused("called payments", () -> shop(APPLICATION, Role.backing("payments", 1, SERVER, PORT)));
        assertRefused("mail is a mock", () -> shop(APPLICATION, Role.mock("mail")));
        assertRefused("host name app-2", () -> shop(APPLICATION, Role.backing("app-2", 1, SERVER, PORT)));
        assertRefused("host name n0", () -> shop(APPLICATION, Role.backing("n0", 1, SERVER, PORT)));
        assertRefused("\"my db\"", () -> Role.backing("my db", 1, SERVER, PORT));
        assertRefused(
                "MaelstromInit", () -> TestPlan.builder(ECHO).role(APPLICATION).build());
        assertRefused("65535", () -> new Readiness.OpenPort(0, Duration.ofSeconds(1)));
        assertRefused("GET /healthz", () -> new Readiness.HttpRequest(80, "/healthz", Duration.ofSeconds(1)));
        Launch misspelled = Launch.process(Path.of("server"), List.of("$NODES(bd):5432"));
        assertRefused("$NODES(bd)", () -> shop(DATABASE, APPLICATION.withLaunch(misspelled)));
    }

    @Test
    void rolesThatSpeakMaelstromsProtocolStartInOrderAndKnowTheNodesOfTheirOwnRole() {
        List<String> starts = new ArrayList<>();
        Set<String> asked = new TreeSet<>();
        Protocol echo = node -> {
            starts.add(node.id() + " of " + node.nodeIds());
            // This message is lost if the last node has not started yet. It must not mute the sender.
            node.send("n2", Json.body("hello"));
            node.on("hello", message -> {});
            node.on("echo", request -> {
                asked.add(node.id());
                node.reply(
                        request, Json.body("echo_ok").set("echo", request.body().get("echo")));
            });
        };
        Launch launch = new Launch.InThisJvm(List.of(), () -> echo);
        TestPlan plan = TestPlan.builder(ECHO)
                .role(Role.serving("front", 2, launch, new Readiness.MaelstromInit()))
                .role(Role.backing("back", 1, launch, new Readiness.MaelstromInit()))
                .concurrency(6)
                .build();
        Outcome outcome = Simulation.of(plan).run();

        outcome.assertValid();
        assertEquals(List.of(), outcome.warnings());
        assertEquals("n2 of [n2]", starts.get(2));
        assertTrue(starts.containsAll(List.of("n0 of [n0, n1]", "n1 of [n0, n1]")), starts::toString);
        assertEquals(List.of("n0", "n1"), List.copyOf(asked));
    }
}
