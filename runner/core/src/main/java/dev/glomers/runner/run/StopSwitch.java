package dev.glomers.runner.run;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Stops a run from another thread. It interrupts a thread only while that thread is in {@link #get}, because an
 * interrupt at any other time could close a file that the thread is writing into the archive.
 */
final class StopSwitch {
    private final Set<Thread> stoppable = new LinkedHashSet<>();
    private boolean isStopped;

    /** Interrupts all threads that are in {@link #get}, and all that enter it later. */
    synchronized void stop() {
        isStopped = true;
        stoppable.forEach(Thread::interrupt);
    }

    synchronized boolean isStopped() {
        return isStopped;
    }

    /** A task that cleans up and ends when its thread is interrupted. */
    interface Stoppable<T> {
        T get() throws InterruptedException;
    }

    /** @throws InterruptedException if the run was stopped before the task or during it */
    <T> T get(Stoppable<T> task) throws InterruptedException {
        synchronized (this) {
            if (isStopped) {
                throw new InterruptedException();
            }
            stoppable.add(Thread.currentThread());
        }
        try {
            return task.get();
        } finally {
            synchronized (this) {
                stoppable.remove(Thread.currentThread());
                // An interrupt that came too late for the task must not hit the code after it.
                boolean unused = Thread.interrupted();
            }
        }
    }

    /**
     * Waits for the threads of a run, and returns their results. If one fails, this stops the others, and then throws
     * its exception.
     */
    <T> List<T> await(List<Future<T>> threads) throws InterruptedException {
        List<T> results = new ArrayList<>();
        Optional<ExecutionException> failure = Optional.empty();
        for (Future<T> thread : threads) {
            try {
                results.add(thread.get());
            } catch (ExecutionException e) {
                stop();
                failure = failure.or(() -> Optional.of(e));
            }
        }
        if (failure.isEmpty()) {
            return results;
        }
        Throwable cause = failure.get().getCause();
        if (cause instanceof InterruptedException) {
            throw new InterruptedException();
        }
        throw cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }
}
