package dev.glomers.bench.process.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The paths of this machine that programs outside of images have used. No description names all of a program's inputs, so
 * an entry of the cache lists them, and holds only while they are unchanged. tracer/SEALED.md describes the list.
 */
public final class UsedFiles {
    private static final char LISTED = 'l';
    private static final char WRITTEN = 'w';
    private static final String SEPARATOR = "\0";

    /** Python derives these files from others, and writes them whenever it can. */
    private static final String DERIVED = "__pycache__";

    /** Each is a letter for the kind of use, and an absolute path. */
    private final SortedSet<String> uses = new TreeSet<>();

    /** Adds the list that tracers have written, if there is one. */
    public void addFrom(Path list) throws IOException {
        if (Files.exists(list)) {
            for (String use : new String(Files.readAllBytes(list), UTF_8).split(SEPARATOR, -1)) {
                // A node finds the host's /tmp under another name, and has its own files in the other directories.
                String onHost = use.replaceFirst("^(.)/run/[.]host-tmp/", "$1/tmp/")
                        .replaceFirst("^(.)/run/[.]host-var-tmp/", "$1/var/tmp/");
                if (!use.isEmpty()
                        && !onHost.matches("(?s).(/proc|/sys|/dev|/run/glomers)(/.*)?")
                        && !use.contains(DERIVED)) {
                    uses.add(onHost);
                }
            }
        }
    }

    /** Whether the content of a file that a program has read may be newer than what it has seen. */
    public boolean haveChangedSince(FileTime start) {
        return inputs().flatMap(use -> pathOf(use).stream()).anyMatch(path -> {
            try {
                return Files.isRegularFile(path)
                        && ((FileTime) Files.getAttribute(path, "unix:ctime")).compareTo(start) >= 0;
            } catch (IOException e) {
                return true;
            }
        });
    }

    private Stream<String> inputs() {
        return uses.stream().filter(use -> use.charAt(0) != WRITTEN && !uses.contains(WRITTEN + use.substring(1)));
    }

    /** Writes the paths, each followed by its present state. */
    public void saveIn(Path file) throws IOException {
        List<String> fields = new ArrayList<>();
        inputs().forEach(use -> fields.addAll(List.of(use, stateOf(use))));
        Files.write(file, String.join(SEPARATOR, fields).getBytes(UTF_8));
    }

    /** Whether all paths in a file of {@link #saveIn} are as they were. */
    public static boolean areUnchanged(Path file) throws IOException {
        String[] fields = new String(Files.readAllBytes(file), UTF_8).split(SEPARATOR, -1);
        for (int i = 0; i + 1 < fields.length; i += 2) {
            if (fields[i].isEmpty() || !stateOf(fields[i]).equals(fields[i + 1])) {
                return false;
            }
        }
        return true;
    }

    private static Optional<Path> pathOf(String use) {
        try {
            return Optional.of(Path.of(use.substring(1)));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** The entries of a directory count only if a program has listed it. */
    private static String stateOf(String use) {
        Optional<Path> path = pathOf(use);
        if (path.isEmpty()) {
            return "";
        }
        try {
            String link = Files.isSymbolicLink(path.get()) ? Files.readSymbolicLink(path.get()) + " -> " : "";
            if (use.endsWith(".class") && Files.isRegularFile(path.get())) {
                // A build writes these files again even if nothing has changed, and no JVM looks at their times.
                return link + CacheKey.ofContent(path.get());
            }
            if (!Files.isDirectory(path.get())) {
                Map<String, Object> status = Files.exists(path.get())
                        ? Files.readAttributes(path.get(), "unix:mode,size,lastModifiedTime,ctime,ino")
                        : Map.of();
                return link + new TreeMap<>(status);
            }
            // A node has its own temporary directories.
            boolean isListed = use.charAt(0) == LISTED && !use.matches(".(/var)?/(tmp|run)/?");
            return link + path.get().toRealPath() + (isListed ? namesIn(path.get()) : "");
        } catch (IOException e) {
            return "unreadable";
        }
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(DERIVED))
                    .sorted()
                    .toList();
        }
    }
}
