package dev.glomers.bench.process.binary;

/** Reads the values of a table one after the other. */
public final class Cursor {
    private static final int LEB128_BITS = 7;
    private static final int LEB128_MORE = 0x80;

    private final Memory memory;
    private long address;

    public Cursor(Memory memory, long address) {
        this.memory = memory;
        this.address = address;
    }

    public long address() {
        return address;
    }

    public void skip(long bytes) {
        address += bytes;
    }

    public int u8() {
        return memory.u8(address++);
    }

    public long unsigned(int size) {
        address += size;
        return memory.unsigned(address - size, size);
    }

    /** Reads an unsigned LEB128 number, which Go calls a varint, and V8 a VLQ. */
    public long uleb128() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += LEB128_BITS) {
            int next = u8();
            value |= (long) (next & ~LEB128_MORE) << shift;
            if (next < LEB128_MORE) {
                return value;
            }
        }
        throw new UnreadableException("a number has more than 64 bits");
    }

    long sleb128() {
        long start = address;
        long value = uleb128();
        long unusedBits = Math.max(0, Long.SIZE - (address - start) * LEB128_BITS);
        return value << unusedBits >> unusedBits;
    }

    /** Decodes a number whose lowest bit is its sign. */
    public static long zigzag(long encoded) {
        return (encoded >>> 1) ^ -(encoded & 1);
    }
}
