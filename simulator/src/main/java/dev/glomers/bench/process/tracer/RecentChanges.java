package dev.glomers.bench.process.tracer;

import dev.glomers.bench.sim.NodeDisk.FileChange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest changes of a node's files. The tracer reports each call before it is made, and may then hold it back. */
final class RecentChanges {
    private static final int MAX_CHANGES = 64;

    private final Deque<FileChange> made = new ArrayDeque<>();
    private @Nullable FileChange announced;
    private boolean isHeld;

    void announce(FileChange change) {
        if (isHeld) {
            return;
        }
        if (announced != null) {
            // A long series of writes must not push out what came before it.
            FileChange last = made.peekLast();
            if (last != null && last.call() == announced.call() && last.file().equals(announced.file())) {
                made.removeLast();
            } else if (made.size() == MAX_CHANGES) {
                made.removeFirst();
            }
            made.addLast(announced);
        }
        announced = change;
    }

    /** The node makes neither the call that was announced last, nor any other until its {@link #release}. */
    void hold() {
        announced = null;
        isHeld = true;
    }

    void release() {
        isHeld = false;
    }

    List<FileChange> list() {
        return Stream.concat(made.stream(), Stream.ofNullable(announced)).toList();
    }
}
