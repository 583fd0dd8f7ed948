package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Segment.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The segments that have arrived at a paused or late node. On a real machine, they would be in its socket buffers. */
final class WaitingSegments {
    /** The windows of TCP limit how much of its data can wait, and this limits the datagrams. */
    private static final long MAX_DATAGRAM_BYTES = 4 << 20;

    /** A kernel also charges its own data structures to a buffer. */
    private static final int DATAGRAM_OVERHEAD_BYTES = 256;

    private final Deque<Segment> segments = new ArrayDeque<>();
    private long datagramBytes;

    /** Returns false if the segment is a datagram for which there is no room. */
    boolean add(Segment segment) {
        if (datagramBytes + chargeFor(segment) > MAX_DATAGRAM_BYTES) {
            return false;
        }
        datagramBytes += chargeFor(segment);
        return segments.add(segment);
    }

    Segment remove() {
        datagramBytes -= chargeFor(segments.element());
        return segments.remove();
    }

    /** Linux resets a connection whose socket is closed with unread data. */
    List<Segment> resetsForUnreadData() {
        return segments.stream()
                .filter(segment -> segment.kind() == Kind.BYTES)
                .map(segment -> segment.answer(Kind.RESET))
                .distinct()
                .toList();
    }

    private static int chargeFor(Segment segment) {
        return segment.kind() == Kind.DATAGRAM ? segment.length() + DATAGRAM_OVERHEAD_BYTES : 0;
    }
}
