package dev.glomers.bench.support;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.ZipFile;

/** Tells builds of the simulator apart, since a seed may have another history in another build of the same release. */
public final class BuildId {
    /** A checksum of the simulator's classes, or {@code development} if they are not in a jar. */
    public static final String CURRENT = find().orElse("development");

    private BuildId() {}

    private static Optional<String> find() {
        CodeSource source = BuildId.class.getProtectionDomain().getCodeSource();
        if (source == null) {
            return Optional.empty();
        }
        try (ZipFile jar = new ZipFile(new File(source.getLocation().toURI()))) {
            // The jar's directory has the checksum of each class. Their sum does not depend on their order.
            int sum = jar.stream()
                    .filter(entry -> entry.getName().startsWith("dev/glomers/bench/"))
                    .mapToInt(entry -> (int) entry.getCrc())
                    .sum();
            return Optional.of(HexFormat.of().toHexDigits(sum));
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
