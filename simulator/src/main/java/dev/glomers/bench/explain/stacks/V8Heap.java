package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the objects of V8, by the constants that Node.js exports for debuggers. A value is a pointer to an object with
 * its lowest bit set, or a small integer (Smi) in the upper half of a word.
 */
final class V8Heap {
    static final String PREFIX = "v8dbg_";

    private final Memory memory;

    /** The constants, without the C++ type that ends the name of a field or a type, and that releases often change. */
    private final Map<String, Integer> constants = new LinkedHashMap<>();

    V8Heap(Memory memory, LoadedFile file) {
        this.memory = memory;
        file.elf().symbolsBeginningWith(PREFIX).forEach((symbol, found) -> {
            String name = symbol.substring(PREFIX.length())
                    .replaceFirst("^class_(\\w+?)__(\\w+?)__.*", "$1.$2")
                    .replaceFirst("^type_(\\w+?)__.*", "$1");
            constants.put(name, memory.i32(found.address() + file.bias()));
        });
    }

    boolean has(String constant) {
        return constants.containsKey(constant);
    }

    /** The first of these constants that exists: a type such as {@code Script}, or a field such as {@code Script.name}. */
    int constant(String... names) {
        for (String name : names) {
            Integer value = constants.get(name);
            if (value != null) {
                return value;
            }
        }
        throw new UnreadableException("this Node.js does not describe " + names[0]);
    }

    int constantOr(String name, int otherwise) {
        return constants.getOrDefault(name, otherwise);
    }

    static boolean isSmi(long value) {
        return (value & 1) == 0;
    }

    static int smi(long value) {
        return (int) (value >> Integer.SIZE);
    }

    /** The address of an object's byte. The second bit of a pointer marks it as weak. */
    static long address(long object, long offset) {
        return (object & ~3L) + offset;
    }

    long at(long object, long offset) {
        return memory.word(address(object, offset));
    }

    long field(long object, String... names) {
        return at(object, constant(names));
    }

    long element(long array, long index) {
        return at(array, constant("FixedArray.data") + index * Long.BYTES);
    }

    /** The type of an object, or -1 if this value is none. Each object begins with a map, whose map is its own map. */
    int typeOf(long value) {
        try {
            if (isSmi(value) || isSmi(at(value, 0))) {
                return -1;
            }
            long map = at(value, 0);
            return isMap(map) ? typeInMap(map) : -1;
        } catch (UnreadableException e) {
            return -1;
        }
    }

    private boolean isMap(long value) {
        long metaMap = at(value, 0);
        return !isSmi(metaMap) && typeInMap(at(metaMap, 0)) == typeInMap(metaMap);
    }

    int typeInMap(long map) {
        return memory.u16(address(map, constant("Map.instance_type")));
    }

    boolean is(long value, String type) {
        return has(type) && typeOf(value) == constant(type);
    }

    boolean isString(long value) {
        int type = typeOf(value);
        return type >= 0 && type < constant("FirstNonstringType");
    }

    /** The first characters of a string. Strings that V8 keeps outside its heap are supported if they are flat. */
    String string(long string, int maxLength) {
        StringBuilder text = new StringBuilder();
        Deque<Long> parts = new ArrayDeque<>(List.of(string));
        while (!parts.isEmpty() && text.length() < maxLength) {
            long part = parts.pop();
            int representation = typeOf(part) & constant("StringRepresentationMask");
            if (!isString(part)) {
                throw new UnreadableException("a JavaScript string is damaged");
            } else if (representation == constant("ConsStringTag")) {
                parts.push(field(part, "ConsString.second"));
                parts.push(field(part, "ConsString.first"));
            } else if (representation == constant("ThinStringTag")) {
                parts.push(field(part, "ThinString.actual"));
            } else if (representation == constant("SlicedStringTag")) {
                int offset = smi(field(part, "SlicedString.offset"));
                append(text, field(part, "SlicedString.parent"), offset, Math.min(length(part), maxLength));
            } else {
                append(text, part, 0, Math.min(length(part), maxLength));
            }
        }
        return text.substring(0, Math.min(text.length(), maxLength));
    }

    int length(long string) {
        return memory.i32(address(string, constant("String.length")));
    }

    private void append(StringBuilder text, long flat, long start, int length) {
        int type = typeOf(flat);
        // An external string caches the address of its characters in the word after its resource.
        long characters = (type & constant("StringRepresentationMask")) == constant("ExternalStringTag")
                ? at(flat, (long) constant("ExternalString.resource") + Long.BYTES)
                : address(flat, constant("SeqOneByteString.chars"));
        int size = (type & constant("StringEncodingMask")) == constant("OneByteStringTag") ? 1 : 2;
        for (long i = start; i < start + length; i++) {
            text.append((char) memory.unsigned(characters + i * size, size));
        }
    }
}
