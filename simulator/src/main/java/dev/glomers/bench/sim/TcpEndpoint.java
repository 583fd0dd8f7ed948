package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.node.Timer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection. It follows the connection's state from the segments that the program sends and receives,
 * runs the kernel's timers, and answers in place of the kernel if no program has the connection. A later connection
 * with the same ports has new endpoints.
 */
final class TcpEndpoint {
    /** Linux retransmits this often for a socket whose program has ended. */
    private static final int ORPHAN_RETRIES = 8;

    /** The default of {@code tcp_fin_timeout}, for which the kernel remembers such a socket after its FIN. */
    private static final long FIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Connections connections;
    private final EventLoop loop;
    private final String machine;
    /** The address with the port. */
    private final String address;

    private final TcpEndpoint peer;
    /** Whether this end has sent the SYN. */
    private final boolean isActiveOpen;

    private final RetransmissionQueue unacknowledged;
    private final SendWindow window;
    private final KeepAliveTimer keepAlive;
    private final long createdNanos;
    private TcpOptions options = TcpOptions.DEFAULT;
    private @Nullable Timer connectTimer;
    private boolean isEstablished;
    private boolean hasSentFin;
    private boolean hasReceivedFin;
    private boolean isOrphan;
    /** The kernel answers probes until this time, although no program has the connection. */
    private long rememberedUntilNanos;
    /** A program in this JVM has read this many bytes since its last window update. */
    private int takenBytes;

    /** Creates both ends of a connection, and returns the one that sends the SYN. */
    TcpEndpoint(Connections connections, String machine, String peerMachine, Segment syn) {
        this(connections, machine, syn.from(), null, peerMachine, syn.to());
    }

    private TcpEndpoint(
            Connections connections,
            String machine,
            String address,
            @Nullable TcpEndpoint opener,
            String peerMachine,
            String peerAddress) {
        this.connections = connections;
        this.loop = connections.loop();
        this.machine = machine;
        this.address = address;
        this.isActiveOpen = opener == null;
        this.createdNanos = loop.nowNanos();
        this.unacknowledged = new RetransmissionQueue(connections, this);
        this.window = new SendWindow(loop, this);
        this.keepAlive = new KeepAliveTimer(loop, this);
        this.peer = opener != null
                ? opener
                : new TcpEndpoint(connections, peerMachine, peerAddress, this, machine, address);
    }

    String machine() {
        return machine;
    }

    String peerMachine() {
        return peer.machine;
    }

    TcpEndpoint peer() {
        return peer;
    }

    TcpOptions options() {
        return options;
    }

    /** The connection's 4-tuple, as this end sees it. */
    String key() {
        return key(address, peer.address);
    }

    static String key(String local, String remote) {
        return local + " " + remote;
    }

    /** Whether a program has this end. */
    boolean isOpen() {
        return connections.isRegistered(this);
    }

    boolean isActiveOpen() {
        return isActiveOpen;
    }

    boolean isConnecting() {
        return isActiveOpen && !isEstablished;
    }

    boolean isRetransmitting() {
        return !unacknowledged.isEmpty();
    }

    boolean hasOutstandingData() {
        return isRetransmitting() || window.isClosed();
    }

    /** How long after its first retransmission this end gives up. */
    long retransmissionLimitNanos() {
        if (options.hasUserTimeout()) {
            return options.userTimeoutNanos();
        }
        int retries = isOrphan ? ORPHAN_RETRIES : TcpOptions.RETRIES;
        return TcpOptions.totalNanos(TcpOptions.MIN_RTO_NANOS, retries) - TcpOptions.MIN_RTO_NANOS;
    }

    /** Sends a segment of this end's program. */
    void send(Segment segment) {
        switch (segment.kind()) {
            case OPTIONS -> {
                options = TcpOptions.read(segment.bytes());
                restartTimers();
            }
            case WINDOW -> sendWindowUpdate();
            case CONNECT -> {
                connections.register(this);
                restartTimers();
                unacknowledged.add(segment);
            }
            default -> {
                hasSentFin |= segment.kind() == Kind.END;
                // A program in this JVM has no buffer that could fill up.
                if (segment.kind() == Kind.BYTES && connections.isNode(machine)) {
                    window.sent(segment.length());
                }
                updateState(segment);
                unacknowledged.add(segment);
            }
        }
    }

    private void sendWindowUpdate() {
        if (!connections.isNode(peer.machine)) {
            return;
        }
        loop.schedule(connections.network().meanDelayNanos(machine, peer.machine), () -> {
            if (connections.reaches(machine, peer.machine)) {
                peer.window.receiveUpdate();
            } else {
                peer.window.loseUpdate();
            }
        });
    }

    void receive(Segment segment) {
        heardFromPeer();
        unacknowledged.acknowledgeArrivedSegments();
        if (segment.kind() == Kind.RESET) {
            unacknowledged.clear();
        }
        if (segment.kind() == Kind.CONNECT && connections.hasProgram(machine)) {
            // A restarted program may use a port of its earlier life, whose FIN has not arrived here.
            if (connections.register(this)) {
                tellProgram(Kind.RESET);
            }
            connections.deliver(machine, segment);
        } else if (segment.kind() == Kind.CONNECT) {
            unacknowledged.add(segment.answer(Kind.REFUSED));
        } else if (isOpen()) {
            hasReceivedFin |= segment.kind() == Kind.END;
            updateState(segment);
            pass(segment);
        } else if (segment.kind() == Kind.ACCEPTED || segment.kind() == Kind.BYTES) {
            unacknowledged.add(segment.answer(Kind.RESET));
        }
    }

    private void pass(Segment segment) {
        if (segment.kind() != Kind.BYTES) {
            connections.deliver(machine, segment);
        } else if (connections.isNode(machine)) {
            connections.piecesOf(segment).forEach(piece -> connections.deliver(machine, piece));
        } else {
            for (takenBytes += segment.length(); takenBytes >= SendWindow.STEP_BYTES; ) {
                takenBytes -= SendWindow.STEP_BYTES;
                sendWindowUpdate();
            }
            connections.deliver(machine, segment);
        }
    }

    void heardFromPeer() {
        keepAlive.heardFromPeer();
    }

    /** Gives the program a segment without bytes, as if the peer had sent it. */
    void tellProgram(Kind kind) {
        connections.deliver(machine, new Segment(peer.address, address, kind));
    }

    private void updateState(Segment segment) {
        if (segment.kind() == Kind.ACCEPTED) {
            isEstablished = true;
            restartTimers();
        }
        if (segment.kind() == Kind.RESET || segment.kind() == Kind.REFUSED) {
            connections.unregister(this);
        } else if (hasSentFin && hasReceivedFin) {
            rememberedUntilNanos = Long.MAX_VALUE;
            connections.unregister(this);
        }
    }

    private void restartTimers() {
        if (connectTimer != null) {
            connectTimer.cancel();
        }
        if (isEstablished) {
            keepAlive.restart();
        } else if (isActiveOpen) {
            awaitHandshake(createdNanos + options.connectTimeoutNanos() - loop.nowNanos());
        }
    }

    private void awaitHandshake(long delayNanos) {
        connectTimer = loop.schedule(delayNanos, () -> {
            // A real kernel would have answered for its paused program.
            if (peer.isOpen() && connections.isPaused(peer.machine)) {
                awaitHandshake(options.connectTimeoutNanos());
            } else {
                timeOut();
            }
        });
    }

    /** Stops the timers of an end that no program has any more. Its segments in flight are still retransmitted. */
    void stopTimers() {
        if (connectTimer != null) {
            connectTimer.cancel();
        }
        keepAlive.stop();
        window.stop();
    }

    /**
     * Sends a segment that the peer's kernel must answer, and returns whether the answer arrives. If the peer has
     * forgotten the connection, the answer resets this end. Probes are no packets of the {@link Network}.
     */
    boolean probe() {
        if (!connections.reaches(machine, peer.machine) || !connections.reaches(peer.machine, machine)) {
            return false;
        }
        heardFromPeer();
        if (!peer.isOpen() && !peer.isRetransmitting() && loop.nowNanos() >= peer.rememberedUntilNanos) {
            abort(Kind.RESET);
        }
        return true;
    }

    /** Gives up on the connection. The peer is not told. */
    void timeOut() {
        // Programs in this JVM treat all errors of a connection alike.
        abort(connections.isNode(machine) ? Kind.TIMEOUT : isConnecting() ? Kind.REFUSED : Kind.RESET);
    }

    /** Closes this end as the kernel does after its program has exited. */
    void closeByKernel() {
        isOrphan = true;
        rememberedUntilNanos = loop.nowNanos() + FIN_TIMEOUT_NANOS;
        connections.unregister(this);
        if (isEstablished ? !hasSentFin : !isActiveOpen) {
            unacknowledged.add(new Segment(address, peer.address, isEstablished ? Kind.END : Kind.REFUSED));
        }
    }

    /** Aborts this end at once, as if an RST had arrived. The caller resets the other end separately. */
    void reset() {
        abort(isConnecting() ? Kind.REFUSED : Kind.RESET);
    }

    /** Aborts only this end. The peer still gets the segments in flight, and a reset once it sends something. */
    void resetAlone() {
        if (isEstablished && peer.isEstablished && isOpen()) {
            forget();
            tellProgram(Kind.RESET);
        } else {
            // A handshake cannot stay half-open, because both kernels would retransmit their parts of it.
            reset();
            peer.reset();
        }
    }

    private void abort(Kind error) {
        boolean wasOpen = isOpen();
        vanish();
        if (wasOpen) {
            tellProgram(error);
        }
    }

    /** Forgets the connection, and tells nobody. The segments that have left the machine travel on. */
    void forget() {
        rememberedUntilNanos = 0;
        connections.unregister(this);
        unacknowledged.abandon();
    }

    /** Forgets the connection and the segments in flight, and tells nobody. */
    void vanish() {
        rememberedUntilNanos = 0;
        connections.unregister(this);
        unacknowledged.clear();
    }
}
