package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the test map from {@code test.jepsen}. This file consists of blocks and an index, whose root is the map. The
 * map refers to the history and the results.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/store/format.clj">jepsen.store.format</a>
 */
final class JepsenFile {
    private static final byte[] MAGIC = "JEPSEN".getBytes(StandardCharsets.US_ASCII);
    private static final int INDEX_OFFSET_AT = MAGIC.length + Integer.BYTES;
    private static final int TYPE_AT = Long.BYTES + Integer.BYTES;
    private static final int HEADER_BYTES = TYPE_AT + 16;
    private static final int MAX_BLOCK_BYTES = 1 << 24;

    private static final short INDEX = 1;
    private static final short FRESSIAN = 2;
    private static final short PARTIAL_MAP = 3;

    private record Block(short type, ByteBuffer data) {}

    private JepsenFile() {}

    /** Returns the entries whose keys are keywords. Empty if the file is incomplete, damaged, or not from Jepsen. */
    static Map<Keyword, @Nullable Object> test(Path file) throws IOException {
        if (!file.toString().endsWith(StoreFile.PACKED)) {
            try (FileChannel channel = FileChannel.open(file)) {
                return testOf(channel);
            }
        }
        // Unpack the file, since the index refers to blocks by their offsets. The copy loses its name as soon as it is
        // open, so a JVM that is killed leaves nothing behind.
        Path copy = Files.createTempFile(TemporaryLocation.directory(), "test", ".jepsen");
        try (FileChannel unpacked = FileChannel.open(
                        copy, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
                InputStream in = StoreFile.open(file)) {
            in.transferTo(Channels.newOutputStream(unpacked));
            return testOf(unpacked.position(0));
        }
    }

    private static Map<Keyword, @Nullable Object> testOf(FileChannel channel) throws IOException {
        Map<Keyword, @Nullable Object> test = new LinkedHashMap<>();
        try {
            if (root(channel) instanceof Map<?, ?> map) {
                map.forEach((key, value) -> {
                    if (key instanceof Keyword keyword) {
                        test.put(keyword, value);
                    }
                });
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            // The checkers also work without the test map, and print a note about that.
            test.clear();
        }
        return test;
    }

    private static @Nullable Object root(FileChannel channel) throws IOException {
        byte[] magic = new byte[MAGIC.length];
        bytes(channel, 0, MAGIC.length).get(magic);
        if (!Arrays.equals(magic, MAGIC)) {
            return null;
        }
        Block index = block(channel, bytes(channel, INDEX_OFFSET_AT, Long.BYTES).getLong());
        if (index.type() != INDEX) {
            return null;
        }
        int root = index.data().getInt();
        while (index.data().hasRemaining()) {
            int id = index.data().getInt();
            long offset = index.data().getLong();
            if (id == root) {
                return map(block(channel, offset));
            }
        }
        return null;
    }

    private static @Nullable Object map(Block block) {
        if (block.type() == PARTIAL_MAP) {
            // Skip the reference to another block with the rest of the map. Jepsen puts the results there.
            block.data().getInt();
        }
        return block.type() == PARTIAL_MAP || block.type() == FRESSIAN ? Fressian.read(block.data()) : null;
    }

    private static Block block(FileChannel channel, long offset) throws IOException {
        ByteBuffer header = bytes(channel, offset, HEADER_BYTES);
        long length = header.getLong() - HEADER_BYTES;
        long max = Math.min(channel.size(), MAX_BLOCK_BYTES);
        if (length < 0 || length > max) {
            throw new IllegalArgumentException("expected a block of at most " + max + " bytes, found " + length);
        }
        return new Block(header.getShort(TYPE_AT), bytes(channel, offset + HEADER_BYTES, (int) length));
    }

    /** Reads this number of bytes, or fewer at the end of the file. */
    private static ByteBuffer bytes(FileChannel channel, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (channel.read(bytes, offset + bytes.position()) > 0) {
            // One call may read only a part.
        }
        return bytes.flip();
    }
}
