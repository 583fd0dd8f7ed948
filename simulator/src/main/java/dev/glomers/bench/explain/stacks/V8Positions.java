package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.AddressSpace;
import dev.glomers.bench.process.binary.Cursor;
import dev.glomers.bench.process.binary.ElfFile;
import dev.glomers.bench.process.binary.FrameRegisters;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.MemoryMapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds where a JavaScript frame stands in its source. V8 interprets a function's bytecode at first, then translates it
 * to baseline code, and at last optimizes it. Each of the three has its own tables.
 */
final class V8Positions {
    static final int UNKNOWN = -1;

    private static final String BYTECODE_SIZES = "_ZN2v88internal11interpreter9Bytecodes14kBytecodeSizesE";
    private static final int OPERAND_SCALES = 3;
    private static final long HEAP_PAGE_BYTES = 256 << 10;
    private static final int MAX_CODE_HEADER_BYTES = 256;

    /** How much a builtin without a frame may have pushed after its return address. */
    private static final int MAX_PUSHED_BYTES = 32;

    // A source position has a flag, the offset in its script plus 1, and the id of an inlined call plus 1.
    private static final int OFFSET_MASK = (1 << 30) - 1;
    private static final int INLINING_ID_SHIFT = 31;
    private static final int INLINING_BYTES = 16;

    // Node.js 18 does not describe these two elements of the data of optimized code.
    private static final int LITERALS_INDEX = 2;
    private static final int INLINING_POSITIONS_INDEX = 7;

    private final AddressSpace space;
    private final Memory memory;
    private final V8Heap heap;
    private final LoadedFile file;
    private final Optional<ElfFile.Symbol> bytecodeSizes;
    private final Map<Long, Optional<Code>> codes = new LinkedHashMap<>();

    /** @param offset in characters from the start of the script, or {@link #UNKNOWN} */
    record Position(long sharedFunctionInfo, int offset) {}

    /** @param start the address of the first instruction */
    private record Code(long object, long start) {}

    V8Positions(AddressSpace space, V8Heap heap, LoadedFile file) {
        this.space = space;
        this.memory = space.memory();
        this.heap = heap;
        this.file = file;
        this.bytecodeSizes = file.elf().symbolsBeginningWith(BYTECODE_SIZES).values().stream()
                .findFirst();
    }

    /** The positions in a frame of this function, with those of inlined functions first. */
    List<Position> of(Unwinder.NativeFrame frame, long function) {
        try {
            return inGeneratedCode(frame.instruction(), function)
                    .or(() -> inInterpreter(frame.registers().fp(), function))
                    .or(() -> inCallerOfBuiltin(frame.registers(), function))
                    .orElseGet(() -> unknown(function));
        } catch (UnreadableException e) {
            return unknown(function);
        }
    }

    private static List<Position> unknown(long function) {
        return List.of(new Position(function, UNKNOWN));
    }

    private Optional<List<Position>> inGeneratedCode(long instruction, long function) {
        boolean isCode =
                space.mappingAt(instruction).filter(MemoryMapping::isExecutable).isPresent();
        if (!isCode || space.codeAt(instruction).isPresent()) {
            return Optional.empty();
        }
        // The interpreter is a part of the executable, but V8 may run a copy of it, which has no header.
        return codes.computeIfAbsent(instruction, this::codeAt)
                .map(code -> inCode(code, instruction - code.start, function));
    }

    private Optional<List<Position>> inInterpreter(long fp, long function) {
        long bytecode = memory.word(fp + heap.constant("off_fp_bytecode_array"));
        long pointer = memory.word(fp + heap.constant("off_fp_bytecode_offset"));
        if (!heap.is(bytecode, "BytecodeArray") || !V8Heap.isSmi(pointer)) {
            return Optional.empty();
        }
        long offset = V8Heap.smi(pointer) + 1L - heap.constant("BytecodeArray.data");
        return Optional.of(List.of(inBytecode(bytecode, offset, function)));
    }

    /**
     * Baseline code calls a builtin even for an addition. Such a builtin has no frame, so only its return address tells
     * where the function stands.
     */
    private Optional<List<Position>> inCallerOfBuiltin(FrameRegisters registers, long function) {
        if (registers.architecture() == Architecture.ARM64) {
            return inGeneratedCode(FrameRegisters.withoutSignature(registers.get("x30")) - 1, function);
        }
        Optional<List<Position>> positions = Optional.empty();
        for (int pushed = 0; pushed <= MAX_PUSHED_BYTES && positions.isEmpty(); pushed += Long.BYTES) {
            positions = inGeneratedCode(memory.word(registers.sp() + pushed) - 1, function);
        }
        return positions;
    }

    /** Searches backwards for the header of the object that contains an instruction. */
    private Optional<Code> codeAt(long instruction) {
        for (long header = instruction & -Long.BYTES;
                header >= (instruction & -HEAP_PAGE_BYTES);
                header -= Long.BYTES) {
            long object = header + 1;
            if (!heap.has("InstructionStream") && heap.is(object, "Code")) {
                return Optional.of(new Code(object, header + heap.constant("Code.instruction_start")));
            }
            if (heap.is(object, "InstructionStream")) {
                long code = heap.at(object, Long.BYTES);
                return Optional.of(new Code(code, startOf(code, header)));
            }
        }
        return Optional.empty();
    }

    /** Not all versions say which field of the code points to its first instruction. */
    private long startOf(long code, long header) {
        for (int offset = 0; offset < MAX_CODE_HEADER_BYTES; offset += Long.BYTES) {
            long value = heap.at(code, offset);
            if (V8Heap.isSmi(value) && value > header && value <= header + MAX_CODE_HEADER_BYTES) {
                return value;
            }
        }
        throw new UnreadableException("machine code has no start");
    }

    private List<Position> inCode(Code code, long offset, long function) {
        // These two fields are neighbours. They come first since Node.js 22, and second before.
        long dataField = heap.has("Code.wrapper") ? Long.BYTES : 2L * Long.BYTES;
        long data = heap.at(code.object, dataField);
        long table = heap.at(code.object, dataField + Long.BYTES);
        if (heap.is(data, "BytecodeArray")) {
            return List.of(inBytecode(data, bytecodeOfBaseline(data, table, offset), function));
        }
        List<Position> positions = new ArrayList<>();
        long position = lookUp(table, offset);
        while (position >> INLINING_ID_SHIFT > 0 && positions.size() < Unwinder.MAX_FRAMES) {
            long calls = heap.element(
                    data, heap.constantOr("DeoptimizationDataInliningPositionsIndex", INLINING_POSITIONS_INDEX));
            long call = start(calls) + ((position >> INLINING_ID_SHIFT) - 1) * INLINING_BYTES;
            int index = memory.i32(call + Long.BYTES);
            long literals = heap.element(data, heap.constantOr("DeoptimizationDataLiteralArrayIndex", LITERALS_INDEX));
            positions.add(position(index < 0 ? function : heap.element(literals, index), position));
            position = memory.word(call);
        }
        positions.add(position(function, position));
        return positions;
    }

    /** The table has the length of the prologue, and then that of the machine code of each bytecode. */
    private long bytecodeOfBaseline(long bytecode, long table, long codeOffset) {
        ElfFile.Symbol sizes = bytecodeSizes.orElseThrow(() -> new UnreadableException("bytecodes are not described"));
        long first = V8Heap.address(bytecode, heap.constant("BytecodeArray.data"));
        Cursor lengths = new Cursor(memory, start(table));
        long offset = 0;
        for (long end = lengths.uleb128() + lengths.uleb128(); end <= codeOffset; end += lengths.uleb128()) {
            // The bytecodes 0 and 1 are prefixes that widen the operands of the next one.
            int opcode = memory.u8(first + offset);
            int scale = opcode < OPERAND_SCALES - 1 ? opcode + 1 : 0;
            offset += Math.min(scale, 1);
            long row = sizes.address() + file.bias() + scale * sizes.size() / OPERAND_SCALES;
            offset += memory.u8(row + memory.u8(first + offset));
        }
        return offset;
    }

    private Position inBytecode(long bytecode, long offset, long function) {
        // The table of positions is the third field after the length, or the second since Node.js 22.
        int field = heap.has("BytecodeArray.wrapper") ? 3 : 4;
        return position(function, lookUp(heap.at(bytecode, (long) field * Long.BYTES), offset));
    }

    private static Position position(long function, long encoded) {
        return new Position(function, (int) (encoded >> 1 & OFFSET_MASK) - 1);
    }

    private long start(long byteArray) {
        return V8Heap.address(byteArray, heap.constant("FixedArray.data"));
    }

    /** Each entry has a change of the offset, whose sign is a flag, and a change of the position. */
    private long lookUp(long table, long offset) {
        if (!heap.is(table, "ByteArray") && !heap.is(table, "TrustedByteArray")) {
            throw new UnreadableException("a function has no table of positions");
        }
        Cursor entries = new Cursor(memory, start(table));
        long end = start(table) + V8Heap.smi(heap.field(table, "FixedArrayBase.length"));
        long position = 0;
        long entryOffset = 0;
        while (entries.address() < end) {
            entryOffset += entries.uleb128() >>> 1;
            if (entryOffset > offset && position != 0) {
                break;
            }
            position += Cursor.zigzag(entries.uleb128());
        }
        return position;
    }
}
