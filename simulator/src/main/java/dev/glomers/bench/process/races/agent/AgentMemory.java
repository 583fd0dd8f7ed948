package dev.glomers.bench.process.races.agent;

/**
 * The layout of the file that the JVMs of a node and the bench map into their memory. It needs no lock, because the bench
 * uses it only while the node is idle. Numbers are ints, and a text is its length followed by its chars.
 */
public final class AgentMemory {
    /** The offset of the {@link #trigger} of the armed preemption, or of 0. The agent clears it when it holds a thread. */
    public static final int TRIGGER = 0;

    /** The offset of the armed preemption's id. */
    public static final int ID = 4;

    /** The offset of the armed preemption's duration. */
    public static final int MILLIS = 8;

    /** The offset of the number of bytes in the log. The bench empties the log after each step of the node. */
    public static final int LOG_LENGTH = 12;

    /** A site stops counting here, so that a busy-wait leaves the memory unchanged and the tracer recognizes it. */
    public static final int MAX_PASSES = (1 << 10) - 1;

    private static final int SLOTS = 16;
    private static final int SLOT_COUNT = 1 << 18;

    /** The offset of the log. Each of its records has its kind, two numbers, and the texts of that kind. */
    public static final int LOG = SLOTS + 2 * Integer.BYTES * SLOT_COUNT;

    public static final int SIZE = 16 << 20;

    /** The record of a site's first pass ever: its slot, 0, and its location. */
    public static final int NAMED = 1;

    /** The record of a site's first pass in this step: its slot and 0. */
    public static final int PASSED = 2;

    /** The record of a preemption: its id and the thread. */
    public static final int HELD = 3;

    /** The record of a held thread's next frame: the preemption's id, the line, the class, the method and the file. */
    public static final int FRAME = 4;

    /** The record of another thread at the site of a held one: the preemption's id and that other thread. */
    public static final int OVERTAKEN = 5;

    private AgentMemory() {}

    /** Two sites may share a slot. A preemption then happens at either of them, and its frames say at which. */
    public static int slotOf(String location) {
        return location.hashCode() & (SLOT_COUNT - 1);
    }

    /** The offset of the number of passes in the current step. */
    public static int passes(int slot) {
        return SLOTS + 2 * Integer.BYTES * slot;
    }

    /** The offset of a flag that is set once the log has had the site's location. */
    public static int isNamed(int slot) {
        return passes(slot) + Integer.BYTES;
    }

    /** Stands for one pass of a site, where the first pass of a step is 1. */
    public static int trigger(int slot, int pass) {
        return slot * (MAX_PASSES + 1) + pass;
    }
}
