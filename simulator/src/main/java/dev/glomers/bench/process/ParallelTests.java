package dev.glomers.bench.process;

import dev.glomers.bench.process.os.Uninterrupted;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs tests of processes in parallel. */
public final class ParallelTests {
    private static final long POLL_MILLIS = 50;

    private ParallelTests() {}

    /**
     * The index of the first item that passes; -1 if none does, or after an interrupt. Ends later tests with their nodes,
     * and waits for that.
     */
    public static <T> int first(List<T> all, int atOnce, Predicate<T> test) {
        return first(all, atOnce, test, () -> false);
    }

    /** @param isStopped ends all tests at once, like an interrupt. It is asked many times a second on this thread */
    public static <T> int first(List<T> all, int atOnce, Predicate<T> test, BooleanSupplier isStopped) {
        if (isStopped.getAsBoolean()) {
            return -1;
        }
        List<Thread> started = new CopyOnWriteArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(atOnce, task -> {
            Thread thread = Executors.defaultThreadFactory().newThread(task);
            started.add(thread);
            return thread;
        });
        try {
            List<Future<Boolean>> answers = new ArrayList<>();
            all.forEach(one -> answers.add(threads.submit(() -> test.test(one))));
            for (int i = 0; i < answers.size(); i++) {
                if (passes(answers.get(i), isStopped)) {
                    return i;
                }
            }
            return -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        } finally {
            threads.shutdownNow();
            while (!threads.isTerminated()) {
                // A test may have started another node since the last time.
                started.forEach(TestThreads::interrupt);
                Uninterrupted.run(() -> {
                    boolean unused = threads.awaitTermination(1, TimeUnit.SECONDS);
                });
            }
        }
    }

    /** Ctrl-C also reaches the nodes, so a test that ends after the stop says nothing about them. */
    private static boolean passes(Future<Boolean> answer, BooleanSupplier isStopped) throws InterruptedException {
        while (!isStopped.getAsBoolean()) {
            try {
                return answer.get(POLL_MILLIS, TimeUnit.MILLISECONDS) && !isStopped.getAsBoolean();
            } catch (TimeoutException e) {
                // The test is still running.
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                } else if (!isStopped.getAsBoolean()) {
                    throw e.getCause() instanceof RuntimeException cause
                            ? cause
                            : new IllegalStateException(e.getCause());
                }
            }
        }
        return false;
    }
}
