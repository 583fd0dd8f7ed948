package dev.glomers.bench.support.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.fressian.FressianReader;
import org.fressian.impl.Codes;
import org.jspecify.annotations.Nullable;

/** Limits the memory, since a damaged file can contain any length. */
final class BoundedFressianReader extends FressianReader {
    /** The limit for the sum of all lengths in a value. This is a thousand times the sum in a Maelstrom test. */
    private static final int MAX_LENGTHS = 1 << 22;

    private final InputStream in;
    private long lengths;

    BoundedFressianReader(ByteBuffer bytes) {
        this(new ByteArrayInputStream(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining()));
    }

    /** @param in must support {@link InputStream#mark} */
    BoundedFressianReader(InputStream in) {
        super(in, tag -> Fressian::tagged, false);
        this.in = in;
    }

    /** The total length of the texts and lists in the last value. */
    long lengths() {
        return lengths;
    }

    /** @throws IllegalArgumentException at the end of the input, and if the value is incomplete or malformed */
    @Nullable
    Object next() {
        lengths = 0;
        try {
            return readObject();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // The library can throw any exception. Deeply nested lists overflow its stack.
            throw new IllegalArgumentException("malformed Fressian: " + e, e);
        }
    }

    /** Reads a length or an index of the cache. The library only uses this method for these integers. */
    @Override
    public long readInt() throws IOException {
        in.mark(1);
        int code = in.read();
        in.reset();
        if (code >= Codes.INT_PACKED_7_END && code != Codes.INT) {
            // The library would print the value, which can be a list that contains itself a million times.
            throw Fressian.malformed("a length", "code " + code);
        }
        long length = super.readInt();
        if (length < 0 || length > MAX_LENGTHS - lengths) {
            throw Fressian.malformed("lengths of at most " + MAX_LENGTHS + " together", "one of " + length);
        }
        lengths += length;
        return length;
    }
}
