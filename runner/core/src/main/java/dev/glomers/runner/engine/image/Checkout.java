package dev.glomers.runner.engine.image;

import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.JarHash;
import dev.glomers.runner.support.UserError;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** The directory with the Dockerfile, and the files in it from which an image is built. */
public record Checkout(Path folder) {
    private static final String DOCKERFILE = "Dockerfile";
    private static final int SHORT_HASH = 12;
    private static final Pattern DEFAULT = Pattern.compile("ARG ([A-Z0-9_]+)=(\\S+)");
    private static final int EXECUTABLE = 0755;
    private static final int PLAIN = 0644;
    /** The jars in an image, by the names of their hashes in its labels and in the archive. */
    private static final SortedMap<String, String> JARS = Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(
            "node-jar", "node/target/node.jar",
            "bench-jar", "bench/target/bench.jar",
            "glomers-jar", "runner/target/glomers.jar")));

    /** Whether an image can be built here. An installed package, for example, has no sources. */
    public boolean isThere() {
        return Files.isRegularFile(folder.resolve(DOCKERFILE)) && Files.isRegularFile(folder.resolve(".dockerignore"));
    }

    /** Checks that all files for an image are here, except for Maelstrom. */
    public void check() {
        if (!isThere()) {
            throw new UserError("found no Dockerfile in " + folder
                    + "\n    images are built in a checkout of Glomers: clone it with git, and run ./glomers image"
                    + " build there");
        }
        List<String> missing = JARS.values().stream()
                .filter(jar -> !Files.isRegularFile(folder.resolve(jar)))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new UserError("found no " + String.join(", no ", missing) + " in " + folder
                    + "\n    build them first: mvn -DskipTests package");
        }
    }

    /** The SHA-256 of each existing jar: {@code node-jar}, {@code bench-jar}, {@code glomers-jar}. */
    public SortedMap<String, String> jars() {
        SortedMap<String, String> hashes = new TreeMap<>();
        JARS.forEach((name, path) -> {
            Path jar = folder.resolve(path);
            if (Files.isRegularFile(jar)) {
                try {
                    hashes.put(name, JarHash.of(jar));
                } catch (IOException e) {
                    throw new UncheckedIOException(jar + " can't be read: " + e.getMessage(), e);
                }
            }
        });
        return hashes;
    }

    static String sha256(Path file) throws IOException {
        return new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(file);
    }

    /** The harness in an image, with the hash of an unusual tarball: {@code maelstrom 0.2.4 (tarball 40457610a5c8)}. */
    public String harness(GlomersImage image) {
        String hash = image.labels().getOrDefault(GlomersImage.TARBALL_LABEL, "");
        boolean isUsual = hash.isEmpty() || isThere() && hash.equals(defaults().get(MaelstromRelease.PINNED_SHA256));
        return image.harness()
                + (isUsual ? "" : " (tarball " + hash.substring(0, Math.min(SHORT_HASH, hash.length())) + ")");
    }

    SortedMap<String, String> defaults() {
        SortedMap<String, String> defaults = new TreeMap<>();
        for (String line : lines(DOCKERFILE)) {
            Matcher argument = DEFAULT.matcher(line);
            if (argument.matches()) {
                defaults.put(argument.group(1), argument.group(2));
            }
        }
        return defaults;
    }

    /**
     * The files for the daemon: our jars, and those of .dockerignore, which must have a first line {@code *} and then
     * names.
     */
    List<String> context() {
        List<String> lines = lines(".dockerignore").stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        List<String> names = new ArrayList<>(lines.stream().skip(1).toList());
        if (lines.indexOf("*") != 0 || !names.stream().allMatch(line -> line.matches("![\\w./-]+"))) {
            throw new UserError(folder.resolve(".dockerignore") + " has an unsupported line"
                    + "\n    expected a first line * and then lines such as !node/bin, or use docker build");
        }
        names.replaceAll(line -> line.substring(1));
        names.addAll(JARS.values());
        return names;
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(file) + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Writes the tar from which a daemon builds an image. It has no owners, so it is the same for all users. */
    void writeContext(Optional<Path> release, Path to) throws IOException {
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(to));
                TarArchiveOutputStream tar = new TarArchiveOutputStream(file, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (String name : context()) {
                if (name.endsWith("/src/main")) {
                    // Empty directories are enough beside the jars, and the builder's cache stays valid if sources
                    // change.
                    tar.putArchiveEntry(new TarArchiveEntry(name + "/"));
                    tar.closeArchiveEntry();
                } else if (!name.equals(MaelstromRelease.FILE) && Files.exists(folder.resolve(name))) {
                    try (Stream<Path> files = Files.walk(folder.resolve(name))) {
                        for (Path found :
                                files.filter(Files::isRegularFile).sorted().toList()) {
                            add(tar, folder.relativize(found).toString(), found);
                        }
                    }
                }
            }
            if (release.isPresent()) {
                add(tar, MaelstromRelease.FILE, release.get());
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, String name, Path file) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(Files.size(file));
        entry.setMode(TarArchiveEntry.DEFAULT_FILE_MODE & ~0777 | (Files.isExecutable(file) ? EXECUTABLE : PLAIN));
        tar.putArchiveEntry(entry);
        Files.copy(file, tar);
        tar.closeArchiveEntry();
    }
}
