package dev.glomers.bench.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.simulation.Simulation;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class ShrinkerIT {
    /**
     * Only the leader serves clients. The next node takes over after a silent second. A leader that
     * is cut off acknowledges numbers until then, and its successor does not have them.
     */
    private static final class RotatingLeader implements Protocol {
        private final Set<Long> numbers = new TreeSet<>();
        private long term;
        private long heardNanos;

        @Override
        public void start(Node node) {
            node.on("add", request -> {
                if (!leads(node, term)) {
                    throw new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "not the leader");
                }
                numbers.add(Fields.any(request, "element").longValue());
                node.reply(request, Json.body("add_ok"));
            });
            node.on("read", request -> node.reply(request, state("read_ok")));
            node.on("replicate", message -> {
                if (Fields.any(message, "term").longValue() >= term) {
                    term = Fields.any(message, "term").longValue();
                    heardNanos = node.nowNanos();
                    numbers.clear();
                    Fields.any(message, "value").forEach(each -> numbers.add(each.longValue()));
                }
            });
            node.every(Duration.ofMillis(100), () -> {
                boolean isSilent = node.nowNanos() - heardNanos > 1_000_000_000;
                term += isSilent && leads(node, term + 1) ? 1 : 0;
                if (leads(node, term)) {
                    node.peers()
                            .forEach(peer -> node.send(peer, state("replicate").put("term", term)));
                }
            });
        }

        private static boolean leads(Node node, long term) {
            return node.id().equals("n" + term % 3);
        }

        private ObjectNode state(String type) {
            ObjectNode body = Json.body(type);
            numbers.forEach(body.putArray("value")::add);
            return body;
        }
    }

    /** Partitions pass the leadership around. Only during the last one does the leader get a number. */
    private static Scenario failovers(int last) {
        StringBuilder text = new StringBuilder();
        for (int term = 0; term <= last; term++) {
            int ms = 5000 * (term + 1);
            text.append("%d client %d add %d\n".formatted(ms - 1000, term % 3, term));
            text.append("%d start-partition n%d | n%d,n%d\n".formatted(ms, term % 3, (term + 1) % 3, (term + 2) % 3));
            text.append("%d stop-partition\n".formatted(ms + 2000));
        }
        int ms = 5000 * (last + 1);
        text.append("%d client %d add 100\n".formatted(ms + 300, last % 3));
        text.append("%d client 0 read nil {:final? true}\n".formatted(ms + 12_000));
        return Scenario.read("failovers", text.toString());
    }

    private static ShrinkResult.Shrunk shrink(Simulation simulation, Optional<Scenario> scenario, int trials) {
        ShrinkOptions options = ShrinkOptions.within(SearchBudget.ofTrials(trials));
        return assertInstanceOf(
                ShrinkResult.Shrunk.class,
                Shrinker.shrink(simulation.run().plan(), scenario, options, ShrinkListener.NONE));
    }

    @Test
    void aFaultAtAPointLongAfterTheLostWriteIsFoundAmongMany() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 32; i++) {
            boolean isHarmful = i == 21;
            text.append("%s %s n0 {:at \"sends add_ok\"}\n".formatted(1000 * i, isHarmful ? "kill" : "pause"));
            text.append("%s client 0 add %s\n".formatted(1000 * i + 100, i));
            text.append("%s %s n0\n".formatted(1000 * i + 200, isHarmful ? "start" : "resume"));
        }
        Scenario scenario = Scenario.read("many", text + "45000 client 0 read nil {:final? true}\n");
        Simulation simulation =
                Simulation.of("g-set", RotatingLeader::new).nodes(1).clients(3).scenario(scenario);

        ScenarioRun smallest = shrink(simulation, Optional.of(scenario), 12).smallest();

        assertEquals(1, smallest.begunFaults(), smallest.scenario()::text);
        assertTrue(smallest.ops() <= 5, smallest.scenario()::text);
    }

    @Test
    void aTestInWhichEachRequestWasRefusedIsNotCutDownToOneRefusal() {
        Simulation simulation = Simulation.of(
                        "lin-kv",
                        () -> node -> List.of("read", "write", "cas")
                                .forEach(type -> node.on(type, request -> {
                                    throw new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "no leader");
                                })))
                .nodes(1)
                .clients(2);

        ShrinkResult.Shrunk shrunk = shrink(simulation, Optional.empty(), 20);

        assertEquals(shrunk.original().ops(), shrunk.smallest().ops());
        assertTrue(shrunk.causes().get(0).startsWith("This test cannot be shrunk"), shrunk.causes()::toString);
    }

    @Test
    void theFirstLeaderTakesThePartOfTheNodeThatLedAtTheFailure() {
        Scenario scenario = failovers(7);
        Simulation simulation =
                Simulation.of("g-set", RotatingLeader::new).nodes(3).clients(3).scenario(scenario);

        ScenarioRun smallest = shrink(simulation, Optional.of(scenario), 3).smallest();

        String text = smallest.scenario().text();
        assertEquals(2, smallest.ops(), text);
        assertTrue(smallest.begunFaults() <= 2, text);
    }

    /** Each node counts, and tells the others the last id that it has given out. */
    private static final class SharedCount implements Protocol {
        private long last;

        @Override
        public void start(Node node) {
            node.on("generate", request -> {
                node.reply(request, Json.body("generate_ok").put("id", ++last));
                node.peers().forEach(peer -> node.send(peer, Json.body("used").put("id", last)));
            });
            node.on(
                    "used",
                    message -> last = Math.max(last, Fields.any(message, "id").longValue()));
        }
    }

    @Test
    void opsThatOnlyConflictedThroughALostMessageRaceDirectly() {
        Scenario scenario = Scenario.read("lost message", """
                1000 client 0 generate
                3000 client 1 generate
                9000 client 1 generate
                n0 -> n1 used 1 lost
                """);
        Simulation simulation = Simulation.of("unique-ids", SharedCount::new)
                .nodes(2)
                .clients(2)
                .scenario(scenario);

        ScenarioRun smallest = shrink(simulation, Optional.of(scenario), 3).smallest();

        List<Event> events = smallest.scenario().events();
        assertEquals(2, events.size());
        assertEquals(events.get(0).timeNanos(), events.get(1).timeNanos());
    }

    @Test
    void staggeredDelaysLetAnotherSenderArriveFirstAtEachNode() {
        TestPlan plan = Simulation.of("unique-ids", SharedCount::new)
                .nodes(3)
                .timeLimit(Duration.ofSeconds(1))
                .run()
                .plan();

        List<String> delays = Delays.staggered(plan).stream()
                .map(rule -> rule.src() + " " + rule.dest() + " "
                        + rule.delaysNanos().get(0) / 1_000_000)
                .toList();

        assertEquals(
                List.of("[n0] [n1] 10", "[n0] [n2] 20", "[n1] [n2] 10", "[n1] [n0] 20", "[n2] [n0] 10", "[n2] [n1] 20"),
                delays);
    }

    @Test
    void aFailureThatNoSketchShowsLosesItsEndWithinFiveTrials() {
        Supplier<Protocol> repeatsTheFortiethId = () -> node -> {
            AtomicLong count = new AtomicLong();
            node.on("generate", request -> {
                long id = count.incrementAndGet();
                node.reply(request, Json.body("generate_ok").put("id", id == 41 ? 40 : id));
            });
        };
        Simulation simulation = Simulation.of("unique-ids", repeatsTheFortiethId)
                .nodes(1)
                .clients(1)
                .rate(100)
                .timeLimit(Duration.ofSeconds(4));

        assertEquals(41, shrink(simulation, Optional.empty(), 5).smallest().ops());
    }

    @Test
    void theSketchOfAWrongSumHasTheWritesBeforeTheRead() {
        Supplier<Protocol> doublesSeven = () -> node -> {
            AtomicLong sum = new AtomicLong();
            node.on("add", request -> {
                long delta = Fields.any(request, "delta").longValue();
                sum.addAndGet(delta == 7 ? 14 : delta);
                node.reply(request, Json.body("add_ok"));
            });
            node.on("read", request -> node.reply(request, Json.body("read_ok").put("value", sum.get())));
        };
        Scenario scenario = Scenario.read("adds", """
                1000 client 0 add 1
                2000 client 0 add 1
                3000 client 0 add 7
                4000 client 0 add 1
                9000 client 0 read
                """);
        Simulation simulation = Simulation.of("g-counter", doublesSeven)
                .nodes(1)
                .clients(1)
                .strict()
                .scenario(scenario);

        assertEquals(3, shrink(simulation, Optional.of(scenario), 1).smallest().ops());
    }

    private static Simulation randomFaults() {
        return Simulation.of("g-set", RotatingLeader::new)
                .nodes(3)
                .rate(20)
                .timeLimit(Duration.ofSeconds(20))
                .latency(new Latency(Latency.Distribution.EXPONENTIAL, 5))
                .nemesis("partition", "loss", "slow")
                .nemesisInterval(Duration.ofSeconds(2))
                .seed(1);
    }

    @Test
    void theScenarioOfARandomTestReproducesItWithoutARuleForEachMessage() {
        ShrinkResult.Shrunk shrunk = shrink(randomFaults(), Optional.empty(), 0);

        Scenario written = Scenario.read("written", shrunk.smallest().scenario().text());
        assertEquals(List.of(), written.messages());
        assertEquals(
                randomFaults().run().history().ops(),
                randomFaults().scenario(written).run().history().ops());
        assertTrue(shrunk.picture().svg().orElseThrow().contains("with the nearest faults"));
    }

    @Test
    void aStopEndsTheRunningTrialAndKeepsTheSmallestRunSoFar(@TempDir Path directory) throws IOException {
        AtomicBoolean isShrunk = new AtomicBoolean();
        AtomicBoolean isStopped = new AtomicBoolean();
        FailureCriterion endless = FailureCriterion.ONCE.withJudge(result -> {
            if (isShrunk.get()) {
                isStopped.set(true);
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
            }
            return FailureKind.of(result);
        });
        ShrinkListener listener = new ShrinkListener() {
            @Override
            public void smaller(ScenarioRun run) {
                isShrunk.set(true);
            }

            @Override
            public boolean isStopped() {
                return isStopped.get();
            }
        };
        Path file = directory.resolve("shrunk.txt");
        ShrinkOptions options =
                ShrinkOptions.within(Optional.empty()).withCriterion(endless).savingTo(file);

        ShrinkResult.Shrunk shrunk = assertInstanceOf(
                ShrinkResult.Shrunk.class,
                Shrinker.shrink(randomFaults().run().plan(), Optional.empty(), options, listener));

        assertFalse(shrunk.isComplete());
        assertEquals(0, shrunk.reruns());
        assertNotEquals(shrunk.original(), shrunk.smallest());
        String withoutLastComments = Files.readString(file).replaceFirst("\n(#.*\n)+\\z", "");
        assertEquals(shrunk.smallest().text(file), withoutLastComments);
    }
}
