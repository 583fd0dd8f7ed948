package dev.glomers.bench.process;

import dev.glomers.bench.sim.QuotedOutput;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads lines of bytes. Splits long ones, so that no node can fill the memory. */
public final class LineSplitter {
    /** For more, Java would allocate memory outside of its heap at each read. */
    private static final int BUFFER_BYTES = 1 << 13;

    private final InputStream in;
    private final int maxLineBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int end;
    private volatile Unended unended = Unended.NOTHING;

    /** The received part of an unfinished line: its length, and its beginning for messages. */
    public record Unended(int bytes, String beginning) {
        public static final Unended NOTHING = new Unended(0, "");
    }

    public LineSplitter(InputStream in, int maxLineBytes) {
        this.in = in;
        this.maxLineBytes = maxLineBytes;
    }

    /**
     * The next line without its break, or a part of a long one; null at the end. A last line without a break stays
     * {@link #unended}.
     */
    public byte @Nullable [] next() throws IOException {
        if (!fill()) {
            return null;
        }
        // Most lines are in the buffer as a whole.
        int limit = Math.min(end, position + maxLineBytes);
        for (int i = position; i < limit; i++) {
            if (buffer[i] == '\n') {
                byte[] line = Arrays.copyOfRange(buffer, position, i);
                position = i + 1;
                return line;
            }
        }
        return nextInParts();
    }

    private byte[] nextInParts() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (fill()) {
            int from = position;
            // The line may end here, or behind the most bytes.
            int last = Math.min(end, position + maxLineBytes - line.size());
            while (position < last && buffer[position] != '\n') {
                position++;
            }
            boolean isEnded = position < end && buffer[position] == '\n';
            line.write(buffer, from, position - from);
            if (isEnded || line.size() == maxLineBytes) {
                position += isEnded ? 1 : 0;
                unended = Unended.NOTHING;
                return line.toByteArray();
            }
            Unended before = unended;
            unended = new Unended(
                    line.size(), before.bytes == 0 ? QuotedOutput.of(line.toByteArray()) : before.beginning);
        }
        return line.toByteArray();
    }

    /** The unfinished line. Can be called from any thread. */
    Unended unended() {
        return unended;
    }

    /** Fills an empty buffer. Returns false at the end. */
    private boolean fill() throws IOException {
        if (position < end) {
            return true;
        }
        position = 0;
        end = Math.max(0, in.read(buffer, 0, awaitBytes()));
        return end > 0;
    }

    /**
     * Returns how many bytes to ask for. The streams of a process are buffered, and follow each short read with two more
     * system calls to look for further bytes. Skipping after a mark makes them read once, and tells how much has come.
     */
    private int awaitBytes() throws IOException {
        if (!(in instanceof BufferedInputStream)) {
            return BUFFER_BYTES;
        }
        in.mark(BUFFER_BYTES);
        int count = (int) in.skip(BUFFER_BYTES);
        in.reset();
        return count;
    }
}
