package dev.glomers.bench.process;

import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.support.TimeWithUnit;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Limits a search that consists of many runs, such as shrinking.
 *
 * @param time the limit for the time
 * @param isCpuTime whether that is the CPU time of this JVM and its nodes, and not wall-clock time
 * @param maxTrials the limit for the number of runs
 */
public record SearchBudget(Duration time, boolean isCpuTime, int maxTrials) {
    /** What {@link #parse} accepts, for error messages. */
    public static final String EXPECTED = TimeWithUnit.EXPECTED + ", or CPU time, such as 10m-cpu";

    private static final Pattern CPU_TIME = Pattern.compile("(?i)(.*?)[- ]?cpu");
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    /** A budget without a limit for the time, so that the result is the same on every machine. */
    public static SearchBudget ofTrials(int maxTrials) {
        return new SearchBudget(FOREVER, false, maxTrials);
    }

    /** A budget without a limit for the number of runs. */
    public static SearchBudget of(Duration time) {
        return new SearchBudget(time, false, Integer.MAX_VALUE);
    }

    /** Reads a time such as {@code 90s} or {@code 10m-cpu}. */
    public static Optional<SearchBudget> parse(String text) {
        Matcher cpu = CPU_TIME.matcher(text);
        return TimeWithUnit.parse(cpu.matches() ? cpu.group(1) : text)
                .map(time -> new SearchBudget(time, cpu.matches(), Integer.MAX_VALUE));
    }

    public SearchBudget withMaxTrials(int trials) {
        return new SearchBudget(time, isCpuTime, trials);
    }

    /**
     * Starts the clock. The result tells whether to continue after a number of runs. It also ends the search if the
     * calling thread is interrupted.
     */
    public IntPredicate start() {
        Supplier<Duration> elapsed = isCpuTime ? cpuStopwatch() : stopwatch();
        return trials -> trials < maxTrials
                && elapsed.get().compareTo(time) < 0
                && !Thread.currentThread().isInterrupted();
    }

    /** Starts a clock. The result tells how much wall-clock time has passed. */
    public static Supplier<Duration> stopwatch() {
        long startNanos = System.nanoTime();
        return () -> Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private static Supplier<Duration> cpuStopwatch() {
        Duration start = ProcessCpu.ofFinishedWork();
        return () -> ProcessCpu.ofFinishedWork().minus(start);
    }
}
