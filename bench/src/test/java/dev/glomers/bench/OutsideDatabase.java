package dev.glomers.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for a developer's own database, which is no part of a test. It records one request from each connection. */
final class OutsideDatabase implements AutoCloseable {
    private final ServerSocketChannel listener;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private OutsideDatabase(ServerSocketChannel listener) {
        this.listener = listener;
        Thread thread = new Thread(this::serve, "outside database");
        thread.setDaemon(true);
        thread.start();
    }

    static OutsideDatabase onLoopback() throws IOException {
        return new OutsideDatabase(
                ServerSocketChannel.open(StandardProtocolFamily.INET).bind(new InetSocketAddress("127.0.0.1", 0)));
    }

    static OutsideDatabase at(Path socket) throws IOException {
        return new OutsideDatabase(
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket)));
    }

    /** The port, or the path of the socket. */
    String location() throws IOException {
        return listener.getLocalAddress() instanceof InetSocketAddress address
                ? Integer.toString(address.getPort())
                : listener.getLocalAddress().toString();
    }

    List<String> requests() {
        return List.copyOf(requests);
    }

    private void serve() {
        while (listener.isOpen()) {
            try (SocketChannel connection = listener.accept()) {
                ByteBuffer request = ByteBuffer.allocate(200);
                connection.read(request);
                requests.add(UTF_8.decode(request.flip()).toString());
                connection.write(UTF_8.encode("ok"));
            } catch (IOException e) {
                // The client has gone, or the listener was closed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
