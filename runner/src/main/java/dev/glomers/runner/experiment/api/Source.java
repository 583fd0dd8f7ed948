package dev.glomers.runner.experiment.api;

/** Where a client gets the value of a parameter or a field. */
public sealed interface Source {
    /**
     * The response to an earlier request has the value.
     *
     * @param operation the {@link Operation#name} of that request
     * @param capture as in a workload: a variable such as {@code $reply.id}, or a map with {@code regex}
     */
    record Response(String operation, Object capture) implements Source {}

    /** The {@link Login} captures the value in this variable. */
    record Session(String variable) implements Source {}
}
