package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.support.NodeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Takes images from the Docker engine of macOS to the Linux container in which tests run there, and which has no access
 * to that engine. The host saves each image in its cache, and notes which digest each name or build has in this run. The
 * container unpacks the image, since the file systems of macOS ignore case.
 */
public final class ImageHandover {
    /** In the container, this names the directory with the host's notes. Its parent is the host's cache. */
    private static final String PROPERTY = "glomers.image-notes";

    /** The container has a volume here, which outlives it. A new volume gets this directory's mode, 1777. */
    public static final String VOLUME = "/var/tmp";

    private static @Nullable Path notes;

    private ImageHandover() {}

    static boolean isHost() {
        return NodeHost.here().needsContainer();
    }

    static boolean isContainer() {
        return System.getProperty(PROPERTY) != null;
    }

    /** On the host: saves an image that a name or a build stands for. */
    static void offer(String key, Image image) throws IOException {
        save(image);
        Path partial = Files.writeString(notes().resolve("partial"), image.digest());
        Files.move(partial, notes().resolve(DigestUtils.sha256Hex(key)), StandardCopyOption.ATOMIC_MOVE);
    }

    /** On the host: returns the archive of an image, and asks Docker for it if there is none yet. */
    static synchronized Path save(Image image) throws IOException {
        Path file = image.archive().orElse(archiveIn(Images.cache(), image));
        if (image.archive().isEmpty() && !Files.exists(file)) {
            Path partial = notes().resolve("image.tar");
            DockerClient.save(image, partial);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return file;
    }

    /** On the host: saves these images, and returns the files that the container needs for them. */
    public static List<Path> filesFor(List<Image> images) throws IOException {
        List<Path> files = new ArrayList<>(List.of(notes(), Images.cache()));
        for (Image image : images) {
            files.add(save(image));
        }
        return files;
    }

    /** On the host: the option for the container's JVM. */
    public static String javaOption() throws IOException {
        return "-D" + PROPERTY + "=" + notes();
    }

    /** In the container: the digest that the host has found for a name or a build. */
    static String digestOf(String key) throws IOException {
        Path note = Path.of(System.getProperty(PROPERTY), DigestUtils.sha256Hex(key));
        if (!Files.exists(note)) {
            throw new ImageException(
                    "an image that the file did not name when this command started", "run the command again");
        }
        return Files.readString(note);
    }

    /** In the container: the archive that the host has saved. Elsewhere, this is empty. */
    static Optional<Path> archiveOf(Image image) {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .map(directory -> archiveIn(Path.of(directory).resolveSibling(""), image));
    }

    private static Path archiveIn(Path cache, Image image) {
        return cache.resolve(image.digest().replace(':', '-') + ".tar");
    }

    /** Each process has its own notes, so that another run does not change the images of this one. */
    private static synchronized Path notes() throws IOException {
        if (notes == null) {
            Path cache = Files.createDirectories(Images.cache());
            notes = OwnedDirectories.untilExit(OwnedDirectories.create(cache, OwnedDirectories.Purpose.IMAGE_NOTES));
            // An image may have secrets.
            Files.setPosixFilePermissions(notes, PosixFilePermissions.fromString("rwx------"));
        }
        return notes;
    }
}
