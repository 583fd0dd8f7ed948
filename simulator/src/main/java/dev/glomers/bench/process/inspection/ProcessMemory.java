package dev.glomers.bench.process.inspection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads the memory of a {@link StoppedProcess}. */
public final class ProcessMemory implements AutoCloseable {
    private final FileChannel file;

    ProcessMemory(Path path) throws IOException {
        this.file = FileChannel.open(path);
    }

    /** Returns the bytes at an address. The result is shorter if the readable memory ends before. */
    public byte[] read(long address, int length) {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        try {
            int count = 1;
            while (address >= 0 && buffer.hasRemaining() && count > 0) {
                count = file.read(buffer, address + buffer.position());
            }
        } catch (IOException e) {
            // The kernel reports an address that is not mapped as an I/O error.
        }
        return buffer.hasRemaining() ? Arrays.copyOf(buffer.array(), buffer.position()) : buffer.array();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
