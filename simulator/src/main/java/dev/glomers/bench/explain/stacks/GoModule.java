package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Cursor;
import dev.glomers.bench.process.binary.ElfFile;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The tables by which Go's runtime prints its own stack traces. Stripped programs have them too. The names of the
 * constants are those in the runtime's {@code symtab.go}.
 */
final class GoModule {
    private static final int MAGIC_OF_1_18 = 0xfffffff0;
    private static final int MAGIC_OF_1_20 = 0xfffffff1;
    private static final int HEADER_MIN_LC = 6;
    private static final int HEADER_FUNCNAME_OFFSET = 32;
    private static final int MAX_HEADER_BYTES = 256;

    // These are the indices of words in moduledata.
    private static final int FUNCNAMETAB = 1;
    private static final int CUTAB = 4;
    private static final int FILETAB = 7;
    private static final int PCTAB = 10;
    private static final int PCLNTABLE = 13;
    private static final int FTAB = 16;
    private static final int MINPC = 20;
    private static final int MAXPC = 21;
    private static final int TEXT = 22;
    private static final int DATA = 26;
    private static final int BSS = 28;

    // These are offsets in _func.
    private static final int NAME_OFF = 4;
    private static final int PCSP = 16;
    private static final int PCFILE = 20;
    private static final int PCLN = 24;
    private static final int NPCDATA = 28;
    private static final int CU_OFFSET = 32;

    private static final int PCDATA_INL_TREE_INDEX = 2;
    private static final int FUNCDATA_INL_TREE = 3;

    private static final Layout LAYOUT_OF_1_18 = new Layout(35, 38, 40, 20, 12, 16);
    private static final Layout LAYOUT_OF_1_20 = new Layout(37, 40, 44, 16, 4, 8);

    private static final Pattern STANDARD_PACKAGE = Pattern.compile("(archive|bufio|bytes|compress|container|context"
            + "|crypto|database|encoding|errors|expvar|fmt|hash|html|internal|io|iter|log|maps|math|mime|net|os|path"
            + "|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|testing|text|time|unicode|unique"
            + "|vendor)/.*");
    private static final Pattern DEPENDENCY = Pattern.compile("@v\\d|/vendor/");

    private final Memory memory;
    private final long moduledata;
    private final Layout layout;
    private final String rootDirectory;

    /** What Go 1.20 has moved: two words of moduledata, the size of _func, and the layout of inlinedCall. */
    private record Layout(int types, int gofunc, int funcBytes, int callBytes, int callName, int callParentPc) {}

    /** @param address of its {@code _func} */
    record Function(long address, long entry, String name) {}

    record Range(long start, long end) {}

    GoModule(Memory memory, LoadedFile executable) {
        this.memory = memory;
        this.moduledata = findModuledata(memory, executable);
        this.layout = memory.i32(field(0)) == MAGIC_OF_1_18 ? LAYOUT_OF_1_18 : LAYOUT_OF_1_20;
        this.rootDirectory = findRootDirectory();
    }

    /** Moduledata begins with pointers to the header of the tables, and to the first table. */
    private static long findModuledata(Memory memory, LoadedFile executable) {
        for (ElfFile.Extent segment : executable.elf().writableSegments()) {
            long start = (segment.address() + executable.bias()) & -Long.BYTES;
            for (long at = start; at + 2L * Long.BYTES <= start + segment.size(); at += Long.BYTES) {
                long header = memory.word(at);
                long distance = memory.word(at + Long.BYTES) - header;
                boolean isCandidate = distance > HEADER_FUNCNAME_OFFSET
                        && distance < MAX_HEADER_BYTES
                        && header > executable.bias()
                        && header < start + segment.size();
                if (isCandidate && isHeader(memory, header, distance)) {
                    return at;
                }
            }
        }
        throw new UnreadableException("it has no table of functions in the format of Go 1.18 or later");
    }

    private static boolean isHeader(Memory memory, long header, long distanceToNames) {
        try {
            return (memory.i32(header) == MAGIC_OF_1_18 || memory.i32(header) == MAGIC_OF_1_20)
                    && memory.word(header + HEADER_FUNCNAME_OFFSET) == distanceToNames;
        } catch (UnreadableException e) {
            return false;
        }
    }

    /** The directory of the standard library's sources, which is empty after a build with {@code -trimpath}. */
    private String findRootDirectory() {
        for (long i = 0; i < functionCount(); i++) {
            Function function = functionWithIndex(i);
            if (function.name.equals("runtime.main")) {
                return fileAt(function, function.entry).replaceFirst("runtime/proc\\.go$", "");
            }
        }
        throw new UnreadableException("it has no function runtime.main");
    }

    private long field(int index) {
        return memory.word(moduledata + (long) index * Long.BYTES);
    }

    private Range range(int index) {
        return new Range(field(index), field(index + 1));
    }

    /** The variables that contain pointers and have initial values. */
    Range data() {
        return range(DATA);
    }

    /** The other variables that contain pointers. */
    Range bss() {
        return range(BSS);
    }

    /** The descriptions of types. */
    Range types() {
        return range(layout.types);
    }

    /** The table ends with an entry for the end of the last function. */
    private long functionCount() {
        return field(FTAB + 1) - 1;
    }

    private long entryWithIndex(long index) {
        return field(TEXT) + memory.u32(field(FTAB) + index * Long.BYTES);
    }

    private Function functionWithIndex(long index) {
        long address = field(PCLNTABLE) + memory.u32(field(FTAB) + index * Long.BYTES + Integer.BYTES);
        return new Function(address, entryWithIndex(index), nameAt(address + NAME_OFF));
    }

    private String nameAt(long offsetField) {
        return memory.cString(field(FUNCNAMETAB) + memory.i32(offsetField));
    }

    Optional<Function> functionAt(long pc) {
        if (pc < field(MINPC) || pc >= field(MAXPC)) {
            return Optional.empty();
        }
        long low = 0;
        long high = functionCount() - 1;
        while (low < high) {
            long middle = (low + high + 1) / 2;
            if (entryWithIndex(middle) <= pc) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return Optional.of(functionWithIndex(low));
    }

    /** By how many bytes the function has lowered the stack pointer at this instruction. */
    int frameBytes(Function function, long pc) {
        return valueAt(function, PCSP, pc);
    }

    /** The frames of an instruction: those of inlined calls first, and that of the function last. */
    List<Frame> framesAt(Function function, long instruction) {
        List<Frame> frames = new ArrayList<>();
        long pc = instruction;
        for (int index = inlinedCallAt(function, pc);
                index >= 0 && frames.size() < Unwinder.MAX_FRAMES;
                index = inlinedCallAt(function, pc)) {
            long funcdata =
                    function.address + layout.funcBytes + memory.u32(function.address + NPCDATA) * Integer.BYTES;
            long tree = field(layout.gofunc) + memory.u32(funcdata + (long) FUNCDATA_INL_TREE * Integer.BYTES);
            long call = tree + (long) index * layout.callBytes;
            frames.add(frame(nameAt(call + layout.callName), function, pc));
            pc = function.entry + memory.i32(call + layout.callParentPc);
        }
        frames.add(frame(function.name, function, pc));
        return frames;
    }

    private int inlinedCallAt(Function function, long pc) {
        return memory.i32(function.address + NPCDATA) > PCDATA_INL_TREE_INDEX
                ? valueAt(function, layout.funcBytes + PCDATA_INL_TREE_INDEX * Integer.BYTES, pc)
                : -1;
    }

    private Frame frame(String name, Function function, long pc) {
        String file = fileAt(function, pc);
        boolean isStandard = file.startsWith(rootDirectory)
                && STANDARD_PACKAGE
                        .matcher(file.substring(rootDirectory.length()))
                        .matches();
        Frame.Origin origin = Frame.Origin.PROGRAM;
        if (isStandard || file.equals("<autogenerated>")) {
            origin = Frame.Origin.RUNTIME;
        } else if (DEPENDENCY.matcher(file).find()) {
            origin = Frame.Origin.LIBRARY;
        }
        return new Frame(name, file, Math.max(0, valueAt(function, PCLN, pc)), origin);
    }

    private String fileAt(Function function, long pc) {
        int number = valueAt(function, PCFILE, pc);
        if (number < 0) {
            return "";
        }
        int offset = memory.i32(field(CUTAB) + (memory.u32(function.address + CU_OFFSET) + number) * Integer.BYTES);
        return offset < 0 ? "" : memory.cString(field(FILETAB) + offset);
    }

    /** Looks up an instruction in a table of entries: a change of the value, and the length of the code that has it. */
    private int valueAt(Function function, int tableField, long pc) {
        long offset = memory.u32(function.address + tableField);
        if (offset == 0) {
            return -1;
        }
        int instructionBytes = memory.u8(field(0) + HEADER_MIN_LC);
        Cursor table = new Cursor(memory, field(PCTAB) + offset);
        long value = -1;
        long end = function.entry;
        while (end <= pc) {
            long change = table.uleb128();
            if (change == 0 && end > function.entry) {
                return -1;
            }
            value += Cursor.zigzag(change);
            end += table.uleb128() * instructionBytes;
        }
        return (int) value;
    }
}
