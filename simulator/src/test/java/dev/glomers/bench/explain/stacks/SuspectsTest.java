package dev.glomers.bench.explain.stacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SuspectsTest {
    private static ThreadStack thread(int id, Activity activity, int line, String holder) {
        List<Frame> frames = List.of(
                new Frame("park", "/lib/runtime.rs", 1, Frame.Origin.RUNTIME),
                new Frame("call", "/lib/package.rs", 2, Frame.Origin.LIBRARY),
                new Frame("work", "/src/main.rs", line, Frame.Origin.PROGRAM));
        return new ThreadStack("thread " + id, activity, holder, "", frames);
    }

    private static String blocked(ThreadStack... threads) {
        ProcessStacks process = new ProcessStacks(1, "node", "", List.of(threads), List.of());
        return Suspects.blocked(new Stacks(List.of(process))).sentences();
    }

    @Test
    void theHolderOfALockComesFirstAndItsWaitersShareASentence() {
        assertEquals(
                "Thread 3 sleeps in main.rs:9. Thread 1 waits for a mutex in main.rs:5, which thread 3 holds. So does"
                        + " 1 other.",
                blocked(
                        thread(1, Activity.MUTEX, 5, "thread 3"),
                        thread(2, Activity.MUTEX, 5, "thread 3"),
                        thread(3, Activity.SLEEP, 9, ""),
                        thread(4, Activity.CONDITION, 20, "")));
    }

    @Test
    void workersThatQueueForTheReceiverOfTheirPoolAreIdle() {
        assertEquals("", blocked(thread(1, Activity.CHANNEL_RECEIVE, 5, ""), thread(2, Activity.MUTEX, 5, "")));
    }

    @Test
    void aSingleProducerIsIdleButSendersThatPileUpAreNot() {
        ThreadStack sender = thread(1, Activity.CHANNEL_SEND, 5, "");

        assertEquals("", blocked(sender));
        assertEquals(
                "Thread 1 waits to send on a channel in main.rs:5. So does 1 other.",
                blocked(sender, thread(2, Activity.CHANNEL_SEND, 5, "")));
    }

    @Test
    void namesFromTheProgramCannotControlATerminal() {
        assertEquals(
                "Thread 1 waits for a lock in main.rs:5, which ?[2J x holds.",
                blocked(thread(1, Activity.LOCK, 5, "\033[2J\nx")));
    }
}
