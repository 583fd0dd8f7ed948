package dev.glomers.bench.cli.common;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Java takes the encoding of names from the locale. The launchers set UTF-8, so this only warns users who start a jar
 * directly.
 */
public final class FileNames {
    private FileNames() {}

    /** Prints a warning if Java can't read an argument, or the name of a file in or below the current directory. */
    public static void warnIfMisread(List<String> arguments, PrintStream err) {
        warnIfMisread(System.getProperty("sun.jnu.encoding", ""), arguments, Path.of(""), err);
    }

    static void warnIfMisread(String encoding, List<String> arguments, Path directory, PrintStream err) {
        if (!encoding.isEmpty()
                && !Charset.forName(encoding).equals(StandardCharsets.UTF_8)
                && (arguments.stream().anyMatch(FileNames::isForeign) || hasForeignFile(directory))) {
            err.println("warning: this Java reads file names and arguments as " + encoding
                    + ", not as UTF-8, and so can't find"
                    + " some of them; set LC_ALL=C.UTF-8, or start Glomers by its launcher, which does that");
        }
    }

    private static boolean hasForeignFile(Path directory) {
        // Deep enough for students/NAME.
        try (Stream<Path> files = Files.walk(directory, 2)) {
            return files.limit(10_000).anyMatch(file -> isForeign(file.toString()));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static boolean isForeign(String name) {
        return name.chars().anyMatch(character -> character > 127);
    }
}
