package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the JavaScript frames of Node.js. Its threads that run no JavaScript, such as compilers, are left out. */
final class NodeRuntime implements LanguageRuntime {
    /** A scope with this many variables has one table of their names, and not a slot for each. */
    private static final int MAX_INLINED_NAMES = 75;

    /** A function's name is in one of this many slots after the variables of its scope. */
    private static final int NAME_SLOTS = 4;

    private final InspectedProcess process;
    private final Memory memory;
    private final V8Heap heap;
    private final V8Positions positions;

    private NodeRuntime(InspectedProcess process, LoadedFile file) {
        this.process = process;
        this.memory = process.memory();
        this.heap = new V8Heap(memory, file);
        this.positions = new V8Positions(process.space(), heap, file);
    }

    static Optional<LanguageRuntime> find(InspectedProcess process) {
        return process.space()
                .fileThatDefines(V8Heap.PREFIX + "off_fp_function", Pattern.compile("libnode\\.so"))
                .map(file -> new NodeRuntime(process, file));
    }

    @Override
    public String name() {
        return "Node.js";
    }

    @Override
    public List<ThreadStack> stacks() {
        List<ThreadStack> stacks = new ArrayList<>();
        for (StoppedThread thread : process.threads()) {
            List<Frame> frames = process.collect(found -> walk(thread, found));
            List<String> pending = frames.isEmpty() && Activity.of(thread) == Activity.INPUT
                    ? EventLoopHandles.pending(process.space(), thread)
                    : List.of();
            if (!frames.isEmpty() || !pending.isEmpty()) {
                String remark = pending.isEmpty()
                        ? ""
                        : "Its event loop is idle, so it has no JavaScript frames. Pending: "
                                + String.join(", ", pending) + ".";
                stacks.add(new ThreadStack(process.nameOf(thread), Activity.of(thread), "", remark, frames));
            } else if (process.isMain(thread)) {
                stacks.add(new NativeStacks(process).ofRuntime(thread));
            }
        }
        return stacks;
    }

    /** All of V8's code keeps frame pointers, and a JavaScript frame has a context and a function at fixed places. */
    private void walk(StoppedThread thread, List<Frame> frames) {
        long previousFp = 0;
        for (Unwinder.NativeFrame frame : Unwinder.unwind(process.space(), thread.registers())) {
            long fp = frame.registers().fp();
            if (frame.hasCallFrameInformation()
                    || fp == previousFp
                    || process.space().mappingAt(fp).isEmpty()
                    || V8Heap.isSmi(memory.word(fp + heap.constant("off_fp_context")))) {
                continue;
            }
            previousFp = fp;
            long function = memory.word(fp + heap.constant("off_fp_function"));
            long shared = heap.typeOf(function) < 0 ? 0 : heap.field(function, "JSFunction.shared");
            if (heap.is(shared, "SharedFunctionInfo")) {
                positions.of(frame, shared).forEach(position -> frames.add(frameAt(position)));
            }
        }
    }

    private Frame frameAt(V8Positions.Position position) {
        long function = position.sharedFunctionInfo();
        long script = heap.field(function, "SharedFunctionInfo.script", "SharedFunctionInfo.script_or_debug_info");
        if (!heap.is(script, "Script")) {
            return new Frame(nameOf(function), "", 0, Frame.Origin.RUNTIME);
        }
        String file = textOf(heap.field(script, "Script.name")).replaceFirst("^file://", "");
        Frame.Origin origin = Frame.Origin.PROGRAM;
        if (file.startsWith("node:")) {
            origin = Frame.Origin.RUNTIME;
        } else if (file.contains("/node_modules/")) {
            origin = Frame.Origin.LIBRARY;
        }
        return new Frame(nameOf(function), file, lineOf(script, position.offset()), origin);
    }

    private int lineOf(long script, int offset) {
        long source = heap.field(script, "Script.source");
        try {
            if (offset == V8Positions.UNKNOWN || !heap.isString(source) || offset > heap.length(source)) {
                return 0;
            }
            return 1
                    + (int) heap.string(source, offset)
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
        } catch (UnreadableException e) {
            return 0;
        }
    }

    private String nameOf(long function) {
        long scope = heap.field(function, "SharedFunctionInfo.name_or_scope_info");
        String name = textOf(scope);
        if (heap.is(scope, "ScopeInfo")) {
            // The indices count the words after the map. Each variable has a name and flags.
            long variables = V8Heap.smi(slot(scope, heap.constant("scopeinfo_idx_ncontextlocals")));
            long first = heap.constant("scopeinfo_idx_first_vars")
                    + variables
                    + (variables < MAX_INLINED_NAMES ? variables : 1);
            for (long i = first; i < first + NAME_SLOTS && name.isEmpty() && !isNextObject(scope, i); i++) {
                name = textOf(slot(scope, i));
            }
        }
        return name.isEmpty() ? "(anonymous)" : name;
    }

    /** Only the first word of an object can be a map. */
    private boolean isNextObject(long scope, long index) {
        return heap.typeOf(slot(scope, index)) == heap.typeOf(heap.at(scope, 0));
    }

    private long slot(long scope, long index) {
        return heap.at(scope, (index + 1) * Long.BYTES);
    }

    private String textOf(long value) {
        return heap.isString(value) ? heap.string(value, Memory.MAX_NAME_BYTES) : "";
    }
}
