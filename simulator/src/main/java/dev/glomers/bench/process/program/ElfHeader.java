package dev.glomers.bench.process.program;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Reads the first bytes of a Linux program. The offsets have the names of the fields in <a
 * href="https://man7.org/linux/man-pages/man5/elf.5.html">elf(5)</a>.
 */
final class ElfHeader {
    /** The size of the file header of a 64-bit program. No other header is larger. */
    static final int BYTES = 64;

    private static final int EI_CLASS = 4;
    private static final int EI_DATA = 5;
    private static final int E_TYPE = 16;
    private static final int E_MACHINE = 18;
    private static final Offset E_PHOFF = new Offset(28, 32);
    private static final Offset E_PHENTSIZE = new Offset(42, 54);
    private static final Offset E_PHNUM = new Offset(44, 56);
    private static final Offset P_OFFSET = new Offset(4, 8);
    private static final Offset P_FILESZ = new Offset(16, 32);

    private static final int ELFCLASS64 = 2;
    private static final int ELFDATA2MSB = 2;
    private static final int ET_REL = 1;
    private static final int PT_INTERP = 3;

    private final ByteBuffer bytes;
    private final boolean is64Bit;

    private record Offset(int in32Bit, int in64Bit) {}

    /** @param head at least {@link #BYTES} bytes from the start of the file */
    ElfHeader(byte[] head) {
        this.bytes = ByteBuffer.wrap(head)
                .order(head[EI_DATA] == ELFDATA2MSB ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        this.is64Bit = head[EI_CLASS] == ELFCLASS64;
    }

    boolean isObjectFile() {
        return bytes.getShort(E_TYPE) == ET_REL;
    }

    /** The number of the processor architecture. */
    int machine() {
        return Short.toUnsignedInt(bytes.getShort(E_MACHINE));
    }

    /** The path of the dynamic loader. It is empty if the program has none, or if these bytes do not contain it. */
    String loader() {
        long table = address(0, E_PHOFF);
        for (int i = 0; i < count(E_PHNUM); i++) {
            long entry = table + (long) i * count(E_PHENTSIZE);
            if (entry < 0 || entry > bytes.limit() - BYTES) {
                return "";
            }
            if (bytes.getInt((int) entry) == PT_INTERP) {
                return text(address((int) entry, P_OFFSET), address((int) entry, P_FILESZ));
            }
        }
        return "";
    }

    /** Reads a string whose length includes its terminating zero. */
    private String text(long offset, long length) {
        if (offset < 0 || length < 1 || length > bytes.limit() || offset > bytes.limit() - length) {
            return "";
        }
        return new String(bytes.array(), (int) offset, (int) length - 1, StandardCharsets.UTF_8);
    }

    private long address(int base, Offset field) {
        return is64Bit
                ? bytes.getLong(base + field.in64Bit)
                : Integer.toUnsignedLong(bytes.getInt(base + field.in32Bit));
    }

    private int count(Offset field) {
        return Short.toUnsignedInt(bytes.getShort(is64Bit ? field.in64Bit : field.in32Bit));
    }
}
