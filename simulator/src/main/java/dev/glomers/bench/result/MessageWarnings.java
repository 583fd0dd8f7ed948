package dev.glomers.bench.result;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the mistakes in the messages of a test that do no harm in virtual time, but can on the real clock. Each engine passes
 * it the messages in the order in which they were sent, from {@code init} on.
 */
public final class MessageWarnings {
    private final ClientRequests clients = new ClientRequests();
    private final RetryLoops loops = new RetryLoops();
    private long lastNanos;

    public void sent(Message message, long nanos) {
        lastNanos = nanos;
        if (Packet.isClient(message.src())) {
            clients.requested(message);
        } else if (Packet.isClient(message.dest())) {
            clients.responded(message);
        } else {
            loops.sent(message, nanos);
        }
    }

    /** The warnings about a second {@code init_ok}, which no fault can cause. */
    public List<Warning> onInit() {
        return warnings(clients.secondResponses(NodeProblem.Type.SECOND_INIT_OK));
    }

    /** The other warnings. */
    public List<Warning> in(Scene scene) {
        List<NodeProblem> problems = new ArrayList<>();
        // A node that gets a request twice may answer it twice.
        if (FaultEffects.ofSchedule(scene.history()).times(Fault.DUPLICATE) == 0) {
            problems.addAll(clients.secondResponses(NodeProblem.Type.SECOND_REPLY));
        }
        problems.addAll(
                loops.find(lastNanos, clients, scene.history().hasEffectiveFaults() ? scene.nodes() : List.of()));
        return warnings(problems);
    }

    private static List<Warning> warnings(List<NodeProblem> problems) {
        return NodeProblem.groups(problems).stream()
                .map(group -> NodeProblem.warning(group))
                .toList();
    }
}
