package dev.glomers.bench.process.os;

/** Waits although the thread is interrupted, for what must be cleaned up. The thread stays interrupted. */
public final class Uninterrupted {
    public interface Wait {
        void run() throws InterruptedException;
    }

    private Uninterrupted() {}

    /** An interrupt during the wait ends it. */
    public static void run(Wait wait) {
        boolean interrupted = Thread.interrupted();
        try {
            wait.run();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
