package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;

/** Which tests lack evidence, and which only look as if they did. */
final class TestEvidenceIT {
    /** Only n0 answers echo. The other nodes do this with each request. */
    private static Simulation withOthers(BiConsumer<Node, Message> other) {
        Supplier<Protocol> protocol = () -> node -> {
            node.on("heartbeat", message -> {});
            node.on("echo", message -> {
                if (node.id().equals("n0")) {
                    node.reply(
                            message,
                            Json.body("echo_ok").set("echo", message.body().get("echo")));
                } else {
                    other.accept(node, message);
                }
            });
        };
        return Simulation.of("echo", protocol).rate(5).timeLimit(Duration.ofSeconds(20));
    }

    private static void refuse(Node node, Message request) {
        node.reply(request, Json.body("error").put("code", 11));
    }

    private static List<EvidenceGap.Kind> gaps(Simulation simulation) {
        return Session.run(simulation.run().plan(), Optional.empty()).evidence().gaps().stream()
                .map(EvidenceGap::kind)
                .toList();
    }

    @Test
    void nodesThatOnlyRefuseAndNeverContactAPeerAreAbsent() {
        assertEquals(List.of(EvidenceGap.Kind.ABSENT_NODES), gaps(withOthers(TestEvidenceIT::refuse)));
    }

    @Test
    void followersMayRefuseEveryRequest() {
        assertEquals(List.of(), gaps(withOthers((node, request) -> {
            node.send("n0", Json.body("heartbeat"));
            refuse(node, request);
        })));
    }

    @Test
    void nodesThatNeverRespondAreSilentEvenIfTheyContactAPeer() {
        assertEquals(
                List.of(EvidenceGap.Kind.SILENT_NODES),
                gaps(withOthers((node, request) -> node.send("n0", Json.body("heartbeat")))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo", "g-set"})
    void correctNodesLackNoEvidenceUnderFaults(String program) throws ProgramArgumentException {
        for (long seed = 1; seed <= 12; seed++) {
            Simulation simulation = Simulation.of(program, Programs.parse(List.of(program)))
                    .rate(5)
                    .nemesis("kill", "pause", "partition")
                    .nemesisInterval(Duration.ofSeconds(seed))
                    .seed(seed);
            assertEquals(List.of(), gaps(simulation), "seed " + seed);
        }
    }

    @Test
    void finalReadsOfASetAreRecognizedWithoutAMark() {
        Supplier<Protocol> tiring = () -> node -> {
            ArrayNode elements = Json.object().putArray("value");
            node.on("add", message -> {
                elements.add(message.body().get("element"));
                node.reply(message, Json.body("add_ok"));
            });
            node.on("read", message -> {
                if (node.nowNanos() < Duration.ofSeconds(5).toNanos()) {
                    node.reply(message, Json.body("read_ok").set("value", elements.deepCopy()));
                }
            });
        };
        Simulation simulation = Simulation.of("g-set", tiring).nodes(1).rate(10).timeLimit(Duration.ofSeconds(2));

        assertEquals(List.of(EvidenceGap.Kind.NO_FINAL_READ), gaps(simulation));
        Outcome outcome = simulation.run();
        assertEquals(Status.UNKNOWN, outcome.status());
        assertEquals(Validity.VALID, outcome.verdict().validity(), "the verdict is that of Maelstrom");
    }
}
