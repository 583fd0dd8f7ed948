package dev.glomers.runner.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.support.SystemFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * All text files in a node's directory, or only its executable, to notice when somebody saves one. Those of tools don't
 * count. Between two rounds of tests, the files that their records name count too.
 */
public final class SourceFiles {
    private static final Set<String> OUTPUTS = Set.of(
            "target", "build", "dist", "out", "bin", "obj", "node_modules", "vendor", "__pycache__", "venv", "store");
    private static final int MAX_FILES = 5_000;
    private static final int BEGINNING = 8_000;
    private static final long LARGEST = 4L << 20;

    private final Set<Path> directories;
    private final Set<Path> skipped;
    private final Set<Path> executables;
    private Map<Path, Content> known = Map.of();

    /** The size and the time of each file that the last tests have used, wherever it is. */
    private final Map<Path, String> used = new TreeMap<>();

    private record Content(long modified, long size, boolean counts, long checksum) {}

    /** The text files in some directories, and some other files of any kind. All paths are absolute. */
    public SourceFiles(Set<Path> directories, Set<Path> skipped, Set<Path> executables) {
        this.directories = new TreeSet<>(directories);
        this.skipped = Set.copyOf(skipped);
        this.executables = Set.copyOf(executables);
        this.known = read();
    }

    /**
     * All text files in a directory, except for files and directories that others write to, by their absolute paths.
     */
    public static SourceFiles in(Path directory, Set<Path> skipped) {
        return new SourceFiles(Set.of(directory.toAbsolutePath().normalize()), skipped, Set.of());
    }

    public static SourceFiles only(Set<Path> executables) {
        return new SourceFiles(Set.of(), Set.of(), executables);
    }

    public static boolean isBinary(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return hasNul(in.readNBytes(BEGINNING));
        } catch (IOException e) {
            return false;
        }
    }

    /** {@code Watching 3 files in /home/me/node.} */
    public String describe() {
        if (directories.isEmpty()) {
            return executables.size() == 1
                    ? "Watching " + executables.iterator().next() + "."
                    : "Watching " + Plural.of(executables.size(), "program") + ".";
        }
        long count = known.values().stream().filter(Content::counts).count();
        String others = known.size() < MAX_FILES ? "" : ", and no others there, because there are too many";
        return "Watching " + Plural.of(count, "file") + " in "
                + directories.stream().map(Path::toString).collect(Collectors.joining(", ")) + others + ".";
    }

    /** Also watches these paths from now on, in place of those of the last call. */
    public synchronized void watchUsed(Set<Path> paths) {
        used.clear();
        paths.stream()
                .filter(path -> !SystemFiles.include(path) && skipped.stream().noneMatch(path::startsWith))
                .forEach(path -> used.put(path, statusOf(path)));
    }

    private static String statusOf(Path path) {
        File file = path.toFile();
        return file.isFile() ? file.length() + " " + file.lastModified() : "";
    }

    /** The files that were saved with another content since the last call, or deleted. */
    public synchronized List<Path> changes() {
        Map<Path, Content> now = read();
        List<Path> changed = new ArrayList<>();
        now.forEach((file, content) -> {
            Content before = known.get(file);
            if (content.counts() && (before == null || before.checksum() != content.checksum())) {
                changed.add(file);
            }
        });
        known.forEach((file, content) -> {
            if (content.counts() && !now.containsKey(file)) {
                changed.add(file);
            }
        });
        used.replaceAll((file, before) -> {
            String status = statusOf(file);
            boolean isSource = now.containsKey(file) && now.get(file).counts();
            if (!status.equals(before) && !isSource && !changed.contains(file)) {
                changed.add(file);
            }
            return status;
        });
        known = now;
        return changed;
    }

    private Map<Path, Content> read() {
        Map<Path, Content> found = new TreeMap<>();
        try {
            for (Path file : executables) {
                if (Files.isRegularFile(file)) {
                    long modified = Files.getLastModifiedTime(file).toMillis();
                    found.put(file, new Content(modified, Files.size(file), true, modified));
                }
            }
            for (Path directory : directories) {
                Files.walkFileTree(directory, new Visitor(directory, found));
            }
        } catch (IOException e) {
            // Somebody is replacing the files. The next call sees the new ones.
        }
        return found;
    }

    private final class Visitor extends SimpleFileVisitor<Path> {
        private final Map<Path, Content> found;
        private final Path directory;

        Visitor(Path directory, Map<Path, Content> found) {
            this.directory = directory;
            this.found = found;
        }

        private boolean isOutput(Path path) {
            return String.valueOf(path.getFileName()).startsWith(".") || skipped.contains(path);
        }

        /** Sources can be in a directory with the name of an output, such as Cargo's src/bin or a package store. */
        private boolean isPackage(Path path) {
            String[] goFiles = path.toFile().list((parent, name) -> name.endsWith(".go"));
            return directory.relativize(path).toString().matches("(.*/)?src/(bin|(.*/)?store|main/.*)")
                    || (goFiles != null && goFiles.length > 0);
        }

        @Override
        public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            boolean isOutput =
                    isOutput(path) || (OUTPUTS.contains(String.valueOf(path.getFileName())) && !isPackage(path));
            return isOutput && !path.equals(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            boolean isOutput = isOutput(file) || file.toString().endsWith(".log");
            if (!isOutput && attributes.isRegularFile() && attributes.size() <= LARGEST) {
                add(file, attributes);
            }
            return found.size() < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
        }

        private void add(Path file, BasicFileAttributes attributes) {
            long modified = attributes.lastModifiedTime().toMillis();
            Content before = known.get(file);
            if (before != null && before.modified() == modified && before.size() == attributes.size()) {
                found.put(file, before);
                return;
            }
            try {
                byte[] bytes = Files.readAllBytes(file);
                CRC32 checksum = new CRC32();
                checksum.update(bytes);
                found.put(file, new Content(modified, attributes.size(), !hasNul(bytes), checksum.getValue()));
            } catch (IOException e) {
                // An editor is replacing the file.
            }
        }
    }

    private static boolean hasNul(byte[] bytes) {
        int length = Math.min(bytes.length, BEGINNING);
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1).indexOf('\0') >= 0;
    }
}
