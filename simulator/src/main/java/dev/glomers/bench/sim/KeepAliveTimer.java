package dev.glomers.bench.sim;

import dev.glomers.node.Timer;
import org.jspecify.annotations.Nullable;

/** Probes the peer of an idle TCP connection, and gives up as Linux does in {@code tcp_keepalive_timer}. */
final class KeepAliveTimer {
    private final EventLoop loop;
    private final TcpEndpoint endpoint;
    private @Nullable Timer timer;
    private long lastHeardNanos;
    private int unansweredProbes;

    KeepAliveTimer(EventLoop loop, TcpEndpoint endpoint) {
        this.loop = loop;
        this.endpoint = endpoint;
    }

    /** Starts or stops the timer as the endpoint's options say. */
    void restart() {
        stop();
        long idleNanos = endpoint.options().keepIdleNanos();
        if (idleNanos > 0) {
            timer = loop.schedule(lastHeardNanos + idleNanos - loop.nowNanos(), this::expire);
        }
    }

    void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Notes that a segment or an acknowledgement has arrived from the peer. */
    void heardFromPeer() {
        lastHeardNanos = loop.nowNanos();
        unansweredProbes = 0;
    }

    private void expire() {
        TcpOptions options = endpoint.options();
        long silenceNanos = loop.nowNanos() - lastHeardNanos;
        boolean isExhausted = options.hasUserTimeout()
                ? unansweredProbes > 0 && silenceNanos >= options.userTimeoutNanos()
                : unansweredProbes >= options.keepCount();
        if (endpoint.hasOutstandingData()) {
            // The timers for retransmissions and window probes watch the peer meanwhile.
            timer = loop.schedule(options.keepIdleNanos(), this::expire);
        } else if (silenceNanos < options.keepIdleNanos()) {
            restart();
        } else if (isExhausted) {
            endpoint.timeOut();
        } else {
            // If the probe resets the connection, the endpoint stops this timer.
            timer = loop.schedule(options.keepIntervalNanos(), this::expire);
            if (!endpoint.probe()) {
                unansweredProbes++;
            } else if (endpoint.isOpen()) {
                restart();
            }
        }
    }
}
