package dev.glomers.bench.process.image;

import dev.glomers.bench.support.json.Key;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies the content of a container image.
 *
 * @param name the name in the Docker engine, or the directory from which the image was built
 * @param digest {@code sha256:} and 64 digits: the id in the Docker engine, or the digest of an archive's configuration
 * @param archive the file that has the image; empty if the Docker engine has it
 */
public record Image(@Key(name = "image") String name, String digest, Optional<Path> archive) {
    public static final String DIGEST = "sha256:[0-9a-f]{64}";

    /** The name of a built image begins with this text. No name in Docker has a space. */
    static final String BUILT = "build of ";

    public Image {
        if (!digest.matches(DIGEST)) {
            throw new IllegalArgumentException(
                    "A digest is sha256: and 64 hexadecimal digits, but found " + digest + ".");
        }
    }

    public boolean isBuilt() {
        return archive.isEmpty() && name.startsWith(BUILT);
    }
}
