package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.Segment.Kind;
import java.util.Base64;
import java.util.Map;

/**
 * One connection of an {@link HttpServer}. It reads a request, sends the response, and only then reads the next one.
 */
final class ServerConnection {
    private enum State {
        READING,
        /** A response is due later. */
        RESPONDING,
        /** The last request gets no response. */
        SILENT
    }

    private final HttpServer server;
    /** The segment that opened the connection. */
    private final Segment syn;

    private final ReceiveBuffer input = new ReceiveBuffer();
    private MessageParser parser = MessageParser.ofRequest(input);
    private State state = State.READING;
    private boolean hasClientEnded;

    ServerConnection(HttpServer server, Segment syn) {
        this.server = server;
        this.syn = syn;
    }

    Segment syn() {
        return syn;
    }

    void receive(Segment segment) {
        if (segment.kind() == Kind.RESET) {
            server.forget(this);
            return;
        }
        hasClientEnded |= segment.kind() == Kind.END;
        if (segment.kind() == Kind.BYTES && state != State.SILENT) {
            input.add(Base64.getDecoder().decode(segment.base64()));
        }
        proceed();
    }

    private void proceed() {
        if (state == State.READING) {
            read();
        }
        if (hasClientEnded && state != State.RESPONDING) {
            close();
        }
    }

    private void read() {
        MessageParser.Result result = parser.parse(false);
        if (result instanceof MessageParser.Complete complete) {
            parser = MessageParser.ofRequest(input);
            HttpServer.Answer answer = server.handler().answer(complete.message());
            state = answer.message().isPresent() ? State.RESPONDING : State.SILENT;
            answer.message()
                    .ifPresent(
                            response -> server.loop().schedule(answer.delayNanos(), () -> respond(complete, response)));
        } else if (result instanceof MessageParser.TooLarge large) {
            reject(
                    "413 Content Too Large",
                    large.head().quotedStart() + " with a body of more than " + HttpMessage.MAX_BODY_MIB + " MiB");
        } else if (result instanceof MessageParser.Malformed malformed) {
            reject("400 Bad Request", "a request that is not valid HTTP/1.1 (" + malformed.why() + ")");
        } else if (result instanceof MessageParser.Incomplete incomplete && incomplete.expectsContinue()) {
            send("HTTP/1.1 100 Continue\r\n\r\n");
        }
    }

    private void respond(MessageParser.Complete request, HttpMessage response) {
        if (!server.isOpen(this)) {
            return;
        }
        boolean staysOpen = server.keepsAlive() && request.isPersistent();
        String bytes = response.withHeader("connection", staysOpen ? "keep-alive" : "close")
                .bytes();
        boolean hasNoBody = request.message().isHeadRequest() || response.status() == 204 || response.status() == 304;
        send(hasNoBody ? bytes.substring(0, bytes.indexOf("\r\n\r\n") + 4) : bytes);
        if (staysOpen) {
            state = State.READING;
            proceed();
        } else {
            close();
        }
    }

    private void reject(String status, String what) {
        server.handler().rejected(Segment.address(syn.from()), what);
        send(new HttpMessage(status, Map.of("connection", "close"), "").bytes());
        close();
    }

    private void send(String bytes) {
        server.send(Segment.of(syn.to(), syn.from(), bytes));
    }

    private void close() {
        if (server.forget(this)) {
            server.send(syn.answer(Kind.END));
        }
    }
}
