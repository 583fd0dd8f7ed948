package dev.glomers.runner.programs.files;

import dev.glomers.bench.support.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Tells the contents of regular files apart. A node in Java can use 170 MB of them, for which SHA-256 would take a tenth of
 * a test's time. Two different CRCs miss one accidental change in 2^64, and nobody gains from forging one.
 */
public final class ContentDigest {
    private static final int BUFFER_BYTES = 1 << 16;

    private ContentDigest() {}

    /** A text that changes whenever the file is written. No program can set back its time of change. */
    public static String statusOf(Path file) throws IOException {
        return new TreeMap<>(Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime")).toString();
    }

    /** The times in a jar do not count, since each build writes others. */
    public static String of(Path file) throws IOException {
        if (file.toString().endsWith(".jar")) {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                List<String> entries = new ArrayList<>();
                for (ZipEntry entry : Collections.list(jar.entries())) {
                    entries.add(entry.getName() + " " + versionOf(entry, jar));
                }
                Collections.sort(entries);
                return Digest.of(String.join("\n", entries));
            } catch (ZipException e) {
                // Then it counts like any other file.
            }
        }
        return ofBytes(file);
    }

    /** Older plugins of Maven write the time of the build into a comment of {@code pom.properties}. */
    private static String versionOf(ZipEntry entry, ZipFile jar) throws IOException {
        if (!entry.getName().startsWith("META-INF/maven/") || !entry.getName().endsWith("/pom.properties")) {
            return entry.getSize() + " " + entry.getCrc();
        }
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).replaceAll("(?m)^#.*", "");
        }
    }

    /** Every byte counts, also in a jar. */
    public static String ofBytes(Path file) throws IOException {
        CRC32 first = new CRC32();
        CRC32C second = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                first.update(buffer, 0, count);
                second.update(buffer, 0, count);
            }
        }
        return Digest.marked(Long.toHexString(first.getValue() << Integer.SIZE | second.getValue()));
    }
}
