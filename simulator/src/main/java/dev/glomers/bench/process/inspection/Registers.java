package dev.glomers.bench.process.inspection;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The registers that a thread would have without the tracer, also if it waits in the tracer's shim. */
public final class Registers {
    private final Architecture architecture;
    private final byte[] general;
    private final byte[] floatingPoint;
    private final long threadPointer;

    /** The arrays are the contents of the register sets {@code NT_PRSTATUS} and {@code NT_PRFPREG}. */
    public Registers(byte[] general, byte[] floatingPoint, long threadPointer) {
        this.architecture = Architecture.withRegisterBytes(general.length);
        this.general = general.clone();
        this.floatingPoint = floatingPoint.clone();
        this.threadPointer = threadPointer;
    }

    public Architecture architecture() {
        return architecture;
    }

    /** @param name one of {@link Architecture#registerNames} */
    public long get(String name) {
        int index = architecture.registerNames().indexOf(name);
        if (index < 0) {
            throw new IllegalArgumentException(architecture + " has no register " + name);
        }
        return ByteBuffer.wrap(general).order(ByteOrder.LITTLE_ENDIAN).getLong(index * Long.BYTES);
    }

    /** In a thread that waits, this is the address after its syscall instruction. */
    public long programCounter() {
        return get(architecture == Architecture.X86_64 ? "rip" : "pc");
    }

    public long stackPointer() {
        return get(architecture == Architecture.X86_64 ? "rsp" : "sp");
    }

    /** The address of the thread-local storage: {@code fs_base} or {@code tpidr_el0}. */
    public long threadPointer() {
        return threadPointer;
    }

    /** The register set {@code NT_PRSTATUS}. */
    public byte[] general() {
        return general.clone();
    }

    /** The register set {@code NT_PRFPREG}. */
    public byte[] floatingPoint() {
        return floatingPoint.clone();
    }
}
