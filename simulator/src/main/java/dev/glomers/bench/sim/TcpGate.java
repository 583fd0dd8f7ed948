package dev.glomers.bench.sim;

/** Sees the data of TCP connections just before it arrives, and can hold it back. */
@FunctionalInterface
public interface TcpGate {
    TcpGate OPEN = (data, release) -> true;

    /** @param isRequest whether the sender has opened the connection */
    record Data(String sender, String receiver, boolean isRequest, Segment segment) {
        /** The same text for both directions of a connection. */
        public String connection() {
            return isRequest
                    ? TcpEndpoint.key(segment.from(), segment.to())
                    : TcpEndpoint.key(segment.to(), segment.from());
        }
    }

    /** Sees the SYN of a new connection. */
    default void connects(Data syn) {}

    /** Returns whether the data arrives now. Otherwise it waits for {@code release}, and so does all data behind it. */
    boolean admits(Data data, Runnable release);
}
