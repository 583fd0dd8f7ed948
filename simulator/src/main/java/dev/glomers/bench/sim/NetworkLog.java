package dev.glomers.bench.sim;

/** Takes every message when it is sent and when it is received. */
public interface NetworkLog {
    NetworkLog NONE = new NetworkLog() {};

    /** A message was sent. It may still be lost. */
    default void sent(Packet packet) {}

    default void received(Packet packet) {}

    default NetworkLog and(NetworkLog other) {
        NetworkLog first = this;
        return new NetworkLog() {
            @Override
            public void sent(Packet packet) {
                first.sent(packet);
                other.sent(packet);
            }

            @Override
            public void received(Packet packet) {
                first.received(packet);
                other.received(packet);
            }
        };
    }
}
