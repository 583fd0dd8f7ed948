package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.binary.ElfFile;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.races.CodeAddress;
import dev.glomers.bench.process.races.HeldThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the functions and source lines of addresses, in the tables of a Go program or else with {@code addr2line}. */
final class SourceLines {
    private final Map<CodeAddress, List<Function>> functions = new LinkedHashMap<>();

    /**
     * @param place such as {@code ids.go:44}
     * @param isOwn whether the source is neither a standard library nor an installed package
     */
    record Function(String name, String place, boolean isOwn) {}

    /** Looks up the frames of all these threads, with at most one process for each file. */
    SourceLines(List<HeldThread> threads) {
        Map<Path, Set<CodeAddress>> byFile = new LinkedHashMap<>();
        for (HeldThread thread : threads) {
            for (CodeAddress code : thread.frames()) {
                fileOf(code, thread.program())
                        .ifPresent(file -> byFile.computeIfAbsent(file, first -> new LinkedHashSet<>())
                                .add(code));
            }
        }
        byFile.forEach((file, addresses) -> {
            lookUpInGo(file, addresses);
            List<CodeAddress> others = addresses.stream()
                    .filter(code -> !functions.containsKey(code))
                    .toList();
            if (!others.isEmpty()) {
                lookUp(file, others);
            }
        });
    }

    /** A node may see its own directory under another path. */
    private static Optional<Path> fileOf(CodeAddress code, Path program) {
        try {
            return code.file().isEmpty()
                    ? Optional.empty()
                    : List.of(Path.of(code.file()), program.resolveSibling(code.fileName())).stream()
                            .filter(Files::isRegularFile)
                            .findFirst();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** The functions that contain an address, the innermost first. There are several if some were inlined. */
    List<Function> at(CodeAddress code) {
        return functions.getOrDefault(code, List.of());
    }

    /** A stripped program has these tables too, and addr2line 2.40 finds no lines in the debug information of Go 1.26. */
    private void lookUpInGo(Path file, Set<CodeAddress> addresses) {
        try {
            ElfFile elf = new ElfFile(file);
            if (!elf.hasSection(".go.buildinfo")) {
                return;
            }
            GoModule module = new GoModule(elf.asLoaded(), new LoadedFile(file.toString(), elf, 0));
            for (CodeAddress code : addresses) {
                module.functionAt(code.address())
                        .map(function -> module.framesAt(function, code.address()))
                        .ifPresent(frames -> functions.put(
                                code,
                                frames.stream().map(SourceLines::functionOf).toList()));
            }
        } catch (IOException | UnreadableException e) {
            // The remaining addresses are left to addr2line.
        }
    }

    private void lookUp(Path file, List<CodeAddress> addresses) {
        try {
            Map<Long, List<Addr2Line.Source>> sources = Addr2Line.INSTALLED.lookUp(
                    file, addresses.stream().map(CodeAddress::address).toList());
            for (CodeAddress code : addresses) {
                functions.put(
                        code,
                        sources.getOrDefault(code.address(), List.of()).stream()
                                .filter(source -> source.line() > 0)
                                .map(source -> functionOf(source, file))
                                .toList());
            }
        } catch (IOException e) {
            // The explanation then has addresses.
        }
    }

    private static Function functionOf(Frame frame) {
        return new Function(frame.function(), frame.place(), frame.origin() == Frame.Origin.PROGRAM);
    }

    private static Function functionOf(Addr2Line.Source source, Path file) {
        boolean isOwn = !Panic.isOfLibrary(source.file()) && !file.startsWith("/usr/lib") && !file.startsWith("/lib");
        String fileName = source.file().substring(source.file().lastIndexOf('/') + 1);
        return new Function(source.function(), fileName + ":" + source.line(), isOwn);
    }
}
