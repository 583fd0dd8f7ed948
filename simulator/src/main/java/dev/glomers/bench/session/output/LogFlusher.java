package dev.glomers.bench.session.output;

import java.io.Flushable;
import java.io.IOException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Writes the buffers of a test's logs to their files twice a second, so that people can follow the logs even while the
 * test is slow or stuck. Flushing each line would slow down nodes that log a lot.
 */
final class LogFlusher implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 500;

    /** All tests share one thread, which does not keep the JVM alive. */
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "log flusher");
        thread.setDaemon(true);
        return thread;
    });

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private final ScheduledFuture<?> task;

    /** @param logs must be thread-safe, and may be flushed once more after this flusher was closed */
    LogFlusher(Flushable logs) {
        task = TIMER.scheduleWithFixedDelay(() -> flush(logs), INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void flush(Flushable logs) {
        try {
            logs.flush();
        } catch (IOException e) {
            // The test reports the error when it next writes or closes the log.
        }
    }

    @Override
    public void close() {
        task.cancel(false);
    }
}
