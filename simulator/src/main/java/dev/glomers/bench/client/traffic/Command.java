package dev.glomers.bench.client.traffic;

import java.util.Collections;
import java.util.List;

/**
 * What a node asks of a server.
 *
 * @param collection that of a command for MongoDB, and otherwise empty
 */
public record Command(String text, Access access, String collection) {
    /** Its content is left out, since it can have a password. */
    static final Command HANDSHAKE = new Command("handshake", Access.NONE);

    static final Command UNREADABLE = new Command("data", Access.UNREADABLE);

    Command(String text, Access access) {
        this(text, access, "");
    }

    /** This command and one that arrives with it. */
    Command and(Command next) {
        if (access == Access.NONE || next.access == Access.NONE) {
            return access == Access.NONE ? next : this;
        }
        return new Command(text + "; " + next.text, Collections.max(List.of(access, next.access)), collection);
    }
}
