package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connections;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.node.Timer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of the servers under test, on a machine of its own. It sends one request at a time, and follows no
 * redirects.
 *
 * <p>With keep-alive, a server may close an idle connection while a request is on its way. The client cannot tell this
 * from a server that executed the request and then crashed. So it repeats a read-only request on a new connection, and
 * reports any other request as indeterminate: repeating a write could apply it twice.
 */
public final class HttpClient implements Receiver {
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
    private final Connections connections;
    private final String id;
    private final String address;
    private final ClientSockets sockets;
    private final List<IdleConnection> idle = new ArrayList<>();
    private int opened;
    private boolean isClosed;
    private @Nullable Call call;

    /** Where and how a request is sent. The timeout includes connecting, and any repetition. */
    public record Options(int port, long timeoutNanos, KeepAlive keepAlive, boolean isReadOnly) {
        /** A request on a connection of its own. */
        public static Options withoutKeepAlive(int port, long timeoutNanos) {
            return new Options(port, timeoutNanos, new KeepAlive(false), false);
        }
    }

    private record Connection(String node, String from, String to) {}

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

    /** @param id {@code c7} */
    public HttpClient(EventLoop loop, Connections connections, String id) {
        this.loop = loop;
        this.connections = connections;
        this.id = id;
        // The other half of the addresses belongs to nodes.
        int number = (1 << 15) + Integer.parseInt(id.substring(1)) % (1 << 15);
        this.address = "198.18." + (number >> 8) + "." + (number & 0xff);
        this.sockets = new ClientSockets(connections, address);
        connections.join(id, address, this);
    }

    public String id() {
        return id;
    }

    /** The connections of this machine that speak other protocols. */
    public ClientSockets sockets() {
        return sockets;
    }

    public long nowNanos() {
        return loop.nowNanos();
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
        String to = connections.addressOf(node) + ":" + options.port;
        IdleConnection kept = idle.stream()
                .filter(each -> each.connection.to.equals(to))
                .findFirst()
                .orElse(null);
        Call next = new Call(whole, options, kept == null ? newConnection(node, to) : kept.connection, done);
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

    private Connection newConnection(String node, String to) {
        return new Connection(node, address + ":" + (FIRST_PORT + opened++ % PORTS), to);
    }

    private void connect(Call current) {
        send(current.connection, Kind.CONNECT);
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
        connections.send(Segment.of(current.connection.from, current.connection.to, current.request.bytes()));
    }

    private void send(Connection connection, Kind kind) {
        connections.send(new Segment(connection.from, connection.to, kind));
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

    public void close() {
        if (call != null) {
            call.timers.forEach(Timer::cancel);
        }
        call = null;
        isClosed = true;
        List.copyOf(idle).forEach(this::forget);
        connections.end(id);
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
                send(connection, Kind.END);
            }
        }
    }

    private void forget(IdleConnection kept) {
        kept.expiry.cancel();
        idle.remove(kept);
    }

    @Override
    public void receive(Packet packet) {}

    @Override
    public void receive(Segment segment) {
        if (call != null && segment.to().equals(call.connection.from)) {
            receive(segment, call);
            return;
        }
        sockets.receive(segment);
        // The server has closed an idle connection, or has sent bytes that answer no request.
        for (IdleConnection each : List.copyOf(idle)) {
            if (each.connection.from.equals(segment.to())) {
                closeIdle(each.connection);
            }
        }
    }

    private void receive(Segment segment, Call current) {
        switch (segment.kind()) {
            case ACCEPTED -> {
                if (current.request.start().isEmpty()) {
                    endAndClose(current, new HttpAnswer.Lost("no request was sent", ""));
                } else {
                    transmit(current);
                }
            }
            case BYTES -> {
                byte[] bytes = Base64.getDecoder().decode(segment.base64());
                int quoted = Math.min(bytes.length, MAX_QUOTED_BYTES - current.received.length());
                current.received += new String(bytes, 0, quoted, StandardCharsets.ISO_8859_1);
                current.input.add(bytes);
                parse(current, false);
            }
            case END -> parse(current, true);
            case REFUSED -> endAndClose(current, new HttpAnswer.Unsent("the connection was refused"));
            case RESET -> lose(current, "the connection was reset");
            default -> {}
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
            send(current.connection, Kind.RESET);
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
            send(connection, Kind.END);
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
            send(current.connection, Kind.END);
            current.connection = newConnection(current.connection.node, current.connection.to);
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
        send(current.connection, Kind.END);
        end(current, answer);
    }

    private void end(Call current, HttpAnswer answer) {
        current.timers.forEach(Timer::cancel);
        call = null;
        current.done.accept(answer);
    }
}
