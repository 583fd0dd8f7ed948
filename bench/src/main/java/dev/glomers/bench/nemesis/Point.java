package dev.glomers.bench.nemesis;

/**
 * A place in the work of a role at which it can be held or killed. It has a name that stays the same from one request
 * or test to the next.
 *
 * @param shape what similar events have in common, such as {@code UPDATE orders}; may be empty
 * @param occurrence counts the events of this role, kind and shape from 1
 */
public record Point(String role, Kind kind, String shape, int occurrence) {
    public enum Kind {
        /** A statement or a call of the role is about to reach its server. */
        REQUEST("%s sends %s"),
        /** The server's answer to it is about to reach the role. */
        REPLY("%s gets the reply to %s"),
        /** The role is about to change a file. It can only be killed there. */
        FILE_CHANGE("%s changes a file%s");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    public Point withOccurrence(int other) {
        return new Point(role, kind, shape, other);
    }

    @Override
    public String toString() {
        return kind.format.formatted(role, shape) + (occurrence == 1 ? "" : " #" + occurrence);
    }
}
