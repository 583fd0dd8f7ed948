package dev.glomers.runner.cli.common;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.support.DisplayWidth;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One line of progress on stderr, which a terminal redraws in its place, and which a log gets now and then. */
public final class BarLine implements AutoCloseable {
    private static final String CLEAR_LINE = "\r\u001b[2K";
    private static final int UPDATE_MILLIS = 200;
    private static final int DEFAULT_WIDTH = 100;

    private final Terminal terminal;
    private final Consumer<String> log;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private boolean isDrawn;

    public BarLine(Terminal terminal) {
        this.terminal = terminal;
        this.log = nowAndThen(
                SearchBudget.stopwatch(), line -> System.err.println(DisplayWidth.clipped(line, terminal.columns())));
    }

    /** Passes a line on only if a whole interval has gone by since the start, or since the last one. */
    static Consumer<String> nowAndThen(Supplier<Duration> elapsed, Consumer<String> log) {
        AtomicReference<Duration> last = new AtomicReference<>(Duration.ZERO);
        return line -> {
            Duration now = elapsed.get();
            if (!line.isEmpty() && now.minus(last.get()).compareTo(TestStatus.LOG_INTERVAL) >= 0) {
                last.set(now);
                log.accept("Progress: " + line.strip());
            }
        };
    }

    /** Counts tests, for a command that cannot predict their time. */
    public Runnable counter(String suffix) {
        AtomicInteger tests = new AtomicInteger();
        return () -> show(Plural.of(tests.incrementAndGet(), "test") + suffix);
    }

    private synchronized void accept(String line) {
        if (!terminal.isInteractive()) {
            log.accept(line);
        } else if (isDrawn || !line.isEmpty()) {
            System.err.print(CLEAR_LINE + line);
            System.err.flush();
            isDrawn = !line.isEmpty();
        }
    }

    /** Keeps showing the current status, until the line is closed. */
    public void follow(Supplier<String> status) {
        var unused = timer.scheduleWithFixedDelay(() -> show(status.get()), 0, UPDATE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Lets the caller print whole lines, below which this line then appears again. */
    public synchronized void printAbove(Runnable printer) {
        clear();
        printer.run();
    }

    /** Clips a text without colours, since a line that wraps could not be erased. */
    public synchronized void show(String text) {
        if (!timer.isShutdown()) {
            String line = Terminal.printable(text);
            int room = terminal.width().orElse(DEFAULT_WIDTH) - 1;
            accept(terminal.isInteractive() ? DisplayWidth.clipped(line, room) : line);
        }
    }

    public void clear() {
        accept("");
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        clear();
    }
}
