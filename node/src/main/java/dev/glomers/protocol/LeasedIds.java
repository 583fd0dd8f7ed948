package dev.glomers.protocol;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Timer;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The strategy {@code lease} of {@link UniqueIds}: ids are the values of one counter. The nodes pass a lease on it around a ring,
 * as {@code lease {term, next}}, and only the holder answers clients.
 *
 * <p>This is wrong on purpose. A node that has waited too long trusts its timer, and takes the lease with the last value that it
 * has seen. But the holder may only be slow, paused or cut off, and has used the next values already.
 */
final class LeasedIds {
    private static final Duration HOLD = Duration.ofMillis(20);

    /** The time that each node of the ring may take, with its message. */
    private static final Duration MAX_TURN = Duration.ofMillis(200);

    private final Node node;
    private final List<Message> waiting = new ArrayList<>();
    private long term;
    private long next;
    private Timer timer;

    LeasedIds(Node node) {
        this.node = node;
        this.timer = node.id().equals(node.nodeIds().get(0)) ? node.after(HOLD, this::useLease) : awaitLease();
        node.on("generate", waiting::add);
        node.on("lease", this::accept);
    }

    private void accept(Message lease) {
        Fields.requirePeer(node, lease);
        long offeredTerm = Fields.integer(lease, "term");
        long offeredNext = Fields.integer(lease, "next");
        if (offeredTerm > term) {
            term = offeredTerm;
            next = Math.max(next, offeredNext);
            timer.cancel();
            timer = node.after(HOLD, this::useLease);
        }
    }

    private void useLease() {
        waiting.forEach(request -> node.reply(request, Json.body("generate_ok").put("id", Long.toString(next++))));
        waiting.clear();
        term++;
        if (!node.peers().isEmpty()) {
            List<String> ring = node.nodeIds();
            String successor = ring.get((ring.indexOf(node.id()) + 1) % ring.size());
            node.send(successor, Json.body("lease").put("term", term).put("next", next));
        }
        timer = awaitLease();
    }

    private Timer awaitLease() {
        return node.after(MAX_TURN.multipliedBy(node.nodeIds().size()), this::useLease);
    }
}
