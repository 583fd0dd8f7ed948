package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HarnessTurnsTest {
    @Test
    void whoIsToBeAloneWaitsForAllOthers() throws InterruptedException {
        HarnessTurns harnessTurns = new HarnessTurns(3);
        HarnessTurns.Turn other = harnessTurns.ofCell(1);
        HarnessTurns.Turn alone = harnessTurns.ofCell(1);
        other.begin();
        alone.begin();
        alone.close();
        alone.runExclusively();
        CountDownLatch begun = new CountDownLatch(1);
        Thread waiting = new Thread(() -> {
            try {
                alone.begin();
                begun.countDown();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        waiting.start();
        while (waiting.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
        assertEquals(1, begun.getCount());

        other.close();
        begun.await(10, TimeUnit.SECONDS);
        assertEquals(0, begun.getCount());
        waiting.join();
    }
}
