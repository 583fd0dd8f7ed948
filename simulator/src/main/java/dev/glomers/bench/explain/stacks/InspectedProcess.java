package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.binary.AddressSpace;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A process whose stacks are being read, with the notes that its readers leave. */
final class InspectedProcess {
    static final String MAIN_THREAD = "the main thread";

    private final AddressSpace space;
    private final StoppedProcess stopped;
    private final Addr2Line addr2line;
    private final Set<String> notes = new LinkedHashSet<>();

    InspectedProcess(AddressSpace space, StoppedProcess stopped, Addr2Line addr2line) {
        this.space = space;
        this.stopped = stopped;
        this.addr2line = addr2line;
    }

    AddressSpace space() {
        return space;
    }

    Memory memory() {
        return space.memory();
    }

    List<StoppedThread> threads() {
        return stopped.threads();
    }

    StoppedProcess stopped() {
        return stopped;
    }

    Addr2Line addr2line() {
        return addr2line;
    }

    Optional<StoppedThread> threadWithId(long virtualId) {
        return threads().stream()
                .filter(thread -> thread.virtualId() == virtualId)
                .findFirst();
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    /** Collects the frames that a walk of one stack finds, and keeps them if it meets data that it cannot read. */
    List<Frame> collect(Consumer<List<Frame>> walk) {
        List<Frame> frames = new ArrayList<>();
        try {
            walk.accept(frames);
        } catch (UnreadableException e) {
            note("A stack is incomplete, because " + e.getMessage() + ".");
        }
        return frames.subList(0, Math.min(frames.size(), Unwinder.MAX_FRAMES));
    }

    ProcessStacks result(String runtime, List<ThreadStack> stacks) {
        return new ProcessStacks(stopped.virtualId(), stopped.name(), runtime, stacks, List.copyOf(notes));
    }

    boolean isMain(StoppedThread thread) {
        return thread.tid() == stopped.pid();
    }

    /** A thread inherits the name of its process, which then says nothing about it. */
    String nameOf(StoppedThread thread) {
        if (isMain(thread)) {
            return MAIN_THREAD;
        }
        return "thread " + thread.virtualId() + (hasOwnName(thread) ? " (" + thread.name() + ")" : "");
    }

    boolean hasOwnName(StoppedThread thread) {
        return !thread.name().equals(stopped.name());
    }
}
