package dev.glomers.bench.process.os;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds processes of a JVM that was killed before it could end them. Recognizes them by {@link ProcessFamily#VARIABLE}.
 */
public final class OrphanedProcesses {
    private OrphanedProcesses() {}

    /** An orphan with its command line, or a question mark if the command line is not readable. */
    public record Orphan(long pid, String command) {}

    /** All orphans, in ascending order of their ids. None on a system without /proc. */
    public static List<Orphan> find() {
        return ProcessEntry.all().stream()
                .filter(entry ->
                        isOrphaned(entry.variable(ProcessFamily.VARIABLE).orElse("")))
                .map(ProcessEntry::pid)
                .sorted()
                .map(pid -> new Orphan(pid, commandLine(pid).orElse("?")))
                .toList();
    }

    private static Optional<String> commandLine(long pid) {
        return ProcessHandle.of(pid).flatMap(process -> process.info().commandLine());
    }

    /** Whether one of the owners has ended. The JVMs in between are orphans themselves. */
    private static boolean isOrphaned(String families) {
        return Stream.of(families.split(" ", -1))
                .map(family -> family.substring(0, Math.max(0, family.lastIndexOf('#'))))
                .anyMatch(ProcessOwner::isGone);
    }

    /** Ends all orphans, and returns them. Takes up to 5 s. */
    public static List<Orphan> end() {
        Map<Long, Orphan> ended = new TreeMap<>();
        ProcessFamily.endAll(() -> {
            List<Orphan> left = find();
            left.forEach(orphan -> ended.put(orphan.pid(), orphan));
            return left.stream().map(Orphan::pid).toList();
        });
        return List.copyOf(ended.values());
    }
}
