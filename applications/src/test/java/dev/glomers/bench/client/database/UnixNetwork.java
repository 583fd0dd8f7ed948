package dev.glomers.bench.client.database;

import dev.glomers.bench.sim.ClientSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects a client to a real server on a Unix socket, with one connection at a time. */
final class UnixNetwork implements TestClient.Network {
    private final Path path;
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private @Nullable Connection latest;

    UnixNetwork(Path path) {
        this.path = path;
    }

    @Override
    public ClientSockets.Socket connect(String node, int port, ClientSockets.Listener listener) {
        try {
            latest = new Connection(SocketChannel.open(UnixDomainSocketAddress.of(path)), listener);
            return latest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean deliver() {
        Objects.requireNonNull(latest).deliver();
        return true;
    }

    private final class Connection implements ClientSockets.Socket {
        private final SocketChannel channel;
        private final ClientSockets.Listener listener;
        private boolean isAnnounced;

        Connection(SocketChannel channel, ClientSockets.Listener listener) {
            this.channel = channel;
            this.listener = listener;
        }

        void deliver() {
            if (!isAnnounced) {
                isAnnounced = true;
                listener.connected();
                return;
            }
            try {
                if (channel.read(buffer.clear()) < 0) {
                    listener.lost("the connection was closed");
                } else {
                    listener.received(Arrays.copyOf(buffer.array(), buffer.position()));
                }
            } catch (IOException e) {
                listener.lost("the connection was reset");
            }
        }

        @Override
        public void send(byte[] bytes) {
            try {
                channel.write(ByteBuffer.wrap(bytes));
            } catch (IOException e) {
                // The next read finds that the server has closed the connection.
            }
        }

        @Override
        public void reset() {
            close();
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
