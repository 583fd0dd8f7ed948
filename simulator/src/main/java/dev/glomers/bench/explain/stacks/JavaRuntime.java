package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.FrameRegisters;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the Java threads of the JVM HotSpot. The JVM's other threads, such as its garbage collector, are left out. */
final class JavaRuntime implements LanguageRuntime {
    private static final FrameLayout ON_X86_64 = new FrameLayout(-8, -6, "r13");
    private static final FrameLayout ON_ARM64 = new FrameLayout(-9, -8, "x22");

    // These are the distances in words from the frame pointer of an interpreted method.
    private static final int SENDER_SP = -1;
    private static final int METHOD = -3;

    private static final int MONITORENTER = 0xc2;

    private final InspectedProcess process;
    private final Memory memory;
    private final HotSpotStructs vm;
    private final HotSpotCode code;
    private final FrameLayout layout;

    /** The address of each thread's {@code JavaThread}. */
    private final Map<Long, StoppedThread> threads = new LinkedHashMap<>();

    /**
     * @param bytecodeSlot where an interpreted frame keeps its pointer into the bytecode
     * @param callWrapperSlot where the frame of a call from the JVM into Java keeps its link to earlier Java frames
     * @param bytecodeRegister has the pointer into the bytecode while the interpreter runs
     */
    private record FrameLayout(int bytecodeSlot, int callWrapperSlot, String bytecodeRegister) {}

    /** @param bytecodePointer 0 unless a register has it */
    private record Position(long pc, long sp, long fp, long bytecodePointer) {}

    private JavaRuntime(InspectedProcess process, LoadedFile jvm) {
        this.process = process;
        this.memory = process.memory();
        this.vm = new HotSpotStructs(memory, jvm);
        this.code = new HotSpotCode(memory, vm);
        this.layout = process.stopped().architecture() == Architecture.X86_64 ? ON_X86_64 : ON_ARM64;
    }

    static Optional<LanguageRuntime> find(InspectedProcess process) {
        return process.space()
                .fileThatDefines(HotSpotStructs.SYMBOL, Pattern.compile("libjvm\\.so"))
                .map(file -> new JavaRuntime(process, file));
    }

    @Override
    public String name() {
        return "Java " + vm.majorVersion();
    }

    @Override
    public List<ThreadStack> stacks() {
        long list = vm.word(0, "ThreadsSMRSupport::_java_thread_list");
        for (long i = 0; i < vm.i32(list, "ThreadsList::_length"); i++) {
            long javaThread = memory.word(vm.word(list, "ThreadsList::_threads") + i * Long.BYTES);
            long osThread = vm.word(javaThread, vm.either("JavaThread::_osthread", "Thread::_osthread"));
            process.threadWithId(vm.i32(osThread, "OSThread::_thread_id"))
                    .ifPresent(thread -> threads.put(javaThread, thread));
        }
        return threads.entrySet().stream()
                .map(entry -> stackOf(entry.getKey(), entry.getValue()))
                .filter(stack -> !stack.frames().isEmpty())
                .toList();
    }

    private ThreadStack stackOf(long javaThread, StoppedThread thread) {
        long monitor = vm.word(javaThread, "JavaThread::_current_pending_monitor");
        List<Frame> frames = process.collect(found -> walk(topOf(javaThread, thread), monitor != 0, found));
        Activity activity = Activity.of(thread);
        if (activity == Activity.OTHER_THREAD) {
            activity =
                    monitor != 0 ? Activity.MONITOR : BlockingCalls.in(frames).orElse(activity);
        }
        String holder = activity == Activity.MONITOR ? holderOf(monitor) : "";
        return new ThreadStack(nameOf(javaThread, thread), activity, holder, "", frames);
    }

    /** Java's main thread is the first in the JVM's list, but not the first of the process. */
    private String nameOf(long javaThread, StoppedThread thread) {
        boolean isMain = javaThread == threads.keySet().iterator().next() && !process.hasOwnName(thread);
        return isMain ? InspectedProcess.MAIN_THREAD : process.nameOf(thread);
    }

    /** The owner is a thread's id since Java 24. Before, it is the thread or an address in its stack. */
    private String holderOf(long monitor) {
        long owner = vm.word(monitor, "ObjectMonitor::_owner");
        for (Map.Entry<Long, StoppedThread> entry : threads.entrySet()) {
            long javaThread = entry.getKey();
            boolean isOwner = vm.has("JavaThread::_monitor_owner_id")
                    ? owner == vm.word(javaThread, "JavaThread::_monitor_owner_id")
                    : owner == javaThread
                            || (owner >= entry.getValue().registers().stackPointer()
                                    && owner < vm.word(javaThread, "JavaThread::_stack_base"));
            if (isOwner || isInLockStack(javaThread, monitor)) {
                return nameOf(javaThread, entry.getValue());
            }
        }
        return "";
    }

    /** Since Java 23, a monitor may not know its owner, which has locked the object in a stack of its own. */
    private boolean isInLockStack(long javaThread, long monitor) {
        if (!vm.has("JavaThread::_lock_stack")) {
            return false;
        }
        long object = memory.word(vm.word(monitor, "ObjectMonitor::_object"));
        long stack = vm.address(javaThread, "JavaThread::_lock_stack");
        long top = javaThread + vm.i32(stack, "LockStack::_top");
        for (long entry = vm.address(stack, "LockStack::_base[0]"); entry < top; entry += Long.BYTES) {
            if (memory.word(entry) == object) {
                return true;
            }
        }
        return false;
    }

    /** A thread that has left Java code has an anchor at its last Java frame. Otherwise its registers lead there. */
    private Optional<Position> topOf(long javaThread, StoppedThread thread) {
        return positionOfAnchor(vm.address(javaThread, "JavaThread::_anchor"))
                .or(() -> Unwinder.unwind(process.space(), thread.registers()).stream()
                        .map(Unwinder.NativeFrame::registers)
                        .filter(registers -> code.blobAt(registers.pc()).isPresent())
                        .findFirst()
                        .map(this::positionOfRegisters));
    }

    private Position positionOfRegisters(FrameRegisters registers) {
        return new Position(registers.pc(), registers.sp(), registers.fp(), registers.get(layout.bytecodeRegister));
    }

    private Optional<Position> positionOfAnchor(long anchor) {
        long sp = vm.word(anchor, "JavaFrameAnchor::_last_Java_sp");
        if (sp == 0) {
            return Optional.empty();
        }
        long pc = vm.word(anchor, "JavaFrameAnchor::_last_Java_pc");
        long fp = vm.word(anchor, "JavaFrameAnchor::_last_Java_fp");
        return Optional.of(new Position(pc != 0 ? pc : returnAddress(sp, -1), sp, fp, 0));
    }

    private void walk(Optional<Position> top, boolean entersMonitor, List<Frame> frames) {
        Optional<Position> next = top;
        while (next.isPresent() && frames.size() < Unwinder.MAX_FRAMES) {
            Position at = next.get();
            next = visit(at, entersMonitor && frames.isEmpty(), frames)
                    .filter(caller -> caller.fp != at.fp || caller.sp > at.sp);
        }
    }

    /** Adds the frames at a position, and returns the position of their caller. */
    private Optional<Position> visit(Position at, boolean entersMonitor, List<Frame> frames) {
        if (at.pc == vm.word(0, "StubRoutines::_call_stub_return_address")) {
            return positionOfAnchor(vm.address(slot(at.fp, layout.callWrapperSlot), "JavaCallWrapper::_anchor"));
        }
        if (code.isInInterpreter(at.pc)) {
            long method = slot(at.fp, METHOD);
            long pointer =
                    code.bciOf(method, at.bytecodePointer) >= 0 ? at.bytecodePointer : slot(at.fp, layout.bytecodeSlot);
            int bci = code.bciOf(method, pointer);
            // The interpreter moves on to the body of a synchronized block before it enters the monitor.
            boolean isPastEntry = entersMonitor && bci > 0 && memory.u8(pointer - 1) == MONITORENTER;
            frames.add(code.frame(method, isPastEntry ? bci - 1 : bci));
            return Optional.of(new Position(returnAddress(at.fp, 1), slot(at.fp, SENDER_SP), slot(at.fp, 0), 0));
        }
        return code.blobAt(at.pc).map(blob -> {
            frames.addAll(code.compiledFrames(blob, at.pc));
            long sp = code.frameBytes(blob) > 0 ? at.sp + code.frameBytes(blob) : at.fp + 2L * Long.BYTES;
            return new Position(returnAddress(sp, -1), sp, slot(sp, -2), 0);
        });
    }

    private long slot(long pointer, int words) {
        return memory.word(pointer + (long) words * Long.BYTES);
    }

    private long returnAddress(long pointer, int words) {
        return FrameRegisters.withoutSignature(slot(pointer, words));
    }
}
