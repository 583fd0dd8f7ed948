package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.Shrinking;
import dev.glomers.bench.nodes.KafkaNode;
import dev.glomers.bench.nodes.OwnedRegisters;
import dev.glomers.bench.nodes.SharedCounter;
import dev.glomers.bench.nodes.VotedNames;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.text.Warning;
import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is left of a failing run. */
class ShrinkingIT {
    private static final int TRIALS = 400;

    private static Simulation cutOff(String workload, Supplier<Protocol> nodes) {
        return Simulation.of(workload, nodes)
                .clients(6)
                .timeLimit(Duration.ofSeconds(5))
                .nemesis("partition")
                .nemesisInterval(Duration.ofSeconds(1));
    }

    private static Shrinking shrinking(Simulation simulation, long seed) {
        return new Shrinking(
                simulation.seed(seed).run().plan(),
                Optional.empty(),
                FailureCriterion.ONCE,
                smaller -> {},
                trials -> trials < TRIALS);
    }

    @Test
    void twoLeadersOfARegisterAreSeenInFourOpsAndOnePartition() {
        Simulation simulation = cutOff("lin-kv", OwnedRegisters::twoLeaders);
        long seed = 1;
        while (!shrinking(simulation, seed).failure().equals(Optional.of("nonlinearizable"))) {
            seed++;
        }
        Shrinking shrinking = shrinking(simulation, seed);
        ScenarioRun smallest = shrinking.run();
        String text = smallest.scenario().text();
        assertTrue(smallest.ops() <= 4 && smallest.faults() <= 1, text);
        simulation
                .nodes(smallest.plan().nodes().size())
                .clients(smallest.plan().concurrency())
                .scenario(smallest.scenario())
                .run()
                .assertInvalid();
        // However many cores took part.
        assertEquals(
                text,
                shrinking(cutOff("lin-kv", OwnedRegisters::twoLeaders), seed)
                        .run()
                        .scenario()
                        .text());
    }

    /** A trial of real servers takes seconds, and each change gives their messages other times. */
    @Test
    void aStaleReadIsLeftWithWhatWasWrittenAfterFewTrials() {
        Simulation simulation = cutOff("lin-kv", ShrinkingIT::copiedRegisters).rate(50);
        long[] sizes = LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> shrinking(simulation, seed).failure().equals(Optional.of("nonlinearizable")))
                .limit(8)
                .map(seed -> {
                    Shrinking shrinking = new Shrinking(
                            simulation.seed(seed).run().plan(),
                            Optional.empty(),
                            FailureCriterion.ONCE,
                            smaller -> {},
                            trials -> trials < 12);
                    return shrinking.run().ops();
                })
                .sorted()
                .toArray();
        assertTrue(sizes[7] <= 20, Arrays.toString(sizes));
    }

    /** The checker blames only the final read, so the search has to find the two adds that overlap. */
    @Test
    void aLostUpdateIsShrunkWithinFortyExpensiveTrials() {
        Simulation simulation = Simulation.of("g-counter", () -> new SharedCounter(false))
                .rate(100)
                .latency(Duration.ofMillis(5))
                .timeLimit(Duration.ofSeconds(3));
        Shrinking shrinking = new Shrinking(
                simulation.seed(1).run().plan(),
                Optional.empty(),
                FailureCriterion.ONCE,
                smaller -> {},
                trials -> trials < 40);
        assertTrue(shrinking.smallest().ops() > 100);

        assertEquals(3, shrinking.run().ops());
    }

    /** The first node writes, and tells the others once. Each answers reads by itself. */
    private static Protocol copiedRegisters() {
        Map<String, JsonNode> values = new TreeMap<>();
        return node -> {
            node.on("write", request -> {
                if (!node.id().equals(node.nodeIds().get(0))) {
                    throw new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "only the first node writes");
                }
                values.put(Fields.any(request, "key").toString(), Fields.any(request, "value"));
                node.peers()
                        .forEach(peer ->
                                node.send(peer, request.body().deepCopy().put("type", "copy")));
                node.reply(request, Json.body("write_ok"));
            });
            node.on("copy", copy -> values.put(Fields.any(copy, "key").toString(), Fields.any(copy, "value")));
            node.on("read", request -> {
                JsonNode value = values.get(Fields.any(request, "key").toString());
                if (value == null) {
                    throw new RpcError(ErrorCode.KEY_DOES_NOT_EXIST, "no such key");
                }
                node.reply(request, Json.body("read_ok").set("value", value));
            });
        };
    }

    @Test
    void aSmallerRunFailsForTheSameReason() {
        Simulation simulation = cutOff("kafka", KafkaNode::twoLeaders);
        long seed = 1;
        while (!shrinking(simulation, seed).failure().equals(Optional.of("inconsistent-offsets"))) {
            seed++;
        }
        ScenarioRun smallest = shrinking(simulation, seed).run();
        assertEquals(
                Optional.of("inconsistent-offsets"),
                new Shrinking(
                                smallest.plan(),
                                Optional.of(smallest.scenario()),
                                FailureCriterion.ONCE,
                                smaller -> {},
                                each -> false)
                        .failure());
        assertTrue(smallest.ops() <= 10, smallest.scenario().text());
    }

    /**
     * Sets and counters may be behind for a while: a read that comes too early says nothing against them. A client that
     * takes its lock twice says nothing against locks.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sends once only",
                "shows its own sum",
                "acknowledges over gaps",
                "acknowledges what it does not remove",
                "forgets who holds a lock"
            })
    void whatIsLeftSaysNothingAgainstRightNodes(String mistake) {
        Mutant mutant = Stream.concat(
                        WrongNodes.byChecker().values().stream().flatMap(List::stream),
                        RealMistakes.all().stream().map(Mistake::mutant))
                .filter(each -> each.name().equals(mistake))
                .findFirst()
                .orElseThrow();
        Outcome found = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(mutant::run)
                .filter(mutant::isCaughtIn)
                .findFirst()
                .orElseThrow();
        Shrinking shrinking = new Shrinking(
                found.plan(), Optional.empty(), FailureCriterion.ONCE, smaller -> {}, trials -> trials < TRIALS);
        ScenarioRun smallest = shrinking.run();
        assertFalse(
                mutant.twin().failsAlike(smallest, shrinking.failure().orElseThrow()),
                () -> smallest.scenario().text());
    }

    /** A smaller run has fewer clients, so they get other numbers, and the nodes know them by these. */
    @Test
    void aListThatLacksANameIsLeftWithClientsThatKeepTheirNames(@TempDir Path folder) throws IOException {
        Path workload = Files.writeString(folder.resolve("names.yaml"), """
                workload:
                  keys: 3
                  requests:
                    acquire:
                      value: $client
                      send: {type: register, name: $key, owner: $client}
                      reply: {type: register_ok}
                    release:
                      after: acquire
                      value: $client
                      send: {type: unregister, name: $key, owner: $client}
                      reply: {type: unregister_ok}
                    list:
                      read-only: true
                      send: {type: names}
                      reply: {type: names_ok, names: {name: int}}
                  check: owner
                """);
        Simulation simulation = Simulation.of(workload.toString(), () -> new VotedNames(true))
                .nodes(3)
                .clients(9)
                .rate(50)
                .timeLimit(Duration.ofSeconds(5))
                .latency(new Latency(Latency.Distribution.UNIFORM, 50));
        for (long seed = 1; seed <= 3; seed++) {
            Shrinking shrinking = shrinking(simulation, seed);
            assertEquals(Optional.of("lost-ownership"), shrinking.failure());
            ScenarioRun smallest = shrinking.run();
            assertTrue(smallest.ops() <= 10, smallest.scenario()::text);
            Simulation.of(workload.toString(), () -> new VotedNames(false))
                    .nodes(smallest.plan().nodes().size())
                    .clients(smallest.plan().concurrency())
                    .scenario(smallest.scenario())
                    .run()
                    .assertValid();
        }
    }

    /** However early it is stopped: a line without an effect only hides what matters. */
    @Test
    void eachLineOfAShrunkScenarioHasAnEffect() {
        Simulation simulation = cutOff("lin-kv", OwnedRegisters::twoLeaders);
        long seed = 1;
        while (shrinking(simulation, seed).failure().isEmpty()) {
            seed++;
        }
        ScenarioRun smallest = new Shrinking(
                        simulation.seed(seed).run().plan(),
                        Optional.empty(),
                        FailureCriterion.ONCE,
                        smaller -> {},
                        trials -> trials < 10)
                .run();
        // With line numbers, there are remarks.
        Scenario written = Scenario.read("shrunk.txt", smallest.text(Path.of("shrunk.txt")));
        TestResult again = new ScenarioRun(smallest.plan(), written).play(new Recording().withAllWarnings());
        assertEquals(
                List.of(),
                again.warnings().stream()
                        .map(Warning::text)
                        .filter(remark -> remark.startsWith("shrunk.txt:"))
                        .toList());
    }

    /** A trial of real servers takes seconds. */
    @Test
    void aWriteThatAFailoverLostIsLeftAfterFewTrials() {
        Simulation simulation = Simulation.of("g-set", ReplicatedSet::new)
                .nodes(3)
                .clients(3)
                .rate(30)
                .timeLimit(Duration.ofSeconds(40))
                .nemesis("partition");
        Shrinking shrinking = new Shrinking(
                simulation.seed(1).run().plan(),
                Optional.empty(),
                FailureCriterion.ONCE,
                smaller -> {},
                trials -> trials < 60);
        assertEquals(Optional.of("lost-element"), shrinking.failure());
        ScenarioRun smallest = shrinking.run();
        String text = smallest.scenario().text();
        assertTrue(smallest.ops() == 2 && smallest.faults() <= 2, text);
        long endMs = smallest.scenario()
                        .events()
                        .get((int) (smallest.ops() + smallest.faults() - 1))
                        .timeNanos()
                / 1_000_000;
        assertTrue(endMs <= 20_000, text);
    }

    /** The first node replicates its numbers. The second one takes over if it does not hear the first one for 3 s. */
    private static final class ReplicatedSet implements Protocol {
        private Set<Long> numbers = new TreeSet<>();
        private String master = "";
        private long term;
        private long heardNanos;

        @Override
        public void start(Node node) {
            master = node.nodeIds().get(0);
            heardNanos = node.nowNanos();
            node.on("add", request -> {
                if (!master.equals(node.id())) {
                    throw new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "ask " + master);
                }
                numbers.add(Fields.any(request, "element").longValue());
                node.reply(request, Json.body("add_ok"));
            });
            node.on("read", request -> node.reply(request, state("read_ok")));
            node.on("replicate", message -> {
                if (Fields.any(message, "term").longValue() >= term) {
                    term = Fields.any(message, "term").longValue();
                    master = message.src();
                    heardNanos = node.nowNanos();
                    numbers = new TreeSet<>();
                    Fields.any(message, "value").forEach(each -> numbers.add(each.longValue()));
                }
            });
            node.every(Duration.ofMillis(500), () -> {
                boolean isSilent =
                        node.nowNanos() - heardNanos > Duration.ofSeconds(3).toNanos();
                if (!master.equals(node.id()) && isSilent && node.id().equals("n1")) {
                    master = node.id();
                    term++;
                }
                if (master.equals(node.id())) {
                    node.peers()
                            .forEach(peer -> node.send(peer, state("replicate").put("term", term)));
                }
            });
        }

        private ObjectNode state(String type) {
            ObjectNode body = Json.body(type);
            numbers.forEach(body.putArray("value")::add);
            return body;
        }
    }

    @Test
    void aRunThatIsValidIsNoFailure() {
        assertEquals(
                Optional.empty(),
                shrinking(cutOff("lin-kv", OwnedRegisters::right), 1).failure());
    }
}
