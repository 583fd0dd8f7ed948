package dev.glomers.bench.process.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignProgramTest {
    private static final int EXECUTABLE = 2;
    private static final int OBJECT_FILE = 1;

    private static final String X86 = "Linux on x86-64 (Go: GOOS=linux GOARCH=amd64 go build;"
            + " Rust: --target x86_64-unknown-linux-musl; C: zig cc -target x86_64-linux-musl)";

    private final ForeignProgram onLinux = new ForeignProgram("Linux", "amd64");

    /** The header of a program of 64 bits, and behind it one that names its loader. */
    private static byte[] elf(int type, int machine, String loader) {
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        bytes.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1});
        bytes.putShort(16, (short) type).putShort(18, (short) machine);
        bytes.putLong(32, 64).putShort(54, (short) 56).putShort(56, (short) 1);
        bytes.putInt(64, 3).putLong(64 + 8, 128).putLong(64 + 32, loader.length() + 1);
        bytes.position(128);
        bytes.put(loader.getBytes(StandardCharsets.UTF_8));
        return bytes.array();
    }

    private String problem(byte[] head) {
        return onLinux.problem(head, "node").orElse("");
    }

    private static byte[] beginningWith(int magic, int next) {
        return ByteBuffer.allocate(128).putInt(magic).putInt(next).array();
    }

    @Test
    void aProgramForThisMachineIsFine() {
        assertEquals("", problem(elf(EXECUTABLE, 62, "/bin/sh")));
        assertEquals("", problem(elf(EXECUTABLE, 3, "/bin/sh")), "32 bits run on it, too");
        assertEquals("", problem("#!/bin/sh\n".getBytes(StandardCharsets.UTF_8)));
        assertEquals("", problem(new byte[0]));
    }

    @ParameterizedTest
    @CsvSource({"183, ARM64", "40, ARM with 32 bits", "243, RISC-V", "999, ELF machine 999"})
    void aProgramForAnotherMachineIsNamedWithBoth(int number, String name) {
        assertEquals(
                "it is a program for " + name + "; build it for " + X86, problem(elf(EXECUTABLE, number, "/bin/sh")));
    }

    @Test
    void aMissingLoaderIsNamed() {
        assertEquals(
                "it needs the loader /lib/ld-of-nobody.so.1, which this system does not have: link it statically (Go:"
                        + " CGO_ENABLED=0), or build it here",
                problem(elf(EXECUTABLE, 62, "/lib/ld-of-nobody.so.1")));
    }

    @Test
    void aHeaderThatPointsBehindTheFileIsIgnored() {
        byte[] odd = elf(EXECUTABLE, 62, "/bin/sh");
        ByteBuffer.wrap(odd).order(ByteOrder.LITTLE_ENDIAN).putLong(32, Long.MAX_VALUE);
        assertEquals("", problem(odd));
        byte[] long1 = elf(EXECUTABLE, 62, "/bin/sh");
        ByteBuffer.wrap(long1).order(ByteOrder.LITTLE_ENDIAN).putLong(64 + 8, Long.MAX_VALUE - 2);
        assertEquals("", problem(long1));
    }

    @Test
    void filesThatAreNotProgramsAreExplained() {
        assertEquals("it is an object file, not a program: link it", problem(elf(OBJECT_FILE, 62, "/bin/sh")));
        assertEquals("it is a program for macOS; build it for " + X86, problem(beginningWith(0xcffaedfe, 0x0c000001)));
        assertEquals("it is a program for macOS; build it for " + X86, problem(beginningWith(0xcafebabe, 2)));
        assertEquals("it is a program for Windows; build it for " + X86, problem(beginningWith(0x4d5a9000, 3)));
        assertEquals(
                "it is a Java class, not a program: use a script that runs it with java",
                problem(beginningWith(0xcafebabe, 61)));
        assertEquals(
                "it is a jar or another archive, not a program: use a script that runs java -jar node",
                problem(beginningWith(0x504b0304, 0)));
        assertEquals(
                Optional.of(
                        "it is a program for Linux; build it for macOS on ARM64 (Go: GOOS=darwin GOARCH=arm64 go build)"),
                new ForeignProgram("macOS", "aarch64").problem(elf(EXECUTABLE, 183, "/bin/sh"), "node"));
    }
}
