package dev.glomers.bench.sim;

import dev.glomers.node.Host;
import dev.glomers.node.MemoryStorage;
import dev.glomers.node.NodeLoop;
import dev.glomers.node.Protocol;
import dev.glomers.node.Storage;
import dev.glomers.node.Timer;
import dev.glomers.wire.Message;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A node in Java that runs in this JVM. Its random numbers continue from one life to the next, so that no life repeats
 * another. Its storage is kept, too, but a kill loses some or all of what was not synced.
 *
 * <p>That loss tests whether a protocol stores a promise, such as a vote, before it sends the promise. A killed process
 * keeps all that it has written, as on Linux.
 */
public final class EmbeddedProgram implements TestNode.Program {
    private final RandomGenerator random;
    private final Supplier<Protocol> protocols;
    private final BiConsumer<String, RuntimeException> onUncaught;
    private final MemoryStorage storage = new MemoryStorage();

    public EmbeddedProgram(RandomGenerator random, Supplier<Protocol> protocols) {
        this(random, protocols, (activity, exception) -> {});
    }

    /** @param onUncaught as in {@link NodeLoop} */
    public EmbeddedProgram(
            RandomGenerator random, Supplier<Protocol> protocols, BiConsumer<String, RuntimeException> onUncaught) {
        this.onUncaught = onUncaught;
        this.random = random;
        this.protocols = protocols;
    }

    @Override
    public RunningNode start(NodeLife life) {
        NodeLoop node = new NodeLoop(new EmbeddedHost(life, random, storage), protocols, onUncaught);
        return new RunningNode() {
            @Override
            public void receive(Packet packet) {
                Message message = packet.give();
                if (message == null) {
                    node.receive(packet.json());
                } else {
                    node.receive(message);
                }
            }

            @Override
            public Optional<MemoryStorage> storage() {
                return Optional.of(storage);
            }

            @Override
            public void kill() {
                storage.kill(random);
            }
        };
    }

    private record EmbeddedHost(NodeLife life, RandomGenerator random, Storage storage) implements Host {
        @Override
        public long nowNanos() {
            return life.nowNanos();
        }

        @Override
        public void send(Message message) {
            life.send(message);
        }

        @Override
        public Timer schedule(long delayNanos, Runnable task) {
            return life.schedule(delayNanos, task);
        }

        @Override
        public void log(String line) {
            life.log(line);
        }
    }
}
