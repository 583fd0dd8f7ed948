package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Protocol;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Nodes that leave and join: those that can, and those that can't. */
class MembershipTest {
    private static Outcome run(String workload, Supplier<Protocol> nodes, String... faults) {
        return Simulation.of(workload, nodes)
                .nodes(5)
                .clientsPerNode(2)
                .rate(50)
                .timeLimit(Duration.ofSeconds(15))
                .nemesis(faults)
                .nemesisInterval(Duration.ofSeconds(1))
                .seed(1)
                .run();
    }

    private static List<String> values(Outcome outcome, String f) {
        return outcome.history().ops().stream()
                .filter(op -> op.f().equals(f))
                .map(op -> Edn.write(op.value()))
                .toList();
    }

    @Test
    void nodesLeaveAndAllAreMembersInTheEnd() {
        Outcome outcome = run("queue", ShippedNodes.of("queue"), "membership", "partition", "kill");
        outcome.assertValid();
        assertTrue(values(outcome, "leave").stream().anyMatch(value -> value.contains(":left")), outcome::toString);
        List<String> joins = values(outcome, "join");
        assertEquals("[:members [\"n0\" \"n1\" \"n2\" \"n3\" \"n4\"]]", joins.get(joins.size() - 1));
    }

    @Test
    void anOpOnANodeThatIsNoMemberFailsForCertain() {
        for (String workload : List.of("g-set", "g-counter", "broadcast", "lin-kv", "kafka", "txn-list-append")) {
            Outcome outcome = run(workload, () -> new Outsider(workload), "membership");
            List<Op> ended = outcome.history()
                    .clientOps()
                    .filter(op -> op.type() != OpType.INVOKE && !op.f().equals("crash"))
                    .toList();
            assertTrue(ended.size() > 100, workload);
            for (Op op : ended) {
                assertEquals(OpType.FAIL, op.type(), () -> workload + " " + op);
                assertTrue(op.toString().contains("not-a-member"), op::toString);
            }
        }
    }

    /** Knows of itself only that it is no member. */
    private record Outsider(String workload) implements Protocol {
        @Override
        public void start(dev.glomers.node.Node node) {
            for (String type : List.of(
                    "topology",
                    "broadcast",
                    "read",
                    "add",
                    "write",
                    "cas",
                    "txn",
                    "send",
                    "poll",
                    "commit_offsets",
                    "list_committed_offsets")) {
                node.on(type, request -> {
                    throw new RpcError(ErrorCode.NOT_A_MEMBER, workload);
                });
            }
        }
    }

    @Test
    void aNodeThatDoesNotSupportItIsToldSoAndNotFailed() {
        Protocol silent = node -> {
            node.on(
                    "echo",
                    request -> node.reply(
                            request,
                            Json.body("echo_ok").set("echo", request.body().get("echo"))));
            node.on("add_member", request -> {});
            node.on("remove_member", request -> {});
        };
        List<String> told = new ArrayList<>();
        for (Supplier<Protocol> nodes : List.<Supplier<Protocol>>of(ShippedNodes.of("echo"), () -> silent)) {
            Outcome outcome = run("echo", nodes, "membership");
            assertEquals(Validity.VALID, outcome.verdict().validity());
            told.add(outcome.warnings().stream()
                    .filter(warning -> warning.contains("answer add_member and remove_member"))
                    .findFirst()
                    .orElseThrow());
        }
        assertEquals(told.get(0), told.get(1));
    }

    @Test
    void theLastNodeOfALargerClusterIsNew() {
        Set<String> inits = new LinkedHashSet<>();
        Protocol program = node ->
                inits.add(node.nodeIds().size() + " " + node.initialMemberIds().size());
        for (int nodes : new int[] {1, 3, 4, 5}) {
            for (String fault : List.of("membership", "partition")) {
                Simulation.of("echo", () -> program)
                        .nodes(nodes)
                        .timeLimit(Duration.ofSeconds(1))
                        .nemesis(fault)
                        .run();
            }
        }
        assertEquals("[1 1, 3 3, 4 3, 4 4, 5 4, 5 5]", inits.toString());
    }
}
