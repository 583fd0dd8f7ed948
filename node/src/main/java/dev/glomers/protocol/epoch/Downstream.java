package dev.glomers.protocol.epoch;

import dev.glomers.protocol.epoch.EpochMessage.Kind;
import dev.glomers.service.Alarm;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends batches to this node's children. The hub sends one batch per epoch while there are new items, and a last one
 * which says that no other follows. Other nodes pass the batches of their parent on at once.
 */
final class Downstream {
    /** How often a child that does not answer gets its missing items again, unless two epochs are longer. */
    private static final Duration REMIND_INTERVAL = Duration.ofSeconds(1);

    /** How many other nodes are asked to contact an unreachable child. */
    private static final int HELPERS = 4;

    /** For how many batches the hub remembers the time, to measure round trips. */
    private static final int REMEMBERED_BATCHES = 8;

    /** The minimum number of batches per extra batch. When all nodes are slow, more messages don't help. */
    private static final int EXTRA_COST = 3;

    private final ReplicationState state;
    private final EpochTiming timing;
    private final Alarm nextBatch;
    private final Alarm extraBatch;
    private final Map<Long, Long> sentNanosByBeat = new LinkedHashMap<>();
    private VersionVector lastSent = new VersionVector();
    private boolean isResting = true;
    private long lastBatchNanos;
    private long nextBatchNanos;
    private long lastAnswerNanos;
    /** When the hub must send the oldest item that its children lack. */
    private long deadlineNanos = Long.MAX_VALUE;

    /** Grows by one with each batch. An extra batch costs {@link #EXTRA_COST}. */
    private int extraCredit = EXTRA_COST;

    Downstream(ReplicationState state) {
        this.state = state;
        this.timing = state.timing;
        this.nextBatch = new Alarm(state.node, this::sendBatchWhenGathered);
        this.extraBatch = new Alarm(state.node, this::sendExtraBatch);
        if (state.position.isHub()) {
            state.peers.forEach(peer -> peer.setChild(true));
        }
        if (!state.peers.isEmpty()) {
            state.node.every(REMIND_INTERVAL, this::remind);
        }
    }

    /** The number of levels below this node. */
    int levels() {
        return state.peers.stream()
                .filter(Peer::isActive)
                .mapToInt(Peer::levels)
                .reduce(0, Math::max);
    }

    /** @param isOverdue whether the batch can't wait until the end of the epoch */
    void scheduleBatch(boolean isOverdue) {
        long soon = state.now() + timing.gather();
        if (isResting) {
            isResting = false;
            sendBatchAt(soon);
        } else if (isOverdue) {
            sendBatchAt(Math.min(nextBatchNanos, Math.max(soon, lastBatchNanos + timing.minEpoch())));
        }
    }

    /**
     * Schedules an extra batch if the hub has received items, the oldest of this age, that missed a batch and can't
     * wait for the next one. The extra batch is as late as possible, so that it contains more items.
     */
    void itemsArrived(long age) {
        long now = state.now();
        long deadline = now - age + timing.maxAge();
        if (deadline >= deadlineNanos) {
            return;
        }
        deadlineNanos = deadline;
        // An extra batch is useless if the next one leaves before it arrives.
        long latest = nextBatchNanos - timing.roundTrip() / 2;
        // A little before the deadline, since this node may be late, too.
        long at = Math.max(now + timing.gather(), Math.min(deadline - timing.maxGather(), latest));
        if (!isResting && at <= latest && deadline + timing.maxGather() < nextBatchNanos) {
            extraBatch.set(Duration.ofNanos(at - now));
        }
    }

    /** Does not change the time of the next regular batch. */
    private void sendExtraBatch() {
        if (extraCredit < EXTRA_COST) {
            return;
        }
        extraCredit -= EXTRA_COST;
        state.appendPending();
        long now = state.now();
        long untilAnswers = lastBatchNanos + timing.answerAfter() - now;
        beginBatch(now);
        sendToChildren(untilAnswers > 0 ? OptionalLong.of(untilAnswers) : OptionalLong.empty(), untilNextBatch());
    }

    void receiveAnswer(Peer peer, EpochMessage message) {
        peer.setChild(true);
        peer.answered(message.levels());
        long now = state.now();
        lastAnswerNanos = now;
        EpochMessage.Route route = message.route();
        Long sentNanos = sentNanosByBeat.get(route.beat());
        if (sentNanos != null && message.heldNanos().isPresent() && route.depth() == 1) {
            timing.addRoundTrip(now - sentNanos - message.heldNanos().getAsLong());
        }
        if (message.isLacking()) {
            offer(peer, OptionalLong.empty(), untilNextBatch());
        } else if (route.beat() == state.position.route().beat()) {
            peer.resendUnacknowledged();
        }
    }

    /** Begins to send batches as a hub, first to the nodes that look for one. */
    void start(List<Peer> seekers) {
        seekers.forEach(peer -> peer.setChild(true));
        isResting = false;
        sendBatchAt(state.now());
    }

    /** Ends the batches of a hub, since this node has a parent now. */
    void stop() {
        isResting = true;
        nextBatch.cancel();
        extraBatch.cancel();
        deadlineNanos = Long.MAX_VALUE;
    }

    /**
     * Passes on a batch of the parent. This node answers it after {@code answerAfter}, and its children must do so one
     * hop earlier.
     */
    void passOn(OptionalLong answerAfter, OptionalLong nextAfter) {
        sendToChildren(
                answerAfter.stream()
                        .map(nanos -> Math.max(0, nanos - timing.hop()))
                        .findFirst(),
                nextAfter);
    }

    /** The time until the hub's next batch; empty if there are no new items. */
    OptionalLong untilNextBatch() {
        return isResting ? OptionalLong.empty() : OptionalLong.of(Math.max(0, nextBatchNanos - state.now()));
    }

    private void sendBatchAt(long nanos) {
        nextBatchNanos = nanos;
        nextBatch.set(Duration.ofNanos(Math.max(0, nanos - state.now())));
    }

    /** Waits while answers keep coming, since an item that misses this batch waits for an epoch. */
    private void sendBatchWhenGathered() {
        long latest = Math.min(nextBatchNanos + timing.maxGather(), Math.max(nextBatchNanos, deadlineNanos));
        // Earlier answers belong to an earlier batch.
        boolean hasAnswers = lastAnswerNanos > lastBatchNanos + timing.answerAfter();
        long quiet = hasAnswers ? lastAnswerNanos + timing.gather() : nextBatchNanos + 2 * timing.gather();
        long left = Math.min(quiet, latest) - state.now();
        if (left > 0) {
            nextBatch.set(Duration.ofNanos(left));
        } else {
            sendBatch();
        }
    }

    private void sendBatch() {
        state.appendPending();
        long now = state.now();
        isResting = lastSent.covers(state.version());
        lastSent = state.version().copy();
        extraCredit = Math.min(extraCredit + 1, 2 * EXTRA_COST);
        beginBatch(now);
        lastBatchNanos = now;
        timing.begin(Math.max(1, levels()), now - nextBatchNanos);
        OptionalLong nextAfter = isResting ? OptionalLong.empty() : OptionalLong.of(timing.epoch());
        sendToChildren(OptionalLong.of(timing.answerAfter()), nextAfter);
        if (!isResting) {
            sendBatchAt(now + timing.epoch());
        }
    }

    private void beginBatch(long now) {
        deadlineNanos = Long.MAX_VALUE;
        extraBatch.cancel();
        sentNanosByBeat.put(state.position.nextBeat(), now);
        if (sentNanosByBeat.size() > REMEMBERED_BATCHES) {
            sentNanosByBeat.remove(sentNanosByBeat.keySet().iterator().next());
        }
    }

    private void sendToChildren(OptionalLong answerAfter, OptionalLong nextAfter) {
        List<Peer> active = state.peers.stream().filter(Peer::isActive).toList();
        List<Peer> unreachable = active.stream().filter(Peer::needsHelp).toList();
        List<Peer> reachable = active.stream().filter(peer -> !peer.needsHelp()).toList();
        for (Peer peer : active) {
            ObjectNode message = message(Kind.BATCH, peer, answerAfter, nextAfter);
            int index = reachable.indexOf(peer);
            for (int i = 0; i < unreachable.size() && index >= 0; i++) {
                // Asks other nodes with each batch, since not every node can reach every other.
                int first = (int) ((i + state.position.route().beat()) * HELPERS % reachable.size());
                if (Math.floorMod(index - first, reachable.size()) < HELPERS) {
                    message.withArray("missed").add(unreachable.get(i).id);
                }
            }
            peer.batchSent();
            state.send(peer, message);
        }
    }

    private void remind() {
        if (state.position.isSearching()) {
            return;
        }
        long interval = Math.max(REMIND_INTERVAL.toNanos(), 2 * timing.epoch());
        for (Peer peer : state.peers) {
            boolean isLacking = peer.isChild() && !peer.has().covers(state.version());
            if (isLacking && peer.wasSentNothingFor(interval, state.now())) {
                // An offer instead of a batch, since the time of its answer must not count as a round trip.
                offer(peer, OptionalLong.of(0), untilNextBatch());
            }
        }
    }

    /** Offers a connection, with all items that the peer has not acknowledged. */
    void offer(Peer peer, OptionalLong answerAfter, OptionalLong nextAfter) {
        peer.resendUnacknowledged();
        state.send(peer, message(Kind.OFFER, peer, answerAfter, nextAfter));
    }

    private ObjectNode message(Kind kind, Peer peer, OptionalLong answerAfter, OptionalLong nextAfter) {
        ObjectNode message = state.messageWithItems(kind, peer);
        answerAfter.ifPresent(nanos -> message.put("answer_after", EpochMessage.micros(nanos)));
        nextAfter.ifPresent(nanos -> message.put("next_after", EpochMessage.micros(nanos)));
        // Only differences of this time have a meaning, so it can wrap around.
        message.put("sent", Math.floorMod(state.now() / 1000, EpochMessage.MAX_NUMBER));
        return message.put("round_trip", EpochMessage.micros(timing.roundTrip()));
    }
}
