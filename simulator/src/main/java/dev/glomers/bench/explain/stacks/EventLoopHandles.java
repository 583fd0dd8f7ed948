package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.AddressSpace;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.inspection.MemoryMapping;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says what an event loop of libuv waits for. The offsets are those of {@code uv.h}, which are stable in libuv 1. */
final class EventLoopHandles {
    private static final int LOOP_HANDLE_QUEUE = 16;
    private static final int LOOP_ACTIVE_REQUESTS = 32;
    private static final int HANDLE_LOOP = 8;
    private static final int HANDLE_TYPE = 16;
    private static final int HANDLE_QUEUE = 32;
    private static final int HANDLE_FLAGS = 88;
    private static final int ACTIVE_AND_REFERENCED = 0x4 | 0x8;

    /** Node.js's own threads have loops that wait only for such a handle. */
    private static final int UV_ASYNC = 1;

    private static final int UV_TIMER = 13;
    private static final int MAX_STACK_BYTES = 64 << 10;

    private EventLoopHandles() {}

    /** What keeps this thread's loop alive, such as {@code 2 TCP sockets}. Empty if its stack points to no loop. */
    static List<String> pending(AddressSpace space, StoppedThread thread) {
        long sp = thread.registers().stackPointer();
        long end = Math.min(
                sp + MAX_STACK_BYTES,
                space.mappingAt(sp).map(MemoryMapping::end).orElse(sp));
        for (long slot = sp & -Long.BYTES; slot < end; slot += Long.BYTES) {
            long pointer = space.memory().word(slot);
            if (space.mappingAt(pointer).isPresent() && isLoop(space.memory(), pointer)) {
                return pending(space.memory(), pointer);
            }
        }
        return List.of();
    }

    /** The first handle of a loop points back to the loop's queue, and to the loop. */
    private static boolean isLoop(Memory memory, long loop) {
        try {
            long first = memory.word(loop + LOOP_HANDLE_QUEUE);
            return memory.word(first + Long.BYTES) == loop + LOOP_HANDLE_QUEUE
                    && memory.word(first - HANDLE_QUEUE + HANDLE_LOOP) == loop;
        } catch (UnreadableException e) {
            return false;
        }
    }

    private static List<String> pending(Memory memory, long loop) {
        Map<String, Integer> counts = new TreeMap<>();
        boolean hasTimer = false;
        long queue = loop + LOOP_HANDLE_QUEUE;
        for (long link = memory.word(queue); link != queue; link = memory.word(link)) {
            long handle = link - HANDLE_QUEUE;
            if ((memory.i32(handle + HANDLE_FLAGS) & ACTIVE_AND_REFERENCED) == ACTIVE_AND_REFERENCED) {
                int type = memory.i32(handle + HANDLE_TYPE);
                if (type == UV_TIMER) {
                    hasTimer = true;
                } else if (type != UV_ASYNC) {
                    counts.merge(nounOf(type), 1, Integer::sum);
                }
            }
        }
        List<String> pending = new ArrayList<>();
        counts.forEach((noun, count) -> pending.add(Plural.of(count, noun)));
        if (hasTimer) {
            // Node.js has one handle for all its timers.
            pending.add("at least one timer");
        }
        if (memory.i32(loop + LOOP_ACTIVE_REQUESTS) > 0) {
            pending.add(Plural.of(memory.i32(loop + LOOP_ACTIVE_REQUESTS), "I/O request"));
        }
        return pending;
    }

    private static String nounOf(int type) {
        return switch (type) {
            case 3, 4 -> "file watcher";
            case 7 -> "pipe";
            case 10 -> "subprocess handle";
            case 12 -> "TCP socket";
            case 15 -> "UDP socket";
            case 16 -> "signal handler";
            default -> "other handle";
        };
    }
}
