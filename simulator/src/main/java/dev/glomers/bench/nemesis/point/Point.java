package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.sim.FileCall;

/**
 * An injection point: a place in the work of a role at which it can be held, or a fault injected. Its name
 * stays the same from one request or test to the next.
 *
 * @param shape what similar events have in common, such as {@code UPDATE orders} or {@code wal/*.log}; may be empty
 * @param occurrence counts the events of this role, kind and shape from 1, within one request or update of files
 */
public record Point(String role, Kind kind, String shape, int occurrence) {
    /** A node is at a point of a file just before its call, and at a point of a message when that message arrives. */
    public enum Kind {
        /** A statement or a call of the role is about to reach its server. */
        REQUEST("sends"),
        /** The server's answer to it is about to reach the role. */
        REPLY("gets the reply to"),
        /** The same moment for the server. */
        ANSWER("answers"),
        /** Any other message of the role. */
        MESSAGE("sends"),
        /** Any change of a file. The role can only be killed there. */
        FILE_CHANGE("changes a file"),
        WRITE("writes"),
        TRUNCATE("truncates"),
        ALLOCATE("allocates"),
        CREATE("creates"),
        LINK("links"),
        RENAME("renames to"),
        DELETE("deletes"),
        SYNC("syncs"),
        /** A sync of a simulated disk is almost complete. */
        IN_SYNC("is syncing");

        private final String verb;

        Kind(String verb) {
            this.verb = verb;
        }

        public static Kind of(FileCall call) {
            return valueOf(call.name());
        }

        public String verb() {
            return verb;
        }

        boolean takesAway() {
            return this == DELETE || this == TRUNCATE || this == RENAME;
        }

        public boolean isOfMessage() {
            return this == REQUEST || this == REPLY || this == ANSWER || this == MESSAGE;
        }
    }

    public Point withOccurrence(int other) {
        return new Point(role, kind, shape, other);
    }

    /** The name without the role, as a scenario has it. */
    public String event() {
        return kind.verb + (shape.isEmpty() ? "" : " " + shape) + (occurrence == 1 ? "" : " #" + occurrence);
    }

    @Override
    public String toString() {
        return role + " " + event();
    }
}
