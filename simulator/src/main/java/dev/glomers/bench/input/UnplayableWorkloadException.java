package dev.glomers.bench.input;

/** Thrown if a workload can't run with the number of clients. Maelstrom starts such a test and then crashes. */
public final class UnplayableWorkloadException extends InvalidTestException {
    private static final long serialVersionUID = 1L;

    UnplayableWorkloadException(String message) {
        super(message);
    }
}
