package dev.glomers.bench.support.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory {@code syscalls} of a store, in which the tracer records each life of each node: {@code n0-1.calls} is
 * the record from the first start of n0 to its first kill. {@code tracer/RECORDS.md} describes the format.
 */
public record SyscallRecords(Path store) {
    private static final Pattern FILE_NAME = Pattern.compile("(.+)-([0-9]{1,9})\\.calls");

    /** @param number counts the starts of the node, from 1 */
    public record Life(String node, int number) {
        public static final Comparator<Life> ORDER =
                Comparator.comparing(Life::node).thenComparingInt(Life::number);
    }

    public Path directory() {
        return store.resolve("syscalls");
    }

    public Path file(Life life) {
        return directory().resolve(life.node() + "-" + life.number() + ".calls");
    }

    /** Creates an empty file for the next life of a node. */
    public Path createNext(String node) throws IOException {
        Files.createDirectories(directory());
        int number = 1;
        while (Files.exists(file(new Life(node, number)))) {
            number++;
        }
        return Files.createFile(file(new Life(node, number)));
    }

    /** The lives that have a record, in no particular order. */
    public List<Life> lives() throws IOException {
        if (!Files.isDirectory(directory())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory())) {
            return files.map(file -> FILE_NAME.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> new Life(name.group(1), Integer.parseInt(name.group(2))))
                    .toList();
        }
    }
}
