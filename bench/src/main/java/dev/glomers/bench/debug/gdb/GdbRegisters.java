package dev.glomers.bench.debug.gdb;

import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.Registers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Describes the registers of a processor to a debugger, as the appendix "Target Descriptions" of gdb's manual asks. */
final class GdbRegisters {
    private static final String VECTOR_TYPES = """
            <vector id="floats" type="ieee_single" count="4"/><vector id="doubles" type="ieee_double" count="2"/>
            <vector id="bytes" type="uint8" count="16"/><vector id="longs" type="uint64" count="2"/>
            <union id="vec128"><field name="v4_float" type="floats"/><field name="v2_double" type="doubles"/>
            <field name="v16_int8" type="bytes"/><field name="v2_int64" type="longs"/>
            <field name="uint128" type="uint128"/></union>
            """;

    /** @param read returns its bytes, of which those that are missing are zero */
    private record Register(String feature, String name, int bytes, String type, Function<Registers, byte[]> read) {}

    private final List<Register> registers = new ArrayList<>();
    private final Architecture architecture;

    GdbRegisters(Architecture architecture) {
        this.architecture = architecture;
        switch (architecture) {
            case X86_64 -> addX86();
            case ARM64 -> addArm();
        }
    }

    private void addX86() {
        String core = "org.gnu.gdb.i386.core";
        addGeneral(core, 8, "int64", "rax rbx rcx rdx rsi rdi");
        addGeneral(core, 8, "data_ptr", "rbp rsp");
        addGeneral(core, 8, "int64", "r8 r9 r10 r11 r12 r13 r14 r15");
        addGeneral(core, 8, "code_ptr", "rip");
        addGeneral(core, 4, "int32", "eflags cs ss ds es fs gs");
        // The offsets are those of the instruction FXSAVE.
        IntStream.range(0, 8).forEach(number -> addFloat(core, "st" + number, 10, "i387_ext", 32 + 16 * number, 10));
        addFloat(core, "fctrl", 4, "int", 0, 2);
        addFloat(core, "fstat", 4, "int", 2, 2);
        registers.add(new Register(core, "ftag", 4, "int", GdbRegisters::tagWord));
        addFloat(core, "fiseg", 4, "int", 12, 4);
        addFloat(core, "fioff", 4, "int", 8, 4);
        addFloat(core, "foseg", 4, "int", 20, 4);
        addFloat(core, "fooff", 4, "int", 16, 4);
        addFloat(core, "fop", 4, "int", 6, 2);
        String sse = "org.gnu.gdb.i386.sse";
        IntStream.range(0, 16).forEach(number -> addFloat(sse, "xmm" + number, 16, "vec128", 160 + 16 * number, 16));
        addFloat(sse, "mxcsr", 4, "int", 24, 4);
        addGeneral("org.gnu.gdb.i386.linux", 8, "int", "orig_rax");
        addGeneral("org.gnu.gdb.i386.segments", 8, "int", "fs_base gs_base");
    }

    /** FXSAVE has a bit for each register that is in use. The tag word has two bits, which are set for an empty one. */
    private static byte[] tagWord(Registers all) {
        int used = all.floatingPoint()[4];
        int tags = IntStream.range(0, 8)
                .map(number -> (used >> number & 1) == 0 ? 3 << 2 * number : 0)
                .sum();
        return new byte[] {(byte) tags, (byte) (tags >> 8)};
    }

    private void addArm() {
        String core = "org.gnu.gdb.aarch64.core";
        IntStream.range(0, 31).forEach(number -> addGeneral(core, 8, "int64", "x" + number));
        addGeneral(core, 8, "data_ptr", "sp");
        addGeneral(core, 8, "code_ptr", "pc");
        addGeneral(core, 4, "int32", "cpsr");
        String fpu = "org.gnu.gdb.aarch64.fpu";
        IntStream.range(0, 32).forEach(number -> addFloat(fpu, "v" + number, 16, "vec128", 16 * number, 16));
        addFloat(fpu, "fpsr", 4, "int", 512, 4);
        addFloat(fpu, "fpcr", 4, "int", 516, 4);
    }

    private void addGeneral(String feature, int bytes, String type, String names) {
        for (String name : names.split(" ", -1)) {
            Function<Registers, byte[]> read = all -> ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(all.get(name))
                    .array();
            registers.add(new Register(feature, name, bytes, type, read));
        }
    }

    private void addFloat(String feature, String name, int bytes, String type, int offset, int savedBytes) {
        registers.add(new Register(
                feature,
                name,
                bytes,
                type,
                all -> Arrays.copyOfRange(all.floatingPoint(), offset, offset + savedBytes)));
    }

    /** Returns a file of the description. Each feature has its own, since Delve reads no registers in the first one. */
    Optional<String> description(String file) {
        List<String> features =
                registers.stream().map(Register::feature).distinct().toList();
        if (file.equals("target.xml")) {
            return Optional.of("<?xml version=\"1.0\"?><target><architecture>"
                    + (architecture == Architecture.X86_64 ? "i386:x86-64" : "aarch64")
                    + "</architecture><osabi>GNU/Linux</osabi>"
                    + features.stream()
                            .map(name -> "<xi:include href=\"" + name + "\"/>")
                            .collect(Collectors.joining())
                    + "</target>");
        }
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\"?><feature name=\"" + file + "\">" + VECTOR_TYPES);
        for (Register register : registers) {
            if (register.feature().equals(file)) {
                xml.append("<reg name=\"")
                        .append(register.name())
                        .append("\" bitsize=\"")
                        .append(8 * register.bytes());
                xml.append("\" type=\"").append(register.type()).append("\"/>");
            }
        }
        return features.contains(file) ? Optional.of(xml + "</feature>") : Optional.empty();
    }

    /** All registers in the order of the description, as the response to the packet {@code g}. */
    String format(Registers values) {
        return registers.stream()
                .map(register ->
                        HexFormat.of().formatHex(Arrays.copyOf(register.read().apply(values), register.bytes())))
                .collect(Collectors.joining());
    }
}
