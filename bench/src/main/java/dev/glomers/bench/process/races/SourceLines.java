package dev.glomers.bench.process.races;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.nodelog.Panic;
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

/** Finds the functions and source lines of addresses, with {@code addr2line} from GNU Binutils if it is installed. */
final class SourceLines {
    private final Map<CodeAddress, List<Function>> functions = new LinkedHashMap<>();

    /**
     * @param place such as {@code ids.go:44}
     * @param isOwn whether the source is neither a standard library nor an installed package
     */
    record Function(String name, String place, boolean isOwn) {}

    /** Looks up the frames of all these threads, with one process for each file. */
    SourceLines(List<HeldThread> threads) {
        Map<Path, Set<CodeAddress>> byFile = new LinkedHashMap<>();
        for (HeldThread thread : threads) {
            for (CodeAddress code : thread.frames()) {
                fileOf(code, thread.program())
                        .ifPresent(file -> byFile.computeIfAbsent(file, first -> new LinkedHashSet<>())
                                .add(code));
            }
        }
        byFile.forEach((file, addresses) -> lookUp(file, List.copyOf(addresses)));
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

    private static Function functionOf(Addr2Line.Source source, Path file) {
        boolean isOwn = !Panic.isOfLibrary(source.file()) && !file.startsWith("/usr/lib") && !file.startsWith("/lib");
        String fileName = source.file().substring(source.file().lastIndexOf('/') + 1);
        return new Function(source.function(), fileName + ":" + source.line(), isOwn);
    }
}
