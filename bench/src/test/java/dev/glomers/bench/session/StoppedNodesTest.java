package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

class StoppedNodesTest {
    private static final long CHANGE_NANOS = Duration.ofSeconds(2).toNanos();

    /** @param serves decides by a node's id, and by whether the first two seconds are over */
    private static Outcome run(BiPredicate<String, Boolean> serves) {
        Protocol protocol = node -> node.on("generate", request -> {
            boolean isServed = serves.test(node.id(), node.nowNanos() > CHANGE_NANOS);
            node.reply(
                    request,
                    isServed
                            ? Json.body("generate_ok").put("id", node.id() + " " + node.nowNanos())
                            : Json.body("error").put("code", 11));
        });
        return Simulation.of("unique-ids", () -> protocol)
                .nodes(2)
                .rate(20)
                .timeLimit(Duration.ofSeconds(10))
                .seed(1)
                .run();
    }

    @Test
    void aNodeThatStopsForGoodDoesNotPassInAWorkloadWithoutFinalReads() {
        assertEquals(
                Status.UNKNOWN, run((id, isLate) -> id.equals("n0") || !isLate).status());
    }

    @Test
    void aLeaderMayStopIfAnotherNodeTakesOver() {
        run((id, isLate) -> id.equals(isLate ? "n1" : "n0")).assertValid();
    }
}
