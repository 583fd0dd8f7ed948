package dev.glomers.bench.support;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Goes through the lines of a text that can be larger than the memory, and keeps only the beginning of each. */
public final class CutLines implements Closeable {
    private static final int BLOCK = 1 << 16;

    private final InputStream in;
    private final int max;
    private final byte[] block = new byte[BLOCK];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int position;
    private int end;
    private long number;
    private long length;

    /** @param max how many bytes of a line to keep */
    public CutLines(InputStream in, int max) {
        this.in = in;
        this.max = max;
    }

    public boolean next() throws IOException {
        line.reset();
        length = 0;
        boolean isEnded = false;
        while (!isEnded && (position < end || fill())) {
            int start = position;
            while (position < end && block[position] != '\n') {
                position++;
            }
            line.write(block, start, Math.min(position - start, max - line.size()));
            length += position - start;
            isEnded = position < end;
            position++;
        }
        number++;
        return isEnded || length > 0;
    }

    private boolean fill() throws IOException {
        position = 0;
        end = Math.max(0, in.read(block));
        return end > 0;
    }

    /** The beginning of the line, without its line break. */
    public String text() {
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /** From 1. */
    public long number() {
        return number;
    }

    /** The length of the whole line in bytes. */
    public long length() {
        return length;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
