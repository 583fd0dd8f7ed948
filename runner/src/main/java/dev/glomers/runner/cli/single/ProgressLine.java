package dev.glomers.runner.cli.single;

import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.run.Timing;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows on stderr how far a test has come, so that a slow test can be told from one that hangs. A terminal gets one
 * line that is redrawn, and a log gets a new line now and then. A test that ends quickly shows nothing.
 */
final class ProgressLine implements AutoCloseable {
    private static final Duration FIRST_DRAWING = Duration.ofSeconds(1);
    private static final Duration BETWEEN_DRAWINGS = Duration.ofMillis(250);

    private final Terminal terminal;
    private final PrintWriter err;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private @Nullable ScheduledFuture<?> updates;
    private boolean isDrawn;

    /** A run of a test. */
    interface Task<T> {
        T run() throws IOException, InterruptedException;
    }

    ProgressLine(Terminal terminal, PrintWriter err) {
        this.terminal = terminal;
        this.err = err;
    }

    /** @param title begins the line, as in {@code Running} */
    <T> T during(String title, Supplier<Optional<TestStatus>> status, Task<T> task)
            throws IOException, InterruptedException {
        start(title, status);
        try {
            return task.run();
        } finally {
            stop();
        }
    }

    private synchronized void start(String title, Supplier<Optional<TestStatus>> status) {
        long startNanos = System.nanoTime();
        Runnable update = () -> status.get()
                .ifPresent(now -> show(title + " for " + Timing.show(Duration.ofNanos(System.nanoTime() - startNanos))
                        + ": " + now.text()));
        Duration first = terminal.isInteractive() ? FIRST_DRAWING : TestStatus.LOG_INTERVAL;
        Duration between = terminal.isInteractive() ? BETWEEN_DRAWINGS : TestStatus.LOG_INTERVAL;
        updates = timer.scheduleWithFixedDelay(update, first.toMillis(), between.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void stop() {
        if (updates != null) {
            updates.cancel(false);
            updates = null;
        }
        erase();
    }

    private synchronized void show(String text) {
        if (updates == null) {
            return;
        }
        String line = Terminal.printable(text);
        if (terminal.isInteractive()) {
            // A line that wraps could not be erased.
            int width = terminal.width().orElse(Integer.MAX_VALUE) - 1;
            err.print(BarLine.CLEAR_LINE + line.substring(0, Math.min(line.length(), width)));
            isDrawn = true;
        } else {
            err.println(line);
        }
        err.flush();
    }

    /** Lets the caller print whole lines, below which the progress line then appears again. */
    synchronized void printAbove(Runnable printer) {
        erase();
        printer.run();
    }

    private void erase() {
        if (isDrawn) {
            err.print(BarLine.CLEAR_LINE);
            err.flush();
            isDrawn = false;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
