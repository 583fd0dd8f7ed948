package dev.glomers.bench.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.Control.Outcome;
import dev.glomers.bench.hunt.Control.Result;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Each outcome of a control needs its own evidence. The nodes are Java protocols. */
final class ControlTest {
    private static TestPlan plan(String workload, Protocol protocol) {
        return TestPlan.builder(WorkloadFactory.find(workload).orElseThrow())
                .equalNodes(new Launch.InThisJvm(List.of(), () -> protocol), List.of("n0", "n1"))
                .concurrency(2)
                .faults(FaultPlan.of(Fault.KILL))
                .seed(1)
                .build();
    }

    private static Result control(String workload, Protocol protocol) {
        return new Control(plan(workload, protocol), failure -> false).run();
    }

    private static void keep(Node node, JsonNode entry) {
        node.storage().append("log", entry);
        node.storage().sync();
    }

    private static List<JsonNode> kept(Node node) {
        return node.storage().readLog("log").entries();
    }

    /** A correct node, which repeats an id only if it loses what it has synced. */
    private static void durableIds(Node node) {
        node.on("generate", request -> {
            keep(node, request.body());
            node.reply(
                    request,
                    Json.body("generate_ok")
                            .put("id", node.id() + "-" + kept(node).size()));
        });
    }

    private static void echo(Node node, Consumer<JsonNode> sideEffect) {
        node.on("echo", request -> {
            sideEffect.accept(request.body());
            node.reply(request, Json.body("echo_ok").set("echo", request.body().get("echo")));
        });
    }

    @Test
    void aSystemThatSurvivesKillsShowsTheLoss() {
        assertTrue(Session.run(plan("unique-ids", ControlTest::durableIds), Optional.empty())
                .isValid());
        assertEquals(
                Outcome.NOTICED, control("unique-ids", ControlTest::durableIds).outcome());
    }

    @Test
    void aKnownFailureIsNoSignOfTheLoss() {
        assertEquals(
                Outcome.UNDECIDED,
                new Control(plan("unique-ids", ControlTest::durableIds), failure -> true)
                        .run()
                        .outcome());
    }

    @Test
    void aWorkloadThatNeverReadsTheDataDoesNotNotice() {
        assertEquals(
                Outcome.NOT_NOTICED,
                control("echo", node -> echo(node, body -> keep(node, body))).outcome());
    }

    @Test
    void aSystemWithoutStorageHasNothingToLose() {
        assertEquals(
                Outcome.NOTHING_TO_LOSE,
                control("echo", node -> echo(node, body -> {})).outcome());
    }

    @Test
    void aSystemThatDoesNotStartAgainLeavesTheControlUndecided() {
        Protocol startsOnce = node -> {
            if (!kept(node).isEmpty()) {
                throw new IllegalStateException("the log is damaged");
            }
            durableIds(node);
        };
        Result result = control("unique-ids", startsOnce);
        assertEquals(Outcome.UNDECIDED, result.outcome());
        assertTrue(result.detail().contains("did not start again"), result::toString);
    }

    @Test
    void missingResponsesAreNoSignOfTheLoss() {
        Protocol fallsSilent = node -> {
            if (node.storage().read("started").isPresent()) {
                node.on("generate", request -> {});
            } else {
                node.storage().write("started", Json.body("yes"));
                durableIds(node);
            }
        };
        assertEquals(Result.undecided("no op succeeded after the loss"), control("unique-ids", fallsSilent));
    }

    @Test
    void onlyTestsWithCrashesGetAControl() {
        TestPlan plan = plan("unique-ids", ControlTest::durableIds);
        assertTrue(Control.appliesTo(plan));
        assertFalse(Control.appliesTo(plan.withFaults(FaultPlan.of(Fault.PARTITION, Fault.PAUSE))));
    }
}
