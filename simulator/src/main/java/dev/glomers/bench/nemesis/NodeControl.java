package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** What the nemesis can do to nodes. */
public interface NodeControl {
    /** The nodes that are members at the beginning; empty if the members never change. */
    Optional<List<String>> initialMembers();

    EventLoop loop();

    TestNode node(String id);

    /**
     * Starts a node, unless it is running.
     *
     * @param done takes the result for the history, such as {@code :started} or {@code :already-running}: once, now or
     *     when the node has answered {@code init}, or its time is over. A node that failed to start is not running
     */
    void start(String id, Consumer<Keyword> done);

    /** Tells whether a node that has just been started becomes ready, once that is known. */
    void whenReady(String id, Consumer<Boolean> done);

    /** How long a node may take to exit after its stop signal. */
    Duration gracePeriod(String id);

    /**
     * Sends a node a request, and passes on the reply's body; empty if there is none in time. A later reply is no
     * mistake of the node.
     */
    void ask(String id, ObjectNode request, Duration timeout, Consumer<Optional<ObjectNode>> done);

    /** Tells the user that something could not be done to a node. */
    void warn(String id, String text);
}
