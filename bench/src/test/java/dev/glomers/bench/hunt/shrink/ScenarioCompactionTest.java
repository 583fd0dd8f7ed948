package dev.glomers.bench.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.glomers.bench.input.BuiltInPrograms;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.workload.WorkloadFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScenarioCompactionTest {
    private static final Launch ECHO = BuiltInPrograms.launch("echo", List.of());

    /** The databases are n0 and n1. Clients 0 to 2 talk to the applications n2 to n4. */
    private static final ScenarioRun RUN = new ScenarioRun(
            TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
                    .role(Role.backing("db", 2, ECHO, new Readiness.MaelstromInit()))
                    .role(Role.serving("app", 3, ECHO, new Readiness.MaelstromInit()))
                    .build(),
            Scenario.read("roles.txt", """
                    1 client 2 echo "to n4"
                    2 kill n1
                    3 client 1 echo "to n3"
                    """));

    @Test
    void theLastNodeOfARoleStays() {
        assertSame(RUN, ScenarioCompaction.withNodes(RUN, List.of("n2", "n3", "n4")));
        assertSame(RUN, ScenarioCompaction.withNodes(RUN, List.of("n0", "n1")));
    }

    @Test
    void renamedNodesKeepTheirRolesFaultsAndClients() {
        ScenarioRun smaller = ScenarioCompaction.withNodes(RUN, List.of("n1", "n3", "n4"));
        TestPlan plan = smaller.plan();
        assertEquals(
                List.of("db", "app", "app"),
                plan.nodes().stream().map(node -> plan.roleOf(node).name()).toList());
        List<Event> events = smaller.scenario().events();
        assertEquals("n2", plan.clients().nodeOfClient(events.get(0).client()));
        assertEquals(new FaultTarget.Nodes(List.of("n0")), events.get(1).aim());
        assertEquals("n1", plan.clients().nodeOfClient(events.get(2).client()));
    }

    /** A run that was shrunk has thousands of such rules, since most of its messages are gone. */
    @Test
    void aRuleForATimeWithoutMessagesIsAnIdleLine() {
        Scenario scenario = Scenario.read("mine.txt", """
                0 client 0 echo "a"
                c* -> n0 echo 5ms from 100 until 200
                c* -> n0 echo 1ms
                """);
        TestPlan plan = RUN.plan().toBuilder().equalNodes(ECHO, List.of("n0")).build();
        ShrinkTrial trial = new ShrinkTrial(new ScenarioRun(plan, scenario), false);
        trial.play();
        assertEquals(1, trial.effectiveScenario().messages().size());
    }
}
