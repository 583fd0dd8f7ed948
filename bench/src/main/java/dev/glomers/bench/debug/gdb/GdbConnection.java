package dev.glomers.bench.debug.gdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;
import java.util.Optional;

/** Sends and receives the packets of gdb's remote protocol. Each character of a packet's text stands for one byte. */
final class GdbConnection implements AutoCloseable {
    static final int MAX_PACKET_BYTES = 0x10000;
    private static final int INTERRUPT = 3;
    private static final int END = -1;

    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(MAX_PACKET_BYTES).flip();
    private boolean acknowledges = true;

    GdbConnection(SocketChannel channel) {
        this.channel = channel;
    }

    /** Waits for the next packet. Empty once the debugger has gone. The stream is reliable, so checksums are ignored. */
    Optional<String> receive() throws IOException {
        int next;
        do {
            next = nextByte();
        } while (next != END && next != '$');
        StringBuilder packet = new StringBuilder();
        for (next = nextByte(); next != END && next != '#' && packet.length() <= MAX_PACKET_BYTES; next = nextByte()) {
            packet.append((char) next);
        }
        if (next != '#' || nextByte() == END || nextByte() == END) {
            return Optional.empty();
        }
        if (acknowledges) {
            write("+");
        }
        return Optional.of(packet.toString());
    }

    private int nextByte() throws IOException {
        if (!received.hasRemaining()) {
            channel.configureBlocking(true);
            fill();
        }
        return received.hasRemaining() ? received.get() & 0xff : END;
    }

    private boolean fill() throws IOException {
        try {
            return channel.read(received.clear()) != END;
        } finally {
            received.flip();
        }
    }

    /** Returns at once whether the user has pressed Ctrl-C in the debugger, or the debugger has gone. */
    boolean wantsStop() {
        try {
            channel.configureBlocking(false);
            boolean isOpen = received.hasRemaining() || fill();
            while (received.hasRemaining()) {
                if (received.get() == INTERRUPT) {
                    return true;
                }
            }
            return !isOpen;
        } catch (IOException e) {
            return true;
        }
    }

    void send(String text) throws IOException {
        StringBuilder escaped = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if ("$#}*".indexOf(next) >= 0) {
                escaped.append('}').append((char) (next ^ 0x20));
            } else {
                escaped.append(next);
            }
        }
        write("$" + escaped + "#"
                + HexFormat.of().toHexDigits((byte) escaped.chars().sum()));
    }

    /** Shows text in the debugger's console. That is only possible while it waits for a stop, or for a monitor command. */
    void print(String text) throws IOException {
        int partBytes = 1000;
        byte[] bytes = text.getBytes(UTF_8);
        for (int start = 0; start < bytes.length; start += partBytes) {
            send("O" + HexFormat.of().formatHex(bytes, start, Math.min(bytes.length, start + partBytes)));
        }
    }

    void stopAcknowledging() {
        acknowledges = false;
    }

    private void write(String text) throws IOException {
        channel.configureBlocking(true);
        channel.write(ByteBuffer.wrap(text.getBytes(ISO_8859_1)));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
