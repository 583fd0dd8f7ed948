package dev.glomers.bench.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.node.Protocol;
import dev.glomers.protocol.Echo;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScenarioPlayerTest {
    private static List<String> remarks(String... lines) {
        Scenario scenario = Scenario.read("mine.txt", "0 client 0 echo \"a\"\n" + String.join("\n", lines));
        Outcome outcome =
                Simulation.of("echo", Echo::new).nodes(2).scenario(scenario).run();
        return outcome.warnings();
    }

    @Test
    void aRuleThatMatchesNoMessageIsReportedWithTheTypesThatWereSent() {
        assertEquals(
                List.of(
                        "mine.txt:2: this rule matched no message. Types that were sent between these two: echo, init.",
                        "mine.txt:3: this rule matched no message. Types that were sent between these two: echo_ok, init_ok.",
                        "mine.txt:4: this rule matched no message. Nothing was sent between these two."),
                remarks("c* -> n0 ecko lost", "n0 -> c* echo_ok 2 lost", "n0 -> n1 lost"));
    }

    @Test
    void rulesThatMatchAreNotReported() {
        assertEquals(List.of(), remarks("c* -> n0 echo 1ms", "c* -> n0 echo 5ms from 100", "* -> * 2ms"));
    }

    private static Validity validityOf(Simulation simulation, String scenario) {
        Outcome outcome =
                simulation.scenario(Scenario.read("mine.txt", scenario)).run();
        return assertInstanceOf(Outcome.Judged.class, outcome).verdict().validity();
    }

    @ParameterizedTest
    @CsvSource({"c* -> n0 echo lost", "n0 -> c* echo_ok lost", "n0 -> c* echo_ok 60000ms"})
    void aCorrectNodeDoesNotFailForTheMessagesThatAScenarioHoldsUp(String rule) {
        assertEquals(Validity.UNKNOWN, validityOf(Simulation.of("echo", Echo::new), "0 client 0 echo \"a\"\n" + rule));
    }

    @ParameterizedTest
    @CsvSource({"2000, lost, UNKNOWN", "20000, lost, INVALID", "2000, 5ms, INVALID"})
    void aSilentNodeFailsIfOneRequestHadAFairChance(int millis, String fate, Validity expected) {
        String scenario =
                "0 client 0 echo \"a\"\n" + millis + " client 0 echo \"b\"\nc* -> n0 echo " + fate + " until 100";
        Protocol silent = node -> node.on("echo", request -> {});

        assertEquals(expected, validityOf(Simulation.of("echo", () -> silent), scenario));
    }

    private static Outcome.Judged broadcast(String scenario) {
        return assertInstanceOf(
                Outcome.Judged.class,
                Simulation.of("broadcast", ShippedNodes.of("broadcast"))
                        .nodes(3)
                        .timeLimit(Duration.ofSeconds(5))
                        .scenario(Scenario.read("link.txt", scenario))
                        .run());
    }

    @Test
    void rulesAloneGoWithTheUsualOpsOfTheWorkload() {
        Outcome.Judged usual = broadcast("");
        Outcome.Judged slow = broadcast("n0 -> n1 300ms\nn1 -> n0 300ms");
        assertTrue(slow.history().size() > 40, slow::toString);
        assertEquals(Validity.VALID, slow.verdict().validity());
        assertEquals(List.of(), slow.warnings());
        assertNotEquals(usual.history().ops(), slow.history().ops());
        assertEquals(
                slow.history().ops(),
                broadcast("n0 -> n1 300ms\nn1 -> n0 300ms").history().ops());
    }

    @Test
    void aRuleCanApplyToAShareOfTheMessages() {
        String rule = "n* -> n* 30.5% lost";
        Outcome.Judged some = broadcast(rule);
        assertEquals(some.history().ops(), broadcast(rule).history().ops());
        NetworkStats.Count count = some.networkStats().servers();
        assertTrue(count.received() > 0 && count.received() < count.sent(), count.received() + " of " + count.sent());
        assertEquals(0, broadcast("n* -> n* 100% lost").networkStats().servers().received());
    }
}
