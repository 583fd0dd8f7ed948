package dev.glomers.bench.process.image;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Removes the skippable frames from a Zstandard stream, because the decompressor refuses them. Podman's format
 * zstd:chunked keeps its index in such frames.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8878#section-3.1">the frames in RFC 8878</a>
 */
final class ZstdDataFrames extends InputStream {
    private static final long SKIPPABLE_MAGIC = 0x184D2A50;
    private static final int[] DICTIONARY_ID_BYTES = {0, 1, 2, 4};
    private static final int[] CONTENT_SIZE_BYTES = {0, 2, 4, 8};
    private static final int RUN_LENGTH_BLOCK = 1;

    private final InputStream input;
    private final ByteArrayOutputStream copied = new ByteArrayOutputStream();
    private InputStream pending = InputStream.nullInputStream();
    private boolean isInFrame;
    private boolean hasChecksum;

    /** @param input must support {@link InputStream#mark} */
    ZstdDataFrames(InputStream input) {
        this.input = input;
    }

    @Override
    public int read() throws IOException {
        return fill() ? pending.read() : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return fill() ? pending.read(buffer, offset, length) : -1;
    }

    /** Returns false at the end of the input. */
    private boolean fill() throws IOException {
        while (pending.available() == 0) {
            input.mark(1);
            if (input.read() < 0) {
                return false;
            }
            input.reset();
            copied.reset();
            if (isInFrame) {
                copyBlock();
            } else {
                copyFrameHeader();
            }
            pending = new ByteArrayInputStream(copied.toByteArray());
        }
        return true;
    }

    private void copyFrameHeader() throws IOException {
        if ((copyNumber(4) & ~0xFL) == SKIPPABLE_MAGIC) {
            input.skipNBytes(copyNumber(4));
            copied.reset();
            return;
        }
        int descriptor = (int) copyNumber(1);
        boolean isSingleSegment = (descriptor & 0x20) != 0;
        int contentSize = CONTENT_SIZE_BYTES[descriptor >> 6];
        // A single segment always has a size, and any other frame has a byte for its window.
        copy(DICTIONARY_ID_BYTES[descriptor & 3] + (isSingleSegment ? Math.max(1, contentSize) : 1 + contentSize));
        hasChecksum = (descriptor & 4) != 0;
        isInFrame = true;
    }

    private void copyBlock() throws IOException {
        int header = (int) copyNumber(3);
        copy(((header >> 1) & 3) == RUN_LENGTH_BLOCK ? 1 : header >> 3);
        isInFrame = (header & 1) == 0;
        if (!isInFrame && hasChecksum) {
            copy(4);
        }
    }

    /** Numbers are little-endian. */
    private long copyNumber(int length) throws IOException {
        byte[] bytes = copy(length);
        long number = 0;
        for (int i = length - 1; i >= 0; i--) {
            number = (number << 8) | Byte.toUnsignedLong(bytes[i]);
        }
        return number;
    }

    private byte[] copy(int length) throws IOException {
        byte[] bytes = input.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("it ends within a zstd frame");
        }
        copied.writeBytes(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
