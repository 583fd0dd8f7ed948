package dev.glomers.runner.engine;

import dev.glomers.runner.programs.files.ContentDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;

/**
 * The SHA-256 of one of our jars, which the provenance of a run publishes. Computing it takes a quarter of a short run, so a
 * file beside the jar keeps it, with the jar's {@link ContentDigest}. File times would not do: the jars of all packages have the same.
 */
public final class JarHash {
    /** What the name of that file adds to the name of the jar. */
    public static final String ENDING = ".hash";

    private JarHash() {}

    public static String of(Path jar) throws IOException {
        Path cache = jar.resolveSibling(jar.getFileName() + ENDING);
        String key = ContentDigest.ofBytes(jar) + " ";
        try {
            String cached = Files.readString(cache);
            if (cached.matches(key + "[0-9a-f]{64}")) {
                return cached.substring(key.length());
            }
        } catch (IOException e) {
            // There is none yet.
        }
        String hash = new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(jar);
        try {
            // A build may have replaced the jar in the meantime.
            if (key.equals(ContentDigest.ofBytes(jar) + " ")) {
                Files.writeString(cache, key + hash);
            }
        } catch (IOException e) {
            // The installation belongs to another user.
        }
        return hash;
    }
}
