package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.History;
import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the faults that hunts inject with what docs/faults.md promises. The cluster runs in this JVM, which is
 * cheap. One idle process beside it makes it a system of servers, with injection points and long outages.
 * {@code -Dglomers.census=quick} prints the counts, and {@code full} also tries each naming with each number of nodes.
 */
class FaultCensusIT {
    private static final boolean IS_FULL = "full".equals(System.getProperty("glomers.census"));
    private static final String LEADER = "n1";

    /** One cycle of a hunt's kinds of tests. */
    private static final int SEEDS = 16;

    /** The ways in which {@code faults} can name the victims of a partition. */
    enum Naming {
        ALL(6),
        SERVICE(4),
        LINK_WITHIN_SERVICE(5),
        LINK_TO_OTHER_SERVICE(3),
        LIST_OF_SERVICES(7);

        private final int usualNodes;

        Naming(int usualNodes) {
            this.usualNodes = usualNodes;
        }

        String targets(Fault fault, int nodes) {
            boolean isOfLinks = fault.has(FaultTrait.PARTITIONS);
            return switch (this) {
                case ALL, SERVICE -> "kv";
                case LINK_WITHIN_SERVICE -> isOfLinks ? "kv -> kv" : "kv";
                case LINK_TO_OTHER_SERVICE -> isOfLinks ? "kv -> store" : "kv";
                case LIST_OF_SERVICES ->
                    ids(nodes).stream().map(id -> "kv" + id).collect(Collectors.joining(", "));
            };
        }
    }

    private static List<String> ids(int nodes) {
        return IntStream.range(0, nodes).mapToObj(index -> "n" + index).toList();
    }

    private static void start(Node node, List<String> cluster) {
        node.on("echo", request -> node.reply(request, Json.body("echo_ok").set("echo", Fields.any(request, "echo"))));
        node.on("heartbeat", message -> node.send(LEADER, Json.body("alive")));
        node.on("alive", message -> {});
        if (node.id().equals(LEADER)) {
            List<String> followers =
                    cluster.stream().filter(id -> !id.equals(LEADER)).toList();
            node.every(Duration.ofMillis(100), () -> followers.forEach(id -> node.send(id, Json.body("heartbeat"))));
        }
    }

    static TestPlan plan(Naming naming, int nodes, Fault... faults) {
        Launch server = new Launch.InThisJvm(List.of("kv"), () -> node -> start(node, ids(nodes)));
        Launch idle = new Launch.AsProcess(
                Path.of("/bin/sleep"), List.of("100000"), Optional.empty(), new TreeMap<>(), Path.of("/"));
        List<Role> roles = naming == Naming.LIST_OF_SERVICES
                ? ids(nodes).stream()
                        .map(id -> Role.serving("kv" + id, 1, server, new Readiness.MaelstromInit()))
                        .toList()
                : List.of(Role.serving("kv", nodes, server, new Readiness.MaelstromInit()));
        String targets = Stream.of(faults)
                .map(fault -> fault.label() + ": " + naming.targets(fault, nodes))
                .collect(Collectors.joining("; "));
        return TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
                .roles(roles)
                .role(Role.backing("store", 1, idle, new Readiness.Immediate()))
                .nodeIds(ids(nodes + 1))
                .options(Map.of(
                        TestOption.NEMESIS,
                        Stream.of(faults).map(Fault::label).collect(Collectors.joining(",")),
                        TestOption.NEMESIS_TARGETS,
                        naming == Naming.ALL ? "" : targets,
                        TestOption.NEMESIS_INTERVAL,
                        "1",
                        TestOption.TIME_LIMIT,
                        "30"))
                .build();
    }

    static History run(TestPlan plan) {
        return Session.run(plan, Optional.empty()).historyOrEmpty();
    }

    /** The faults of those tests of a hunt that aim them. */
    private static FaultCensus hunt(Naming naming, int nodes, Fault... faults) {
        TestPlan usual = plan(naming, nodes, faults);
        List<History> histories = LongStream.rangeClosed(1, (long) SEEDS * faults.length)
                .mapToObj(seed -> Hunt.SWARM.play(usual, seed))
                .filter(plan -> plan.faults().timing().followsTest())
                .map(FaultCensusIT::run)
                .toList();
        FaultCensus census = FaultCensus.of(histories, ids(nodes));
        if (System.getProperty("glomers.census") != null) {
            for (Fault fault : faults) {
                String counts = census.where(entry -> entry.fault() == fault).summary(LEADER);
                System.out.println(fault.label() + ", " + naming + ", " + nodes + " nodes: " + counts);
            }
        }
        return census;
    }

    private static void assertShare(int percent, FaultCensus part, FaultCensus whole, String what) {
        assertTrue(
                part.size() > 0 && 100 * part.size() >= percent * whole.size(),
                () -> what + " is missing or rare: " + part.size() + " of " + whole.summary(LEADER));
    }

    private static void assertTrueNames(FaultCensus census) {
        assertEquals(
                List.of(),
                census.where(entry -> !entry.name().equals(entry.shape())).entries());
    }

    private static void assertVariety(FaultCensus census, int nodes) {
        for (String node : ids(nodes)) {
            assertShare(
                    node.equals(LEADER) ? 25 : 3,
                    census.where(entry -> entry.victims().contains(node)),
                    census,
                    node);
        }
        assertShare(10, census.where(entry -> !entry.victims().contains(LEADER)), census, "a fault of followers");
        assertShare(3, census.where(entry -> entry.seconds() < 0.25), census, "a brief fault");
    }

    static Stream<Arguments> clusters() {
        return Stream.of(Naming.values())
                .flatMap(naming -> IntStream.rangeClosed(3, 7)
                        .filter(nodes -> IS_FULL || nodes == naming.usualNodes)
                        .mapToObj(nodes -> Arguments.of(naming, nodes)));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void eachShapeIsCommonHitsTheLeaderAndOutlastsTimeouts(Naming naming, int nodes) {
        FaultCensus census = hunt(naming, nodes, Fault.PARTITION);
        boolean isWithin = naming != Naming.LINK_TO_OTHER_SERVICE;
        List<String> promised = new ArrayList<>(List.of("one", isWithin ? "link" : "all"));
        if (nodes >= 4) {
            promised.addAll(isWithin ? List.of("majority", "bridge") : List.of("majority"));
        }

        for (String shape : promised) {
            FaultCensus some = census.withShape(shape);
            assertShare(shape.equals("majority") ? 15 : 7, some, census, shape);
            assertShare(10, some.where(entry -> entry.victims().contains(LEADER)), some, shape + " at the leader");
            assertShare(10, some.where(entry -> entry.seconds() >= 1), some, shape + " for an interval");
        }
        assertVariety(census, nodes);
        assertShare(0, census.where(entry -> entry.seconds() >= 35), census, "a long outage");
        if (naming == Naming.LINK_WITHIN_SERVICE) {
            assertEquals(0, census.where(FaultCensus.Entry::cutsOthers).size());
        }
        // Otherwise the names also count the other service, which the census does not.
        if (naming != Naming.ALL) {
            assertTrueNames(census);
        }
    }

    static Stream<Arguments> someClusters() {
        return Stream.of(
                        Arguments.of(Naming.LIST_OF_SERVICES, 4),
                        Arguments.of(Naming.SERVICE, 3),
                        Arguments.of(Naming.ALL, 5),
                        Arguments.of(Naming.SERVICE, 7))
                .limit(IS_FULL ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("someClusters")
    void faultsOfNodesHitEachNumberOfNodes(Naming naming, int nodes) {
        Fault[] faults = {Fault.KILL, Fault.PAUSE, Fault.POWER_FAILURE};
        FaultCensus all = hunt(naming, nodes, faults);

        for (Fault fault : faults) {
            FaultCensus census = all.where(entry -> entry.fault() == fault);
            for (String shape : List.of("one", nodes >= 4 ? "minority" : "one", "majority", "all")) {
                assertShare(1, census.withShape(shape), census, fault.label() + " of " + shape);
            }
            assertShare(5, census.where(entry -> entry.victims().size() > 1), census, "several victims");
            assertVariety(census, nodes);
        }
        assertShare(0, all.where(entry -> entry.seconds() >= 35), all, "a long outage");
        if (naming != Naming.ALL) {
            assertTrueNames(all);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LINK_WITHIN_SERVICE", "LINK_TO_OTHER_SERVICE"})
    void aScenarioRepeatsTheFaultsOfEachShape(Naming naming) {
        TestPlan plan = Hunt.SWARM.play(
                plan(naming, 5, Fault.PARTITION, Fault.PARTITION_ONE_WAY, Fault.KILL)
                        .with(TestOption.TIME_LIMIT, 60),
                1);
        Recording recording = new Recording().withDelays();
        History first = Session.run(plan, Optional.empty(), recording).historyOrEmpty();

        Scenario scenario = Scenario.read("shapes", recording.scenario().text());
        History second = Session.run(plan, Optional.of(scenario)).historyOrEmpty();

        assertEquals(FaultCensus.of(List.of(first), ids(5)), FaultCensus.of(List.of(second), ids(5)));
    }

    @Test
    void oneWayPartitionsSplitAServiceToo() {
        FaultCensus census = hunt(Naming.SERVICE, 5, Fault.PARTITION_ONE_WAY);

        List.of("one", "link", "majority").forEach(shape -> assertShare(7, census.withShape(shape), census, shape));
        assertTrueNames(census);
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void partitionsByTheClockHaveTheShapesThatTheHistoryNames(Naming naming, int nodes) {
        TestPlan plan = plan(naming, nodes, Fault.PARTITION).with(TestOption.NEMESIS_INTERVAL, 0.1);
        FaultCensus census = FaultCensus.of(List.of(run(plan)), ids(nodes));

        assertShare(7, census.withShape(nodes >= 4 ? "majority" : "one"), census, "the largest split");
        if (naming != Naming.ALL) {
            assertTrueNames(census);
        }
    }
}
