package dev.glomers.bench.client.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides for all clients of a test at which nodes they keep connections open between requests. Two kinds of correct
 * servers would lose many requests to keep-alive, so clients give it up at a node that behaves like one of them:
 *
 * <ul>
 *   <li>a server that serves a fixed number of connections at a time, so that an idle connection blocks other clients
 *   <li>a server that closes the connection after each response without announcing that
 * </ul>
 */
public final class KeepAlive {
    private final boolean isEnabled;
    private final Set<String> unsuitableNodes = new TreeSet<>();
    /** The clients that have kept a connection open, and are not closed. */
    private final List<HttpClient> clients = new ArrayList<>();

    public KeepAlive(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    boolean isUsedAt(String node) {
        return isEnabled && !unsuitableNodes.contains(node);
    }

    void add(HttpClient client) {
        if (!clients.contains(client)) {
            clients.add(client);
        }
    }

    void giveUpAt(String node) {
        unsuitableNodes.add(node);
        releaseConnectionsTo(node);
    }

    /**
     * Closes the connections that clients have kept open to a node, each as soon as it is idle. Returns whether there
     * were any.
     */
    boolean releaseConnectionsTo(String node) {
        clients.removeIf(HttpClient::isClosed);
        boolean hasReleased = false;
        for (HttpClient client : clients) {
            hasReleased |= client.releaseConnectionsTo(node);
        }
        return hasReleased;
    }
}
