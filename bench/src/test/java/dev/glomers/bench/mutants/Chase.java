package dev.glomers.bench.mutants;

import dev.glomers.bench.hunt.Hunt;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What it took one way to hunt to find one bug, from several starts.
 *
 * @param starts each with tests that no other has, in order
 */
record Chase(List<Start> starts) {
    static final double MEDIAN = 0.5;
    static final double WORST = 1;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /**
     * A hunt from its first test to its find, or to the limit.
     *
     * @param cpuNanos of the thread that ran
     */
    record Start(boolean isFound, int tests, long cpuNanos) {
        private static Start of(Mistake bug, Hunt hunt, long first, int limit) {
            long begin = THREADS.getCurrentThreadCpuTime();
            int tests = 0;
            boolean isFound = false;
            while (!isFound && tests < limit) {
                isFound = bug.isFoundIn(bug.mutant().run(hunt, first + tests));
                tests++;
            }
            return new Start(isFound, tests, THREADS.getCurrentThreadCpuTime() - begin);
        }
    }

    /** Hunts from so many starts, on all cores. */
    static Chase of(Mistake bug, Hunt hunt, int starts, int limit) {
        return new Chase(IntStream.range(0, starts)
                .parallel()
                .mapToObj(start -> Start.of(bug, hunt, 1 + (long) start * limit, limit))
                .toList());
    }

    /** How many starts came to a find. */
    long found() {
        return starts.stream().filter(Start::isFound).count();
    }

    /** Runs until found, for this share of the starts; with a {@code >} if it was not. */
    String tests(double quantile) {
        return shown(quantile, Comparator.comparingInt(Start::tests), start -> String.valueOf(start.tests));
    }

    /** The same for seconds of CPU. */
    String cpuSeconds(double quantile) {
        return shown(
                quantile,
                Comparator.comparingLong(Start::cpuNanos),
                start -> String.format(Locale.ROOT, "%.2f", start.cpuNanos / NANOS_PER_SECOND));
    }

    private String shown(double quantile, Comparator<Start> order, Function<Start, String> figure) {
        // Whoever gave up would have needed more than all others.
        List<Start> sorted = starts.stream()
                .sorted(Comparator.comparing(Start::isFound).reversed().thenComparing(order))
                .toList();
        Start start = sorted.get((int) Math.ceil(quantile * sorted.size()) - 1);
        return (start.isFound ? "" : ">") + figure.apply(start);
    }

    /** What a start took, found or not. */
    double meanCpuSeconds() {
        return starts.stream().mapToLong(Start::cpuNanos).average().orElse(0) / NANOS_PER_SECOND;
    }
}
