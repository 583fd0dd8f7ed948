package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Explains why a node never got an element of a set: the last messages with it were lost, and their sender gave up. */
record AbandonedValues(Scene scene, MessageJournal journal) {
    /** A node that has not sent a value again for so long has given up. */
    private static final long GIVE_UP_NANOS = 5_000_000_000L;
    /** How many values are searched for retransmissions. Each search reads the whole journal. */
    private static final int MAX_SAMPLED_VALUES = 20;

    Optional<Sentences> advice(MissingValue missing) {
        List<Message> carriers = ValueMessages.of(scene, journal, missing);
        Set<String> unreached = unreachedNodes(missing, carriers);
        Message last = null;
        for (Message message : carriers) {
            // TCP retransmits by itself, and a server has its own rules for replication.
            if (!message.packet().isSegment()
                    && unreached.contains(message.packet().dest())) {
                last = message;
            }
        }
        if (last == null || scene.endNanos() - last.sentNanos() <= GIVE_UP_NANOS || journal.unseen() != 0) {
            return Optional.empty();
        }
        String src = last.packet().src();
        if (wasDownAfter(src, last.sentNanos())) {
            return Optional.empty();
        }
        String dest = last.packet().dest();
        long attempts =
                carriers.stream().filter(each -> isBetween(each, src, dest)).count();
        String sent = "%s sent %s to %s %s"
                .formatted(src, missing.value(), dest, attempts == 1 ? "once" : attempts + " times");
        String acknowledgement = last.packet().type() + "_ok";
        if (arrivedBeforeNextRetry(acknowledgement, last, missing)) {
            return Optional.of(Sentences.withHint(
                    "%s, but it never arrived. %s did not send it again after a %s from %s"
                            .formatted(sent, src, acknowledgement, dest),
                    "if that response ended the retries, let it acknowledge only the values in its request"));
        }
        return Optional.of(
                new Sentences(sent + ", but it never arrived", "send it again until " + dest + " has acknowledged it"));
    }

    /** A sender may have stopped only because it was killed, or paused until the end of the test. */
    private boolean wasDownAfter(String node, long timeNanos) {
        return Outage.of(scene).stream()
                .filter(outage -> outage.hasEndedNode() || outage.toNanos() == Outage.NEVER)
                .anyMatch(outage -> outage.node().equals(node) && outage.toNanos() > timeNanos);
    }

    private Set<String> unreachedNodes(MissingValue missing, List<Message> carriers) {
        Set<String> nodes = new LinkedHashSet<>(scene.nodes());
        scene.node(missing.added().process()).ifPresent(nodes::remove);
        for (Message message : carriers) {
            if (message.isReceived()) {
                nodes.remove(message.packet().dest());
            }
        }
        nodes.removeAll(OpaqueRoutes.reached(scene, journal, missing, carriers));
        return nodes;
    }

    /** An acknowledgement explains the end of the retries only if it came before the next retry was due. */
    private boolean arrivedBeforeNextRetry(String acknowledgement, Message last, MissingValue missing) {
        String src = last.packet().src();
        long dueNanos = last.sentNanos() + 2 * retryIntervalNanos(src, missing);
        for (Message message : journal.messages()) {
            if (isBetween(message, last.packet().dest(), src)
                    && message.isReceived()
                    && message.receivedNanos() > last.sentNanos()
                    && message.receivedNanos() <= dueNanos
                    && acknowledgement.equals(message.packet().type())) {
                return true;
            }
        }
        return false;
    }

    /**
     * The longest time after which a node sent a value again to the same receiver. Zero if it was not seen to do so.
     */
    private long retryIntervalNanos(String sender, MissingValue missing) {
        Op added = missing.added();
        List<Op> nearby = scene.history()
                .clientOps()
                .filter(op -> op.isOk(added.f()) && op.value() != null)
                .sorted(Comparator.comparingLong(op -> Math.abs(op.timeNanos() - added.timeNanos())))
                .limit(MAX_SAMPLED_VALUES)
                .toList();
        long longestNanos = 0;
        for (Op op : nearby) {
            Map<String, Message> previous = new TreeMap<>();
            MissingValue value = new MissingValue(null, Objects.requireNonNull(op.value()), op, Optional.empty());
            for (Message message : ValueMessages.of(scene, journal, value)) {
                Packet packet = message.packet();
                // A response that echoes a value is not a retry.
                if (packet.src().equals(sender) && !EventText.body(packet).has("in_reply_to")) {
                    Message before = previous.put(packet.dest(), message);
                    if (before != null) {
                        longestNanos = Math.max(longestNanos, message.sentNanos() - before.sentNanos());
                    }
                }
            }
        }
        return longestNanos;
    }

    private static boolean isBetween(Message message, String src, String dest) {
        return message.packet().src().equals(src) && message.packet().dest().equals(dest);
    }
}
