package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.node.Timer;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages after a latency, unless a partition drops them.
 *
 * <p>Clients only have the latency of a hop, as if they ran on the node's machine. Services have the latency of
 * servers.
 *
 * <p>A message counts as sent once, even if it is dropped, lost or duplicated, or its receiver is dead. So messages per
 * op measure the nodes, not the faults.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/net.clj">maelstrom.net</a>
 */
public final class Network {
    /** In the targets of a fault, this id stands for all clients that use TCP. */
    public static final String ALL_CLIENTS = "c*";

    static final long NANOS_PER_MILLI = 1_000_000;

    private static final int MAX_LISTED = 10;

    private final EventLoop loop;
    private final Latency latency;
    private final HopDelay hopDelay;
    private final DeliveryPolicy policy;
    private final NetworkLog log;
    private final NetworkStats stats = new NetworkStats();
    private final Connections connections;
    private final SortedMap<String, Inbox> inboxes = new TreeMap<>();
    /** What waits for nodes that were killed, and are not ready yet. */
    private final SortedMap<String, Inbox> kept = new TreeMap<>();

    private long nextMessageId;
    private int maxBacklog;
    private final List<Blockade> blockades = new ArrayList<>();

    /** The name of the fault that has paused or killed each node. */
    private final SortedMap<String, String> halted = new TreeMap<>();

    private final Set<String> countedNodes = new LinkedHashSet<>();
    private final List<BiFunction<Packet, List<Long>, List<Long>>> faults = new ArrayList<>();
    private final SortedMap<String, SortedMap<Long, TimedOutRequest>> timedOut = new TreeMap<>();
    private final SortedMap<String, AwaitedReply> awaited = new TreeMap<>();
    private final Set<String> departed = new TreeSet<>();
    private final Set<String> mayReplyLate = new TreeSet<>();
    /** The number of messages between servers, for latencies that depend on it. */
    private final Map<String, Integer> sentByKind = new TreeMap<>();

    /** When the hop of each sender's latest message ends. */
    private final Map<String, Long> hopEndsNanos = new LinkedHashMap<>();

    /** When each server's latest message to another one is put into an inbox. */
    private final Map<String, Long> queuedNanos = new LinkedHashMap<>();

    /** When a partition last dropped a message. */
    private long lastDropNanos = Long.MIN_VALUE;

    private boolean mayAllReplyLate;
    private boolean sleepsWholeMillis;
    private Consumer<LateReply> lateReplies = reply -> {};
    private Consumer<UnmatchedResponse> misfitReplies = reply -> {};

    /**
     * The misfit is the latest message that the node sent instead, which is most likely the answer; null if there is
     * none.
     */
    private record AwaitedReply(
            String node, long msgId, @Nullable Message misfit) {
        /** Whether this is the reply, whoever it is for. */
        boolean isReply(Message message) {
            return message.src().equals(node) && message.inReplyTo().equals(OptionalLong.of(msgId));
        }
    }

    private record TimedOutRequest(String type, long sentNanos, long waitedNanos) {}

    /** Clients send nothing before. */
    private long clientsWaitUntilNanos;

    private @Nullable Timer nextLookAhead;

    public Network(EventLoop loop, Latency latency, HopDelay hopDelay, DeliveryPolicy policy, NetworkLog log) {
        this.loop = loop;
        this.latency = latency;
        this.hopDelay = hopDelay;
        this.policy = policy;
        this.log = log;
        this.connections = new Connections(loop, this);
    }

    public void attach(String id, Receiver receiver) {
        attachClosed(id, receiver);
        setReading(id, true);
    }

    /** Like {@link #attach}, but messages wait until a call of {@link #setReading}. */
    public void attachClosed(String id, Receiver receiver) {
        Inbox known = inboxes.get(id);
        if (known != null && known.isKept()) {
            kept.put(id, known);
        } else if (known != null && !known.isClosed()) {
            throw new IllegalStateException("there is a " + id + " on the network already");
        }
        departed.remove(id);
        halted.remove(id);
        mayReplyLate.remove(id);
        inboxes.put(id, new Inbox(this, loop, id, receiver));
    }

    /** Keeps the messages for a node until it has started, in the order in which its reader takes them. */
    void holdUntil(String id, long nanos) {
        Objects.requireNonNull(inboxes.get(id), id).holdUntil(nanos);
    }

    /**
     * Lets messages arrive as early as in Maelstrom, whose reader rounds the rest of a latency down to whole milliseconds
     * before it sleeps. A moment has always passed by then, so a message takes a millisecond less than its latency, and a
     * latency of 1 ms is none. A message that has waited behind another loses only a fraction. TCP and UDP are not affected.
     */
    public void sleepWholeMillis() {
        sleepsWholeMillis = true;
    }

    boolean sleepsWholeMillis() {
        return sleepsWholeMillis;
    }

    /** How long a message with this latency takes if its receiver's reader is idle, without the {@link HopDelay}. */
    private long sleepNanos(long latencyMillis) {
        return Math.max(0, sleepsWholeMillis ? latencyMillis - 1 : latencyMillis) * NANOS_PER_MILLI;
    }

    /**
     * Clients send nothing before this time. So nodes for which no message waits can go on by themselves, until one can
     * arrive that another node still has to send. Only for a network in which the latency alone decides how
     * fast a message can be.
     */
    public void clientsWaitUntil(long nanos) {
        clientsWaitUntilNanos = nanos;
        lookAhead();
    }

    private void lookAhead() {
        long latencyNanos = sleepNanos(latency.leastMillis());
        if (latencyNanos == 0) {
            return;
        }
        long nothingBefore = Math.min(clientsWaitUntilNanos, loop.nowNanos() + latencyNanos);
        inboxes.forEach((id, inbox) -> {
            if (!Packet.isClient(id)) {
                inbox.expectNothingBefore(nothingBefore);
            }
        });
        if (nextLookAhead != null) {
            nextLookAhead.cancel();
        }
        nextLookAhead = nothingBefore < clientsWaitUntilNanos ? loop.schedule(latencyNanos, this::lookAhead) : null;
    }

    /** Sets whether a receiver reads its messages. Ignores an unknown id. */
    public void setReading(String id, boolean reading) {
        Inbox inbox = inboxes.get(id);
        if (inbox != null) {
            inbox.setOpen(reading);
        }
    }

    /**
     * Lets up to this many messages wait for a dead node, as Maelstrom 0.2.5 does; without this call, they are lost.
     */
    public void keepForDead(int messages) {
        maxBacklog = messages;
    }

    /**
     * Loses messages for this id, if it exists, until it is attached again, except for {@link #keepForDead}. Sending
     * them is no error.
     */
    public void markDead(String id) {
        Inbox inbox = inboxes.get(id);
        if (inbox != null && maxBacklog > 0) {
            inbox.keep(maxBacklog);
        } else if (inbox != null) {
            inbox.close();
        }
    }

    /** Delivers what has waited for a dead node that runs again, and returns the number of messages. */
    public int redeliver(String id) {
        Inbox waited = kept.remove(id);
        Inbox inbox = inboxes.get(id);
        if (waited == null || inbox == null) {
            return 0;
        }
        // Its clients may have left.
        allowLateReplies(id);
        return inbox.takeFrom(waited, maxBacklog);
    }

    /** Removes an id with its messages. Sending to it is an error from now on. */
    public void detach(String id) {
        awaited.remove(id);
        Inbox inbox = inboxes.remove(id);
        if (inbox != null) {
            inbox.close();
            departed.add(id);
        }
    }

    /**
     * Lets this node reply to clients that have left, until it is attached again. Call this after a pause, which makes
     * replies late.
     */
    public void allowLateReplies(String id) {
        mayReplyLate.add(id);
    }

    /** Does the same for all nodes, until the end of the test. */
    public void allowAllLateReplies() {
        mayAllReplyLate = true;
    }

    /** What the receiver gets of a message. A client never looks at the order of keys or the spelling of numbers. */
    public Message asDelivered(Message message) {
        return Packet.isClient(message.dest()) ? message : MaelstromJson.rewrite(message);
    }

    /**
     * Sends a message. It is a mistake if the sender or the receiver does not exist; the message is not counted then.
     */
    public void send(Packet packet) throws NodeMistake {
        if (!inboxes.containsKey(packet.src())) {
            throw new NodeMistake(NodeMistake.from(packet.src(), text(packet)));
        }
        long now = loop.nowNanos();
        Optional<LateReply> late = lateReply(packet, now);
        Inbox inbox = inboxes.get(packet.dest());
        if (inbox == null && !(late.isPresent() && (mayAllReplyLate || mayReplyLate.contains(packet.src())))) {
            throw new NodeMistake(
                    late.map(reply -> new Sentences(reply.describe(), "answer within that time, if only with an error"))
                            .orElseGet(() -> strayTo(packet)));
        }
        late.ifPresent(lateReplies);
        if (inbox == null) {
            return;
        }
        AwaitedReply wanted = awaited.get(packet.dest());
        boolean isMisfit = wanted != null
                && late.isEmpty()
                && packet.src().equals(wanted.node)
                && !wanted.isReply(packet.message());
        if (wanted != null && isMisfit) {
            awaited.put(packet.dest(), new AwaitedReply(wanted.node, wanted.msgId, packet.message()));
        }
        packet.setId(nextMessageId++);
        for (long delay : transmit(packet, true)) {
            putAfterHop(inbox, packet, now + delay);
        }
    }

    /**
     * A message between servers reaches Maelstrom's queue only at the end of its hop, so another sender's message can overtake it
     * until then. A scenario has only the whole delay, so the hop is taken to be its fraction of a millisecond.
     */
    private void putAfterHop(Inbox inbox, Packet packet, long dueNanos) {
        if (packet.involvesClient() || overtakes()) {
            inbox.put(packet, dueNanos);
            return;
        }
        long now = loop.nowNanos();
        long inTurnNanos = queuedNanos.merge(packet.src(), now + (dueNanos - now) % NANOS_PER_MILLI, Math::max);
        // Nodes go on by themselves for the least latency, so all of it must remain.
        long hopEndNanos = Math.min(inTurnNanos, dueNanos - sleepNanos(latency.leastMillis()));
        if (hopEndNanos > now) {
            loop.schedule(hopEndNanos - now, () -> inbox.put(packet, dueNanos));
        } else {
            inbox.put(packet, dueNanos);
        }
    }

    /**
     * The delay of each copy that arrives of a packet that is sent now. The packet is not new if it was sent before,
     * and lost.
     */
    List<Long> transmit(Packet packet, boolean isNew) {
        if (isNew) {
            countNew(packet);
        }
        log.sent(packet);
        List<Long> delays = policy.decide(packet, loop.nowNanos(), random -> {
            List<Long> usual = List.of(drawLatencyNanos(packet, random) + drawHopNanos(packet, random));
            for (BiFunction<Packet, List<Long>, List<Long>> fault : faults) {
                List<Long> changed = fault.apply(packet, usual);
                if (changed.size() == usual.size() && !changed.equals(usual)) {
                    stats.addDelayed();
                }
                usual = changed;
            }
            return usual;
        });
        stats.addCopies(delays.size());
        if (delays.size() > 1) {
            packet.share();
        }
        return delays;
    }

    private void countNew(Packet packet) {
        stats.add(packet.involvesClient(), new NetworkStats.Count(1, 0));
        if (countedNodes.contains(packet.src())
                && countedNodes.contains(packet.dest())
                && !packet.src().equals(packet.dest())) {
            stats.addBetweenNodes();
            String fault = halted.get(packet.dest());
            if (fault != null) {
                stats.addBlocked(fault);
            }
        }
    }

    /** Counts the messages between these nodes from now on. No fault could have reached those of their start. */
    public void countBetween(List<String> nodes) {
        countedNodes.addAll(nodes);
    }

    /** Counts the messages to this node for a fault, until the node is attached again or {@link #noteResumed} is called. */
    public void noteHalted(String id, String fault) {
        halted.put(id, fault);
    }

    public void noteResumed(String id) {
        halted.remove(id);
    }

    boolean overtakes() {
        return latency.overtakes();
    }

    void arrived(Packet packet) {
        stats.add(packet.involvesClient(), new NetworkStats.Count(0, 1));
        log.received(packet);
    }

    public Connections connections() {
        return connections;
    }

    private static String text(Packet packet) {
        return new String(packet.json(), StandardCharsets.UTF_8);
    }

    private Sentences strayTo(Packet packet) {
        String dest = packet.dest();
        Optional<String> asker = awaited.entrySet().stream()
                .filter(wanted -> wanted.getValue().isReply(packet.message()))
                .map(Map.Entry::getKey)
                .findFirst();
        if (asker.isPresent()) {
            String shown = departed.contains(dest) ? dest : NodeMistake.quoted(dest);
            String cause = "it sent the response for " + asker.get() + " to " + shown;
            return NodeMistake.sent(cause, "send each response to the src of its request", text(packet));
        }
        if (departed.contains(dest)) {
            return NodeMistake.toDeparted(dest, text(packet));
        }
        List<String> servers =
                inboxes.keySet().stream().filter(id -> !Packet.isClient(id)).toList();
        String some = servers.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        return NodeMistake.toNobody(dest, some + (servers.size() > MAX_LISTED ? ", ..." : ""), text(packet));
    }

    /** Remembers what a client waits for, to recognize replies that fit no request. */
    public void await(String client, String node, long msgId) {
        awaited.put(client, new AwaitedReply(node, msgId, null));
    }

    /** Remembers that a request timed out, to recognize a late reply. Times are those of the event loop. */
    public void giveUp(String client, long msgId, String type, long sentNanos, long waitedNanos) {
        AwaitedReply wanted = awaited.remove(client);
        Message misfit = wanted == null ? null : wanted.misfit;
        if (misfit != null) {
            misfitReplies.accept(new UnmatchedResponse(misfit, type, msgId));
        }
        timedOut.computeIfAbsent(client, key -> new TreeMap<>())
                .put(msgId, new TimedOutRequest(type, sentNanos, waitedNanos));
    }

    private Optional<LateReply> lateReply(Packet packet, long nowNanos) {
        SortedMap<Long, TimedOutRequest> ofClient = timedOut.get(packet.dest());
        if (ofClient == null) {
            return Optional.empty();
        }
        OptionalLong msgId = packet.message().inReplyTo();
        return Optional.ofNullable(msgId.isPresent() ? ofClient.get(msgId.getAsLong()) : null)
                .map(request -> new LateReply(
                        packet.src(),
                        packet.dest(),
                        request.type,
                        request.waitedNanos,
                        nowNanos - request.sentNanos - request.waitedNanos,
                        lastDropNanos >= request.sentNanos || isTimeout(packet.message())));
    }

    private static boolean isTimeout(Message reply) {
        return reply.type().equals("error") && RpcError.of(reply.body()).is(ErrorCode.TIMEOUT);
    }

    /** Sets a listener for replies that arrive after their client has given up, if the client still exists. */
    public void onLateReply(Consumer<LateReply> listener) {
        lateReplies = listener;
    }

    /** Sets a listener for replies that a client ignored until it gave up, since they fit no request. */
    public void onMisfitReply(Consumer<UnmatchedResponse> listener) {
        misfitReplies = listener;
    }

    /** Draws how long a further copy of a message takes, which need not wait for the sender's other messages. */
    public long drawDelayNanos(Packet packet, RandomGenerator from) {
        return drawLatencyNanos(packet, from) + hopDelay.drawNanos(from);
    }

    private long drawLatencyNanos(Packet packet, RandomGenerator from) {
        if (packet.involvesClient()) {
            return 0;
        }
        boolean isLate = latency.distribution() == Latency.Distribution.LATECOMERS
                && latency.drawIsLate(sentByKind.merge(packet.kind(), 1, Integer::sum), from);
        long millis = isLate ? latency.drawLateMillis(from) : latency.drawMillis(from);
        return packet.isSegment() ? millis * NANOS_PER_MILLI : sleepNanos(millis);
    }

    /**
     * Maelstrom has one thread that takes a sender's messages in turn. So only their latencies can change their order, and
     * the hop of a message does not end before that of the sender's previous one.
     */
    private long drawHopNanos(Packet packet, RandomGenerator from) {
        long nanos = hopDelay.drawNanos(from);
        if (packet.isSegment()) {
            return nanos;
        }
        long now = loop.nowNanos();
        return hopEndsNanos.merge(packet.src(), now + nanos, Math::max) - now;
    }

    /** The delay of what is no packet, such as a window update. It needs no random number. */
    long meanDelayNanos(String src, String dest) {
        boolean involvesClient = Packet.isClient(src) || Packet.isClient(dest);
        return EngineRules.MIN_HOP_NANOS + (involvesClient ? 0 : latency.meanMillis() * NANOS_PER_MILLI);
    }

    /** @param fault the name under which the dropped messages are counted */
    public Blockade addBlockade(String fault) {
        Blockade blockade = new Blockade(fault);
        blockades.add(blockade);
        return blockade;
    }

    /**
     * Applies a fault to every message from now on, after earlier faults: it changes the delays of the copies of a new
     * message.
     */
    public void addFault(BiFunction<Packet, List<Long>, List<Long>> fault) {
        faults.add(fault);
    }

    /** Whether a partition drops a message that arrives now. Each call that returns true counts a dropped message. */
    boolean isDropped(String src, String receiver) {
        boolean isDropped = false;
        for (Blockade blockade : blockades) {
            if (drops(blockade, src, receiver)) {
                stats.addBlocked(blockade.fault);
                lastDropNanos = loop.nowNanos();
                isDropped = true;
            }
        }
        return isDropped;
    }

    public boolean isPartitioned(String src, String receiver) {
        return blockades.stream().anyMatch(blockade -> drops(blockade, src, receiver));
    }

    private boolean drops(Blockade blockade, String src, String receiver) {
        return blockade.drops(src, receiver)
                || blockade.drops(connections.idInFaults(src), connections.idInFaults(receiver));
    }

    public NetworkStats stats() {
        return stats;
    }

    /** Which receivers drop the messages of which senders. Each blockade ends independently of the others. */
    public static final class Blockade {
        private final SortedMap<String, Set<String>> sendersByReceiver = new TreeMap<>();

        private final String fault;

        Blockade(String fault) {
            this.fault = fault;
        }

        public void drop(String src, String receiver) {
            sendersByReceiver
                    .computeIfAbsent(receiver, key -> new LinkedHashSet<>())
                    .add(src);
        }

        public void heal() {
            sendersByReceiver.clear();
        }

        boolean drops(String src, String receiver) {
            return sendersByReceiver.getOrDefault(receiver, Set.of()).contains(src);
        }
    }

    /**
     * A reply to a client that had given up after this wait, and how much later it came. The type is that of the
     * request.
     *
     * @param isExcused whether a partition has dropped messages since the request, or the reply only reports a timeout,
     *     which the client has assumed anyway
     */
    public record LateReply(
            String node, String client, String type, long waitedNanos, long lateNanos, boolean isExcused) {
        /** What the node did: {@code it answered c3's echo 1.2 s after the client's timeout of 5 s}. */
        public String describe() {
            return "it answered " + client + "'s " + type + " " + Seconds.gap(lateNanos)
                    + " after the client's timeout of " + Seconds.shown(waitedNanos);
        }
    }

    @FunctionalInterface
    public interface DeliveryPolicy {
        /**
         * The delay of each copy of a new message; empty if it is lost. The usual delays follow from latency and
         * faults.
         */
        List<Long> decide(Packet packet, long nowNanos, Function<RandomGenerator, List<Long>> usual);

        /** A policy that only depends on latency and faults. All random numbers come from this source. */
        static DeliveryPolicy drawn(RandomGenerator random) {
            return (packet, nowNanos, usual) -> usual.apply(random);
        }
    }

    /**
     * The time that pipes, parsers and schedulers take, even without network latency. Virtual time has to add it:
     * otherwise nothing would be concurrent at latency 0, and races that the real Maelstrom finds would stay hidden.
     */
    @FunctionalInterface
    public interface HopDelay {
        HopDelay NONE = random -> 0;

        /** For the virtual clock. See {@link EngineRules#MIN_HOP_NANOS}. */
        HopDelay PIPES = random -> EngineRules.MIN_HOP_NANOS
                + (long) (-StrictMath.log(1 - random.nextDouble()) * EngineRules.MEAN_EXTRA_HOP_NANOS);

        long drawNanos(RandomGenerator random);
    }

    @FunctionalInterface
    public interface Receiver {
        void receive(Packet packet);

        /**
         * Whether the receiver would read this message so late that one which follows closely has arrived too. It then gets
         * them with {@link #receiveInOneRead}. The answer for a message must always be the same.
         */
        default boolean readsLate(Packet packet) {
            return false;
        }

        default void receiveInOneRead(List<Packet> packets) {
            packets.forEach(this::receive);
        }

        default void receive(Segment segment) {}

        /** Whether the receiver's program is stopped, so that its segments wait. */
        default boolean isProgramPaused() {
            return false;
        }

        /** Sends what the kernel sends when the receiver's program is killed. Connections that stay open get a FIN. */
        default void closeSockets() {}

        /** Tells which message comes next, unless the receiver ends before, or messages may overtake one another. */
        default void expect(Packet packet, long dueNanos) {}

        /** Tells that no message comes before this time, with the same exceptions. */
        default void expectNothingBefore(long nanos) {}
    }
}
