package dev.glomers.program;

import dev.glomers.node.Host;
import dev.glomers.node.MemoryStorage;
import dev.glomers.node.Storage;
import dev.glomers.node.Timer;
import dev.glomers.wire.Message;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A host on which a protocol only starts: its time stands still, and its messages are lost. */
record IsolatedHost(RandomGenerator random, Storage storage) implements Host {
    IsolatedHost() {
        this(new SplittableRandom(0), new MemoryStorage());
    }

    @Override
    public long nowNanos() {
        return 0;
    }

    @Override
    public void send(Message message) {}

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return () -> {};
    }

    @Override
    public void log(String line) {}
}
