package dev.glomers.bench.client;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.NodeMistake;
import dev.glomers.bench.sim.Packet;
import dev.glomers.node.Timer;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client that sends Maelstrom's messages, one request at a time. While it waits for the reply, it drops all other
 * messages.
 */
public final class RpcClient {
    private final String id;
    private final EventLoop loop;
    private final Network network;
    private long lastMsgId;
    private String lastType = "";
    private @Nullable Call call;

    private record Call(
            long msgId, long sentNanos, long timeoutNanos, Consumer<Optional<ObjectNode>> callback, Timer timeout) {}

    RpcClient(String id, EventLoop loop, Network network) {
        this.id = id;
        this.loop = loop;
        this.network = network;
        network.attachClosed(id, this::receive);
    }

    /** The {@code type} of the last request, or the empty string. */
    public String lastType() {
        return lastType;
    }

    public long lastMsgId() {
        return lastMsgId;
    }

    /**
     * Sends a request, and adds a {@code msg_id} to it. The callback takes the body of the reply, which may be an
     * error, or nothing after the timeout. Throws an IllegalStateException if a request is still running, or the
     * receiver does not exist.
     */
    public void call(String dest, ObjectNode body, long timeoutNanos, Consumer<Optional<ObjectNode>> callback) {
        if (call != null) {
            throw new IllegalStateException(id + " can't send more than one request at a time");
        }
        long msgId = ++lastMsgId;
        body.put("msg_id", msgId);
        Timer timeout = loop.schedule(timeoutNanos, this::giveUp);
        lastType = body.path("type").asString("");
        call = new Call(msgId, loop.nowNanos(), timeoutNanos, callback, timeout);
        network.await(id, dest, msgId);
        try {
            network.send(Packet.of(network.asDelivered(new Message(id, dest, body))));
        } catch (NodeMistake e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        network.setReading(id, true);
    }

    /**
     * Sends a request, and validates its reply.
     *
     * @param fields the body of the message without {@code type} and {@code msg_id}
     */
    public void call(String node, Rpc rpc, ObjectNode fields, long timeoutNanos, Consumer<Reply<ObjectNode>> done) {
        ObjectNode sent = Json.object();
        sent.setAll(fields);
        sent.put("type", rpc.type());
        call(
                node,
                sent,
                timeoutNanos,
                body -> done.accept(
                        body.isEmpty()
                                ? new Reply.Indeterminate<>(new Cause.Timeout())
                                : rpc.outcome(node, sent, body.get())));
    }

    /** Keeps the node from being muted if it responds after a timeout. */
    public void allowLateReplies(String node) {
        network.allowLateReplies(node);
    }

    private void receive(Packet packet) {
        Message message = packet.message();
        if (call != null
                && message.inReplyTo().isPresent()
                && message.inReplyTo().getAsLong() == call.msgId) {
            finish(Optional.of(message.body()));
        }
    }

    private void giveUp() {
        if (call != null) {
            network.giveUp(id, call.msgId, lastType, call.sentNanos, call.timeoutNanos);
            finish(Optional.empty());
        }
    }

    private void finish(Optional<ObjectNode> answer) {
        Call done = call;
        if (done == null) {
            return;
        }
        call = null;
        done.timeout.cancel();
        network.setReading(id, false);
        done.callback.accept(answer);
    }

    void close() {
        network.detach(id);
    }
}
