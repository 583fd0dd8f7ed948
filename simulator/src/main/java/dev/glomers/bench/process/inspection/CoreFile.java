package dev.glomers.bench.process.inspection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Writes an ELF core file, as core(5) describes it. Pages that are all zero become holes in the file. */
final class CoreFile {
    private static final int HEADER_BYTES = 64;
    private static final int PROGRAM_HEADER_BYTES = 56;
    private static final int MAX_PROGRAM_HEADERS = 0xfffe;
    private static final int PAGES_PER_READ = 256;

    /** The tracer's shared memory, which is not a part of the program. */
    private static final long SHARED_ADDRESS = 0x567000000000L;

    private final StoppedProcess process;
    private final int pageBytes;

    private CoreFile(StoppedProcess process) throws IOException {
        this.process = process;
        this.pageBytes = pageBytes(process.auxiliaryVector());
    }

    static void write(StoppedProcess process, Path file) throws IOException {
        Set<StandardOpenOption> options =
                EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try (FileChannel out = FileChannel.open(
                        file,
                        options,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                ProcessMemory memory = process.openMemory();
                FileChannel pagemap = FileChannel.open(process.procFile("pagemap"))) {
            new CoreFile(process).write(out, memory, pagemap);
        }
    }

    private static int pageBytes(byte[] auxiliaryVector) {
        long atPageSize = 6;
        ByteBuffer entries = ByteBuffer.wrap(auxiliaryVector).order(ByteOrder.LITTLE_ENDIAN);
        while (entries.hasRemaining()) {
            long type = entries.getLong();
            long value = entries.getLong();
            if (type == atPageSize) {
                return (int) value;
            }
        }
        return 4096;
    }

    /** A debugger finds code, and files that are only read, in the files themselves. */
    private static boolean isDumped(MemoryMapping mapping) {
        boolean isInFile = mapping.isFile() && !mapping.isWritable() && (mapping.isExecutable() || mapping.isShared());
        return mapping.isReadable() && !isInFile && mapping.start() > 0 && mapping.start() != SHARED_ADDRESS;
    }

    private void write(FileChannel out, ProcessMemory memory, FileChannel pagemap) throws IOException {
        int noteSegment = 4;
        int loadSegment = 1;
        List<MemoryMapping> mappings = process.mappings();
        List<MemoryMapping> dumped =
                mappings.stream().filter(CoreFile::isDumped).toList();
        if (dumped.size() >= MAX_PROGRAM_HEADERS) {
            throw new IOException("The process has " + dumped.size() + " mappings, more than a core file holds");
        }
        byte[] notes = CoreNotes.of(process, mappings, pageBytes);
        int notesOffset = HEADER_BYTES + (dumped.size() + 1) * PROGRAM_HEADER_BYTES;
        ByteBuffer head = ByteBuffer.allocate(notesOffset + notes.length).order(ByteOrder.LITTLE_ENDIAN);
        putHeader(head, dumped.size() + 1);
        head.putInt(noteSegment).putInt(0).putLong(notesOffset).putLong(0).putLong(0);
        head.putLong(notes.length).putLong(0).putLong(4);
        long offset = (head.capacity() / pageBytes + 1L) * pageBytes;
        for (MemoryMapping mapping : dumped) {
            long bytes = mapping.end() - mapping.start();
            int flags = 4 | (mapping.isWritable() ? 2 : 0) | (mapping.isExecutable() ? 1 : 0);
            head.putInt(loadSegment)
                    .putInt(flags)
                    .putLong(offset)
                    .putLong(mapping.start())
                    .putLong(0);
            head.putLong(bytes).putLong(bytes).putLong(pageBytes);
            copy(mapping, memory, pagemap, out, offset);
            offset += bytes;
        }
        writeFully(out, head.put(notes).flip(), 0);
        writeFully(out, ByteBuffer.allocate(1), offset);
    }

    private void putHeader(ByteBuffer head, int segments) {
        short core = 4;
        // These bytes say that the file has 64 bits, is little-endian, and is of version 1.
        head.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16);
        head.putShort(core)
                .putShort((short) process.architecture().elfMachine())
                .putInt(1);
        head.putLong(0).putLong(HEADER_BYTES).putLong(0).putInt(0);
        head.putShort((short) HEADER_BYTES)
                .putShort((short) PROGRAM_HEADER_BYTES)
                .putShort((short) segments);
        head.position(HEADER_BYTES);
    }

    private void copy(MemoryMapping mapping, ProcessMemory memory, FileChannel pagemap, FileChannel out, long offset)
            throws IOException {
        byte[] zeros = new byte[pageBytes];
        for (long start = mapping.start(); start < mapping.end(); start += (long) PAGES_PER_READ * pageBytes) {
            int pages = (int) Math.min(PAGES_PER_READ, (mapping.end() - start) / pageBytes);
            ByteBuffer entries = ByteBuffer.allocate(pages * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            pagemap.read(entries, start / pageBytes * Long.BYTES);
            for (int page = 0; page < pages; page++) {
                // Runtimes reserve gigabytes that they never touch. The top bits mark a page in memory or in swap.
                if (!mapping.isFile() && entries.getLong(page * Long.BYTES) >>> 62 == 0) {
                    continue;
                }
                long address = start + (long) page * pageBytes;
                byte[] content = memory.read(address, pageBytes);
                if (!Arrays.equals(content, zeros)) {
                    writeFully(out, ByteBuffer.wrap(content), offset + address - mapping.start());
                }
            }
        }
    }

    private static void writeFully(FileChannel out, ByteBuffer bytes, long offset) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes, offset + bytes.position());
        }
    }
}
