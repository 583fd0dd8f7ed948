package dev.glomers.runner.init.api;

import java.util.Optional;

/** Where a client gets the value of a parameter or a field. */
public sealed interface Source {
    /**
     * The response to an earlier request has the value.
     *
     * @param operation that request, as {@link Operation#isNamed} expects it
     * @param capture as in a workload: a variable such as {@code $reply.id}, or a map with {@code regex}
     * @param after the write that makes the value appear in that response, as a form that adds a link to a page
     * @param twin how many other items of that operation the request names before, such as 1 for a transfer's receiver
     */
    record Response(String operation, Object capture, Optional<String> after, int twin) implements Source {
        public Response(String operation, Object capture, Optional<String> after) {
            this(operation, capture, after, 0);
        }

        public Response(String operation, Object capture) {
            this(operation, capture, Optional.empty());
        }
    }

    /** The {@link Login} captures the value in this variable. */
    record Session(String variable) implements Source {}
}
