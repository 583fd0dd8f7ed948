package dev.glomers.bench.process.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.cache.UsedFiles.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The file in which an entry of the cache lists its {@link UsedFiles}. The entry holds only while they are unchanged. Their
 * times count, because a JVM validates its archive with them.
 */
public final class EntryInputs {
    private static final String SEPARATOR = "\0";
    private static final char LISTED = 'l';
    private static final char READ = 'r';

    private EntryInputs() {}

    /** Writes the paths, each followed by its present state. Returns false if one has changed since the programs began. */
    public static boolean save(UsedFiles used, Instant start, Path file) throws IOException {
        List<String> fields = new ArrayList<>();
        boolean isCurrent = true;
        for (Map.Entry<Path, Set<Use>> each : used.all().entrySet()) {
            Set<Use> uses = each.getValue();
            boolean isOutput = uses.contains(Use.WRITTEN) || uses.contains(Use.LOGGED_TO);
            if (!isOutput && !each.getKey().toString().contains(UsedFiles.DERIVED)) {
                boolean isListed = uses.contains(Use.LISTED) || uses.contains(Use.LISTED_FOR_IMPORTS);
                String input = (isListed ? LISTED : READ) + each.getKey().toString();
                fields.addAll(List.of(input, stateOf(input)));
                isCurrent &= !UsedFiles.hasChangedSince(each.getKey(), start);
            }
        }
        Files.write(file, String.join(SEPARATOR, fields).getBytes(UTF_8));
        return isCurrent;
    }

    /** Whether all paths in a file of {@link #save} are as they were. */
    public static boolean areUnchanged(Path file) throws IOException {
        String[] fields = new String(Files.readAllBytes(file), UTF_8).split(SEPARATOR, -1);
        for (int i = 0; i + 1 < fields.length; i += 2) {
            if (fields[i].isEmpty() || !stateOf(fields[i]).equals(fields[i + 1])) {
                return false;
            }
        }
        return true;
    }

    /** The entries of a directory count only if a program has listed it. */
    private static String stateOf(String input) {
        try {
            Path path = Path.of(input.substring(1));
            String link = Files.isSymbolicLink(path) ? Files.readSymbolicLink(path) + " -> " : "";
            if (input.endsWith(".class") && Files.isRegularFile(path)) {
                // A build writes these files again even if nothing has changed, and no JVM looks at their times.
                return link + CacheKey.ofContent(path);
            }
            if (!Files.isDirectory(path)) {
                Map<String, Object> status = Files.exists(path)
                        ? Files.readAttributes(path, "unix:mode,size,lastModifiedTime,ctime,ino")
                        : Map.of();
                return link + new TreeMap<>(status);
            }
            return link + path.toRealPath() + (input.charAt(0) == LISTED ? namesIn(path) : "");
        } catch (IOException | InvalidPathException e) {
            return "unreadable";
        }
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(UsedFiles.DERIVED))
                    .sorted()
                    .toList();
        }
    }
}
