package dev.glomers.runner.init.api;

/** A value that a request has outside its body. Credentials belong to the {@link Login}, and are no parameters. */
public record Parameter(String name, In in, boolean isRequired, Schema schema) {
    /** The part of the request that has the value. */
    public enum In {
        PATH,
        QUERY,
        HEADER
    }
}
