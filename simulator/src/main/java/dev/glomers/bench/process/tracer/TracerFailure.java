package dev.glomers.bench.process.tracer;

/**
 * The tracer can't run a node here, which says nothing about the node. The message is for the user: the cause, then the
 * fix.
 */
public final class TracerFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TracerFailure(String message) {
        super(message);
    }
}
