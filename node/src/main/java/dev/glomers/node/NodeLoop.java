package dev.glomers.node;

import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.MalformedLineException;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The event loop's side of a node. It passes messages to the handlers of its {@link Protocol}, matches replies with
 * requests, and sends error replies if a handler fails. It is the same in simulations and in processes; only the
 * {@link Host} differs.
 *
 * <p>Not thread-safe: the host must call it in one thread at a time.
 */
public final class NodeLoop {
    /** The range of the first message id. Small, so that ids stay short. */
    private static final int MSG_ID_STARTS = 1 << 30;

    private final Host host;
    private final Supplier<Protocol> protocols;
    private final BiConsumer<String, RuntimeException> onUncaught;
    private final Map<String, Handler> handlers = new LinkedHashMap<>();
    private final Map<Long, PendingRpc> pending = new LinkedHashMap<>();
    private @Nullable InitializedNode node;
    /** Starts at random. So a restarted node does not mistake a late reply for the reply to a new request. */
    private long nextMsgId;

    private record PendingRpc(String dest, RpcCallback callback, Timer timeout) {}

    /** @param protocols creates the program after {@code init} */
    public NodeLoop(Host host, Supplier<Protocol> protocols) {
        this(host, protocols, (activity, exception) -> {});
    }

    /**
     * A loop that also reports the exceptions which it logs.
     *
     * @param onUncaught takes what the protocol was running, such as {@code a timer task}, and the exception
     */
    public NodeLoop(Host host, Supplier<Protocol> protocols, BiConsumer<String, RuntimeException> onUncaught) {
        this.onUncaught = onUncaught;
        this.host = host;
        this.protocols = protocols;
        this.nextMsgId = 1L + host.random().nextInt(MSG_ID_STARTS);
    }

    /** The node's id. Call this only after {@code init}. */
    public String id() {
        return Objects.requireNonNull(node, "the node has no id before init").id();
    }

    /**
     * Handles a line from the network. Logs malformed lines, and answers them with error 12 if the sender is known.
     *
     * @param line UTF-8, without the line break
     */
    public void receive(byte[] line) {
        Message message;
        try {
            message = Json.decode(line);
        } catch (MalformedLineException e) {
            host.log("ignored a malformed line: " + e.getMessage());
            answerMalformed(e);
            return;
        }
        receive(message);
    }

    public void receive(Message message) {
        OptionalLong inReplyTo = message.inReplyTo();
        if (inReplyTo.isPresent()) {
            completeRpc(inReplyTo.getAsLong(), message);
        } else if (message.type().equals("init")) {
            guarded(message, () -> init(message));
        } else {
            guarded(message, () -> dispatch(message));
        }
    }

    void setHandler(String type, Handler handler) {
        handlers.put(type, handler);
    }

    private void dispatch(Message message) {
        if (node == null) {
            throw new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "this node is not initialized: expected init first");
        }
        Handler handler = handlers.get(message.type());
        if (handler == null) {
            throw new RpcError(
                    ErrorCode.NOT_SUPPORTED,
                    "no handler for messages of type \"" + message.type() + "\"; this node knows "
                            + String.join(", ", handlers.keySet()));
        }
        handler.handle(message);
    }

    private void init(Message message) {
        if (node != null) {
            throw new RpcError(ErrorCode.MALFORMED_REQUEST, "this node is initialized already, as " + node.id());
        }
        String id = Fields.text(message, "node_id");
        ArrayNode ids = Fields.array(message, "node_ids");
        List<String> nodeIds = ids(message, "node_ids");
        if (!nodeIds.contains(id)) {
            throw Fields.malformed(message, "node_ids", "an array that contains node_id " + id, ids);
        }
        List<String> peers = new ArrayList<>(nodeIds);
        peers.remove(id);
        if (new LinkedHashSet<>(peers).size() < peers.size() || peers.contains(id)) {
            throw Fields.malformed(message, "node_ids", "an array of different ids", ids);
        }
        List<String> members = message.body().has("initial_member_ids") ? ids(message, "initial_member_ids") : nodeIds;
        node = new InitializedNode(this, host, id, List.copyOf(nodeIds), List.copyOf(peers), List.copyOf(members));
        protocols.get().start(node);
        replyTo(message, Json.body("init_ok"));
    }

    private static List<String> ids(Message message, String field) {
        ArrayNode array = Fields.array(message, field);
        if (!array.valueStream().allMatch(JsonNode::isString)) {
            throw Fields.malformed(message, field, "an array of strings", array);
        }
        return array.valueStream().map(JsonNode::stringValue).toList();
    }

    /** Runs a handler. If it throws, the sender gets an error reply. */
    private void guarded(Message message, Runnable work) {
        try {
            work.run();
        } catch (RpcError e) {
            if (message.msgId().isEmpty()) {
                host.log("refused a message from " + message.src() + " that expects no response: " + e.getMessage());
            }
            replyTo(message, e.toBody());
        } catch (RuntimeException e) {
            logFailure("handling a message of type \"" + message.type() + "\" from " + message.src(), e);
            onUncaught.accept("the handler of " + message.type(), e);
            replyTo(message, new RpcError(ErrorCode.CRASH, String.valueOf(e)).toBody());
        }
    }

    /** Runs a timer task or a callback. If it throws, the exception is logged, and the node continues. */
    void guardedTask(String what, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            taskFailed(what, e);
        }
    }

    private void taskFailed(String what, RuntimeException e) {
        logFailure(what, e);
        onUncaught.accept(what, e);
    }

    private void logFailure(String what, RuntimeException e) {
        host.log(what + " failed: " + e);
        StackTraceElement[] frames = e.getStackTrace();
        // The frames below this loop are those of its host, and in a unit test there are about a hundred of them.
        int end = frames.length;
        while (end > 0 && !frames[end - 1].getClassName().equals(NodeLoop.class.getName())) {
            end--;
        }
        for (int i = 0; i < end; i++) {
            host.log("  at " + frames[i]);
        }
    }

    private void answerMalformed(MalformedLineException e) {
        ObjectNode envelope = e.envelope();
        if (envelope == null || node == null) {
            return;
        }
        JsonNode src = envelope.get("src");
        if (src == null || !src.isString() || !(envelope.get("body") instanceof ObjectNode body)) {
            return;
        }
        replyTo(
                new Message(src.stringValue(), node.id(), body),
                new RpcError(ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage())).toBody());
    }

    void replyTo(Message request, ObjectNode body) {
        OptionalLong msgId = request.msgId();
        if (msgId.isPresent()) {
            host.send(new Message(
                    node == null ? request.dest() : node.id(),
                    request.src(),
                    body.put("in_reply_to", msgId.getAsLong())));
        }
    }

    void startRpc(Message request, Duration timeout, RpcCallback callback) {
        long msgId = nextMsgId++;
        Timer timer = host.schedule(timeout.toNanos(), () -> {
            if (pending.remove(msgId) != null) {
                guardedTask("an rpc callback", () -> callback.done(new RpcOutcome.TimedOut()));
            }
        });
        pending.put(msgId, new PendingRpc(request.dest(), callback, timer));
        request.body().put("msg_id", msgId);
        host.send(request);
    }

    private void completeRpc(long msgId, Message reply) {
        PendingRpc rpc = pending.get(msgId);
        if (rpc == null || !rpc.dest.equals(reply.src())) {
            // A late or repeated reply, or a reply from another node.
            return;
        }
        pending.remove(msgId);
        RpcOutcome outcome = reply.type().equals("error")
                ? new RpcOutcome.Failed(RpcError.of(reply.body()))
                : new RpcOutcome.Answered(reply);
        try {
            rpc.callback.done(outcome);
        } catch (RpcError e) {
            if (e.is(ErrorCode.MALFORMED_REQUEST) && outcome instanceof RpcOutcome.Answered) {
                host.log("ignored a malformed reply from " + reply.src() + ": " + e.getMessage());
                pending.put(msgId, rpc); // A valid reply may still arrive.
                return;
            }
            taskFailed("an rpc callback", e);
        } catch (RuntimeException e) {
            taskFailed("an rpc callback", e);
        }
        rpc.timeout.cancel();
    }
}
