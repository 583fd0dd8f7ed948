package dev.glomers.bench.process.inspection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The notes of a core file, which describe the process, its threads and its mapped files, in the kernel's layouts. */
final class CoreNotes {
    private static final int NT_PRSTATUS = 1;
    private static final int NT_PRFPREG = 2;
    private static final int NT_PRPSINFO = 3;
    private static final int NT_AUXV = 6;
    private static final int NT_FILE = 0x46494c45;
    private static final int NT_ARM_TLS = 0x401;

    private final ByteArrayOutputStream notes = new ByteArrayOutputStream();

    private CoreNotes() {}

    static byte[] of(StoppedProcess process, List<MemoryMapping> mappings, int pageBytes) throws IOException {
        CoreNotes all = new CoreNotes();
        all.add("CORE", NT_PRPSINFO, processInfo(process));
        all.add("CORE", NT_AUXV, process.auxiliaryVector());
        all.add("CORE", NT_FILE, files(mappings, pageBytes));
        // A debugger shows the first thread first.
        process.threads().stream()
                .sorted(Comparator.comparing(thread -> thread.state() != StoppedThread.State.RUNNING))
                .forEach(all::addThread);
        return all.notes.toByteArray();
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void add(String owner, int type, byte[] content) {
        notes.writeBytes(buffer(12)
                .putInt(owner.length() + 1)
                .putInt(content.length)
                .putInt(type)
                .array());
        notes.writeBytes(Arrays.copyOf(owner.getBytes(UTF_8), 8));
        notes.writeBytes(Arrays.copyOf(content, (content.length + 3) / 4 * 4));
    }

    /** Adds a {@code struct elf_prstatus}, and the other registers. */
    private void addThread(StoppedThread thread) {
        int pidOffset = 32;
        int registersOffset = 112;
        Registers registers = thread.registers();
        byte[] general = registers.general();
        ByteBuffer status = buffer(registersOffset + general.length + Long.BYTES);
        status.putInt(pidOffset, thread.virtualId()).put(registersOffset, general);
        add("CORE", NT_PRSTATUS, status.array());
        add("CORE", NT_PRFPREG, registers.floatingPoint());
        if (registers.architecture() == Architecture.ARM64) {
            add(
                    "LINUX",
                    NT_ARM_TLS,
                    buffer(Long.BYTES).putLong(registers.threadPointer()).array());
        }
    }

    /** A {@code struct elf_prpsinfo}. */
    private static byte[] processInfo(StoppedProcess process) throws IOException {
        ByteBuffer info = buffer(136).putInt(24, process.virtualId());
        info.put(40, Arrays.copyOf(process.name().getBytes(UTF_8), 15));
        info.put(56, Arrays.copyOf(process.commandLine().getBytes(UTF_8), 79));
        return info.array();
    }

    private static byte[] files(List<MemoryMapping> mappings, int pageBytes) {
        List<MemoryMapping> files = mappings.stream()
                .filter(mapping -> mapping.isFile() && !mapping.isShared())
                .toList();
        ByteBuffer ranges = buffer((2 + 3 * files.size()) * Long.BYTES)
                .putLong(files.size())
                .putLong(pageBytes);
        files.forEach(file -> ranges.putLong(file.start()).putLong(file.end()).putLong(file.fileOffset() / pageBytes));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(ranges.array());
        files.forEach(file -> content.writeBytes((file.path() + '\0').getBytes(UTF_8)));
        return content.toByteArray();
    }
}
