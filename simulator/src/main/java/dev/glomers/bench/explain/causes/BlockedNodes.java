package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds nodes that send nothing more after a request of their own, typically because the loop that would read the
 * response is the one that waits for it.
 */
record BlockedNodes(Scene scene, MessageJournal journal) {
    /** A node that sends nothing for so long, although clients send it requests, is waiting for something. */
    private static final long SILENCE_NANOS = 1_000_000_000;

    Optional<Sentences> advice() {
        SortedMap<String, String> waitsFor = waitsFor();
        if (waitsFor.isEmpty() || !journal.isComplete()) {
            return Optional.empty();
        }
        for (Map.Entry<String, String> wait : waitsFor.entrySet()) {
            String node = wait.getKey();
            String peer = wait.getValue();
            if (node.equals(waitsFor.get(peer))) {
                return Optional.of(Hint.KEEP_READING.afterIf(
                        mayWaitInItsLoop(node) && mayWaitInItsLoop(peer),
                        "%s and %s have sent nothing since their requests to each other".formatted(node, peer)));
            }
        }
        String node = waitsFor.firstKey();
        return Optional.of(Hint.KEEP_READING.afterIf(
                mayWaitInItsLoop(node), node + " has sent nothing since its request to " + waitsFor.get(node)));
    }

    private boolean mayWaitInItsLoop(String node) {
        return hasStoppedReading(node) && !hasOtherObstacle(node);
    }

    /** Whether the node has left the last request of a client unread, and all that came after it. */
    private boolean hasStoppedReading(String node) {
        boolean hasStopped = false;
        for (MessageJournal.Event event : journal.events()) {
            Message message = event.message();
            if (!event.isSend() && message.dest().equals(node)) {
                hasStopped = message.packet().isLeftInStdin() && (hasStopped || Packet.isClient(message.src()));
            }
        }
        return hasStopped;
    }

    /** Whether the node got its last response, and has read others before. It may then wait for a lock, or loop. */
    private boolean hasOtherObstacle(String node) {
        Message last = journal.messages().stream()
                .filter(message -> message.src().equals(node))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        List<AnsweredRequest> calls = TestTraffic.withReplies(
                        journal.messages(), (caller, callee) -> caller.equals(node) && callee.equals(last.dest()))
                .stream()
                .filter(call -> call.response().isReceived())
                .toList();
        return calls.stream().anyMatch(call -> call.request().equals(last))
                && calls.stream().anyMatch(call -> call.response().receivedNanos() < last.sentNanos());
    }

    /** Maps each silent node to the receiver of its last request. */
    private SortedMap<String, String> waitsFor() {
        Map<String, Message> lastSent = new TreeMap<>();
        Map<String, Long> lastClientRequestNanos = new TreeMap<>();
        for (Message message : journal.messages()) {
            lastSent.put(message.src(), message);
            if (message.isReceived() && Packet.isClient(message.src())) {
                lastClientRequestNanos.put(message.dest(), message.receivedNanos());
            }
        }
        SortedMap<String, String> waitsFor = new TreeMap<>();
        lastSent.forEach((node, request) -> {
            if (!request.packet().involvesClient()
                    && lastClientRequestNanos.getOrDefault(node, 0L) - request.sentNanos() > SILENCE_NANOS
                    && request.body().has("msg_id")) {
                waitsFor.put(node, request.dest());
            }
        });
        // A node that was killed or paused is silent for that reason.
        for (Outage outage : Outage.of(scene)) {
            Message last = lastSent.get(outage.node());
            if (last != null && outage.toNanos() > last.sentNanos()) {
                waitsFor.remove(outage.node());
            }
        }
        return waitsFor;
    }
}
