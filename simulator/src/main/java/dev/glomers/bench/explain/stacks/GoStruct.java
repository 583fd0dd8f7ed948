package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The layout of a struct of Go's runtime. Layouts change with most releases, but each program describes them for
 * reflection, as an array with the name, the type and the offset of each field.
 */
final class GoStruct {
    private static final int FIELD_BYTES = 24;
    private static final int FIELD_OFFSET = 16;

    private final Memory memory;
    private final long firstField;
    private final boolean isOffsetShifted;
    private final Map<String, Long> offsets = new LinkedHashMap<>();

    /** Finds the struct that has a field with this name, which no other struct may have. */
    GoStruct(Memory memory, GoModule.Range types, String uniqueField) {
        this.memory = memory;
        long field = findField(types, uniqueField);
        while (memory.word(field + FIELD_OFFSET) != 0) {
            field -= FIELD_BYTES;
        }
        this.firstField = field;
        this.isOffsetShifted = isOffsetShifted();
    }

    private long findField(GoModule.Range types, String name) {
        // A name has a byte of flags and its length before its text.
        String encoded = "\0" + (char) name.length() + name;
        for (long text = types.start(); text < types.end() - encoded.length(); text++) {
            if (memory.hasText(text, encoded)) {
                for (long field = types.start() & -Long.BYTES; field < types.end(); field += Long.BYTES) {
                    if (memory.word(field) == text) {
                        return field;
                    }
                }
            }
        }
        throw new UnreadableException("no type of Go's runtime has the field " + name);
    }

    /** Go 1.18 keeps a flag in the lowest bit of an offset. The second field begins at the size of the first. */
    private boolean isOffsetShifted() {
        long sizeOfFirst = memory.word(memory.word(firstField + Long.BYTES));
        return memory.word(firstField + FIELD_BYTES + FIELD_OFFSET) == 2 * sizeOfFirst;
    }

    long offsetOf(String name) {
        return offsets.computeIfAbsent(name, this::findOffset);
    }

    private long findOffset(String name) {
        String encoded = (char) name.length() + name;
        long previous = 0;
        for (long field = firstField; memory.word(field + FIELD_OFFSET) >= previous; field += FIELD_BYTES) {
            previous = memory.word(field + FIELD_OFFSET);
            if (memory.hasText(memory.word(field) + 1, encoded)) {
                return isOffsetShifted ? previous >> 1 : previous;
            }
        }
        throw new UnreadableException("a type of Go's runtime lacks the field " + name);
    }
}
