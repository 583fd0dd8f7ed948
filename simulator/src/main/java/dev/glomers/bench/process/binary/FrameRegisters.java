package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.Registers;
import java.util.List;

/**
 * What is known of the general registers in one frame of a thread.
 *
 * @param values by their numbers in DWARF
 */
public record FrameRegisters(Architecture architecture, long pc, List<Long> values) {
    public FrameRegisters {
        values = List.copyOf(values);
    }

    static FrameRegisters of(Registers top) {
        List<String> names = DwarfRegisters.of(top.architecture()).names();
        return new FrameRegisters(
                top.architecture(),
                top.programCounter(),
                names.stream().map(top::get).toList());
    }

    /** Removes the signature with which arm64 may authenticate a return address. Addresses have 48 bits. */
    public static long withoutSignature(long returnAddress) {
        return returnAddress & 0xffff_ffff_ffffL;
    }

    DwarfRegisters numbers() {
        return DwarfRegisters.of(architecture);
    }

    public long get(String name) {
        return values.get(numbers().names().indexOf(name));
    }

    public long sp() {
        return values.get(numbers().stackPointer());
    }

    public long fp() {
        return values.get(numbers().framePointer());
    }
}
