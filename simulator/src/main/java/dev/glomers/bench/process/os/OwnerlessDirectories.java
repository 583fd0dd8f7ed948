package dev.glomers.bench.process.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the nodes' directories that killed runs of Glomers 1.2.0 have left. They name no owner, so one counts as abandoned
 * only if nothing in it has changed for a day, and no process refers to it.
 */
final class OwnerlessDirectories {
    private static final Pattern NAME = Pattern.compile("bench-nodes-[0-9a-f]{16}");
    private static final Duration MIN_AGE = Duration.ofDays(1);

    private OwnerlessDirectories() {}

    /** None on a system without /proc, where we cannot tell whether a directory is in use. */
    static List<Path> abandonedIn(Path parent) {
        List<Path> abandoned = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, OwnerlessDirectories::isAbandoned)) {
            entries.forEach(abandoned::add);
        } catch (IOException | DirectoryIteratorException e) {
            // Nothing can be removed from a directory that is missing or cannot be read.
        }
        return abandoned.stream().sorted().toList();
    }

    private static boolean isAbandoned(Path entry) {
        String name = String.valueOf(entry.getFileName());
        try {
            return NAME.matcher(name).matches()
                    && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    && Files.notExists(entry.resolve(OwnedDirectories.OWNER), LinkOption.NOFOLLOW_LINKS)
                    && ProcessOwner.isOfThisUser(entry)
                    && isOld(entry)
                    && isUnused(name);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static boolean isOld(Path directory) throws IOException {
        long limitMillis = System.currentTimeMillis() - MIN_AGE.toMillis();
        try (Stream<Path> young = Files.find(
                directory,
                Integer.MAX_VALUE,
                (file, attributes) -> attributes.lastModifiedTime().toMillis() > limitMillis)) {
            return young.findAny().isEmpty();
        }
    }

    private static boolean isUnused(String name) {
        List<ProcessEntry> processes = ProcessEntry.all();
        return !processes.isEmpty() && processes.stream().noneMatch(process -> process.refersTo(name));
    }
}
