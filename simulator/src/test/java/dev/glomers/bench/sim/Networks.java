package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import java.util.SplittableRandom;

/** Networks for tests. */
public final class Networks {
    private Networks() {}

    /** A network without faults, where each message between servers takes this time. */
    public static Network withLatency(long millis, EventLoop loop) {
        return new Network(
                loop,
                new Latency(Latency.Distribution.CONSTANT, millis),
                HopDelay.NONE,
                DeliveryPolicy.drawn(new SplittableRandom(1)),
                NetworkLog.NONE);
    }
}
