package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.TemporaryDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The directory with the files of an image. It resolves each path as a program in the image would, so neither
 * {@code ..} nor a symbolic link leads out of it. All files belong to the current user.
 */
final class ImageTree {
    private static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";
    private static final int MAX_LINKS = 40;
    /** The permissions, with the sticky and the set-ID bits. Only its owner can enter the directory of an image. */
    private static final int KEPT_MODE = 0b111_111_111_111;

    private static final int OWNER_READS = 0b100_000_000;
    private static final int OWNER_WRITES = 0b010_000_000;
    private static final int OWNER_DOES_ALL = 0b111_000_000;

    private final Path root;

    ImageTree(Path root) {
        this.root = root;
    }

    /** Returns the file that a path of the image means. It need not exist. */
    Path resolve(String path) throws IOException {
        return resolve(path(path));
    }

    private Path resolve(Path path) throws IOException {
        Deque<Path> names = new ArrayDeque<>();
        path.forEach(names::add);
        Path current = root;
        int links = 0;
        while (!names.isEmpty()) {
            Path name = names.pop();
            if (name.toString().equals("..")) {
                current = current.equals(root) ? root : current.resolveSibling("");
            } else if (Files.isSymbolicLink(current.resolve(name))) {
                if (++links > MAX_LINKS) {
                    throw new IOException("the symbolic links in " + path + " form a loop");
                }
                Path target = Files.readSymbolicLink(current.resolve(name));
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    names.push(path(target.getName(i)));
                }
                current = target.isAbsolute() ? root : current;
            } else if (!name.toString().equals(".")) {
                current = current.resolve(name);
            }
        }
        return current;
    }

    /** The target of a link that another program has created may keep a slash at the end of a name. */
    private static Path path(Path name) {
        return name.toString().endsWith("/") ? path(name.toString()) : name;
    }

    /** Java refuses other characters than ASCII in the C locale, except in a URI. Most images have such a file. */
    private static Path path(String text) {
        if (text.chars().allMatch(c -> c < 0x80)) {
            return Path.of(text);
        }
        Path path = Path.of(text.startsWith("/") ? "/" : "");
        for (String name : text.split("/", -1)) {
            if (!name.isEmpty()) {
                String escaped = HexFormat.of().withPrefix("%").formatHex(name.getBytes(StandardCharsets.UTF_8));
                path = path.resolve(Path.of(URI.create("file:///" + escaped)).getFileName());
            }
        }
        return path;
    }

    /** Like {@link #resolve}, but does not follow the last name. Empty if the path names no entry of a directory. */
    private Optional<Path> entry(String text) throws IOException {
        Path path = path(text);
        Path name = path.getFileName();
        if (name == null || List.of("", ".", "..").contains(name.toString())) {
            return Optional.empty();
        }
        return Optional.of(resolve(path.resolveSibling("")).resolve(name));
    }

    /** Applies a layer. Its whiteouts delete only files of earlier layers. */
    void apply(TarArchiveInputStream layer) throws IOException {
        Set<Path> added = new TreeSet<>();
        for (TarArchiveEntry entry = layer.getNextEntry(); entry != null; entry = layer.getNextEntry()) {
            Optional<Path> file = entry(entry.getName());
            if (file.isEmpty()) {
                continue;
            }
            String name = String.valueOf(file.get().getFileName());
            if (name.equals(OPAQUE)) {
                deleteEarlierBelow(file.get().resolveSibling(""), added);
            } else if (name.startsWith(WHITEOUT)) {
                int start = entry.getName().lastIndexOf(WHITEOUT);
                String hidden =
                        entry.getName().substring(0, start) + entry.getName().substring(start + WHITEOUT.length());
                Optional<Path> earlier = hidden.endsWith("/") ? Optional.empty() : entry(hidden);
                earlier.filter(path -> !added.contains(path)).ifPresent(TemporaryDirectory::delete);
            } else {
                create(file.get(), entry, layer);
                for (Path path = file.get(); !path.equals(root); path = path.resolveSibling("")) {
                    added.add(path);
                }
            }
        }
    }

    private static void deleteEarlierBelow(Path directory, Set<Path> added) throws IOException {
        for (Path child : children(directory)) {
            if (added.contains(child)) {
                deleteEarlierBelow(child, added);
            } else {
                TemporaryDirectory.delete(child);
            }
        }
    }

    /** Empty if the path is no directory. */
    static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    /** Skips devices. */
    private void create(Path file, TarArchiveEntry entry, InputStream content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && !(entry.isDirectory() && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))) {
            TemporaryDirectory.delete(file);
        }
        if (entry.isDirectory()) {
            Files.createDirectories(file);
            Files.setAttribute(file, "unix:mode", (entry.getMode() & KEPT_MODE) | OWNER_DOES_ALL);
        } else if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(file, path(entry.getLinkName()));
        } else if (entry.isLink()) {
            Files.createLink(
                    file,
                    entry(entry.getLinkName())
                            .orElseThrow(() -> new IOException(entry.getName() + " is a link to no file")));
        } else if (entry.isFIFO()) {
            Fifos.create(file, root.resolveSibling("fifo"));
            Files.setAttribute(file, "unix:mode", (entry.getMode() & KEPT_MODE) | OWNER_READS | OWNER_WRITES);
            Fifos.setTime(file, Images.FIXED_TIME);
        } else if (!entry.isCharacterDevice() && !entry.isBlockDevice()) {
            Files.copy(content, file);
            // Python validates its compiled modules with the times of their sources.
            Files.setLastModifiedTime(file, entry.getLastModifiedTime());
            Files.setAttribute(file, "unix:mode", (entry.getMode() & KEPT_MODE) | OWNER_READS);
        }
    }
}
