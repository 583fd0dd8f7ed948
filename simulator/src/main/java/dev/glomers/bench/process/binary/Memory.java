package dev.glomers.bench.process.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;

/**
 * Bytes that have addresses, in the little-endian order of x86-64 and arm64. All methods throw {@link
 * UnreadableException} for an address that does not exist.
 */
@FunctionalInterface
public interface Memory {
    /** Longer names are cut. */
    int MAX_NAME_BYTES = 4096;

    int MAX_ARRAY_BYTES = 64 << 20;

    int u8(long address);

    default long unsigned(long address, int size) {
        long value = 0;
        for (int i = size - 1; i >= 0; i--) {
            value = value << Byte.SIZE | u8(address + i);
        }
        return value;
    }

    default int u16(long address) {
        return (int) unsigned(address, Short.BYTES);
    }

    default int i32(long address) {
        return (int) unsigned(address, Integer.BYTES);
    }

    default long u32(long address) {
        return Integer.toUnsignedLong(i32(address));
    }

    /** Reads a pointer, or another value of 64 bits. */
    default long word(long address) {
        return unsigned(address, Long.BYTES);
    }

    default byte[] bytes(long address, long length) {
        if (length < 0 || length > MAX_ARRAY_BYTES) {
            throw new UnreadableException("an array has the implausible length " + length);
        }
        byte[] bytes = new byte[(int) length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) u8(address + i);
        }
        return bytes;
    }

    /** Reads a string that ends with a zero byte. */
    default String cString(long address) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (long at = address; bytes.size() < MAX_NAME_BYTES && u8(at) != 0; at++) {
            bytes.write(u8(at));
        }
        return bytes.toString(UTF_8);
    }

    /** Whether this ASCII text begins at the address. */
    default boolean hasText(long address, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (u8(address + i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
