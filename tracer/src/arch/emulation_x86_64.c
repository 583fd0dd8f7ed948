// Implements emulation.h for x86-64: jumps, calls, the stack, and moves and arithmetic of 8, 32 and 64 bits, without
// any prefix but REX. The opcodes are those of Intel's manual, volume 2, appendix A. test/emulation.c compares the
// results with those of the processor.
#include "arch/emulation.h"

#include "arch/operands.h"

#include <string.h>

enum { REX_B = 1, REX_X = 2, REX_R = 4, REX_W = 8 };
enum { CARRY = 1, PARITY = 1 << 2, ADJUST = 1 << 4, ZERO = 1 << 6, SIGN = 1 << 7, OVERFLOW = 1 << 11 };

// Those up to CMP have the numbers by which instructions encode them.
enum operation { ADD, OR, ADC, SBB, AND, SUB, XOR, CMP, TEST, INC, DEC, NEG };

// Holds an instruction while it is decoded and executed.
struct emulation {
    struct registers registers;  // Their instruction pointer advances with `next`.
    const struct emulated_memory *memory;
    const unsigned char *next;
    int rex;
    size_t size;  // The operands have this many bytes.
};

struct operand {
    enum { REGISTER, MEMORY, IMMEDIATE } kind;
    uint64_t value;  // This is the number of the register, the address, or the immediate.
};

// Holds the operands that a ModRM byte and the bytes after it name.
struct modrm {
    struct operand reg, rm, immediate;
    int extension;  // Some opcodes continue in the field of `reg`.
};

// Takes the next 0 to 8 bytes of the instruction, and extends their sign.
static uint64_t take(struct emulation *e, size_t size) {
    uint64_t value = size && e->next[size - 1] & 0x80 ? UINT64_MAX : 0;
    memcpy(&value, e->next, size);
    e->next += size;
    e->registers.all.rip += size;
    return value;
}

static int take_byte(struct emulation *e) { return (uint8_t) take(e, 1); }

static struct operand take_immediate(struct emulation *e, size_t size) {
    return (struct operand){IMMEDIATE, take(e, size)};
}

// A register is named by the low three bits of a field, and by one bit of REX.
static struct operand register_in(const struct emulation *e, int field, int rex_bit) {
    return (struct operand){REGISTER, (field & 7) + (e->rex & rex_bit ? 8 : 0)};
}

static unsigned long long *content(struct emulation *e, struct operand named) {
    return general_register(&e->registers, (int) named.value);
}

// Takes the rest of an instruction from its ModRM byte on.
static struct modrm take_modrm(struct emulation *e, size_t immediate_size) {
    enum { NO_DISPLACEMENT, SHORT_DISPLACEMENT, LONG_DISPLACEMENT, NO_MEMORY };
    enum { HAS_SIB = 4, NO_INDEX = 4, NO_BASE = 5 };
    int byte = take_byte(e), mod = byte >> 6;
    struct modrm m = {
        .reg = register_in(e, byte >> 3, REX_R), .rm = register_in(e, byte, REX_B), .extension = byte >> 3 & 7};
    if (mod != NO_MEMORY) {
        bool has_sib = (byte & 7) == HAS_SIB;
        if (has_sib) byte = take_byte(e);
        bool has_base = mod != NO_DISPLACEMENT || (byte & 7) != NO_BASE;
        uint64_t address = take(e, mod == LONG_DISPLACEMENT || !has_base ? 4 : mod == SHORT_DISPLACEMENT ? 1 : 0);
        struct operand index = register_in(e, byte >> 3, REX_X);
        if (has_sib && index.value != NO_INDEX) address += *content(e, index) << (byte >> 6);
        if (has_base) address += *content(e, register_in(e, byte, REX_B));
        else if (!has_sib) address += e->registers.all.rip + immediate_size;
        m.rm = (struct operand){MEMORY, address};
    }
    m.immediate = take_immediate(e, immediate_size);
    return m;
}

// Without REX, the numbers 4 to 7 name the second bytes of the first four registers. Programs seldom use these.
static bool is_high_byte(const struct emulation *e, struct operand named) {
    return named.kind == REGISTER && e->size == 1 && !e->rex && named.value >= 4;
}

static bool get(struct emulation *e, struct operand from, uint64_t *value) {
    if (is_high_byte(e, from)) return false;
    *value = from.kind == REGISTER ? *content(e, from) : from.kind == IMMEDIATE ? from.value : 0;
    return from.kind != MEMORY || e->memory->load(from.value, value, e->size);
}

static bool put(struct emulation *e, struct operand to, uint64_t value) {
    // An aligned store lies within one page, and so cannot fail halfway.
    if (to.kind == MEMORY) return to.value % e->size == 0 && e->memory->store(to.value, &value, e->size);
    if (is_high_byte(e, to)) return false;
    if (e->size == 1) memcpy(content(e, to), &value, 1);
    else *content(e, to) = e->size == 8 ? value : (uint32_t) value;
    return true;
}

static bool move(struct emulation *e, struct operand to, struct operand from) {
    uint64_t value;
    return get(e, from, &value) && put(e, to, value);
}

// The processor computes the flags, since the manual leaves some of them undefined. lahf and seto copy them to ax.
#define EXECUTE(instruction) __asm__(instruction "; lahf; seto %%al" : "+r"(left), "=&a"(ax) : "r"(right) : "cc")
#define EXECUTE_IN_SIZE(of_8, of_4, of_1) \
    if (e->size == 8) EXECUTE(of_8); \
    else if (e->size == 4) EXECUTE(of_4); \
    else EXECUTE(of_1)
#define COMPUTE(name) EXECUTE_IN_SIZE(name " %q2, %q0", name " %k2, %k0", name " %b2, %b0")
#define COMPUTE_UNARY(name) EXECUTE_IN_SIZE(name " %q0", name " %k0", name " %b0")

static bool compute(struct emulation *e, enum operation operation, struct operand to, struct operand from) {
    uint64_t low_flags = (operation == INC || operation == DEC ? 0 : CARRY) | PARITY | ADJUST | ZERO | SIGN;
    uint64_t left, right, ax;
    if (!get(e, to, &left) || !get(e, from, &right)) return false;
    switch (operation) {
    case ADD: COMPUTE("add"); break;
    case OR: COMPUTE("or"); break;
    case AND: COMPUTE("and"); break;
    case SUB: COMPUTE("sub"); break;
    case XOR: COMPUTE("xor"); break;
    case CMP: COMPUTE("cmp"); break;
    case TEST: COMPUTE("test"); break;
    case INC: COMPUTE_UNARY("inc"); break;
    case DEC: COMPUTE_UNARY("dec"); break;
    case NEG: COMPUTE_UNARY("neg"); break;
    default: return false;
    }
    e->registers.all.eflags &= ~(low_flags | OVERFLOW);
    e->registers.all.eflags |= (ax >> 8 & low_flags) | (ax & 1 ? OVERFLOW : 0);
    return operation == CMP || operation == TEST || put(e, to, left);
}

// The low four bits of an opcode name the condition, and the lowest one negates it.
static bool meets_condition(const struct emulation *e, int opcode) {
    uint64_t flags = e->registers.all.eflags;
    bool is_less = !(flags & SIGN) != !(flags & OVERFLOW);
    bool conditions[] = {flags & OVERFLOW, flags & CARRY,  flags & ZERO, flags & (CARRY | ZERO),
                         flags & SIGN,     flags & PARITY, is_less,      is_less || flags & ZERO};
    return conditions[opcode >> 1 & 7] != (opcode & 1);
}

static bool jump_if(struct emulation *e, bool is_taken, size_t distance_size) {
    uint64_t distance = take(e, distance_size);
    if (is_taken) e->registers.all.rip += distance;
    return true;
}

static bool push(struct emulation *e, uint64_t value) {
    e->size = 8;
    return put(e, (struct operand){MEMORY, e->registers.all.rsp -= 8}, value);
}

static bool pop(struct emulation *e, uint64_t *value) {
    e->size = 8;
    e->registers.all.rsp += 8;
    return get(e, (struct operand){MEMORY, e->registers.all.rsp - 8}, value);
}

// The instruction itself faults if its target is not a canonical address.
static bool jump_to(struct emulation *e, uint64_t target) {
    e->registers.all.rip = target;
    return target >> 47 == 0;
}

static bool call(struct emulation *e, uint64_t target) {
    uint64_t return_address = e->registers.all.rip;
    return jump_to(e, target) && push(e, return_address);
}

// Moves an operand of one or two bytes into a wider register.
static bool extend_with_zeros(struct emulation *e, struct modrm m, size_t size) {
    uint64_t value;
    e->size = size;
    if (!get(e, m.rm, &value)) return false;
    *content(e, m.reg) = size == 1 ? (uint8_t) value : (uint16_t) value;
    return true;
}

// Executes an opcode that follows the escape byte.
static bool execute_escaped(struct emulation *e, int opcode) {
    if (opcode >= 0x80 && opcode <= 0x8f) return jump_if(e, meets_condition(e, opcode), 4);
    struct modrm m = take_modrm(e, 0);
    switch (opcode) {
    case 0x1f: return m.extension == 0;  // nop
    case 0x90 ... 0x9f: e->size = 1; return m.extension == 0 && put(e, m.rm, meets_condition(e, opcode));
    case 0xb6: return extend_with_zeros(e, m, 1);
    case 0xb7: return extend_with_zeros(e, m, 2);
    default: return false;
    }
}

// Executes the opcode 0xff, whose ModRM byte names the operation.
static bool execute_group_5(struct emulation *e) {
    enum { INCREMENT, DECREMENT, CALL, JUMP = 4 };
    struct modrm m = take_modrm(e, 0);
    if (m.extension <= DECREMENT) return compute(e, m.extension == INCREMENT ? INC : DEC, m.rm, m.immediate);
    uint64_t target;
    e->size = 8;
    if (!get(e, m.rm, &target)) return false;
    return m.extension == CALL ? call(e, target) : m.extension == JUMP && jump_to(e, target);
}

// Executes an opcode that has two forms. The even one is for bytes.
static bool execute_with_size_bit(struct emulation *e, int opcode) {
    if (opcode % 2 == 0) e->size = 1;
    opcode |= 1;
    bool is_test = opcode == 0xf7 && (*e->next >> 3 & 7) == 0;
    bool has_immediate = opcode == 0x81 || opcode == 0xc7 || is_test;
    struct modrm m = take_modrm(e, !has_immediate ? 0 : e->size == 1 ? 1 : 4);
    // Below 0x40, each operation has eight opcodes, one for each form of its operands.
    if (opcode < 0x40 && opcode % 8 == 1) return compute(e, opcode / 8, m.rm, m.reg);
    if (opcode < 0x40 && opcode % 8 == 3) return compute(e, opcode / 8, m.reg, m.rm);
    switch (opcode) {
    case 0x81: return compute(e, m.extension, m.rm, m.immediate);
    case 0x85: return compute(e, TEST, m.rm, m.reg);
    case 0x89: return move(e, m.rm, m.reg);
    case 0x8b: return move(e, m.reg, m.rm);
    case 0xc7: return m.extension == 0 && move(e, m.rm, m.immediate);
    case 0xf7: return (is_test || m.extension == 3) && compute(e, is_test ? TEST : NEG, m.rm, m.immediate);
    default: return false;
    }
}

// Compilers pad code with nops that have the prefix for 16 bits.
static bool execute_long_nop(struct emulation *e) {
    int opcode = take_byte(e);
    return opcode == 0x90 || (opcode == 0x0f && *e->next == 0x1f && execute_escaped(e, take_byte(e)));
}

static bool execute(struct emulation *e, int opcode) {
    struct modrm m;
    uint64_t value;
    switch (opcode) {
    case 0x0f: return execute_escaped(e, take_byte(e));
    case 0x50 ... 0x57: return push(e, *content(e, register_in(e, opcode, REX_B)));
    case 0x58 ... 0x5f: return pop(e, &value) && put(e, register_in(e, opcode, REX_B), value);
    case 0x66: return !e->rex && execute_long_nop(e);
    case 0x70 ... 0x7f: return jump_if(e, meets_condition(e, opcode), 1);
    case 0x83: m = take_modrm(e, 1); return compute(e, m.extension, m.rm, m.immediate);
    case 0x8d: m = take_modrm(e, 0); return m.rm.kind == MEMORY && put(e, m.reg, m.rm.value);  // lea
    case 0x90: return !e->rex;                                                                 // nop
    case 0xb8 ... 0xbf: return move(e, register_in(e, opcode, REX_B), take_immediate(e, e->size));
    case 0xc3: return pop(e, &value) && jump_to(e, value);
    case 0xe8: value = take(e, 4); return call(e, e->registers.all.rip + value);
    case 0xe9: return jump_if(e, true, 4);
    case 0xeb: return jump_if(e, true, 1);
    case 0xff: return execute_group_5(e);
    default: return execute_with_size_bit(e, opcode);
    }
}

bool emulate_instruction(const unsigned char code[MAX_INSTRUCTION_SIZE], struct registers *r,
                         const struct emulated_memory *memory) {
    struct emulation e = {.registers = *r, .memory = memory, .next = code};
    if (*code >= 0x40 && *code <= 0x4f) e.rex = take_byte(&e);
    e.size = e.rex & REX_W ? 8 : 4;
    if (!execute(&e, take_byte(&e))) return false;
    *r = e.registers;
    return true;
}
