package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** Runs a part of a check in a second thread if the history is long. The verdict does not depend on this. */
public final class BackgroundPart {
    private static final int MIN_OPS = 200_000;

    private BackgroundPart() {}

    /**
     * Begins a part in another thread, or leaves it for later. The supplier waits for its result, and throws what it
     * threw.
     */
    public static <T> Supplier<T> begin(History history, Supplier<T> part) {
        return history.size() < MIN_OPS ? part : begin(part);
    }

    /** The same for a part that always gets a thread. */
    public static <T> Supplier<T> begin(Supplier<T> part) {
        FutureTask<T> task = new FutureTask<>(part::get);
        // The part only reads, and its result is used where it would be without a thread.
        Thread thread = new Thread(task, "check");
        thread.setDaemon(true);
        thread.start();
        return () -> {
            try {
                return task.get();
            } catch (InterruptedException e) {
                // Keeps the interrupt for the caller.
                Thread.currentThread().interrupt();
                return part.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
            }
        };
    }
}
