package dev.glomers.node;

import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/** What a {@link Protocol} can see and do. Use it only in the event loop. */
public interface Node {
    /** This node's id, such as {@code n0}. */
    String id();

    /** The ids of all nodes, including this one, in the order of {@code init}. */
    List<String> nodeIds();

    /**
     * The nodes that are members of the cluster at the beginning: all, unless {@code init} has
     * {@code initial_member_ids}.
     */
    default List<String> initialMemberIds() {
        return nodeIds();
    }

    /** The ids of all other nodes, in the order of {@code init}. */
    List<String> peers();

    /**
     * Nanoseconds since some fixed moment. Never goes back. Every node has its own clock, so don't compare times of
     * different nodes.
     */
    long nowNanos();

    /** This node's random numbers. A simulation seeds them, so a protocol must use no others. */
    RandomGenerator random();

    /**
     * Draws a random number that identifies a life (an incarnation) of this node: the time from a start to the next
     * kill. Other nodes use it to recognize a restart.
     */
    default int newLife() {
        return random().nextInt(1 << 30);
    }

    /**
     * Sets the handler of a message type. A request without a handler is answered with error 10, not-supported.
     *
     * @param type the body's {@code type}
     * @param handler called with each such message. If it throws an {@link dev.glomers.wire.RpcError}, for example from
     *     {@link Fields}, the sender gets that error. Any other exception is logged and answered with error 13, crash,
     *     and the node keeps running. In a simulation, it also makes the test invalid
     */
    void on(String type, Handler handler);

    /**
     * Sends a message that needs no reply. It may be lost, delayed or reordered.
     *
     * @param dest id of a node, client or service
     * @param body must not be changed afterwards
     */
    void send(String dest, ObjectNode body);

    /**
     * Replies to a request. Does nothing if the request has no {@code msg_id}, since then nobody waits for a reply.
     *
     * @param body gets {@code in_reply_to}; must not be changed afterwards
     */
    void reply(Message request, ObjectNode body);

    /**
     * Sends a request, and calls back exactly once: with the reply, with an error, or after a timeout. A reply after
     * the timeout is dropped. So is a reply that a {@link Fields} check in the callback refuses.
     *
     * @param body gets a new {@code msg_id}; must not be changed afterwards
     */
    void rpc(String dest, ObjectNode body, Duration timeout, RpcCallback callback);

    /**
     * Like {@link #rpc}, but after a timeout it sends the request again, until there is a reply. So the receiver may
     * get the request more than once, and the request must be idempotent.
     *
     * @param body gets a new {@code msg_id} with each attempt
     * @param backoff the timeout of each attempt
     */
    void rpcUntilAnswered(String dest, ObjectNode body, Backoff backoff, RpcCallback callback);

    /** Runs a task once, after a delay. */
    Timer after(Duration delay, Runnable task);

    /**
     * Runs a task repeatedly, for the first time after one period. If it throws, the exception is logged, and the task
     * runs again. In a simulation, the exception also makes the test invalid.
     */
    Timer every(Duration period, Runnable task);

    /**
     * What this node keeps when it is killed.
     *
     * <p>Maelstrom restarts no nodes, so its nodes keep their storage in memory, unless the environment variable {@code
     * GLOMERS_STORAGE} names a directory.
     */
    Storage storage();

    /** Writes a line to this node's log, which is stderr under Maelstrom. */
    void log(String line);
}
