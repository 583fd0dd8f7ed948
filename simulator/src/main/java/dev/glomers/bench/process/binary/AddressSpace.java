package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.inspection.MemoryMapping;
import dev.glomers.bench.process.inspection.StoppedProcess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The memory of a stopped process, and the files that are mapped into it. The process may have its own root. */
public final class AddressSpace implements Closeable {

    /** A file is the one that the process has loaded if this many bytes at its start are the same. */
    private static final int COMPARED_BYTES = 1024;

    private final StoppedProcess process;
    private final String executablePath;
    private final NavigableMap<Long, MemoryMapping> mappings = new TreeMap<>();
    private final Map<String, Optional<LoadedFile>> files = new LinkedHashMap<>();
    private final CachedMemory memory;

    /** An instruction, with its address in the symbols of its file. */
    public record Code(LoadedFile file, long address) {}

    public AddressSpace(StoppedProcess process) throws IOException {
        this.process = process;
        this.executablePath = process.executable();
        process.mappings().forEach(mapping -> mappings.put(mapping.start(), mapping));
        this.memory = new CachedMemory(process.openMemory());
    }

    public Memory memory() {
        return memory;
    }

    public Optional<MemoryMapping> mappingAt(long address) {
        return Optional.ofNullable(mappings.floorEntry(address))
                .map(Map.Entry::getValue)
                .filter(mapping -> address < mapping.end());
    }

    public Optional<LoadedFile> executable() {
        return file(executablePath);
    }

    /** The executable or a library with a matching file name, whichever first defines this symbol. */
    public Optional<LoadedFile> fileThatDefines(String symbol, Pattern libraryName) {
        List<String> paths = new ArrayList<>(List.of(executablePath));
        mappings.values().stream()
                .map(MemoryMapping::path)
                .distinct()
                .filter(path -> libraryName
                        .matcher(path.substring(path.lastIndexOf('/') + 1))
                        .lookingAt())
                .forEach(paths::add);
        return paths.stream()
                .flatMap(path -> file(path).stream())
                .filter(file -> file.addressOf(symbol).isPresent())
                .findFirst();
    }

    /** Empty for generated code. */
    public Optional<Code> codeAt(long address) {
        return mappingAt(address)
                .flatMap(mapping -> file(mapping.path())
                        .flatMap(file -> file.elf()
                                .addressOfOffset(address - mapping.start() + mapping.fileOffset())
                                .map(inFile -> new Code(file, inFile))));
    }

    private Optional<LoadedFile> file(String path) {
        return files.computeIfAbsent(
                path,
                first -> mappings.values().stream()
                        .filter(mapping -> mapping.fileOffset() == 0
                                && path.startsWith("/")
                                && mapping.path().equals(path))
                        .findFirst()
                        .flatMap(this::open));
    }

    /** The kernel shows a path from the process's root or from ours, and an executable may have been replaced. */
    private Optional<LoadedFile> open(MemoryMapping first) {
        Path executable = process.procFile("exe");
        try {
            List<Path> candidates = first.path().equals(executablePath)
                    ? List.of(executable)
                    : List.of(process.hostPath(first.path()), Path.of(first.path()));
            for (Path candidate : candidates) {

                if (Files.isRegularFile(candidate)) {
                    ElfFile elf = new ElfFile(candidate);
                    long length = Math.min(COMPARED_BYTES, Files.size(candidate));
                    if (candidate.equals(executable)
                            || Arrays.equals(elf.content().bytes(0, length), memory.bytes(first.start(), length))) {
                        return Optional.of(new LoadedFile(first.path(), elf, first.start() - elf.baseAddress()));
                    }
                }
            }
        } catch (IOException | InvalidPathException | UnreadableException e) {
            // The frames in this file get no names.
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        memory.close();
    }
}
