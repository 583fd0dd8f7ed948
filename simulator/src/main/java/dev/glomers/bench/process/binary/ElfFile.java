package dev.glomers.bench.process.binary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The segments, sections and symbols of a 64-bit executable or library. Addresses are those in the file's symbols. The
 * offsets have the names of the fields in <a href="https://man7.org/linux/man-pages/man5/elf.5.html">elf(5)</a>.
 */
public final class ElfFile {
    private static final String MAGIC_OF_64_BITS = "\177ELF\2\1";
    private static final int E_PHOFF = 32;
    private static final int E_SHOFF = 40;
    private static final int E_PHNUM = 56;
    private static final int E_SHNUM = 60;
    private static final int E_SHSTRNDX = 62;
    private static final int PHDR_BYTES = 56;
    private static final int P_FLAGS = 4;
    private static final int P_OFFSET = 8;
    private static final int P_VADDR = 16;
    private static final int P_FILESZ = 32;
    private static final int SHDR_BYTES = 64;
    private static final int SH_ADDR = 16;
    private static final int SH_OFFSET = 24;
    private static final int SH_SIZE = 32;
    private static final int SYM_BYTES = 24;
    private static final int ST_INFO = 4;
    private static final int ST_SHNDX = 6;
    private static final int ST_VALUE = 8;
    private static final int ST_SIZE = 16;
    private static final int PT_LOAD = 1;
    private static final int PF_W = 2;
    private static final int STT_MASK = 0xf;
    private static final int STT_FUNC = 2;

    private final Path path;
    private final Memory content;
    private final List<Extent> segments = new ArrayList<>();
    private final List<Extent> writableSegments = new ArrayList<>();
    private final Map<String, Extent> sections = new LinkedHashMap<>();
    private @Nullable List<Function> functions;
    private @Nullable CallFrameTable callFrames;

    /** A segment or a section, without what it has only in memory. */
    public record Extent(long address, long offset, long size) {}

    /** A variable or a function. */
    public record Symbol(long address, long size) {}

    private record Function(long address, long size, long nameOffset) {}

    /** @throws UnreadableException if this is no ELF file for a 64-bit processor */
    public ElfFile(Path path) throws IOException {
        this.path = path;
        this.content = map(path);
        if (!content.hasText(0, MAGIC_OF_64_BITS)) {
            throw new UnreadableException("it is no 64-bit ELF file");
        }
        readSegments();
        readSections();
    }

    private static Memory map(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            ByteBuffer bytes = file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(file.size(), Integer.MAX_VALUE));
            return offset -> {
                if (offset < 0 || offset >= bytes.limit()) {
                    throw new UnreadableException("an offset lies outside its file");
                }
                return Byte.toUnsignedInt(bytes.get((int) offset));
            };
        }
    }

    private void readSegments() {
        for (long i = 0; i < content.u16(E_PHNUM); i++) {
            long header = content.word(E_PHOFF) + i * PHDR_BYTES;
            if (content.i32(header) == PT_LOAD) {
                Extent segment = extent(header + P_VADDR, header + P_OFFSET, header + P_FILESZ);
                segments.add(segment);
                if ((content.i32(header + P_FLAGS) & PF_W) != 0) {
                    writableSegments.add(segment);
                }
            }
        }
        if (segments.isEmpty()) {
            throw new UnreadableException("it has no segments");
        }
    }

    private void readSections() {
        long table = content.word(E_SHOFF);
        for (long i = 0; i < content.u16(E_SHNUM); i++) {
            long names = content.word(table + (long) content.u16(E_SHSTRNDX) * SHDR_BYTES + SH_OFFSET);
            long header = table + i * SHDR_BYTES;
            sections.put(
                    content.cString(names + content.u32(header)),
                    extent(header + SH_ADDR, header + SH_OFFSET, header + SH_SIZE));
        }
    }

    private Extent extent(long addressField, long offsetField, long sizeField) {
        return new Extent(content.word(addressField), content.word(offsetField), content.word(sizeField));
    }

    /** The path by which this process can open the file. */
    public Path path() {
        return path;
    }

    Memory content() {
        return content;
    }

    /** The bytes of the segments at their addresses, without relocations. */
    public Memory asLoaded() {
        return address -> {
            for (Extent segment : segments) {
                if (address >= segment.address && address - segment.address < segment.size) {
                    return content.u8(segment.offset + address - segment.address);
                }
            }
            throw new UnreadableException("an address lies outside its segments");
        };
    }

    public boolean hasSection(String name) {
        return sections.containsKey(name);
    }

    public List<Extent> writableSegments() {
        return List.copyOf(writableSegments);
    }

    /** The address of the file's first byte. */
    long baseAddress() {
        return segments.get(0).address - segments.get(0).offset;
    }

    Optional<Long> addressOfOffset(long offset) {
        return segments.stream()
                .filter(segment -> offset >= segment.offset && offset - segment.offset < segment.size)
                .findFirst()
                .map(segment -> segment.address + offset - segment.offset);
    }

    CallFrameTable callFrames() {
        if (callFrames == null) {
            callFrames = new CallFrameTable(content, sections.getOrDefault(".eh_frame", new Extent(0, 0, 0)));
        }
        return callFrames;
    }

    /** The symbols that the file defines and whose names begin with this text, by their names. */
    public Map<String, Symbol> symbolsBeginningWith(String prefix) {
        Map<String, Symbol> found = new LinkedHashMap<>();
        forEachSymbol((entry, nameOffset) -> {
            if (content.hasText(nameOffset, prefix)) {
                Symbol symbol = new Symbol(content.word(entry + ST_VALUE), content.word(entry + ST_SIZE));
                found.put(content.cString(nameOffset), symbol);
            }
        });
        return found;
    }

    /** The symbol of the function that contains an address. A stripped file has symbols only for what it exports. */
    public Optional<String> functionAt(long address) {
        if (functions == null) {
            List<Function> all = new ArrayList<>();
            forEachSymbol((entry, nameOffset) -> {
                if ((content.u8(entry + ST_INFO) & STT_MASK) == STT_FUNC) {
                    all.add(new Function(content.word(entry + ST_VALUE), content.word(entry + ST_SIZE), nameOffset));
                }
            });
            functions = all;
        }
        // Of several aliases, the shortest is the documented one: read, and not __libc_read.
        String shortest = null;
        for (Function function : functions) {
            if (address >= function.address && address - function.address < function.size) {
                String name = content.cString(function.nameOffset).replaceFirst("@.*", "");
                shortest = shortest == null || name.length() < shortest.length() ? name : shortest;
            }
        }
        return Optional.ofNullable(shortest);
    }

    private interface SymbolVisitor {
        void visit(long entry, long nameOffset);
    }

    private void forEachSymbol(SymbolVisitor visitor) {
        boolean isStripped = !sections.containsKey(".symtab");
        Extent table = sections.get(isStripped ? ".dynsym" : ".symtab");
        Extent names = sections.get(isStripped ? ".dynstr" : ".strtab");
        if (table == null || names == null) {
            return;
        }
        for (long entry = table.offset; entry < table.offset + table.size; entry += SYM_BYTES) {
            if (content.u16(entry + ST_SHNDX) != 0) {
                visitor.visit(entry, names.offset + content.u32(entry));
            }
        }
    }
}
