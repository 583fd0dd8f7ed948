package dev.glomers.bench.process.binary;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes DWARF's call frame instructions, which say where a function keeps the registers of its caller. The canonical
 * frame address (CFA) is the caller's stack pointer. DWARF expressions are not evaluated.
 */
final class CallFrameRules {
    private static final int OPERAND_MASK = 0x3f;
    private static final int OPERAND_BITS = 6;
    private static final int CFA_BY_EXPRESSION = -1;

    private final long codeFactor;
    private final long dataFactor;
    private final Deque<State> remembered = new ArrayDeque<>();
    private Map<Long, Rule> initial = new TreeMap<>();
    private Map<Long, Rule> rules = new TreeMap<>();
    private long cfaRegister;
    private long cfaOffset;
    private long codeOffset;

    private enum Kind {
        UNDEFINED,
        SAVED_AT_OFFSET,
        IN_REGISTER
    }

    private record Rule(Kind kind, long operand) {}

    private record State(long cfaRegister, long cfaOffset, Map<Long, Rule> rules) {}

    CallFrameRules(long codeFactor, long dataFactor) {
        this.codeFactor = codeFactor;
        this.dataFactor = dataFactor;
    }

    void keepAsInitial() {
        initial = new TreeMap<>(rules);
    }

    /** Executes the instructions before {@code end} that apply at this offset in the function. */
    void execute(Cursor in, long end, long offsetInFunction) {
        while (in.address() < end && codeOffset <= offsetInFunction) {
            int opcode = in.u8();
            long operand = opcode & OPERAND_MASK;
            switch (opcode >> OPERAND_BITS) {
                case 1 -> codeOffset += operand * codeFactor; // advance_loc
                case 2 -> save(operand, in.uleb128()); // offset
                case 3 -> restore(operand);
                default -> executeExtended(opcode, in);
            }
        }
    }

    /** The comments have the names of the opcodes, without {@code DW_CFA_}. */
    private void executeExtended(int opcode, Cursor in) {
        switch (opcode) {
            case 0x00, 0x2d -> {} // nop, AARCH64_negate_ra_state
            case 0x02, 0x03, 0x04 -> codeOffset += in.unsigned(1 << (opcode - 2)) * codeFactor; // advance_loc1, 2, 4
            case 0x05 -> save(in.uleb128(), in.uleb128()); // offset_extended
            case 0x06 -> restore(in.uleb128()); // restore_extended
            case 0x07 -> rules.put(in.uleb128(), new Rule(Kind.UNDEFINED, 0)); // undefined
            case 0x08 -> rules.remove(in.uleb128()); // same_value
            case 0x09 -> rules.put(in.uleb128(), new Rule(Kind.IN_REGISTER, in.uleb128())); // register
            case 0x0a -> remembered.push(new State(cfaRegister, cfaOffset, new TreeMap<>(rules))); // remember_state
            case 0x0b -> restoreState();
            case 0x0c -> defineCfa(in.uleb128(), in.uleb128()); // def_cfa
            case 0x0d -> cfaRegister = in.uleb128(); // def_cfa_register
            case 0x0e -> cfaOffset = in.uleb128(); // def_cfa_offset
            case 0x0f -> { // def_cfa_expression
                cfaRegister = CFA_BY_EXPRESSION;
                in.skip(in.uleb128());
            }
            case 0x10, 0x16 -> { // expression, val_expression
                rules.put(in.uleb128(), new Rule(Kind.UNDEFINED, 0));
                in.skip(in.uleb128());
            }
            case 0x11 -> save(in.uleb128(), in.sleb128()); // offset_extended_sf
            case 0x12 -> defineCfa(in.uleb128(), in.sleb128() * dataFactor); // def_cfa_sf
            case 0x13 -> cfaOffset = in.sleb128() * dataFactor; // def_cfa_offset_sf
            case 0x2e -> in.uleb128(); // GNU_args_size
            default -> throw new UnreadableException("a call frame instruction has the unknown opcode " + opcode);
        }
    }

    private void save(long register, long factoredOffset) {
        rules.put(register, new Rule(Kind.SAVED_AT_OFFSET, factoredOffset * dataFactor));
    }

    private void restore(long register) {
        rules.compute(register, (same, current) -> initial.get(register));
    }

    private void defineCfa(long register, long offset) {
        cfaRegister = register;
        cfaOffset = offset;
    }

    private void restoreState() {
        State state = remembered.poll();
        if (state != null) {
            defineCfa(state.cfaRegister, state.cfaOffset);
            rules = state.rules;
        }
    }

    /** The registers of the caller, whose pc is 0 if there is none. Empty if they need an expression. */
    Optional<FrameRegisters> callerOf(FrameRegisters frame, Memory memory) {
        List<Long> values = frame.values();
        if (cfaRegister < 0 || cfaRegister >= values.size()) {
            return Optional.empty();
        }
        long cfa = values.get((int) cfaRegister) + cfaOffset;
        List<Long> caller = new ArrayList<>(values);
        for (int register = 0; register < values.size(); register++) {
            Rule rule = rules.get((long) register);
            if (rule != null) {
                caller.set(
                        register,
                        switch (rule.kind) {
                            case UNDEFINED -> 0L;
                            case SAVED_AT_OFFSET -> memory.word(cfa + rule.operand);
                            case IN_REGISTER ->
                                rule.operand >= 0 && rule.operand < values.size() ? values.get((int) rule.operand) : 0L;
                        });
            }
        }
        DwarfRegisters numbers = frame.numbers();
        caller.set(numbers.stackPointer(), cfa);
        return Optional.of(new FrameRegisters(
                frame.architecture(), FrameRegisters.withoutSignature(caller.get(numbers.returnAddress())), caller));
    }
}
