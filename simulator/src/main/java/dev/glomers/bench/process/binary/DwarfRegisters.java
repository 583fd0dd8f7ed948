package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.inspection.Architecture;
import java.util.List;

/** The general registers of a processor, in the order of their numbers in DWARF. */
record DwarfRegisters(List<String> names, int stackPointer, int framePointer, int returnAddress) {
    private static final DwarfRegisters X86_64 = new DwarfRegisters(
            List.of("rax rdx rcx rbx rsi rdi rbp rsp r8 r9 r10 r11 r12 r13 r14 r15 rip".split(" ", -1)), 7, 6, 16);
    private static final DwarfRegisters ARM64 =
            new DwarfRegisters(Architecture.ARM64.registerNames().subList(0, 32), 31, 29, 30);

    static DwarfRegisters of(Architecture architecture) {
        return architecture == Architecture.X86_64 ? X86_64 : ARM64;
    }
}
