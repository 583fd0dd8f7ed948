package dev.glomers.bench.explain.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.binary.Cursor;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.Unwinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the methods and lines of a JVM's bytecode and machine code. HotSpot calls a piece of machine code a blob, a
 * compiled method an nmethod, and an offset in bytecode a bci.
 */
final class HotSpotCode {
    private static final Pattern RUNTIME_CLASS =
            Pattern.compile("(java|javax|jdk|sun|com\\.sun|kotlin|scala|clojure)\\..*|.*\\$\\$Lambda.*");
    private static final int FREE_SEGMENT = 0xff;
    private static final int HAS_LINE_TABLE = 1;
    private static final int LONG_LINE_ENTRY = 0xff;

    // The encoding UNSIGNED5 has at most five bytes, of which all but the last are at least 192.
    private static final int MAX_NUMBER_BYTES = 5;
    private static final int FIRST_HIGH_BYTE = 192;
    private static final int BITS_PER_BYTE = 6;

    private final Memory memory;
    private final HotSpotStructs vm;

    /** Since Java 20, UNSIGNED5 adds 1 to each byte. */
    private final int byteBias;

    HotSpotCode(Memory memory, HotSpotStructs vm) {
        this.memory = memory;
        this.vm = vm;
        this.byteBias = vm.majorVersion() >= 20 ? 1 : 0;
    }

    boolean isInInterpreter(long pc) {
        long stubs = vm.word(0, "AbstractInterpreter::_code");
        long start = stubs == 0 ? 0 : vm.word(stubs, "StubQueue::_stub_buffer");
        return stubs != 0 && pc >= start && pc < start + vm.i32(stubs, "StubQueue::_buffer_limit");
    }

    Optional<Long> blobAt(long pc) {
        long heaps = vm.word(0, "CodeCache::_heaps");
        for (long i = 0; i < vm.i32(heaps, "GrowableArrayBase::_len"); i++) {
            long heap = memory.word(vm.word(heaps, "GrowableArray<int>::_data") + i * Long.BYTES);
            long space = vm.address(heap, "CodeHeap::_memory");
            long low = vm.word(space, "VirtualSpace::_low");
            if (pc >= low && pc < vm.word(space, "VirtualSpace::_high")) {
                // For each segment, this map has a step back towards the first segment of its block.
                long map = vm.word(vm.address(heap, "CodeHeap::_segmap"), "VirtualSpace::_low");
                int shift = vm.i32(heap, "CodeHeap::_log2_segment_size");
                long segment = (pc - low) >> shift;
                if (memory.u8(map + segment) == FREE_SEGMENT) {
                    return Optional.empty();
                }
                while (memory.u8(map + segment) > 0) {
                    segment -= memory.u8(map + segment);
                }
                return Optional.of(low + (segment << shift) + vm.sizeOf("HeapBlock"));
            }
        }
        return Optional.empty();
    }

    /** The size of the blob's frames with the return address, or at most 0 if it has no fixed size. */
    long frameBytes(long blob) {
        return (long) vm.i32(blob, "CodeBlob::_frame_size") * Long.BYTES;
    }

    /** The frames at an instruction of a blob, with those of inlined methods first. A stub has none. */
    List<Frame> compiledFrames(long blob, long pc) {
        if (!memory.cString(vm.word(blob, "CodeBlob::_name")).endsWith("nmethod")) {
            return List.of();
        }
        List<Frame> frames = new ArrayList<>();
        long scopes = vm.has("nmethod::_immutable_data")
                ? vm.word(blob, "nmethod::_immutable_data") + vm.i32(blob, "nmethod::_scopes_data_offset")
                : vm.word(blob, "CompiledMethod::_scopes_data_begin");
        int scope = scopeAt(blob, pc, scopes);
        while (scope > 0 && frames.size() < Unwinder.MAX_FRAMES) {
            Cursor description = new Cursor(memory, scopes + scope);
            scope = number(description);
            long method = memory.word(metadataOf(blob) + (number(description) - 1L) * Long.BYTES);
            frames.add(frame(method, Math.max(0, number(description) - 1)));
        }
        return frames.isEmpty()
                ? List.of(frame(vm.word(blob, vm.either("nmethod::_method", "CompiledMethod::_method")), -1))
                : frames;
    }

    /** Calls and safepoints have a scope. Any other instruction gets the nearest one. */
    private int scopeAt(long blob, long pc, long scopes) {
        boolean isSeparate = vm.has("nmethod::_immutable_data");
        long start = (isSeparate ? vm.word(blob, "nmethod::_immutable_data") : blob)
                + vm.i32(blob, "nmethod::_scopes_pcs_offset");
        long end = isSeparate ? scopes : blob + vm.i32(blob, "nmethod::_dependencies_offset");
        long code = vm.has("CodeBlob::_code_begin")
                ? vm.word(blob, "CodeBlob::_code_begin")
                : blob + vm.i32(blob, "CodeBlob::_code_offset");
        int nearest = 0;
        long leastDistance = Long.MAX_VALUE;
        for (long entry = start; entry < end; entry += vm.sizeOf("PcDesc")) {
            int scope = vm.i32(entry, "PcDesc::_scope_decode_offset");
            long distance = Math.abs(code + vm.i32(entry, "PcDesc::_pc_offset") - pc);
            if (scope > 0 && distance < leastDistance) {
                nearest = scope;
                leastDistance = distance;
            }
        }
        return nearest;
    }

    private long metadataOf(long blob) {
        if (vm.has("CodeBlob::_mutable_data")) {
            return vm.word(blob, "CodeBlob::_mutable_data") + vm.i32(blob, "CodeBlob::_relocation_size");
        }
        return vm.has("nmethod::_immutable_data")
                ? blob + vm.i32(blob, "CodeBlob::_data_offset") + vm.u16(blob, "nmethod::_metadata_offset")
                : blob + vm.i32(blob, "nmethod::_metadata_offset");
    }

    /** The bci of a pointer into a method's bytecode, or -1 if it points elsewhere. */
    int bciOf(long method, long pointer) {
        long constMethod = vm.word(method, "Method::_constMethod");
        long bci = pointer - constMethod - vm.sizeOf("ConstMethod");
        return bci >= 0 && bci < vm.u16(constMethod, "ConstMethod::_code_size") ? (int) bci : -1;
    }

    Frame frame(long method, int bci) {
        long constMethod = vm.word(method, "Method::_constMethod");
        long pool = vm.word(constMethod, "ConstMethod::_constants");
        String type = symbol(vm.word(vm.word(pool, "ConstantPool::_pool_holder"), "Klass::_name"))
                .replace('/', '.')
                // The name of a hidden class ends with its address.
                .replaceFirst("\\+0x\\p{XDigit}+$", "");
        return new Frame(
                type + "." + constant(pool, vm.u16(constMethod, "ConstMethod::_name_index")),
                constant(pool, vm.u16(pool, "ConstantPool::_source_file_name_index")),
                bci < 0 ? 0 : lineOf(constMethod, bci),
                RUNTIME_CLASS.matcher(type).matches() ? Frame.Origin.RUNTIME : Frame.Origin.PROGRAM);
    }

    private String constant(long pool, int index) {
        return index == 0 ? "" : symbol(memory.word(pool + vm.sizeOf("ConstantPool") + (long) index * Long.BYTES));
    }

    private String symbol(long symbol) {
        return new String(memory.bytes(vm.address(symbol, "Symbol::_body"), vm.u16(symbol, "Symbol::_length")), UTF_8);
    }

    /** The table of lines follows the bytecode, and need not be sorted. */
    private int lineOf(long constMethod, int bci) {
        int flags = vm.u16(constMethod, vm.either("ConstMethod::_flags", "ConstMethod::_flags._flags"));
        if ((flags & HAS_LINE_TABLE) == 0) {
            return 0;
        }
        Cursor table = new Cursor(
                memory, constMethod + vm.sizeOf("ConstMethod") + vm.u16(constMethod, "ConstMethod::_code_size"));
        long start = 0;
        long line = 0;
        long bestStart = 0;
        long bestLine = 0;
        for (int entry = table.u8(); entry != 0; entry = table.u8()) {
            start += entry == LONG_LINE_ENTRY ? Cursor.zigzag(number(table)) : entry >> 3;
            line += entry == LONG_LINE_ENTRY ? Cursor.zigzag(number(table)) : entry & 7;
            if (start <= bci && start >= bestStart) {
                bestStart = start;
                bestLine = line;
            }
        }
        return (int) bestLine;
    }

    private int number(Cursor in) {
        int sum = 0;
        int next = FIRST_HIGH_BYTE;
        for (int i = 0; i < MAX_NUMBER_BYTES && next >= FIRST_HIGH_BYTE; i++) {
            next = in.u8();
            sum += (next - byteBias) << (i * BITS_PER_BYTE);
        }
        return sum;
    }
}
