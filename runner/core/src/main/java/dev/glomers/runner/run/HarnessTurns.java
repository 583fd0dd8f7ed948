package dev.glomers.runner.run;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits how many harnesses run at a time. While the next one starts, the store of the last is read, which disturbs no
 * measurement.
 */
final class HarnessTurns {
    private final int width;
    private final Semaphore free;

    /** @param width the sum of the shares of all running cells */
    HarnessTurns(int width) {
        this.width = width;
        this.free = new Semaphore(width, true);
    }

    /** @param share of the width; a cell with a larger share runs alone */
    Turn ofCell(int share) {
        return new Turn(Math.min(share, width));
    }

    /** The turns of a cell: one for each try. */
    final class Turn implements AutoCloseable {
        private int share;
        private final AtomicBoolean isHeld = new AtomicBoolean();

        private Turn(int share) {
            this.share = share;
        }

        /** Ends the turn, and makes the next one use the whole width. */
        void runExclusively() {
            close();
            share = width;
        }

        /** Waits for the turn, unless it has already begun. */
        Turn begin() throws InterruptedException {
            if (!isHeld.get()) {
                free.acquire(share);
                isHeld.set(true);
            }
            return this;
        }

        @Override
        public void close() {
            if (isHeld.compareAndSet(true, false)) {
                free.release(share);
            }
        }
    }
}
