package dev.glomers.bench.sim;

import dev.glomers.node.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Follows how much one end of a TCP connection may still send. The sender's tracer enforces the window, and the
 * receiver's tracer opens it again when its kernel has taken the data. While the window is closed, this class probes
 * the peer, and gives up as Linux does in {@code tcp_probe_timer}.
 */
final class SendWindow {
    // tracer/src/protocol/segment.h has the same numbers.
    private static final int INITIAL_BYTES = 1 << 20;
    static final int STEP_BYTES = 128 << 10;

    private final EventLoop loop;
    private final TcpEndpoint endpoint;
    private long usableBytes = INITIAL_BYTES;
    /** A partition has dropped this many window updates. The answer to the next probe makes up for them. */
    private int lostUpdates;

    private @Nullable Timer probeTimer;
    private long firstProbeNanos;
    private int unansweredProbes;

    SendWindow(EventLoop loop, TcpEndpoint endpoint) {
        this.loop = loop;
        this.endpoint = endpoint;
    }

    boolean isClosed() {
        return usableBytes <= 0;
    }

    void sent(int bytes) {
        usableBytes -= bytes;
        if (isClosed() && probeTimer == null) {
            firstProbeNanos = loop.nowNanos() + TcpOptions.MIN_RTO_NANOS;
            unansweredProbes = 0;
            awaitProbe(TcpOptions.MIN_RTO_NANOS);
        }
    }

    void loseUpdate() {
        lostUpdates++;
    }

    void receiveUpdate() {
        lostUpdates++;
        open();
    }

    void stop() {
        if (probeTimer != null) {
            probeTimer.cancel();
            probeTimer = null;
        }
    }

    private void open() {
        while (lostUpdates > 0 && endpoint.isOpen()) {
            lostUpdates--;
            usableBytes += STEP_BYTES;
            stop();
            endpoint.tellProgram(Segment.Kind.WINDOW);
        }
    }

    private void awaitProbe(long rtoNanos) {
        TcpOptions options = endpoint.options();
        long delayNanos = options.hasUserTimeout()
                ? Math.min(rtoNanos, firstProbeNanos + options.userTimeoutNanos() - loop.nowNanos())
                : rtoNanos;
        probeTimer = loop.schedule(delayNanos, () -> probe(rtoNanos));
    }

    private void probe(long rtoNanos) {
        TcpOptions options = endpoint.options();
        boolean isOverdue = options.hasUserTimeout() && loop.nowNanos() - firstProbeNanos >= options.userTimeoutNanos();
        if (isOverdue || unansweredProbes >= TcpOptions.RETRIES) {
            endpoint.timeOut();
            return;
        }
        awaitProbe(TcpOptions.backOff(rtoNanos));
        if (endpoint.isRetransmitting()) {
            // The retransmissions are the probes.
            return;
        }
        if (endpoint.probe()) {
            unansweredProbes = 0;
            open();
        } else {
            unansweredProbes++;
        }
    }
}
