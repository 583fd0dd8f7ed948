package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.node.Timer;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One life of a {@link TestNode}, from a start to the next kill. Through it, the node's program sends messages, sets
 * timers and reports its exit. After the kill, calls have no effect. All calls except {@link #log} must come from the
 * event loop.
 */
public final class NodeLife implements Receiver {
    private static final int RECENT_MESSAGES = 8;

    private final String id;
    private final EventLoop loop;
    private final Network network;
    private final NodeTime time;
    private final NodeContext context;
    private final NodeObservations observed;
    private final boolean isServer;
    private final @Nullable ClientListener client;
    /** Messages and timers that wait for the node, in the order in which they came or were due. */
    private final Deque<Runnable> backlog = new ArrayDeque<>();

    private final WaitingSegments waitingSegments = new WaitingSegments();
    private final Deque<Message> sent = new ArrayDeque<>(RECENT_MESSAGES);
    private final RunningNode node;
    private final SdkNotices sdkNotices = new SdkNotices();
    private boolean isCurrent;
    private final long startNanos;
    private boolean isPaused;

    /** Present during {@link #gatherData}. */
    private @Nullable List<Segment> gathered;

    private boolean willWakeUp;
    private boolean hasExited;
    private boolean hasSeenDiskError;
    private @Nullable Sentences whyMuted;
    private byte[] previousLine = {};

    /** Called after the exit, if the node has got its stop signal. */
    private @Nullable Runnable afterStop;

    /**
     * Starts the node's program.
     *
     * @param startNanos when the life begins, on the event loop's clock. If that is later than now, a process already
     *     boots, in parallel with others, but its clock shows that time, and it handles nothing before
     */
    NodeLife(
            NodeContext context,
            NodeObservations observed,
            boolean isServer,
            @Nullable ClientListener client,
            long startNanos)
            throws IOException {
        this.id = context.id();
        this.loop = context.loop();
        this.network = context.network();
        this.time = context.time();
        this.context = context;
        this.observed = observed;
        this.isServer = isServer;
        this.client = client;
        this.startNanos = startNanos;
        if (untilStartNanos() > 0) {
            loop.schedule(untilStartNanos(), this::workOff);
        }
        this.node = context.program().start(this);
        this.isCurrent = true;
    }

    RunningNode node() {
        return node;
    }

    /** Ends this life. Calls from the program have no effect afterwards. */
    void end() {
        isCurrent = false;
    }

    /** After a pause, the node first handles the messages and timers that have waited. */
    void setPaused(boolean paused) {
        isPaused = paused;
        workOff();
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Whether the program has ended by itself, and all its output was read. */
    boolean hasExited() {
        return hasExited;
    }

    /** Notes that the node gets its stop signal. From now on, an exit is no crash, and the task follows it. */
    void expectExit(Runnable task) {
        afterStop = task;
    }

    boolean isStopping() {
        return afterStop != null;
    }

    /** Notes that a write or a sync has failed with an injected I/O error. A correct program may then exit. */
    public void noteDiskError() {
        hasSeenDiskError = true;
    }

    boolean hasSeenDiskError() {
        return hasSeenDiskError;
    }

    /** Empty unless the node is muted. */
    Optional<Sentences> whyMuted() {
        return Optional.ofNullable(whyMuted);
    }

    boolean canSend() {
        return !hasExited && whyMuted == null;
    }

    List<Message> lastSent() {
        return List.copyOf(sent);
    }

    @Override
    public void receive(Packet packet) {
        notePeerTraffic(packet);
        doNowOrLater(() -> {
            node.receive(packet);
            context.program().handled(node.mayWriteFiles());
        });
    }

    @Override
    public boolean readsLate(Packet packet) {
        return node.readsLate(packet);
    }

    @Override
    public void receiveInOneRead(List<Packet> packets) {
        packets.forEach(this::notePeerTraffic);
        doNowOrLater(() -> {
            node.receiveInOneRead(packets);
            context.program().handled(node.mayWriteFiles());
        });
    }

    Runnable gatherData() {
        List<Segment> segments = new ArrayList<>();
        gathered = segments;
        return () -> {
            gathered = null;
            if (!segments.isEmpty()) {
                doNowOrLater(() -> {
                    node.receiveTogether(segments);
                    context.program().handled(node.mayWriteFiles());
                });
            }
        };
    }

    @Override
    public void receive(Segment segment) {
        // The end of a connection must not overtake its data.
        if (gathered != null
                && (segment.kind() == Segment.Kind.BYTES
                        || gathered.stream()
                                .anyMatch(data -> data.from().equals(segment.from())
                                        && data.to().equals(segment.to())))) {
            gathered.add(segment);
            return;
        }
        if (!waitingSegments.add(segment)) {
            return;
        }
        doNowOrLater(() -> {
            node.receive(waitingSegments.remove());
            context.program().handled(node.mayWriteFiles());
        });
    }

    @Override
    public boolean isProgramPaused() {
        return isPaused;
    }

    @Override
    public void closeSockets() {
        waitingSegments.resetsForUnreadData().forEach(network.connections()::send);
        node.closeSockets();
    }

    @Override
    public void expect(Packet packet, long dueNanos) {
        node.expect(packet, time.clockNanos(dueNanos));
    }

    @Override
    public void expectNothingBefore(long nanos) {
        node.expectNothingBefore(time.clockNanos(nanos));
    }

    void doNowOrLater(Runnable work) {
        backlog.add(work);
        if (!time.isLate()) {
            workOff();
        } else if (!willWakeUp) {
            willWakeUp = true;
            loop.schedule(time.drawWakeUpNanos(loop.nowNanos()), () -> {
                willWakeUp = false;
                workOff();
            });
        }
    }

    private void workOff() {
        while (!isPaused && isCurrent && !backlog.isEmpty() && untilStartNanos() == 0) {
            backlog.remove().run();
        }
    }

    private long untilStartNanos() {
        return Math.max(0, startNanos - loop.nowNanos());
    }

    /** The time on the node's own clock, which may drift. */
    public long nowNanos() {
        return time.clockNanos(Math.max(startNanos, loop.nowNanos()));
    }

    /**
     * Runs a task after a delay on the node's own clock. If the node is paused or late then, the task runs later.
     */
    public Timer schedule(long delayNanos, Runnable task) {
        // A message that is handled before a timer in the backlog can still cancel it.
        boolean[] cancelled = new boolean[1];
        Runnable unlessCancelled = () -> {
            if (!cancelled[0]) {
                task.run();
            }
        };
        Timer timer =
                loop.schedule(untilStartNanos() + time.loopNanos(delayNanos), () -> doNowOrLater(unlessCancelled));
        return () -> {
            cancelled[0] = true;
            timer.cancel();
        };
    }

    /** Sends a message. Mutes the node if the sender or the receiver does not exist. */
    public void send(Message message) {
        if (isHeard()) {
            send(message, Packet.of(network.asDelivered(message)));
        }
    }

    /** Sends a segment, even if the node is muted, because muting only concerns its stdout. */
    public void send(Segment segment) {
        if (isCurrent) {
            observed.usesSockets = true;
            if (observed.peerTraffic != PeerTraffic.SEEN
                    && network.connections().isForPeer(id, segment)) {
                observed.peerTraffic = observed.peerTraffic.max(segment.peerTraffic());
            }
            network.connections().send(segment);
        }
    }

    /**
     * Sends the message on a line of stdout. Mutes the node if there is none, unless the line is incomplete, as the
     * node ended while it wrote it. Returns whether further lines matter: false once the node is muted or killed.
     */
    public boolean printed(byte[] line, boolean isComplete) {
        if (isServer) {
            String text = new String(line, StandardCharsets.UTF_8);
            if (client == null || !isCurrent || !client.printed(text)) {
                log(text);
            }
            return true;
        }
        for (byte[] each : NodeLine.split(line)) {
            if (isHeard()) {
                read(each, isComplete);
            }
        }
        return isHeard();
    }

    private void read(byte[] line, boolean isComplete) {
        try {
            Message message = NodeLine.read(line, this::warnOfTrailingText);
            send(message, Packet.withJson(network.asDelivered(message)));
        } catch (NodeMistake e) {
            if (isComplete && !sdkNotices.accept(line)) {
                mute(InterleavedLines.mistake(previousLine, line).orElse(e), true);
            }
        }
        previousLine = line;
    }

    private boolean isHeard() {
        return isCurrent && whyMuted == null;
    }

    private void notePeerTraffic(Packet packet) {
        if (!packet.involvesClient() && !packet.src().equals(packet.dest())) {
            observed.peerTraffic = PeerTraffic.SEEN;
        }
    }

    private void send(Message message, Packet packet) {
        try {
            network.send(packet);
        } catch (NodeMistake e) {
            mute(e, !message.src().equals(id) || !Packet.isClient(message.dest()));
            return;
        }
        notePeerTraffic(packet);
        if (sent.size() == RECENT_MESSAGES) {
            sent.removeFirst();
        }
        sent.addLast(message);
    }

    private void mute(NodeMistake mistake, boolean isBadLine) {
        whyMuted = mistake.advice();
        observed.wasMuted = true;
        observed.printedBadLine |= isBadLine;
        warn(NodeProblem.Type.MUTED, mistake.advice());
    }

    private void warnOfTrailingText(String text) {
        if (!observed.hasWarnedOfTrailingText) {
            observed.hasWarnedOfTrailingText = true;
            warn(
                    NodeProblem.Type.TRAILING_TEXT,
                    new Sentences(
                            "printed more than a message on one line, whose rest is ignored, as in Maelstrom",
                            "print a line break after each message",
                            "The rest: " + text));
        }
    }

    /** Whether the node's stdout is a log, and not for messages. */
    public boolean isServer() {
        return isServer;
    }

    public MachineState machine() {
        return context.machine();
    }

    public String id() {
        return id;
    }

    /** Warns the user about this node: {@code slept too long}. */
    public void warn(NodeProblem.Type type, Sentences whatItDid) {
        if (isCurrent) {
            warnEvenAfterEnd(type, whatItDid);
        }
    }

    /** Warns of something that the node did in this life, but that may only turn out to matter later. */
    public void warnEvenAfterEnd(NodeProblem.Type type, Sentences whatItDid) {
        context.problems().report(new NodeProblem(type, id, whatItDid));
    }

    /** Writes a line to the node's log. Can be called from any thread. */
    public void log(String line) {
        context.log().line(line);
        if (client != null) {
            client.logged(line);
        }
    }

    /**
     * Reports an end without a kill: {@code exit status 1. It said: no memory}. All output must have been passed on
     * before.
     */
    public void exited(Sentences how) {
        hasExited = true;
        if (isCurrent) {
            network.connections().end(id);
        }
        if (afterStop != null) {
            afterStop.run();
        } else if (client != null) {
            if (isCurrent) {
                client.exited(node.exitStatus());
            }
        } else if (!hasSeenDiskError && !observed.hasCorruptFile) {
            warn(NodeProblem.Type.DIED, fitting(how.after("died with "), isServer));
        }
    }

    /** Removes the fix from the advice about a server's exit, since the fixes are about Maelstrom's protocol. */
    static Sentences fitting(Sentences advice, boolean isServer) {
        return isServer ? new Sentences(advice.cause(), "", advice.evidence()) : advice;
    }
}
