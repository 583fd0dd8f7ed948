package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.inspection.ProcessMemory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;

/** The memory of a process that does not run, with a cache of its pages. */
final class CachedMemory implements Memory, Closeable {
    private static final int PAGE_BYTES = 4096;
    private static final int MAX_CACHED_PAGES = 4096;

    /** Damaged data can lead a reader in circles, so it may read only this many values, which takes a few seconds. */
    private static final long MAX_READS = 300_000_000;

    private final ProcessMemory source;
    private final Map<Long, ByteBuffer> pages = new LinkedHashMap<>();
    private ByteBuffer page = ByteBuffer.allocate(0);
    private long pageAddress = -1;
    private long reads;

    CachedMemory(ProcessMemory source) {
        this.source = source;
    }

    @Override
    public int u8(long address) {
        return Byte.toUnsignedInt(pageOf(address).get(offsetOf(address)));
    }

    @Override
    public long word(long address) {
        int offset = offsetOf(address);
        return offset <= PAGE_BYTES - Long.BYTES ? pageOf(address).getLong(offset) : unsigned(address, Long.BYTES);
    }

    private static int offsetOf(long address) {
        return (int) (address & (PAGE_BYTES - 1));
    }

    private ByteBuffer pageOf(long address) {
        if (++reads > MAX_READS) {
            throw new UnreadableException("its data is too large");
        }
        long start = address - offsetOf(address);
        if (start != pageAddress) {
            if (pages.size() > MAX_CACHED_PAGES) {
                pages.clear();
            }
            page = pages.computeIfAbsent(start, this::readPage);
            pageAddress = start;
        }
        return page;
    }

    private ByteBuffer readPage(long start) {
        // A system call costs as much as many reads from the cache.
        reads += PAGE_BYTES / Long.BYTES;
        byte[] bytes = source.read(start, PAGE_BYTES);
        if (bytes.length < PAGE_BYTES) {
            throw new UnreadableException("a pointer leads to no memory");
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
