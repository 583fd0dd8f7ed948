package dev.glomers.service;

import dev.glomers.node.Node;
import dev.glomers.node.Storage;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/** The changes that a node has acknowledged, so that it can make them again after a kill. A node has at most one. */
public final class WriteAheadLog {
    private static final String CHANGES = "changes";
    private static final String STARTED = "started";

    /** Where a node keeps what it acknowledges. */
    public enum Medium {
        /** The log keeps nothing, and costs nothing. */
        MEMORY,
        STORAGE
    }

    private final Optional<Storage> storage;
    private final boolean isRestart;

    /** Create it once, when the node starts. */
    public WriteAheadLog(Node node, Medium medium) {
        storage = medium == Medium.STORAGE ? Optional.of(node.storage()) : Optional.empty();
        isRestart = storage.flatMap(it -> it.read(STARTED)).isPresent();
        if (!isRestart) {
            storage.ifPresent(it -> {
                it.write(STARTED, BooleanNode.TRUE);
                it.sync();
            });
        }
    }

    /** Whether the storage shows that this node has run before. */
    public boolean isRestart() {
        return isRestart;
    }

    /** All changes, the oldest first. */
    public List<JsonNode> read() {
        return storage.map(it -> it.readLog(CHANGES).entries()).orElse(List.of());
    }

    /** Returns when the change is durable. */
    public void append(JsonNode change) {
        storage.ifPresent(it -> {
            it.append(CHANGES, change);
            it.sync();
        });
    }
}
