package dev.glomers.runner.run;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Estimates how long cells take, and limits their time. */
public final class Timing {
    /** Beyond the time limit, for Maelstrom's start and analysis, measured on 0.2.4. */
    private static final double HARNESS_SECONDS = 8;

    /** How many deliveries the bench simulates in a second of wall time; a low guess. */
    private static final double VIRTUAL_DELIVERIES_PER_SECOND = 100_000;

    /** The same for nodes that are processes, measured with three nodes in Python. */
    private static final double DELIVERIES_TO_PROCESSES_PER_SECOND = 1_000;

    /** The same for Maelstrom in virtual time, from the tests in results/studies/measurements.md. */
    private static final double TRACED_DELIVERIES_PER_SECOND = 2_000;

    private static final double VIRTUAL_START_SECONDS = 0.2;
    private static final double TRACED_START_SECONDS = 4;
    private static final long LIMIT_FACTOR = 3;
    private static final Duration LIMIT_BASE = Duration.ofMinutes(2);

    /**
     * In virtual time, tests compute without a pause. A busy machine slows them down, and the tracer does, too. Neither
     * is wrong.
     */
    private static final Duration VIRTUAL_LIMIT_BASE = Duration.ofMinutes(10);

    /** A test of pairs sends as many requests, and restarts as often, as its findings demand. */
    private static final Duration PAIRS_LIMIT = Duration.ofHours(1);

    private Timing() {}

    public static Duration estimate(Cell cell, Engine engine) {
        if (cell.node() instanceof NodeSpec.Missing) {
            return Duration.ZERO;
        }
        double ops = cell.number(TestOption.TIME_LIMIT) * cell.number(TestOption.RATE);
        double deliveries = ops * cell.number(TestOption.NODE_COUNT);
        if (CellTask.isVirtual(cell, engine)) {
            double perSecond =
                    cell.node().hasProcesses() ? DELIVERIES_TO_PROCESSES_PER_SECOND : VIRTUAL_DELIVERIES_PER_SECOND;
            return seconds(VIRTUAL_START_SECONDS + deliveries / perSecond);
        }
        return engine.isTraced()
                ? seconds(TRACED_START_SECONDS + deliveries / TRACED_DELIVERIES_PER_SECOND)
                : onTheRealClock(cell);
    }

    private static Duration onTheRealClock(Cell cell) {
        double recovery = WorkloadLoader.hasFinalOps(cell.workload()) ? Workloads.RECOVERY_SECONDS : 0;
        double polling = cell.workload().equals("kafka") ? Workloads.RECOVERY_SECONDS : 0;
        return seconds(HARNESS_SECONDS + cell.number(TestOption.TIME_LIMIT) + recovery + polling);
    }

    /** Estimates the wall time of cells that share the cores of an engine, or run in so many jobs. */
    public static Duration estimate(List<Cell> cells, Engine engine, OptionalInt jobs) {
        int cores = engine.cores();
        // Each cell counts with its share of the machine.
        Duration total = Duration.ZERO;
        Duration longest = Duration.ZERO;
        for (Cell cell : cells) {
            Duration estimate = estimate(cell, engine);
            int share = CpuShare.of(cell, engine, jobs);
            total = total.plus(estimate.multipliedBy(share).dividedBy(jobs.orElse(cores)));
            longest = estimate.compareTo(longest) > 0 ? estimate : longest;
        }
        return total.compareTo(longest) > 0 ? total : longest;
    }

    /**
     * The cells of a shard, counted from 1, in planned order. The longest cells come first, and each goes to the shard
     * with the least work. No shard takes more than a third longer than in the best division (R. L. Graham, Bounds on
     * multiprocessing timing anomalies, 1969). All machines compute the same.
     */
    public static List<Cell> part(List<Cell> cells, Function<Cell, Duration> estimate, int index, int count) {
        List<Duration> times = cells.stream().map(estimate).toList();
        // Sorting is stable, so equally long cells stay in planned order.
        List<Integer> longestFirst = IntStream.range(0, cells.size())
                .boxed()
                .sorted(Comparator.comparing(times::get).reversed())
                .toList();
        List<Duration> loads = new ArrayList<>(Collections.nCopies(count, Duration.ZERO));
        List<Integer> ours = new ArrayList<>();
        for (int position : longestFirst) {
            int min = loads.indexOf(Collections.min(loads));
            loads.set(min, loads.get(min).plus(times.get(position)));
            if (min == index - 1) {
                ours.add(position);
            }
        }
        return ours.stream().sorted().map(cells::get).toList();
    }

    /** The wall time after which a cell is killed: the experiment's timeout, or else several times the estimate. */
    public static Duration limit(Cell cell, Engine engine) {
        boolean isVirtual = CellTask.isRepeatable(cell, engine);
        // The estimate for Maelstrom in virtual time ignores timers, which can make a long test with few ops slow.
        Duration expected = engine.isTraced() ? onTheRealClock(cell) : estimate(cell, engine);
        return cell.timeout()
                .or(() -> cell.node().hasProcesses() && WorkloadLoader.sendsPairs(cell.workload())
                        ? Optional.of(PAIRS_LIMIT)
                        : Optional.empty())
                .orElseGet(() -> expected.multipliedBy(LIMIT_FACTOR).plus(isVirtual ? VIRTUAL_LIMIT_BASE : LIMIT_BASE));
    }

    public static String show(double seconds) {
        return show(seconds(seconds));
    }

    /** {@code 0.4 s}, {@code 42 s}, {@code 3 min 20 s} */
    public static String show(Duration duration) {
        if (duration.compareTo(Duration.ofSeconds(10)) < 0) {
            return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
        }
        long hours = duration.toHours();
        if (hours > 0) {
            return hours + " h " + duration.toMinutesPart() + " min";
        }
        return duration.toMinutes() == 0
                ? duration.toSeconds() + " s"
                : duration.toMinutes() + " min " + duration.toSecondsPart() + " s";
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }

    /** The time of a budget: {@code 50 s} or {@code 50 s of CPU time}. */
    public static String show(SearchBudget budget) {
        return show(budget.time()) + (budget.isCpuTime() ? " of CPU time" : "");
    }
}
