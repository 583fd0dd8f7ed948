package dev.glomers.bench.process;

import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.node.TaskQueue;
import dev.glomers.node.Timer;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An event loop on the wall clock, with tasks from other threads. */
public final class RealTimeEventLoop implements EventLoop {
    /** The maximal number of waiting tasks, which slows down a node that floods its stdout. */
    private static final int INBOX_CAPACITY = 10_000;

    private final TaskQueue tasks = new TaskQueue();
    private final BlockingQueue<Runnable> posted = new LinkedBlockingQueue<>(INBOX_CAPACITY);
    private final LagHistogram lagHistogram = new LagHistogram();
    /** Alternates between posted tasks and timers, so that many tasks of one kind don't delay the other. */
    private boolean postedFirst;

    @Override
    public long nowNanos() {
        return System.nanoTime();
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return tasks.add(nowNanos() + Math.max(0, delayNanos), task);
    }

    /** Runs a task as soon as possible. Can be called from any thread. Waits while the loop is far behind. */
    public void post(Runnable work) throws InterruptedException {
        long postedNanos = nowNanos();
        posted.put(() -> {
            lagHistogram.add(nowNanos() - postedNanos);
            work.run();
        });
    }

    /** The delays of timers and posted tasks: quantiles as in {@link MachineLoad}. */
    public SortedMap<Double, Double> lagMillis() {
        return lagHistogram.quantilesMillis();
    }

    @Override
    public void runUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            // Waiting would throw this, but a busy loop never waits.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Runnable work = next();
            if (work != null) {
                work.run();
            }
        }
    }

    /** The next due or posted task, or null to check the condition again. */
    private @Nullable Runnable next() throws InterruptedException {
        postedFirst = !postedFirst;
        Runnable work = postedFirst ? posted.poll() : null;
        if (work != null) {
            return work;
        }
        TaskQueue.Task first = tasks.peek();
        if (first == null) {
            return posted.take();
        }
        long waitNanos = first.dueNanos() - nowNanos();
        if (waitNanos > 0) {
            return posted.poll(waitNanos, TimeUnit.NANOSECONDS);
        }
        lagHistogram.add(-waitNanos);
        tasks.poll();
        return first::run;
    }

    /** Counts delays in tenths of a millisecond. Longer ones than ten seconds count as ten seconds. Not thread-safe. */
    public static final class LagHistogram {
        private final long[] counts = new long[100_001];
        private long total;

        /** Adds a delay. A negative one counts as 0. */
        public void add(long nanos) {
            counts[(int) Math.min(Math.max(nanos, 0) / 100_000, counts.length - 1)]++;
            total++;
        }

        /** Some quantiles, rounded up to a tenth of a millisecond. 0 if there were no delays. */
        public SortedMap<Double, Double> quantilesMillis() {
            SortedMap<Double, Double> quantiles = new TreeMap<>();
            for (double share : new double[] {0.5, 0.95, 0.99, 1}) {
                int steps = 0;
                for (long left = (long) Math.ceil(share * total); left > 0; steps++) {
                    left -= counts[steps];
                }
                quantiles.put(share, steps / 10.0);
            }
            return quantiles;
        }
    }
}
