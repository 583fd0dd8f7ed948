package dev.glomers.bench.process.program;

import dev.glomers.bench.support.NodeHost;
import dev.glomers.checkers.text.WordTable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import net.fornwall.jelf.ElfFile;
import net.fornwall.jelf.ElfSegment;

/** Recognizes by its first bytes a file that is not a program, or is a program for another system or processor. */
public final class ForeignProgram {

    /** Kinds of files, names of machines, and the first lines that scripts need. */
    static final Map<String, String> WORDS = WordTable.read(ForeignProgram.class, "programs.txt");

    /** The size of the file header of a 64-bit Linux program. No program is shorter. */
    private static final int HEADER_BYTES = 64;

    private final String system;
    private final String machine;

    ForeignProgram(String system, String processor) {
        this.system = system;
        this.machine = WORDS.getOrDefault("os.arch " + processor, processor);
    }

    public static ForeignProgram here() {
        NodeHost here = NodeHost.here();
        return new ForeignProgram(here.system(), here.processor());
    }

    private String builtForOther(String found) {
        return "it is a program for " + found + "; build it for " + target();
    }

    /** This system and its processor, with the ways to compile for them elsewhere. */
    public String target() {
        String here = system + " on " + machine;
        String howToBuild = WORDS.get("build " + here);
        return here + (howToBuild == null ? "" : " (" + howToBuild + ")");
    }

    /** The system that a program is for, or a sentence about a file that is no program. Empty if it may be a script. */
    static String kind(byte[] head) {
        if (head.length < HEADER_BYTES) {
            return "";
        }
        String magic = HexFormat.of().formatHex(head, 0, 4);
        // A fat Mach-O file begins like a Java class, but has its few architectures where a class has its version.
        boolean isFat = magic.equals("cafebabe") && ByteBuffer.wrap(head).getInt(4) < 40;
        return isFat
                ? "macOS"
                : WORDS.getOrDefault("head " + magic, WORDS.getOrDefault("head " + magic.substring(0, 4), ""));
    }

    /**
     * Explains why a file with these first bytes can't run here, and how to fix that. Empty if there is no known
     * reason.
     */
    Optional<String> problem(byte[] head, String name) {
        String kind = kind(head);
        if (kind.equals(NodeHost.LINUX) && !system.equals(NodeHost.MACOS)) {
            try {
                return problemOfElf(head);
            } catch (RuntimeException e) {
                // The library throws many kinds of exception if headers are damaged, or point behind these bytes.
                return Optional.empty();
            }
        }
        if (kind.isEmpty() || kind.equals(system)) {
            return Optional.empty();
        }
        return Optional.of(kind.startsWith("it is") ? kind.replace("FILE", name) : builtForOther(kind));
    }

    private Optional<String> problemOfElf(byte[] head) {
        ElfFile elf = ElfFile.from(head);
        if (elf.e_type == ElfFile.ET_REL) {
            return Optional.of("it is an object file, not a program: link it");
        }
        int number = Short.toUnsignedInt(elf.e_machine);
        String target = WORDS.getOrDefault("elf " + number, "ELF machine " + number);
        boolean runsHere = target.equals(machine)
                || (machine.equals("x86-64") && target.startsWith("x86"))
                || (machine.equals("ARM64") && target.startsWith("ARM"));
        if (!runsHere) {
            return Optional.of(builtForOther(target));
        }
        ElfSegment path = elf.firstSegmentByType(ElfSegment.PT_INTERP);
        // The library's getInterpreter would read the path as Latin-1. The size includes a zero at the end.
        String loader = path == null
                ? ""
                : new String(
                        head,
                        Math.toIntExact(path.p_offset),
                        Math.toIntExact(path.p_filesz - 1),
                        StandardCharsets.UTF_8);
        return loader.isEmpty() || Files.exists(Path.of(loader))
                ? Optional.empty()
                : Optional.of(
                        "it needs the loader " + loader + ", which this system does not have: link it statically (Go:"
                                + " CGO_ENABLED=0), or build it here");
    }
}
