package dev.glomers.bench.process;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.nodelog.Panic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where a process was in its code when a signal killed it. The tracer adds that to the node's log. */
record FaultAddress(String executable, long address) {
    private static final String PREFIX = "virtual-time: crashed at ";
    private static final Pattern PLACE = Pattern.compile(PREFIX + "(.+)\\+0x(\\p{XDigit}{1,15})");

    static Optional<FaultAddress> in(String line) {
        return Optional.of(line)
                .filter(text -> text.startsWith(PREFIX))
                .map(PLACE::matcher)
                .filter(Matcher::matches)
                .map(found -> new FaultAddress(found.group(1), Long.parseLong(found.group(2), 16)));
    }

    /** Such as {@code log.c:40}, or {@code server+0x11a9} without debug information or {@code addr2line}. */
    String place() {
        return sources().stream()
                .filter(source -> source.line() > 0 && !Panic.isOfLibrary(source.file()))
                .findFirst()
                .map(source -> nameOf(source.file()) + ":" + source.line())
                .orElse(nameOf(executable) + "+0x" + Long.toHexString(address));
    }

    private List<Addr2Line.Source> sources() {
        try {
            Path file = Path.of(executable);
            return Files.isRegularFile(file)
                    ? Addr2Line.INSTALLED.lookUp(file, List.of(address)).getOrDefault(address, List.of())
                    : List.of();
        } catch (IOException | InvalidPathException e) {
            return List.of();
        }
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
