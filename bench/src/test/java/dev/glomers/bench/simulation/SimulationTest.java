package dev.glomers.bench.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.junit.Seeds;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.checkers.Validity;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static Simulation withFault(Fault fault, int nodes) {
        return Simulation.of("echo", Echo::new).nodes(nodes).rate(1).nemesis(fault);
    }

    @Test
    void aRunWhoseFaultAffectedNoNodeIsUnknown() {
        for (Simulation missing : List.of(
                withFault(Fault.RESET, 3),
                withFault(Fault.PARTITION, 1),
                withFault(Fault.PARTITION, 3).seed(8))) {
            Outcome outcome = missing.run();

            assertEquals(Status.UNKNOWN, outcome.status());
            assertEquals(Validity.UNKNOWN, outcome.validity());
            assertTrue(outcome.explanations().get(0).startsWith("The fault "), outcome::toString);
            assertThrows(AssertionError.class, outcome::assertValid);
        }
    }

    @Test
    void aSeriesOfSeedsOnlyExcusesAFaultThatOtherSeedsTest() {
        assertTrue(withFault(Fault.PARTITION, 3).runSeeds(8).allMatch(Outcome::isValid));
        assertTrue(withFault(Fault.PARTITION, 1).runSeeds(2).noneMatch(Outcome::isValid));
        assertTrue(withFault(Fault.RESET, 3).runSeeds(2).noneMatch(Outcome::isValid));
        assertFalse(withFault(Fault.PARTITION, 3).seed(8).run().isValid(), "the series has ended");
    }

    @Seeds(8)
    void aSeedWhoseFaultHappensToMissDoesNotFailItsSeries(long seed) {
        withFault(Fault.PARTITION, 3).seed(seed).run().assertValid();
    }

    /** What a reader of the README writes. */
    private static final class Echo implements Protocol {
        @Override
        public void start(Node node) {
            node.on(
                    "echo",
                    message -> node.reply(
                            message,
                            Json.body("echo_ok").set("echo", message.body().get("echo"))));
        }
    }

    private static final class Parrot implements Protocol {
        @Override
        public void start(Node node) {
            node.on("echo", message -> {
                node.log("heard " + message.body());
                node.reply(message, Json.body("echo_ok").put("echo", "Polly"));
            });
        }
    }

    private static final class Fragile implements Protocol {
        @Override
        public void start(Node node) {
            throw new IllegalStateException("dropped it");
        }
    }

    /** Answers each request after six seconds, when its client has given up. */
    private static final class Slow implements Protocol {
        @Override
        public void start(Node node) {
            node.on(
                    "echo",
                    message -> node.after(
                            SIX_SECONDS,
                            () -> node.reply(
                                    message,
                                    Json.body("echo_ok")
                                            .set("echo", message.body().get("echo")))));
            node.on(
                    "generate",
                    message -> node.after(
                            SIX_SECONDS,
                            () -> node.reply(message, Json.body("generate_ok").put("id", node.nowNanos()))));
        }
    }

    private static final Duration SIX_SECONDS = Duration.ofSeconds(6);

    @Test
    void aLateAnswerToAClientThatIsGoneMutesTheNode() {
        Simulation simulation =
                Simulation.of("echo", Slow::new).nodes(1).rate(2).timeLimit(Duration.ofSeconds(20));
        List<String> warnings = simulation.run().warnings();
        assertTrue(
                warnings.get(0)
                        .matches("Node n0 was muted: it answered c\\d+'s echo 1 s after the client's timeout of 5 s"
                                + "\\.\nFix: answer within that time, if only with an error\\."),
                warnings::toString);
    }

    @Test
    void aLateAnswerToAClientThatStaysIsOnlyCounted() {
        Simulation simulation =
                Simulation.of("unique-ids", Slow::new).nodes(1).rate(2).timeLimit(Duration.ofSeconds(20));
        Outcome outcome = simulation.run();
        List<String> warnings = outcome.warnings();
        assertTrue(
                warnings.get(0).matches("Node n0 was late: \\d responses came up to 1 s after the client had given up"),
                warnings::toString);
        assertTrue(outcome.toString().contains("Node n0 was late: 3 responses"), outcome::toString);
    }

    private static String failure(Outcome outcome) {
        return String.valueOf(
                assertThrows(AssertionError.class, outcome::assertValid).getMessage());
    }

    @Test
    void aRightProtocolIsValid() {
        Simulation.of("echo", Echo::new)
                .nodes(5)
                .latency(Duration.ofMillis(10))
                .nemesis("partition")
                .seed(7)
                .run()
                .assertValid();
    }

    @Test
    void aFailedAssertionShowsTheSeedTheAnomalyAndItsOps() {
        Outcome outcome = Simulation.of("echo", Parrot::new).seed(8).run();
        outcome.assertInvalid();
        String message = failure(outcome);
        assertTrue(message.contains("seed 8"), message);
        assertTrue(message.contains("Polly"), message);
        assertTrue(message.contains(": ok echo "), message);
        assertTrue(outcome.lastEvents().toString().contains("n0: heard {"));
    }

    @Test
    void aNodeThatCannotStartIsNeitherValidNorInvalid() {
        Outcome outcome = Simulation.of("echo", Fragile::new).run();
        assertInstanceOf(Outcome.Crashed.class, outcome);
        assertEquals(0, outcome.history().size());
        String message = failure(outcome);
        assertTrue(message.contains("dropped it"), message);
        assertThrows(AssertionError.class, outcome::assertInvalid);
    }

    @Test
    void everySeedPlaysAnotherHistoryAndTheSameSeedTheSame() {
        Simulation simulation = Simulation.of("echo", Echo::new).timeLimit(Duration.ofSeconds(2));
        List<String> histories = simulation
                .runSeeds(5)
                .map(each -> each.history().ops().toString())
                .collect(Collectors.toList());
        assertEquals(5, histories.stream().distinct().count());
        assertEquals(
                histories,
                simulation
                        .runSeeds(5)
                        .map(each -> each.history().ops().toString())
                        .collect(Collectors.toList()));
    }

    @Test
    void aWorkloadThatDoesNotExistIsRefusedWithTheNamesOfThoseThatDo() {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> Simulation.of("ecko", Echo::new))
                        .getMessage());
        assertTrue(message.contains("\"ecko\"") && message.contains("echo, "), message);
    }

    @Test
    void anOutcomeHasItsVerdictWithoutACast() {
        Outcome valid = Simulation.of("echo", Echo::new).run();
        assertTrue(valid.isValid());
        assertEquals(List.of(), valid.anomalies());

        Outcome invalid = Simulation.of("echo", Parrot::new).run();
        assertEquals(Validity.INVALID, invalid.validity());
        String message = failure(invalid);
        assertTrue(invalid.anomalies().get(0).explanation().lines().allMatch(message::contains), message);
        assertFalse(message.contains(":valid?"), message);

        Outcome crashed = Simulation.of("echo", Fragile::new).run();
        assertEquals(Validity.UNKNOWN, crashed.validity());
        assertFalse(crashed.isValid());
    }

    @Test
    void aFailureShrinksToARunThatItsPlanAndScenarioReproduce() {
        Outcome smallest = Simulation.of("echo", Parrot::new)
                .timeLimit(Duration.ofSeconds(1))
                .run()
                .shrink();
        smallest.assertInvalid();
        assertEquals(1, smallest.scenario().events().size());
        assertEquals(List.of("n0"), smallest.plan().nodes());

        Outcome again =
                Simulation.of(smallest.plan()).scenario(smallest.scenario()).run();
        assertEquals(smallest.history().ops(), again.history().ops());
        assertThrows(
                IllegalStateException.class, Simulation.of("echo", Echo::new).run()::shrink);
    }

    @Test
    void aShrunkRunDoesNotWarnOfTheFaultsThatItNoLongerNeeds() {
        Outcome smallest = Simulation.of("echo", Parrot::new)
                .nodes(3)
                .nemesis(Fault.PARTITION)
                .timeLimit(Duration.ofSeconds(1))
                .run()
                .shrink();

        assertEquals(List.of("n0"), smallest.plan().nodes());
        assertEquals(List.of(), smallest.warnings());
    }

    @Test
    void aScenarioWhoseWritesAllTimeOutIsUnknownUnlessAFaultExplainsIt() {
        Protocol onlyReads = node -> {
            node.on("read", message -> node.reply(message, Json.body("read_ok").put("value", 0)));
            node.on("add", message -> {});
        };
        Simulation test = Simulation.of("g-counter", () -> onlyReads).nodes(1).clients(2);
        String read = "9000 client 1 read nil {:final? true}\n";

        String add = "0 client 0 add 1\n";
        assertEquals(
                Status.UNKNOWN,
                test.scenario(Scenario.read("s", add + read)).run().status());

        Outcome outcome = test.scenario(Scenario.read("s", add + "1 kill n0 :all\n2 start n0 :all\n" + read))
                .run();

        outcome.assertValid();
        assertTrue(
                outcome.warnings().stream()
                        .anyMatch(text -> text.startsWith("No add succeeded (1 of 1 op timed out).")),
                outcome::toString);
        assertEquals(List.of(), test.scenario(Scenario.read("s", read)).run().warnings());
    }

    @Test
    void aValueThatCannotBeKeptExactlyIsRefusedAtOnce() {
        List<Consumer<Simulation>> setters = List.of(
                test -> test.latency(Duration.ofNanos(900_000)),
                test -> test.latency(Duration.ofMillis(-1)),
                test -> test.latency(new Latency(Latency.Distribution.UNIFORM, -5)),
                test -> test.timeLimit(Duration.ofMillis(1900)),
                test -> test.timeLimit(Duration.ofSeconds((1L << 32) + 1)),
                test -> test.nemesisInterval(Duration.ofNanos(1)),
                test -> test.rate(Double.NaN),
                test -> test.rate(-1),
                test -> test.machine(new Machine(-1, 0, 10, 0)),
                test -> test.consistencyModels("serialisable"),
                test -> test.keyCount(0));
        for (int i = 0; i < setters.size(); i++) {
            Consumer<Simulation> setter = setters.get(i);
            Simulation test = Simulation.of("echo", Echo::new);
            assertThrows(IllegalArgumentException.class, () -> setter.accept(test), "setter " + i);
        }
    }

    @Test
    void faultsAreConstantsOrNamesAndAMisspelledNameIsCorrected() {
        Simulation test = Simulation.of("echo", Echo::new).rate(1).nemesisInterval(Duration.ofMillis(1250));
        FaultPlan typed = test.nemesis(Fault.PARTITION, Fault.KILL).run().plan().faults();
        assertEquals(1.25, typed.intervalSeconds());
        assertEquals(typed, test.nemesis("partition", "kill").run().plan().faults());
        assertTrue(test.nemesis().run().plan().faults().isEmpty());
        Exception typo = assertThrows(IllegalArgumentException.class, () -> test.nemesis("kill", "partiton"));
        assertTrue(String.valueOf(typo.getMessage()).endsWith("partition?"), typo::getMessage);
    }
}
