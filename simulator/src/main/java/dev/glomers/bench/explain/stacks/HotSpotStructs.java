package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.ElfFile;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The layout of a JVM's data, from the tables that HotSpot exports for debuggers. A field has a name such as {@code
 * JavaThread::_anchor}.
 */
final class HotSpotStructs {
    static final String SYMBOL = "gHotSpotVMStructs";
    private static final String PREFIX = "gHotSpotVM";

    private final Memory memory;
    private final long bias;
    private final Map<String, ElfFile.Symbol> symbols;

    /** The offset of each field, or its address if it is static. */
    private final Map<String, Long> fields = new LinkedHashMap<>();

    private final Map<String, Long> sizes = new LinkedHashMap<>();

    HotSpotStructs(Memory memory, LoadedFile jvm) {
        this.memory = memory;
        this.bias = jvm.bias();
        this.symbols = jvm.elf().symbolsBeginningWith(PREFIX);
        forEachEntry("Struct", entry -> {
            String name = text(entry, "StructEntryTypeName") + "::" + text(entry, "StructEntryFieldName");
            boolean isStatic = memory.i32(entry + variable("StructEntryIsStaticOffset")) != 0;
            fields.put(name, column(entry, isStatic ? "StructEntryAddress" : "StructEntryOffset"));
        });
        forEachEntry("Type", entry -> sizes.put(text(entry, "TypeEntryTypeName"), column(entry, "TypeEntrySize")));
    }

    private void forEachEntry(String table, LongConsumer action) {
        long stride = variable(table + "EntryArrayStride");
        for (long entry = variable(table + "s"); column(entry, table + "EntryTypeName") != 0; entry += stride) {
            action.accept(entry);
        }
    }

    private long variable(String name) {
        return memory.word(known(symbols, PREFIX + name).address() + bias);
    }

    private long column(long entry, String name) {
        return memory.word(entry + variable(name + "Offset"));
    }

    private String text(long entry, String column) {
        return memory.cString(column(entry, column));
    }

    private static <T> T known(Map<String, T> table, String name) {
        T value = table.get(name);
        if (value == null) {
            throw new UnreadableException("this JVM does not describe " + name);
        }
        return value;
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    /** Returns the first name if this JVM has that field, and else the second. */
    String either(String field, String otherField) {
        return has(field) ? field : otherField;
    }

    long sizeOf(String type) {
        return known(sizes, type);
    }

    /** The address of a field of an object, which is 0 for a static field. */
    long address(long object, String field) {
        return object + known(fields, field);
    }

    long word(long object, String field) {
        return memory.word(address(object, field));
    }

    int i32(long object, String field) {
        return memory.i32(address(object, field));
    }

    int u16(long object, String field) {
        return memory.u16(address(object, field));
    }

    int majorVersion() {
        return i32(0, "Abstract_VM_Version::_vm_major_version");
    }
}
