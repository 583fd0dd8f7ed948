package dev.glomers.bench.sim;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that a fault has done to a file. The completed ops of the nemesis list these events under {@code :disk}, so
 * that a stored history can explain its failure.
 *
 * @param file relative to the node's storage directory, or absolute if the file lies elsewhere
 * @param firstNanos when the node made the first of the affected changes to this file, or when the file was corrupted
 * @param lastNanos when the node made the last of these changes
 * @param offset the position of a corruption in the file, and 0 for the other kinds
 * @param call the system call on either side of a kill, and null for the other kinds
 */
public record DiskEvent(
        String node,
        Kind kind,
        String file,
        long firstNanos,
        long lastNanos,
        long offset,
        @Nullable FileCall call) {
    public static final Keyword KEY = Keyword.of("disk");

    public DiskEvent(String node, Kind kind, String file, long firstNanos, long lastNanos, long offset) {
        this(node, kind, file, firstNanos, lastNanos, offset, null);
    }

    public enum Kind {
        LOST_WRITE("the write to"),
        /** A part of the unsynced data has survived. */
        TORN_WRITE("the write to"),
        /** The kernel had dropped the data when its sync failed, which only a power failure reveals. */
        DROPPED_WRITE("the write to"),
        LOST_RESIZE("the change to the size of"),
        LOST_CREATION("the creation of"),
        LOST_RENAME("the rename to"),
        LOST_DELETION("the deletion of"),
        FAILED_WRITE("a write to"),
        FAILED_SYNC("a sync of"),
        FLIPPED_BIT("a bit of"),
        TRUNCATED("the tail of"),
        /** The last change of a file that the node made before it was killed. */
        LAST_CALL("a change of"),
        /** The change that the node was about to make when it was killed. */
        NEXT_CALL("a change of"),
        /** The kill has come when that change, a write, was partly done. */
        TORN_CALL("a change of");

        private final String subject;

        Kind(String subject) {
            this.subject = subject;
        }

        /** Whether a power failure has undone a change. */
        public boolean isLoss() {
            return !isError() && !isCorruption() && this != LAST_CALL && this != NEXT_CALL && this != TORN_CALL;
        }

        public boolean isError() {
            return this == FAILED_WRITE || this == FAILED_SYNC;
        }

        public boolean isCorruption() {
            return this == FLIPPED_BIT || this == TRUNCATED;
        }

        private Keyword keyword() {
            return Keyword.of(name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    /** The events of a completed op of the nemesis. Entries of another form, as in a foreign history, are ignored. */
    public static List<DiskEvent> of(Op op) {
        List<DiskEvent> events = new ArrayList<>();
        for (Object entry : op.extra().get(KEY) instanceof List<?> all ? all : List.of()) {
            for (Kind kind : Kind.values()) {
                if (entry instanceof Map<?, ?> map && kind.keyword().equals(map.get(Keyword.of("event")))) {
                    String node = String.valueOf(map.get(Keyword.of("node")));
                    String file = String.valueOf(map.get(Keyword.of("file")));
                    FileCall call = map.get(Keyword.of("call")) instanceof Keyword word
                            ? FileCall.of(word.name()).orElse(null)
                            : null;
                    events.add(new DiskEvent(
                            node, kind, file, number(map, "first"), number(map, "last"), number(map, "offset"), call));
                }
            }
        }
        return events;
    }

    /** The events of one node in a completed op of the nemesis. */
    public static List<DiskEvent> of(Op op, String node) {
        return of(op).stream().filter(event -> event.node.equals(node)).toList();
    }

    private static long number(Map<?, ?> map, String key) {
        return map.get(Keyword.of(key)) instanceof Number number ? number.longValue() : 0;
    }

    public Map<Keyword, @Nullable Object> toEdn() {
        Map<Keyword, @Nullable Object> edn =
                Edn.map("node", node, "event", kind.keyword(), "file", file, "first", firstNanos, "last", lastNanos);
        if (kind.isCorruption()) {
            edn.put(Keyword.of("offset"), offset);
        }
        if (call != null) {
            edn.put(Keyword.of("call"), Keyword.of(call.label()));
        }
        return edn;
    }

    /** The same event with its times counted from this moment. */
    public DiskEvent since(long originNanos) {
        return new DiskEvent(node, kind, file, firstNanos - originNanos, lastNanos - originNanos, offset, call);
    }

    /** Words such as {@code the write to wal/0001}. */
    String subject() {
        return (call == null ? kind.subject : call.subject()) + " "
                + (file.equals(".") ? "the storage directory" : file);
    }
}
