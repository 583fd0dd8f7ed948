package dev.glomers.bench.process.races.agent;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What instrumented code calls wherever its thread may be preempted. Until a thread is held, these methods execute the
 * same bytecodes whatever is armed. So a preemption that does not happen changes nothing, not even what the JIT compiles.
 * The tracer runs one thread at a time, so the fields need no lock.
 */
public final class SchedulingPoints {
    private static final int NONE = -1;
    private static final int MAX_FRAMES = 16;

    /** No record is longer, since names in class files have at most 65,535 bytes. */
    private static final int MAX_RECORD_BYTES = 1 << 19;

    /** A thread that passes hot sites this often during a preemption most likely waits for the held thread. */
    private static final int PASSES_OF_A_SPIN = 1 << 22;

    private static ByteBuffer memory = ByteBuffer.allocate(0);

    // The latest point outside the JDK.
    private static @Nullable Thread lastThread;
    private static int lastSlot;

    // The latest preemption, until it ends or another thread reaches its site.
    private static int heldSlot = NONE;
    private static int heldId;

    // The preemptions that still last, the duration of the latest, and the passes of hot sites since it began.
    private static int heldThreads;
    private static int heldMillis;
    private static int hotPasses;

    private SchedulingPoints() {}

    static void start(ByteBuffer shared) {
        memory = shared;
    }

    /** A point in the program or in one of its libraries. All points of a source line have the same location. */
    public static void pass(String location) {
        int slot = AgentMemory.slotOf(location);
        int passes = memory.getInt(AgentMemory.passes(slot));
        if (passes == 0) {
            logFirstPass(slot, location);
        }
        lastThread = Thread.currentThread();
        lastSlot = slot;
        count(slot, passes);
    }

    /** A point in a collection of the JDK. It counts for the calling line, which tells a shared map from a local one. */
    @SuppressWarnings("ReferenceEquality") // A subclass's equals would be instrumented.
    public static void passInJdk() {
        int passes = Thread.currentThread() == lastThread ? memory.getInt(AgentMemory.passes(lastSlot)) : 0;
        // Without a pass in this step, the thread has waited since it left that line.
        if (passes > 0) {
            count(lastSlot, passes);
        }
    }

    private static void count(int slot, int earlierPasses) {
        if (slot == heldSlot) {
            heldSlot = NONE;
            log(AgentMemory.OVERTAKEN, heldId, threadNumber());
        }
        if (earlierPasses < AgentMemory.MAX_PASSES) {
            memory.putInt(AgentMemory.passes(slot), earlierPasses + 1);
            if (AgentMemory.trigger(slot, earlierPasses + 1) == memory.getInt(AgentMemory.TRIGGER)) {
                hold(slot);
            }
        } else if (heldThreads > 0) {
            pauseIfSpinning();
        }
    }

    /**
     * The consumer of a lock-free queue spins for a producer that is held in the middle of its insertion. The tracer cannot
     * prove each such loop, and while a thread computes, no virtual time passes that would end the preemption.
     */
    private static void pauseIfSpinning() {
        hotPasses++;
        if (hotPasses % PASSES_OF_A_SPIN == 0) {
            pause(Math.max(1, heldMillis));
        }
    }

    private static void logFirstPass(int slot, String location) {
        if (memory.getInt(AgentMemory.isNamed(slot)) == 0) {
            memory.putInt(AgentMemory.isNamed(slot), 1);
            log(AgentMemory.NAMED, slot, 0, location);
        }
        log(AgentMemory.PASSED, slot, 0);
    }

    private static void hold(int slot) {
        memory.putInt(AgentMemory.TRIGGER, 0);
        lastThread = null;
        int id = memory.getInt(AgentMemory.ID);
        int millis = memory.getInt(AgentMemory.MILLIS);
        log(AgentMemory.HELD, id, threadNumber());
        logFrames(id);
        heldSlot = slot;
        heldId = id;
        heldMillis = millis;
        hotPasses = 0;
        heldThreads++;
        pause(millis);
        heldThreads--;
        if (heldId == id) {
            heldSlot = NONE;
        }
    }

    private static int threadNumber() {
        return (int) Thread.currentThread().getId();
    }

    private static void logFrames(int id) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        for (int i = 0; i < Math.min(stack.length, MAX_FRAMES); i++) {
            StackTraceElement frame = stack[i];
            if (!frame.getClassName().equals(SchedulingPoints.class.getName())) {
                String file = frame.getFileName() == null ? "" : frame.getFileName();
                log(AgentMemory.FRAME, id, frame.getLineNumber(), frame.getClassName(), frame.getMethodName(), file);
            }
        }
    }

    /** An interrupt ends the pause, and stays pending. Parking would consume a permit that is meant for the program. */
    private static void pause(int millis) {
        boolean isInterrupted = Thread.interrupted();
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Appends a record, unless the log is full. */
    private static void log(int kind, int first, int second, String... texts) {
        int end = AgentMemory.LOG + memory.getInt(AgentMemory.LOG_LENGTH);
        if (end > AgentMemory.SIZE - MAX_RECORD_BYTES) {
            return;
        }
        end = put(put(put(end, kind), first), second);
        for (String text : texts) {
            end = put(end, text.length());
            for (int i = 0; i < text.length(); i++) {
                memory.putChar(end, text.charAt(i));
                end += Character.BYTES;
            }
        }
        memory.putInt(AgentMemory.LOG_LENGTH, end - AgentMemory.LOG);
    }

    private static int put(int offset, int number) {
        memory.putInt(offset, number);
        return offset + Integer.BYTES;
    }
}
