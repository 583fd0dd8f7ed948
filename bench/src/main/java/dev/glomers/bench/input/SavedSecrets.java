package dev.glomers.bench.input;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Where a replay finds the values for which the plan has only [secret:NAME].
 *
 * @param source the experiment, the workload or the file of variables; missing if Java code had the values
 * @param checksums for each name, 16 bits that show whether the value has changed, and are too few to identify it
 */
record SavedSecrets(Optional<Path> source, SortedMap<String, String> checksums) {
    static String checksum(String value) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 2);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256.", e);
        }
    }
}
