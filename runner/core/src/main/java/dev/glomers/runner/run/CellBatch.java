package dev.glomers.runner.run;

import dev.glomers.runner.experiment.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * Runs cells in their order, as many at a time as their turns allow. Their searches for races come afterwards, so that each
 * challenge has a first verdict early, and so that these shorter jobs fill the cores while the last tests end.
 */
final class CellBatch {
    /** A postponed cell keeps its history in memory. This many are enough for all challenges of one solution. */
    private static final int MAX_POSTPONED = 20;

    private final CellRun cellRun;
    private final RunContext context;
    private final StopSwitch stopSwitch;
    private final int width;
    private final HarnessTurns turns;
    private final ExecutorService threads;

    /** A job gets its thread before its turn. In the queue, it would hold the turn that the running jobs need for another try. */
    private final Semaphore idleThreads;

    private final List<Future<Boolean>> jobs = new ArrayList<>();

    /** Gets one element for each started cell, when its own test has ended in any way. */
    private final BlockingQueue<Optional<CellRun.Postponed>> tested = new LinkedBlockingQueue<>();

    CellBatch(CellRun cellRun) {
        this.cellRun = cellRun;
        this.context = cellRun.context();
        this.stopSwitch = context.stopSwitch();
        this.width = context.options().jobs().orElse(context.engine().cores());
        this.turns = new HarnessTurns(width);
        // One thread more than turns, because a thread still reads a store while the next cell runs.
        this.threads = Executors.newFixedThreadPool(width + 1);
        this.idleThreads = new Semaphore(width + 1);
    }

    /** Call this only once. */
    void run(List<Cell> cells) throws InterruptedException {
        int open = 0;
        try {
            for (int i = 0; i < cells.size() && !stopSwitch.isStopped(); i++) {
                startTest(cells.get(i));
                if (open < width + MAX_POSTPONED) {
                    open++;
                } else {
                    startNextSearch();
                }
            }
            for (; open > 0; open--) {
                startNextSearch();
            }
        } finally {
            threads.shutdown();
        }
        stopSwitch.await(jobs);
    }

    private void startTest(Cell cell) throws InterruptedException {
        start(cell, turn -> {
            Optional<CellRun.Postponed> postponed = Optional.empty();
            try {
                context.throwIfStopped();
                postponed = cellRun.run(cell, turn);
            } finally {
                tested.add(postponed);
            }
        });
    }

    /** Waits for the end of one more test, and starts its search if it has one. */
    private void startNextSearch() throws InterruptedException {
        Optional<CellRun.Postponed> next = tested.take();
        if (next.isPresent()) {
            start(next.get().cell(), turn -> cellRun.search(next.get(), turn));
        }
    }

    private interface Job {
        void run(HarnessTurns.Turn turn) throws InterruptedException;
    }

    /** Waits for the job's first turn, so that jobs begin in order. In a stopped run, a job only cleans up, and needs none. */
    private void start(Cell cell, Job job) throws InterruptedException {
        idleThreads.acquire();
        HarnessTurns.Turn turn = turns.ofCell(
                CpuShare.of(cell, context.engine(), context.options().jobs()));
        try {
            stopSwitch.get(turn::begin);
        } catch (InterruptedException e) {
            if (!stopSwitch.isStopped()) {
                throw e;
            }
        }
        jobs.add(threads.submit(() -> complete(job, turn)));
    }

    /** Returns false if the job was stopped. */
    private boolean complete(Job job, HarnessTurns.Turn turn) {
        try {
            job.run(turn);
            return true;
        } catch (InterruptedException e) {
            return false;
        } catch (RuntimeException e) {
            // Without a working archive, the other cells are useless.
            stopSwitch.stop();
            throw e;
        } finally {
            idleThreads.release();
        }
    }
}
