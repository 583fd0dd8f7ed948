package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.MemoryMapping;
import dev.glomers.bench.process.inspection.Registers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the frames of a thread by the call frame information of its code, or else by frame pointers. */
public final class Unwinder {
    /** No reader returns more frames of one stack. */
    public static final int MAX_FRAMES = 256;

    private Unwinder() {}

    /**
     * @param instruction an address within the current instruction. In a caller, that is the call, whereas the pc may
     *     already belong to the next line or function
     * @param hasCallFrameInformation false for generated code
     */
    public record NativeFrame(FrameRegisters registers, long instruction, boolean hasCallFrameInformation) {}

    /** Returns the frames as far as they can be found, the innermost first. */
    public static List<NativeFrame> unwind(AddressSpace space, Registers top) {
        List<NativeFrame> frames = new ArrayList<>();
        FrameRegisters current = FrameRegisters.of(top);
        boolean isSpKnown = true;
        try {
            while (frames.size() < MAX_FRAMES && isCode(space, current.pc())) {
                FrameRegisters frame = current;
                long instruction = frames.isEmpty() ? frame.pc() : frame.pc() - 1;
                Optional<CallFrameRules> rules = space.codeAt(instruction)
                        .flatMap(code -> code.file().elf().callFrames().rulesAt(code.address()));
                frames.add(new NativeFrame(frame, instruction, rules.isPresent()));
                Optional<FrameRegisters> caller =
                        isSpKnown ? rules.flatMap(known -> known.callerOf(frame, space.memory())) : Optional.empty();
                // On arm64, the frame pointer does not tell the size of the frame.
                isSpKnown = caller.isPresent() || frame.architecture() == Architecture.X86_64;
                current = caller.orElseGet(() -> callerByFramePointer(frame, space.memory()));
                if (current.sp() < frame.sp() || (current.sp() == frame.sp() && frames.size() > 1)) {
                    break;
                }
            }
        } catch (UnreadableException e) {
            // The stack ends here.
        }
        return frames;
    }

    private static boolean isCode(AddressSpace space, long address) {
        return space.mappingAt(address).filter(MemoryMapping::isExecutable).isPresent();
    }

    private static FrameRegisters callerByFramePointer(FrameRegisters frame, Memory memory) {
        DwarfRegisters numbers = frame.numbers();
        List<Long> values = new ArrayList<>(frame.values());
        values.set(numbers.framePointer(), memory.word(frame.fp()));
        values.set(numbers.stackPointer(), frame.fp() + 2L * Long.BYTES);
        return new FrameRegisters(
                frame.architecture(), FrameRegisters.withoutSignature(memory.word(frame.fp() + Long.BYTES)), values);
    }
}
