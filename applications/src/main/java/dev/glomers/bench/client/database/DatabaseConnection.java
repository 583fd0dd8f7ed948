package dev.glomers.bench.client.database;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.node.Timer;
import dev.glomers.wire.ErrorCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A connection that carries one request at a time, and stays open between requests. A protocol drives it with
 * {@link #send} and {@link #read}. It ends a request itself after a timeout or a lost connection, and never repeats one.
 */
public final class DatabaseConnection implements ClientSockets.Listener {
    private static final int MAX_RESPONSE_MIB = 64;
    /** A value of one byte in a response takes up to 200 bytes of memory. */
    private static final int MAX_RESPONSE_VALUES = 1_000_000;
    /** Shorter than the pause before the final requests, so these never use a connection that broke unnoticed. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(4);

    private final EventLoop loop;
    private final Supplier<ClientSockets.Socket> connect;
    private final String server;
    private final Mistakes mistakes;
    private final List<Timer> timers = new ArrayList<>();
    private ClientSockets.Socket socket;
    private ByteBuffer input = ByteBuffer.allocate(0);
    private boolean isConnected;
    private boolean isLoggedIn;
    private boolean isClosed;
    private @Nullable Call call;

    /** The server does not speak the protocol. */
    public static final class MalformedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public MalformedException(String message) {
            super(message);
        }
    }

    /** A request that has not ended yet. */
    private static final class Call {
        private final DatabaseRequest<?> request;
        private final Consumer<Reply<JsonNode>> done;
        private Runnable start;
        private boolean isSent;
        private long receivedBytes;
        private long receivedValues;
        /** Decodes the next message, and returns what to do with it. */
        private @Nullable Function<ByteBuffer, Runnable> reader;

        Call(DatabaseRequest<?> request, Runnable start, Consumer<Reply<JsonNode>> done) {
            this.request = request;
            this.start = start;
            this.done = done;
        }
    }

    DatabaseConnection(EventLoop loop, Connector sockets, String node, int port, Mistakes mistakes) {
        this.loop = loop;
        this.mistakes = mistakes;
        this.server = node + ":" + port;
        this.connect = () -> sockets.connect(node, port, this);
        this.socket = connect.get();
    }

    /** Replaces the socket during the login, and runs {@code start} as soon as the new one is connected. */
    public void reconnect(Runnable start) {
        socket.close();
        input = ByteBuffer.allocate(0);
        current().start = start;
        socket = connect.get();
    }

    /** Runs {@code start} as soon as the connection is established, and calls {@code done} once. */
    void begin(DatabaseRequest<?> request, Runnable start, Consumer<Reply<JsonNode>> done) {
        cancelTimers();
        Call next = new Call(request, start, done);
        call = next;
        after(
                request.timeout(),
                () -> abandon(
                        next.isSent
                                ? new Reply.Indeterminate<>(new Cause.Timeout())
                                : unsent("no session within "
                                        + Seconds.shown(request.timeout().toNanos()))));
        if (isConnected) {
            start.run();
        }
    }

    boolean isLoggedIn() {
        return isLoggedIn;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Says that the client is logged in, and that what it sends from now on may have an effect. */
    void beginSending() {
        isLoggedIn = true;
        current().isSent = true;
    }

    public void send(byte[] bytes) {
        socket.send(bytes);
    }

    /** @param decoder throws a BufferUnderflowException if the message is incomplete */
    public <T> void read(Function<ByteBuffer, T> decoder, Consumer<T> next) {
        current().reader = bytes -> {
            T message = decoder.apply(bytes);
            return () -> next.accept(message);
        };
    }

    /** Counts values of the response before they are converted, and ends the request if there are too many. */
    public void countValues(int count) {
        Call receiving = current();
        receiving.receivedValues += count;
        if (receiving.receivedValues > MAX_RESPONSE_VALUES) {
            throw new MalformedException("the response has more than " + MAX_RESPONSE_VALUES + " values");
        }
    }

    /** Runs a task later, unless the request ends first. */
    public void after(Duration delay, Runnable task) {
        timers.add(loop.schedule(delay.toNanos(), task));
    }

    /** Ends the request, and keeps the connection for the next one. */
    public void end(Reply<JsonNode> reply) {
        Call ended = current();
        if (!isConnected) {
            mistakes.recordUnreached(ended.request.name(), server);
        } else if (reply instanceof Reply.Succeeded) {
            mistakes.recordWorking(ended.request.name());
        }
        call = null;
        cancelTimers();
        if (input.hasRemaining()) {
            close();
        } else if (!isClosed) {
            after(MAX_IDLE, this::close);
        }
        input = ByteBuffer.allocate(0);
        ended.done.accept(reply);
    }

    /** Ends the request and the connection. */
    public void abandon(Reply<JsonNode> reply) {
        close();
        end(reply);
    }

    /** Ends a request that has had no effect, because of a mistake in the workload. */
    public void abandonForMistake(String error) {
        recordMistake(error);
        abandon(failed(ErrorCode.MALFORMED_REQUEST, error));
    }

    /** Records an error that points to a mistake in the current request. */
    public void recordMistake(String error) {
        mistakes.recordError(current().request.name(), error);
    }

    void close() {
        isClosed = true;
        cancelTimers();
        socket.close();
    }

    public static Reply<JsonNode> failed(ErrorCode code, String why) {
        return new Reply.Failed<>(new Cause.Described(code, why));
    }

    public static Reply<JsonNode> indeterminate(String why) {
        return new Reply.Indeterminate<>(new Cause.Described(ErrorCode.CRASH, why));
    }

    private Reply<JsonNode> unsent(String why) {
        return failed(ErrorCode.TEMPORARILY_UNAVAILABLE, server + ": " + why);
    }

    @Override
    public void connected() {
        isConnected = true;
        mistakes.recordReached(server);
        current().start.run();
    }

    @Override
    public void received(byte[] bytes) {
        Call receiving = call;
        if (receiving == null) {
            // Servers speak to an idle client when they shut down.
            close();
            return;
        }
        receiving.receivedBytes += bytes.length;
        try {
            if (receiving.receivedBytes > MAX_RESPONSE_MIB << 20) {
                throw new MalformedException("the response is larger than " + MAX_RESPONSE_MIB + " MiB");
            }
            append(bytes);
            readMessages(receiving);
        } catch (MalformedException e) {
            String why = String.valueOf(e.getMessage());
            recordMistake(server + ": " + why);
            lost(why);
        }
    }

    /** The buffer grows by a factor, so that a large value in many segments is not copied once for each of them. */
    private void append(byte[] bytes) {
        if (input.capacity() - input.limit() < bytes.length) {
            int needed = input.remaining() + bytes.length;
            input = ByteBuffer.allocate(needed + needed / 2).put(input).flip();
        }
        int end = input.limit();
        input.limit(end + bytes.length).put(end, bytes);
    }

    private void readMessages(Call receiving) {
        while (receiving.reader != null) {
            int start = input.position();
            Runnable next;
            try {
                next = receiving.reader.apply(input);
            } catch (BufferUnderflowException e) {
                input.position(start);
                return;
            }
            receiving.reader = null;
            next.run();
        }
    }

    @Override
    public void lost(String why) {
        if (call == null) {
            close();
        } else {
            abandon(call.isSent ? indeterminate(server + ": " + why) : unsent(why));
        }
    }

    private Call current() {
        return Objects.requireNonNull(call, "the connection has no request");
    }

    private void cancelTimers() {
        timers.forEach(Timer::cancel);
        timers.clear();
    }
}
