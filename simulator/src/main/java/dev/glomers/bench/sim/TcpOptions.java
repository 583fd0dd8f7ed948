package dev.glomers.bench.sim;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * The socket options that decide when one end of a TCP connection gives up. See tcp(7).
 *
 * @param keepIdleNanos {@code TCP_KEEPIDLE}, or 0 without {@code SO_KEEPALIVE}
 * @param keepIntervalNanos {@code TCP_KEEPINTVL}
 * @param keepCount {@code TCP_KEEPCNT}
 * @param userTimeoutNanos {@code TCP_USER_TIMEOUT}, or 0 if it is not set
 * @param synRetries {@code TCP_SYNCNT}
 */
record TcpOptions(long keepIdleNanos, long keepIntervalNanos, int keepCount, long userTimeoutNanos, int synRetries) {
    /** The defaults of Linux. */
    static final TcpOptions DEFAULT = new TcpOptions(0, SECONDS.toNanos(75), 9, 0, 6);

    // The retransmission timeouts (RTO) of Linux.
    static final long MIN_RTO_NANOS = MILLISECONDS.toNanos(200);
    static final long SYN_RTO_NANOS = SECONDS.toNanos(1);
    private static final long MAX_RTO_NANOS = SECONDS.toNanos(120);

    /** The default of {@code tcp_retries2}, which limits retransmissions and unanswered window probes. */
    static final int RETRIES = 15;

    /** Reads the payload of {@link Segment.Kind#OPTIONS}, which has the values in the units of tcp(7). */
    static TcpOptions read(String text) {
        String[] numbers = text.split(" ", -1);
        return new TcpOptions(
                SECONDS.toNanos(Long.parseLong(numbers[0])),
                SECONDS.toNanos(Long.parseLong(numbers[1])),
                Integer.parseInt(numbers[2]),
                MILLISECONDS.toNanos(Long.parseLong(numbers[3])),
                Integer.parseInt(numbers[4]));
    }

    /** The timeout that follows one that has expired. */
    static long backOff(long rtoNanos) {
        return Math.min(2 * rtoNanos, MAX_RTO_NANOS);
    }

    /** The time from a first transmission until the timeout of its last retransmission expires. */
    static long totalNanos(long firstRtoNanos, int retries) {
        long total = 0;
        long rtoNanos = firstRtoNanos;
        for (int i = 0; i <= retries; i++) {
            total += rtoNanos;
            rtoNanos = backOff(rtoNanos);
        }
        return total;
    }

    boolean hasUserTimeout() {
        return userTimeoutNanos > 0;
    }

    /** How long {@code connect} waits: 127 s by default. */
    long connectTimeoutNanos() {
        long byRetries = totalNanos(SYN_RTO_NANOS, synRetries);
        return hasUserTimeout() ? Math.min(userTimeoutNanos, byRetries) : byRetries;
    }
}
