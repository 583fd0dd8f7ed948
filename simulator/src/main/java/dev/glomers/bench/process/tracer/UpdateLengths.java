package dev.glomers.bench.process.tracer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Counts the changes of files in a node's latest updates. An update is what the node changes between two of its messages,
 * such as a commit between two responses.
 */
final class UpdateLengths {
    /** The setup of a test, such as a migration, must soon be forgotten. */
    private static final int MAX_REMEMBERED = 32;

    private final Deque<Integer> latest = new ArrayDeque<>();
    private boolean hasChanges;
    private int current;

    /** What a life changes before its first message is no update, and can depend on the caches of its runtime. */
    private boolean isStarting = true;

    void noteStart() {
        isStarting = true;
    }

    void noteChange() {
        hasChanges = true;
        current++;
    }

    void noteMessage() {
        if (current > 0 && !isStarting) {
            latest.addLast(current);
        }
        if (latest.size() > MAX_REMEMBERED) {
            latest.removeFirst();
        }
        current = 0;
        isStarting = false;
    }

    boolean hasChanges() {
        return hasChanges;
    }

    List<Integer> latest() {
        return List.copyOf(latest);
    }
}
