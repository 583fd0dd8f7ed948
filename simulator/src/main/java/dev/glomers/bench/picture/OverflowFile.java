package dev.glomers.bench.picture;

import dev.glomers.bench.sim.Packet;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The overflow of a test on the simulator. Its file is made with the first event, and has no name in the directory, so even a
 * killed test leaves nothing. If the disk is full, the test goes on without it. Thread-safe, since nodes can be processes.
 */
public final class OverflowFile implements Overflow, AutoCloseable {
    /** Enough for about ten million messages. */
    private static final int MAX_BYTES = 1 << 30;

    private static final int BUFFER_BYTES = 1 << 16;
    /** Negative positions mark the packets of this file, since a journal has all others, and -1 is no position. */
    private static final int FIRST_POSITION = -2;

    private enum Kind {
        SENT,
        RECEIVED,
        LOGGED
    }

    private interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    private record OpenFile(FileChannel channel, DataOutputStream out) {}

    private final Path directory;
    private @Nullable OpenFile file;
    private int sends;
    private long events;
    private boolean hasLines;
    private boolean isWhole = true;
    private boolean isUsable = true;

    public OverflowFile(Path directory) {
        this.directory = directory;
    }

    public synchronized void sent(Packet packet, long timeNanos) {
        packet.setPosition(FIRST_POSITION - sends);
        write(Kind.SENT, timeNanos, out -> {
            byte[] json = LateMessages.shortened(packet).json();
            out.writeInt(sends++);
            out.writeUTF(packet.src());
            out.writeUTF(packet.dest());
            out.writeInt(json.length);
            out.write(json);
        });
    }

    public synchronized void received(Packet packet, long timeNanos) {
        if (packet.index() <= FIRST_POSITION) {
            write(Kind.RECEIVED, timeNanos, out -> out.writeInt(FIRST_POSITION - packet.index()));
        }
    }

    public synchronized void logged(LogLine line) {
        hasLines = true;
        write(Kind.LOGGED, line.timeNanos(), out -> {
            out.writeUTF(line.node());
            out.writeUTF(line.text());
        });
    }

    private void write(Kind kind, long timeNanos, Fields fields) {
        if (!isWhole || !isUsable) {
            return;
        }
        try {
            DataOutputStream out = open().out();
            out.writeByte(kind.ordinal());
            out.writeLong(timeNanos);
            fields.write(out);
            events++;
            isWhole = out.size() < MAX_BYTES;
        } catch (IOException e) {
            close();
        }
    }

    private OpenFile open() throws IOException {
        if (file == null) {
            FileChannel channel = FileChannel.open(
                    directory.resolve(".overflow.tmp"),
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            file = new OpenFile(
                    channel,
                    new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES)));
        }
        return file;
    }

    @Override
    public synchronized boolean readMessages(MessageReader reader) {
        read(reader, line -> {});
        return isWhole && isUsable;
    }

    @Override
    public synchronized void readLines(Consumer<LogLine> reader) {
        if (hasLines) {
            read(null, reader);
        }
    }

    private void read(@Nullable MessageReader messages, Consumer<LogLine> lines) {
        if (file == null) {
            return;
        }
        try {
            file.out().flush();
            DataInputStream in = new DataInputStream(new BufferedInputStream(
                    Channels.newInputStream(file.channel().position(0)), BUFFER_BYTES));
            for (long event = 0; event < events; event++) {
                readEvent(in, messages, lines);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void readEvent(DataInputStream in, @Nullable MessageReader messages, Consumer<LogLine> lines)
            throws IOException {
        Kind kind = Kind.values()[in.readByte()];
        long timeNanos = in.readLong();
        if (kind == Kind.LOGGED) {
            lines.accept(new LogLine(in.readUTF(), timeNanos, in.readUTF(), false));
            return;
        }
        int id = in.readInt();
        if (kind == Kind.SENT) {
            Packet packet = new Packet(in.readUTF(), in.readUTF(), in.readNBytes(in.readInt()));
            if (messages != null) {
                messages.sent(id, timeNanos, packet);
            }
        } else if (messages != null) {
            messages.received(id, timeNanos);
        }
    }

    @Override
    public synchronized void close() {
        isUsable = false;
        if (file != null) {
            IOUtils.closeQuietly(file.channel());
            file = null;
        }
    }
}
