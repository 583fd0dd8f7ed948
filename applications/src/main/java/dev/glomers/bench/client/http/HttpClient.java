package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.node.Timer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of the servers under test. It sends one request at a time, and follows no
 * redirects.
 *
 * <p>With keep-alive, a server may close an idle connection while a request is on its way. The client cannot tell this
 * from a server that executed the request and then crashed. So it repeats a read-only request on a new connection, and
 * reports any other request as indeterminate: repeating a write could apply it twice.
 */
public final class HttpClient {
    private static final int FIRST_PORT = 10_000;
    private static final int PORTS = 50_000;
    private static final int MAX_QUOTED_BYTES = 200;
    private static final long NANOS_PER_MILLI = 1_000_000;
    /**
     * Shorter than the pause before the final requests, so these never use a connection that a fault has broken
     * unnoticed.
     */
    private static final long MAX_IDLE_NANOS = 4_000 * NANOS_PER_MILLI;
    /** A request on a new connection that takes this long may be blocked by the idle connections of other clients. */
    private static final long BLOCKED_NANOS = 500 * NANOS_PER_MILLI;
    /** An event that follows another one within this time is taken as its consequence. */
    private static final long PROMPT_NANOS = 20 * NANOS_PER_MILLI;

    private final EventLoop loop;
    private final Connector sockets;
    private final boolean mayRetry;
    private final List<IdleConnection> idle = new ArrayList<>();

    private boolean isClosed;
    private @Nullable Call call;

    /** Where and how a request is sent. The timeout includes connecting, and any repetition. */
    public record Options(int port, long timeoutNanos, KeepAlive keepAlive, boolean isReadOnly) {
        /** A request on a connection of its own. */
        public static Options withoutKeepAlive(int port, long timeoutNanos) {
            return new Options(port, timeoutNanos, new KeepAlive(false), false);
        }
    }

    private record IdleConnection(Connection connection, long sinceNanos, Timer expiry) {}

    /** A request that has not ended yet. */
    private static final class Call {
        private final HttpMessage request;
        private final Options options;
        private final Consumer<HttpAnswer> done;
        private final List<Timer> timers = new ArrayList<>();
        private final ReceiveBuffer input = new ReceiveBuffer();
        private final MessageParser parser;
        private Connection connection;
        private boolean isSent;
        private boolean mayKeepConnection = true;
        /** The first bytes of the response. */
        private String received = "";
        /** When the previous response arrived on the connection. Null for a new connection. */
        private @Nullable Long idleSinceNanos;
        /** When other clients released their connections for this request. */
        private @Nullable Long releasedNanos;

        Call(HttpMessage request, Options options, Connection connection, Consumer<HttpAnswer> done) {
            this.request = request;
            this.options = options;
            this.connection = connection;
            this.done = done;
            this.parser = MessageParser.ofResponseTo(request, input);
        }
    }

    /** It is closed with its client, which must have no other HttpClient. */
    public HttpClient(Client client) {
        this.loop = client.loop();
        this.sockets = client.machine().fromPorts(FIRST_PORT, PORTS);
        this.mayRetry = client.mayRetry();
        client.onClose(this::close);
    }

    /** Sends a request, and calls {@code done} once. A request with an empty first line only connects. */
    public void send(String node, HttpMessage request, Options options, Consumer<HttpAnswer> done) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("host", node + ":" + options.port);
        if (!options.keepAlive.isUsedAt(node)) {
            headers.put("connection", "close");
        }
        headers.putAll(request.headers());
        HttpMessage whole = new HttpMessage(request.start(), headers, request.body());

        IdleConnection kept = idle.stream()
                .filter(each -> each.connection.node.equals(node) && each.connection.port == options.port)
                .findFirst()
                .orElse(null);
        Call next = new Call(whole, options, kept == null ? new Connection(node, options.port) : kept.connection, done);
        call = next;
        next.timers.add(loop.schedule(options.timeoutNanos, () -> timeOut(next)));
        if (kept == null) {
            connect(next);
        } else {
            forget(kept);
            next.idleSinceNanos = kept.sinceNanos;
            transmit(next);
        }
    }

    private void connect(Call current) {
        current.connection.socket =
                sockets.connect(current.connection.node, current.connection.port, current.connection);
        KeepAlive keepAlive = current.options.keepAlive;
        if (keepAlive.isUsedAt(current.connection.node)) {
            current.timers.add(loop.schedule(Math.min(BLOCKED_NANOS, current.options.timeoutNanos / 2), () -> {
                if (keepAlive.releaseConnectionsTo(current.connection.node)) {
                    current.releasedNanos = loop.nowNanos();
                }
            }));
        }
    }

    private void transmit(Call current) {
        current.isSent = true;
        current.connection.socket().send(current.request.bytes().getBytes(StandardCharsets.ISO_8859_1));
    }

    private void timeOut(Call current) {
        if (!current.isSent) {
            String limit = Seconds.shown(current.options.timeoutNanos);
            endAndClose(current, new HttpAnswer.Unsent("no connection within " + limit));
        } else {
            endAndClose(
                    current, current.parser.awaitsClose() ? new HttpAnswer.Unterminated() : new HttpAnswer.TimedOut());
        }
    }

    private void close() {
        if (call != null) {
            call.timers.forEach(Timer::cancel);
        }
        call = null;
        isClosed = true;
        List.copyOf(idle).forEach(this::forget);
    }

    boolean mayRetry() {
        return mayRetry;
    }

    boolean isClosed() {
        return isClosed;
    }

    /**
     * Closes the connections to a node that were kept open, each as soon as it is idle. Returns whether there were any.
     */
    boolean releaseConnectionsTo(String node) {
        boolean hasReleased = false;
        for (IdleConnection each : List.copyOf(idle)) {
            if (each.connection.node.equals(node)) {
                closeIdle(each.connection);
                hasReleased = true;
            }
        }
        if (call != null && call.connection.node.equals(node)) {
            call.mayKeepConnection = false;
            hasReleased |= call.idleSinceNanos != null;
        }
        return hasReleased;
    }

    private void closeIdle(Connection connection) {
        for (IdleConnection each : List.copyOf(idle)) {
            if (each.connection.equals(connection)) {
                forget(each);
                connection.socket().close();
            }
        }
    }

    private void forget(IdleConnection kept) {
        kept.expiry.cancel();
        idle.remove(kept);
    }

    /** One connection. While it is idle, any event means that the server has closed it, or has sent bytes that answer no request. */
    private final class Connection implements ClientSockets.Listener {
        private final String node;
        private final int port;
        private ClientSockets.@Nullable Socket socket;

        Connection(String node, int port) {
            this.node = node;
            this.port = port;
        }

        ClientSockets.Socket socket() {
            return Objects.requireNonNull(socket, "the connection was never opened");
        }

        @Override
        public void connected() {
            handle(current -> {
                if (current.request.start().isEmpty()) {
                    endAndClose(current, new HttpAnswer.Lost("no request was sent", ""));
                } else {
                    transmit(current);
                }
            });
        }

        @Override
        public void received(byte[] bytes) {
            handle(current -> {
                int quoted = Math.min(bytes.length, MAX_QUOTED_BYTES - current.received.length());
                current.received += new String(bytes, 0, quoted, StandardCharsets.ISO_8859_1);
                current.input.add(bytes);
                parse(current, false);
            });
        }

        @Override
        public void ended() {
            handle(current -> parse(current, true));
        }

        @Override
        public void refused() {
            handle(current -> endAndClose(current, new HttpAnswer.Unsent("the connection was refused")));
        }

        @Override
        public void lost(String why) {
            handle(current -> lose(current, why));
        }

        private void handle(Consumer<Call> event) {
            if (call != null && call.connection == this) {
                event.accept(call);
            } else {
                closeIdle(this);
            }
        }
    }

    private void parse(Call current, boolean isClosedByServer) {
        MessageParser.Result result = current.parser.parse(isClosedByServer);
        if (result instanceof MessageParser.Complete complete) {
            complete(current, complete);
        } else if (result instanceof MessageParser.Malformed malformed) {
            endAndClose(current, new HttpAnswer.Malformed(malformed.why(), current.received));
        } else if (result instanceof MessageParser.TooLarge) {
            // Only a reset stops the server from sending the rest.
            current.connection.socket().reset();
            end(current, new HttpAnswer.TooLarge());
        } else if (isClosedByServer) {
            String when = current.received.isEmpty() ? "without a response" : "in the middle of the response";
            lose(current, "the connection was closed " + when);
        }
    }

    private void complete(Call current, MessageParser.Complete response) {
        Connection connection = current.connection;
        KeepAlive keepAlive = current.options.keepAlive;
        if (isRecent(current.releasedNanos)) {
            keepAlive.giveUpAt(connection.node);
        }
        boolean isReusable = response.isPersistent()
                && current.mayKeepConnection
                && !current.input.hasData()
                && keepAlive.isUsedAt(connection.node)
                && !current.request.header("connection").equalsIgnoreCase("close");
        if (isReusable) {
            Timer expiry = loop.schedule(MAX_IDLE_NANOS, () -> closeIdle(connection));
            idle.add(new IdleConnection(connection, loop.nowNanos(), expiry));
            keepAlive.add(this);
        } else {
            connection.socket().close();
        }
        end(current, new HttpAnswer.Reply(response.message()));
    }

    /** Handles a connection that ended before the response was complete. */
    private void lose(Call current, String why) {
        boolean mayHaveBeenStale = current.idleSinceNanos != null && current.received.isEmpty();
        if (mayHaveBeenStale && isRecent(current.idleSinceNanos)) {
            current.options.keepAlive.giveUpAt(current.connection.node);
        }
        if (mayHaveBeenStale && current.options.isReadOnly) {
            current.connection.socket().close();
            current.connection = new Connection(current.connection.node, current.connection.port);
            current.idleSinceNanos = null;
            connect(current);
        } else {
            endAndClose(current, new HttpAnswer.Lost(why, current.received));
        }
    }

    private boolean isRecent(@Nullable Long timeNanos) {
        return timeNanos != null && loop.nowNanos() - timeNanos <= PROMPT_NANOS;
    }

    private void endAndClose(Call current, HttpAnswer answer) {
        current.connection.socket().close();
        end(current, answer);
    }

    private void end(Call current, HttpAnswer answer) {
        current.timers.forEach(Timer::cancel);
        call = null;
        current.done.accept(answer);
    }
}
