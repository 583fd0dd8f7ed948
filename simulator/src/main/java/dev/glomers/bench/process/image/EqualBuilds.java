package dev.glomers.bench.process.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Gives builds with the same layers and configuration the same digest, which is the id of the first of them. With the
 * containerd image store, each build has a new id, because the id covers an attestation with the time of the build.
 *
 * <p>The cache has two kinds of notes: the digest of each content, and the id that stands in for a digest once the user
 * has removed the first build from the engine.
 */
final class EqualBuilds {
    private EqualBuilds() {}

    /** Returns the digest of an image that has just been built. Removes the image if the engine already had an equal one. */
    static String digestOf(String id) throws IOException {
        Optional<String> content = DockerClient.contentOf(id);
        if (content.isEmpty()) {
            return id;
        }
        Optional<String> digest = read(content.get());
        if (digest.isEmpty()) {
            write(content.get(), id);
            return id;
        }
        String earlier = idInEngine(digest.get());
        if (!earlier.equals(id)) {
            if (DockerClient.find(earlier).isPresent()) {
                DockerClient.removeIfUnnamed(id);
            } else {
                write(digest.get(), id);
            }
        }
        return digest.get();
    }

    /** The id by which the engine knows the image with this digest. */
    static String idInEngine(String digest) throws IOException {
        return read(digest).orElse(digest);
    }

    private static Path noteOf(String key) {
        return Images.cache().resolveSibling("builds").resolve(DigestUtils.sha256Hex(key));
    }

    private static Optional<String> read(String key) throws IOException {
        Path note = noteOf(key);
        return Files.isReadable(note)
                ? Optional.of(Files.readString(note)).filter(id -> id.matches(Image.DIGEST))
                : Optional.empty();
    }

    private static void write(String key, String id) throws ImageException {
        Path note = noteOf(key);
        try {
            Path partial = Files.createTempFile(Files.createDirectories(note.resolveSibling("")), "", ".partial");
            Files.move(Files.writeString(partial, id), note, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw Images.unwritableCache();
        }
    }
}
