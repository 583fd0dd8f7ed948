package dev.glomers.runner.archive;

import dev.glomers.bench.support.store.CacheLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;

/**
 * Remembers what Glomers has written to the files that flags name. The user's cache has the checksum of each, under a name
 * that is derived from its path, so that it outlasts the archive.
 */
final class WrittenOutputs {
    private WrittenOutputs() {}

    static void add(Path file) {
        try {
            Path note = noteOf(file);
            Files.createDirectories(note.resolveSibling(""));
            Files.writeString(note, checksumOf(file));
        } catch (IOException e) {
            // The output is complete. The next command has to recognize it by its content.
        }
    }

    /** Whether the file is as Glomers has left it; empty if no output to this path is known. */
    static Optional<Boolean> isUnchanged(Path file) {
        return IfReadable.get(() -> Files.readString(noteOf(file)).equals(checksumOf(file)));
    }

    private static Path noteOf(Path file) throws IOException {
        String name = DigestUtils.sha256Hex(file.toRealPath().toString());
        return CacheLocation.directory().resolve("outputs").resolve(name);
    }

    private static String checksumOf(Path file) throws IOException {
        return new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(file);
    }
}
