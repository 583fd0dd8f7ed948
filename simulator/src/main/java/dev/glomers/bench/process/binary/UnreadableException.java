package dev.glomers.bench.process.binary;

/**
 * Memory or a file does not hold what a reader expects. A program may have damaged its own data, or may have stopped in
 * the middle of a change, so callers keep what they have read until then.
 */
public final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param reason a clause, such as {@code the list of goroutines was not found} */
    public UnreadableException(String reason) {
        super(reason, null, false, false);
    }
}
