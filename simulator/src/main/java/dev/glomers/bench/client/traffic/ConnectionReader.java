package dev.glomers.bench.client.traffic;

import java.util.List;

/** Follows both directions of one connection. TCP may split and join messages anywhere. */
interface ConnectionReader {
    /** Takes bytes of the client, and returns the commands that they complete. */
    List<Command> sent(String payload);

    /** Takes bytes of the server, and returns the effects that they report as committed. */
    default List<Effect> received(String payload) {
        return List.of();
    }

    /** The rest of the connection cannot be read. The message names what it has instead, such as TLS. */
    final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unreadable(String what) {
            super(what, null, false, false);
        }
    }
}
