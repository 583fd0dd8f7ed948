package dev.glomers.bench.process.image;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.needs.Need;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes a layer, and an image in OCI's layout that has only this layer. */
public final class ArchiveBuilder {
    public static final String ARCHITECTURE = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, "UTF-8");
    private boolean usesZstd;

    public ArchiveBuilder file(String name, String text) throws IOException {
        return file(name, text.getBytes(UTF_8));
    }

    /** Adds these programs of this machine with their libraries. Skips the test if one is missing. */
    public ArchiveBuilder programs(String... programs) throws IOException {
        Set<String> files = new TreeSet<>(List.of(programs));
        for (String program : programs) {
            needs(Need.program(program));
            String libraries = new String(
                    new ProcessBuilder("ldd", program).start().getInputStream().readAllBytes(), UTF_8);
            Pattern.compile("/\\S+").matcher(libraries).results().forEach(library -> files.add(library.group()));
        }
        for (String file : files) {
            file(file.substring(1), Files.readAllBytes(Path.of(file)));
        }
        return this;
    }

    public ArchiveBuilder file(String name, byte[] content) throws IOException {
        return file(name, content, "755");
    }

    public ArchiveBuilder file(String name, byte[] content, String octalMode) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, true);
        entry.setMode(Integer.parseInt(octalMode, 8));
        entry.setModTime(0);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
        return this;
    }

    ArchiveBuilder link(String name, String target) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
        return this;
    }

    public ArchiveBuilder fifo(String name) throws IOException {
        tar.putArchiveEntry(new TarArchiveEntry(name, TarConstants.LF_FIFO));
        tar.closeArchiveEntry();
        return this;
    }

    public ArchiveBuilder compressedWithZstd() {
        usesZstd = true;
        return this;
    }

    byte[] finish() throws IOException {
        tar.close();
        return bytes.toByteArray();
    }

    /** @param config the JSON of the key config */
    public Path writeImage(Path file, String architecture, String config) throws IOException {
        byte[] layer = finish();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream output = usesZstd ? new ZstdOutputStream(compressed) : new GZIPOutputStream(compressed)) {
            output.write(layer);
        }
        if (usesZstd) {
            // Podman appends skippable frames, such as this one with two bytes.
            compressed.write(HexFormat.of().parseHex("502a4d18020000000102"));
        }
        ArchiveBuilder archive = new ArchiveBuilder();
        String image =
                "{\"os\": \"linux\", \"architecture\": \"%s\", \"config\": %s, \"rootfs\": {\"diff_ids\": [\"sha256:%s\"]}}"
                        .formatted(architecture, config, DigestUtils.sha256Hex(layer));
        String manifest = "{\"config\": %s, \"layers\": [%s]}"
                .formatted(archive.blob(image.getBytes(UTF_8)), archive.blob(compressed.toByteArray()));
        archive.file("index.json", "{\"manifests\": [" + archive.blob(manifest.getBytes(UTF_8)) + "]}");
        return Files.write(file, archive.finish());
    }

    private String blob(byte[] content) throws IOException {
        String digest = DigestUtils.sha256Hex(content);
        file("blobs/sha256/" + digest, content);
        return "{\"digest\": \"sha256:" + digest + "\"}";
    }
}
