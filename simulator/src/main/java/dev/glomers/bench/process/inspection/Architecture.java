package dev.glomers.bench.process.inspection;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processors on which the tracer runs. Registers are numbered by their position in {@code user_regs_struct}. */
public enum Architecture {
    X86_64(
            62,
            List.of(
                    "r15",
                    "r14",
                    "r13",
                    "r12",
                    "rbp",
                    "rbx",
                    "r11",
                    "r10",
                    "r9",
                    "r8",
                    "rax",
                    "rcx",
                    "rdx",
                    "rsi",
                    "rdi",
                    "orig_rax",
                    "rip",
                    "cs",
                    "eflags",
                    "rsp",
                    "ss",
                    "fs_base",
                    "gs_base",
                    "ds",
                    "es",
                    "fs",
                    "gs")),
    ARM64(
            183,
            Stream.concat(IntStream.range(0, 31).mapToObj(number -> "x" + number), Stream.of("sp", "pc", "cpsr"))
                    .toList());

    private final int elfMachine;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> registerNames;

    Architecture(int elfMachine, List<String> registerNames) {
        this.elfMachine = elfMachine;
        this.registerNames = registerNames;
    }

    /** The processor whose general registers take this many bytes. */
    static Architecture withRegisterBytes(int bytes) {
        return Stream.of(values())
                .filter(each -> each.registerNames.size() * Long.BYTES == bytes)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no processor has registers of " + bytes + " bytes"));
    }

    /** The field {@code e_machine} of an ELF file. */
    public int elfMachine() {
        return elfMachine;
    }

    /** The names that gdb gives the general registers. */
    public List<String> registerNames() {
        return registerNames;
    }
}
