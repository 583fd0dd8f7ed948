package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.TemporaryDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Removes old builds from the cache of unpacked images. Each change of a user's source gives a new image of hundreds of
 * megabytes, so the cache would otherwise fill the disk. A replay unpacks a removed image again.
 *
 * <p>A JVM holds a shared lock for each image that it has used, so no image is removed while a test runs in it.
 */
final class OldBuilds {
    /** The file in an image's directory that says which build the image came from. */
    private static final String ORIGIN = "origin";

    /** The channels that hold this JVM's locks, by the directories of their images. */
    private static final Map<Path, FileChannel> IN_USE = new TreeMap<>();

    private OldBuilds() {}

    /** Protects an image from removal until this JVM ends. The directory need not exist yet. */
    static synchronized void use(Path image) throws IOException {
        if (!IN_USE.containsKey(image)) {
            FileChannel channel = openLock(image);
            channel.lock(0, Long.MAX_VALUE, /* shared= */ true);
            IN_USE.put(image, channel);
        }
    }

    /**
     * Records that an image is the newest result of a build, and removes the earlier results. The previous one stays,
     * since users compare a change with what came before it.
     */
    static synchronized void replaceBy(Path image, String origin) throws IOException {
        Files.writeString(image.resolve(ORIGIN), origin);
        Map<Path, FileTime> earlier = new TreeMap<>();
        for (Path other : ImageTree.children(image.resolveSibling(""))) {
            Path file = other.resolve(ORIGIN);
            if (!other.equals(image)
                    && Files.isRegularFile(file)
                    && Files.readString(file).equals(origin)) {
                earlier.put(other, Files.getLastModifiedTime(file));
            }
        }
        List<Path> newestFirst = earlier.keySet().stream()
                .sorted(Comparator.comparing(earlier::get, Comparator.reverseOrder()))
                .toList();
        for (Path old : newestFirst.stream().skip(1).toList()) {
            removeUnlessUsed(old);
        }
    }

    private static void removeUnlessUsed(Path image) throws IOException {
        if (IN_USE.containsKey(image)) {
            return;
        }
        try (FileChannel channel = openLock(image)) {
            if (channel.tryLock() != null && Files.isDirectory(image)) {
                // An interrupted removal must not leave a part of the image under its final name.
                Path partial = Images.partial(image);
                TemporaryDirectory.delete(partial);
                TemporaryDirectory.delete(Files.move(image, partial, StandardCopyOption.ATOMIC_MOVE));
            }
        }
    }

    private static FileChannel openLock(Path image) throws IOException {
        Files.createDirectories(image.resolveSibling(""));
        return FileChannel.open(
                Path.of(image + ".use"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
}
