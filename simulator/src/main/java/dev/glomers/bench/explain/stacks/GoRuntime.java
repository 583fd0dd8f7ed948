package dev.glomers.bench.explain.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.Registers;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads goroutines. The runtime calls a goroutine {@code g}, and a thread {@code m}. No symbols are needed. */
final class GoRuntime implements LanguageRuntime {
    private static final int MAX_GOROUTINES = 10_000;

    // These are values of g.atomicstatus.
    private static final int RUNNABLE = 1;
    private static final int RUNNING = 2;
    private static final int SYSCALL = 3;
    private static final int WAITING = 4;
    private static final int PREEMPTED = 9;
    private static final int SCAN_FLAG = 0x1000;

    // These are offsets in gobuf, where a goroutine that does not run keeps its registers.
    private static final int GOBUF_PC = 8;
    private static final int GOBUF_G = 16;

    private static final int STRING_BYTES = 16;
    private static final String FIRST_WAIT_REASON = "GC assist marking";

    /** On arm64, a signal handler lowers the stack pointer by this much when it injects a call. */
    private static final int INJECTED_CALL_BYTES = 16;

    private final InspectedProcess process;
    private final Memory memory;
    private final GoModule module;
    private final GoStruct g;
    private final long sched;
    private final Optional<Long> waitReasons;
    private final Map<Long, List<Frame>> framesByInstruction = new LinkedHashMap<>();

    /**
     * Where a goroutine stands.
     *
     * @param isAfterCall whether the pc is a return address
     */
    private record Position(long pc, long sp, long lr, boolean isAfterCall) {}

    private GoRuntime(InspectedProcess process, LoadedFile executable) {
        this.process = process;
        this.memory = process.memory();
        this.module = new GoModule(memory, executable);
        this.g = new GoStruct(memory, module.types(), "atomicstatus");
        this.sched = g.offsetOf("sched");
        this.waitReasons = findWaitReasons();
    }

    static Optional<LanguageRuntime> find(InspectedProcess process) {
        return process.space()
                .executable()
                .filter(file -> file.elf().hasSection(".go.buildinfo"))
                .map(file -> new GoRuntime(process, file));
    }

    @Override
    public String name() {
        return "Go";
    }

    @Override
    public List<ThreadStack> stacks() {
        long allgs = findAllGoroutines();
        long count = memory.word(allgs + Long.BYTES);
        List<Long> goroutines = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            long goroutine = memory.word(memory.word(allgs) + i * Long.BYTES);
            if (List.of(RUNNABLE, RUNNING, SYSCALL, WAITING, PREEMPTED).contains(statusOf(goroutine))) {
                goroutines.add(goroutine);
            }
            if (goroutines.size() == MAX_GOROUTINES) {
                process.note("Only the first " + MAX_GOROUTINES + " goroutines were read.");
                break;
            }
        }
        return goroutines.stream()
                .filter(goroutine -> !isOfRuntime(goroutine))
                .sorted(Comparator.comparingLong(goroutine -> field(goroutine, "goid")))
                .map(this::stackOf)
                .toList();
    }

    /** Finds the variable {@code allgs}: the only slice whose first element points to goroutine 1. */
    private long findAllGoroutines() {
        for (long slice = module.bss().start(); slice < module.bss().end() - 2L * Long.BYTES; slice += Long.BYTES) {
            long length = memory.word(slice + Long.BYTES);
            long capacity = memory.word(slice + 2L * Long.BYTES);
            if (length > 0 && length <= capacity && capacity < Integer.MAX_VALUE && beginsWithMainGoroutine(slice)) {
                return slice;
            }
        }
        throw new UnreadableException("Go's list of goroutines was not found");
    }

    private boolean beginsWithMainGoroutine(long slice) {
        try {
            long first = memory.word(memory.word(slice));
            return memory.word(first + sched + GOBUF_G) == first && field(first, "goid") == 1;
        } catch (UnreadableException e) {
            return false;
        }
    }

    /** Finds the array {@code waitReasonStrings} by its second element. */
    private Optional<Long> findWaitReasons() {
        for (long at = module.data().start(); at < module.data().end() - Long.BYTES; at += Long.BYTES) {
            long text = memory.word(at);
            if (memory.word(at + Long.BYTES) == FIRST_WAIT_REASON.length()
                    && process.space().codeAt(text).isPresent()
                    && memory.hasText(text, FIRST_WAIT_REASON)) {
                return Optional.of(at - STRING_BYTES);
            }
        }
        return Optional.empty();
    }

    private long field(long goroutine, String name) {
        return memory.word(goroutine + g.offsetOf(name));
    }

    private int statusOf(long goroutine) {
        return memory.i32(goroutine + g.offsetOf("atomicstatus")) & ~SCAN_FLAG;
    }

    /** Go's own stack traces also leave out the garbage collector and its like. */
    private boolean isOfRuntime(long goroutine) {
        String start = module.functionAt(field(goroutine, "startpc"))
                .map(GoModule.Function::name)
                .orElse("");
        return start.startsWith("runtime.") && !start.equals("runtime.main");
    }

    private ThreadStack stackOf(long goroutine) {
        int status = statusOf(goroutine);
        // A goroutine begins with the bounds of its stack.
        Optional<StoppedThread> thread = process.threads().stream()
                .filter(each -> each.registers().stackPointer() >= memory.word(goroutine)
                        && each.registers().stackPointer() < memory.word(goroutine + Long.BYTES))
                .findFirst();
        List<Frame> frames = process.collect(found -> walk(positionOf(goroutine, status, thread), found));
        Activity activity = switch (status) {
            case WAITING -> BlockingCalls.in(frames).orElse(Activity.UNKNOWN);
            case SYSCALL -> thread.map(Activity::of).orElse(Activity.UNKNOWN);
            default -> Activity.RUNNING;
        };
        String remark = status == WAITING ? waitReasonOf(goroutine) : "";
        return new ThreadStack("goroutine " + field(goroutine, "goid"), activity, "", remark, frames);
    }

    private String waitReasonOf(long goroutine) {
        int reason = memory.u8(goroutine + g.offsetOf("waitreason"));
        return waitReasons
                .map(table -> table + (long) reason * STRING_BYTES)
                .map(text -> new String(memory.bytes(memory.word(text), memory.word(text + Long.BYTES)), UTF_8))
                .map(text -> "[" + text + "]")
                .orElse("");
    }

    private Position positionOf(long goroutine, int status, Optional<StoppedThread> thread) {
        if (status == SYSCALL) {
            return new Position(field(goroutine, "syscallpc"), field(goroutine, "syscallsp"), 0, true);
        }
        if (status == RUNNING) {
            Optional<Registers> registers = thread.map(StoppedThread::registers);
            if (registers.isPresent()
                    && module.functionAt(registers.get().programCounter()).isPresent()) {
                return new Position(
                        registers.get().programCounter(),
                        registers.get().stackPointer(),
                        hasLinkRegister() ? registers.get().get("x30") : 0,
                        false);
            }
            // A goroutine reads the clock on the stack of its thread.
            GoStruct m = new GoStruct(memory, module.types(), "vdsoSP");
            long vdsoSp = memory.word(field(goroutine, "m") + m.offsetOf("vdsoSP"));
            if (vdsoSp != 0) {
                return new Position(memory.word(field(goroutine, "m") + m.offsetOf("vdsoPC")), vdsoSp, 0, true);
            }
        }
        return new Position(memory.word(goroutine + sched + GOBUF_PC), memory.word(goroutine + sched), 0, true);
    }

    private void walk(Position top, List<Frame> frames) {
        Position at = top;
        while (frames.size() < Unwinder.MAX_FRAMES && at.sp != 0) {
            Optional<GoModule.Function> found = module.functionAt(at.pc);
            if (found.isEmpty() || found.get().name().equals("runtime.goexit")) {
                return;
            }
            GoModule.Function function = found.get();
            long instruction = at.isAfterCall && at.pc > function.entry() ? at.pc - 1 : at.pc;
            frames.addAll(
                    framesByInstruction.computeIfAbsent(instruction, first -> module.framesAt(function, instruction)));
            at = callerOf(function, at);
        }
    }

    private Position callerOf(GoModule.Function function, Position at) {
        int frameBytes = module.frameBytes(function, at.pc);
        if (frameBytes < 0) {
            throw new UnreadableException("the size of a frame of " + function.name() + " is unknown");
        }
        long sp = at.sp + frameBytes;
        boolean isInjected = List.of("runtime.asyncPreempt", "runtime.sigpanic").contains(function.name());
        if (!hasLinkRegister()) {
            return new Position(memory.word(sp), sp + Long.BYTES, 0, !isInjected);
        }
        long pc = frameBytes == 0 ? at.lr : memory.word(at.sp);
        return isInjected
                ? new Position(pc, sp + INJECTED_CALL_BYTES, memory.word(sp), false)
                : new Position(pc, sp, 0, true);
    }

    private boolean hasLinkRegister() {
        return process.stopped().architecture() == Architecture.ARM64;
    }
}
