package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the messages between services for a picture that has no room for all. A database serves no clients, so
 * without these it would have no lane.
 */
final class ServiceCalls {
    private static final int MAX_DURING_OPS = 24;
    private static final int MAX_BEFORE_OUTAGE = 8;

    private ServiceCalls() {}

    /**
     * The first messages during the ops of a finding, and the last ones of the node that went down next. Empty if all
     * nodes serve clients, as in a cluster, whose messages are mostly heartbeats.
     */
    static List<Message> near(Finding finding, Scene scene, MessageJournal journal) {
        if (scene.clients().nodes().containsAll(scene.nodes())) {
            return List.of();
        }
        List<Message> calls = journal.messages().stream()
                .filter(message -> !message.packet().involvesClient())
                .toList();
        // A final read only shows the failure.
        List<Op> causes = finding.ops().stream()
                .filter(op -> !invocation(scene, op).isFinal())
                .toList();
        List<Message> near = new ArrayList<>();
        calls.stream()
                .filter(call -> causes.stream().anyMatch(op -> isDuring(call, op, scene)))
                .limit(MAX_DURING_OPS)
                .forEach(near::add);
        long firstNanos = causes.stream()
                .mapToLong(op -> invocation(scene, op).timeNanos())
                .min()
                .orElse(0);
        Outage.of(scene).stream()
                .filter(outage -> outage.fromNanos() >= firstNanos)
                .min(Comparator.comparing(Outage::fromNanos))
                .ifPresent(outage -> lastBefore(outage, calls).forEach(near::add));
        return near;
    }

    private static Op invocation(Scene scene, Op op) {
        return scene.history().invocation(op).orElse(op);
    }

    private static boolean isDuring(Message call, Op op, Scene scene) {
        return call.sentNanos() >= invocation(scene, op).timeNanos() && call.sentNanos() <= op.timeNanos();
    }

    private static Stream<Message> lastBefore(Outage outage, List<Message> calls) {
        List<Message> before = calls.stream()
                .filter(call -> call.sentNanos() < outage.fromNanos())
                .filter(call -> call.src().equals(outage.node()) || call.dest().equals(outage.node()))
                .toList();
        return before.stream().skip(Math.max(0, before.size() - MAX_BEFORE_OUTAGE));
    }
}
