package dev.glomers.bench.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import org.apache.hc.core5.http.nio.SessionInputBuffer;
import org.apache.hc.core5.util.CharArrayBuffer;

/**
 * The bytes that have arrived on a simulated connection and are not parsed yet. HttpCore's parsers read from this
 * buffer. Their own implementation is not public.
 */
final class ReceiveBuffer implements SessionInputBuffer {
    /**
     * The channel that HttpCore's decoders require. It never has data, because all bytes arrive through {@link #add}.
     */
    static final ReadableByteChannel NO_CHANNEL = new ReadableByteChannel() {
        @Override
        public int read(ByteBuffer destination) {
            return 0;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    };

    private ByteBuffer unread = ByteBuffer.allocate(0);

    void add(byte[] bytes) {
        if (unread.capacity() - unread.limit() < bytes.length) {
            unread = ByteBuffer.allocate(2 * unread.remaining() + bytes.length)
                    .put(unread)
                    .flip();
        }
        int end = unread.limit();
        unread.limit(end + bytes.length).put(end, bytes);
    }

    @Override
    public boolean hasData() {
        return unread.hasRemaining();
    }

    @Override
    public int length() {
        return unread.remaining();
    }

    @Override
    public int fill(ReadableByteChannel channel) {
        return 0;
    }

    @Override
    public int read() {
        return unread.get() & 0xff;
    }

    @Override
    public int read(ByteBuffer destination, int maxLength) {
        ByteBuffer part = take(Math.min(maxLength, destination.remaining()));
        destination.put(part);
        return part.limit();
    }

    @Override
    public int read(ByteBuffer destination) {
        return read(destination, length());
    }

    @Override
    public int read(WritableByteChannel destination, int maxLength) throws IOException {
        return destination.write(take(maxLength));
    }

    @Override
    public int read(WritableByteChannel destination) throws IOException {
        return read(destination, length());
    }

    /** Reads only complete lines, since a message that is cut off must not count as complete. */
    @Override
    public boolean readLine(CharArrayBuffer line, boolean endOfStream) {
        int start = unread.position();
        for (int end = start; end < unread.limit(); end++) {
            if (unread.get(end) == '\n') {
                boolean hasReturn = end > start && unread.get(end - 1) == '\r';
                line.append(unread.array(), start, end - start - (hasReturn ? 1 : 0));
                unread.position(end + 1);
                return true;
            }
        }
        return false;
    }

    private ByteBuffer take(int maxLength) {
        ByteBuffer part = unread.slice(unread.position(), Math.max(0, Math.min(maxLength, length())));
        unread.position(unread.position() + part.limit());
        return part;
    }
}
