package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TestThreadsTest {
    @Test
    void anInterruptEndsTheWaitForANode() throws Exception {
        CountDownLatch waits = new CountDownLatch(1);
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        Thread test = new Thread(() -> {
            try {
                Process node = new ProcessBuilder("sleep", "1000").start();
                TestThreads.add(node);
                waits.countDown();
                answer.complete(node.getInputStream().read());
                TestThreads.remove(node);
            } catch (Exception e) {
                answer.completeExceptionally(e);
            }
        });
        test.start();
        waits.await();
        TestThreads.interrupt(test);
        assertEquals(-1, answer.get());
        test.join();
    }

    @Test
    @Timeout(60)
    void aTestSaysWhichNodeIsSilent() throws Exception {
        Thread test = Thread.currentThread();
        assertEquals(Optional.empty(), TestThreads.busyNode(test));

        TestThreads.await("n1");
        while (TestThreads.busyNode(test).isEmpty()) {
            Thread.sleep(10);
        }
        assertEquals("n1", TestThreads.busyNode(test).orElseThrow().node());

        TestThreads.stopWaiting();
        assertEquals(Optional.empty(), TestThreads.busyNode(test));
    }
}
