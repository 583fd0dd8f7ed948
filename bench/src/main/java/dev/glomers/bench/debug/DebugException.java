package dev.glomers.bench.debug;

/** A request of the user that cannot be carried out. The message says why, and what to do instead. */
public final class DebugException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DebugException(String message) {
        super(message);
    }
}
