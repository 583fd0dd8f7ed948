package dev.glomers.bench.process.binary;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.fornwall.jelf.ElfSection;
import net.fornwall.jelf.ElfSectionHeader;
import net.fornwall.jelf.ElfSegment;
import net.fornwall.jelf.ElfSymbol;
import net.fornwall.jelf.ElfSymbolTableSection;
import org.jspecify.annotations.Nullable;

/** The segments, sections and symbols of a 64-bit executable or library. Addresses are those in the file's symbols. */
public final class ElfFile {
    private static final String MAGIC_OF_64_BITS = "\177ELF\2\1";

    private final Path path;
    private final Memory content;
    private final List<Extent> segments = new ArrayList<>();
    private final List<Extent> writableSegments = new ArrayList<>();
    private final Map<String, Extent> sections = new LinkedHashMap<>();
    private final List<Definition> definitions = new ArrayList<>();
    private @Nullable CallFrameTable callFrames;

    /** A segment or a section, without what it has only in memory. */
    public record Extent(long address, long offset, long size) {}

    /** A variable or a function. */
    public record Symbol(long address, long size) {}

    /** Its name is read only when it is needed, since a runtime has 100,000 symbols. */
    private record Definition(long address, long size, boolean isFunction, long nameOffset) {}

    /** @throws UnreadableException if this is no ELF file for a 64-bit processor */
    public ElfFile(Path path) throws IOException {
        this.path = path;
        MappedByteBuffer bytes = map(path);
        this.content = offset -> {
            if (offset < 0 || offset >= bytes.limit()) {
                throw new UnreadableException("an offset lies outside its file");
            }
            return Byte.toUnsignedInt(bytes.get((int) offset));
        };
        if (!content.hasText(0, MAGIC_OF_64_BITS)) {
            throw new UnreadableException("it is no 64-bit ELF file");
        }
        try {
            net.fornwall.jelf.ElfFile elf = net.fornwall.jelf.ElfFile.from(bytes);
            readSegments(elf);
            readSections(elf);
            readSymbols(elf);
        } catch (RuntimeException e) {
            // The library throws many kinds of exception for a damaged file.
            throw new UnreadableException("its tables are damaged");
        }
        if (segments.isEmpty()) {
            throw new UnreadableException("it has no segments");
        }
    }

    private static MappedByteBuffer map(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            return file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(file.size(), Integer.MAX_VALUE));
        }
    }

    private void readSegments(net.fornwall.jelf.ElfFile elf) {
        for (ElfSegment header : elf.segmentsOfType(ElfSegment.PT_LOAD)) {
            Extent segment = new Extent(header.p_vaddr, header.p_offset, header.p_filesz);
            segments.add(segment);
            if (header.isWriteable()) {
                writableSegments.add(segment);
            }
        }
    }

    private void readSections(net.fornwall.jelf.ElfFile elf) {
        for (ElfSection section : elf.sectionsOfType(ElfSection.class)) {
            ElfSectionHeader header = section.header;
            sections.put(header.getName(), new Extent(header.sh_addr, header.sh_offset, header.sh_size));
        }
    }

    private void readSymbols(net.fornwall.jelf.ElfFile elf) {
        ElfSymbolTableSection table =
                hasSection(".symtab") ? elf.getSymbolTableSection() : elf.getDynamicSymbolTableSection();
        if (table == null) {
            return;
        }
        long names = elf.getSection(table.header.sh_link).header.sh_offset;
        for (ElfSymbol symbol : table.symbols) {
            if (symbol.st_shndx != 0) {
                boolean isFunction = symbol.getType() == ElfSymbol.STT_FUNC;
                definitions.add(new Definition(symbol.st_value, symbol.st_size, isFunction, names + symbol.st_name));
            }
        }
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
        for (Definition symbol : definitions) {
            if (content.hasText(symbol.nameOffset, prefix)) {
                found.put(content.cString(symbol.nameOffset), new Symbol(symbol.address, symbol.size));
            }
        }
        return found;
    }

    /** The symbol of the function that contains an address. A stripped file has symbols only for what it exports. */
    public Optional<String> functionAt(long address) {
        // Of several aliases, the shortest is the documented one: read, and not __libc_read.
        String shortest = null;
        for (Definition function : definitions) {
            if (function.isFunction && address >= function.address && address - function.address < function.size) {
                String name = content.cString(function.nameOffset).replaceFirst("@.*", "");
                shortest = shortest == null || name.length() < shortest.length() ? name : shortest;
            }
        }
        return Optional.ofNullable(shortest);
    }
}
