package dev.glomers.runner.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.io.file.PathUtils;

/**
 * The whole image, built once for all tests, as docs/experiments.md says for a machine that can't reach GitHub. The release
 * of Maelstrom contains {@link MaelstromStandIn}. Glomers does not know this, and treats it like Maelstrom.
 */
final class MaelstromImage {
    static final String NAME = "glomers-it:maelstrom";
    private static final Path CONTEXT = Command.project().resolve("runner/target/docker/context");
    private static final int EXECUTABLE = 0100755;
    private static boolean isWritten;
    private static boolean isBuilt;

    private MaelstromImage() {}

    /** Its name. It stays behind, as the cache of the next build. */
    static synchronized String name() throws IOException, InterruptedException {
        if (!isBuilt) {
            // This has the layers that both need.
            BenchImage.name();
            Path context = context();
            Command.docker(
                            "build",
                            "--force-rm",
                            "--build-arg",
                            "MAELSTROM_SHA256=" + sha256(),
                            "--tag",
                            NAME,
                            context.toString())
                    .run()
                    .expect(0);
            isBuilt = true;
        }
        return NAME;
    }

    /** The image that {@code -Dglomers.image} names, or else this one. */
    static String underTest() throws IOException, InterruptedException {
        String named = System.getProperty("glomers.image");
        return named == null ? name() : named;
    }

    /** A copy of what the build reads, with the release in {@code .maelstrom}. */
    static synchronized Path context() throws IOException, InterruptedException {
        if (!isWritten) {
            if (Files.exists(CONTEXT)) {
                PathUtils.deleteDirectory(CONTEXT);
            }
            copyBuildContext(Files.createDirectories(CONTEXT));
            writeRelease(release(), Map.of());
            isWritten = true;
        }
        return CONTEXT;
    }

    static Path release() {
        return CONTEXT.resolve(".maelstrom/maelstrom.tar.bz2");
    }

    static String sha256() throws IOException {
        return new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(release());
    }

    /** Without the project's own .maelstrom, which may hold a release that somebody put there. */
    static void copyBuildContext(Path to) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("--archive", "--parents", "--target-directory", to.toString()));
        line.add(".dockerignore");
        Files.readAllLines(Command.project().resolve(".dockerignore")).stream()
                .filter(each -> each.startsWith("!") && !each.startsWith("!.maelstrom") && !each.startsWith("!.git/"))
                .map(each -> each.substring(1))
                .forEach(line::add);
        Command.of("cp", line.toArray(String[]::new))
                .in(Command.project())
                .run()
                .expect(0);
    }

    /** @param files more files beside Maelstrom's script, with their texts */
    static void writeRelease(Path tarball, Map<String, String> files) throws IOException {
        Files.createDirectories(tarball.getParent());
        try (OutputStream file = Files.newOutputStream(tarball);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(new BZip2CompressorOutputStream(file, 1))) {
            // The Dockerfile replaces this script by docker/maelstrom.
            add(tar, "maelstrom/maelstrom", new byte[0]);
            add(tar, "maelstrom/lib/maelstrom.jar", jar());
            for (Map.Entry<String, String> each : files.entrySet()) {
                add(tar, "maelstrom/" + each.getKey(), each.getValue().getBytes(UTF_8));
            }
        }
    }

    /** Takes the bench from the image, since bzip2 would need many seconds for it. */
    private static byte[] jar() throws IOException {
        String main = MaelstromStandIn.class.getName();
        String code = main.replace('.', '/') + ".class";
        String manifest = "Main-Class: " + main + "\nClass-Path: /opt/glomers/bench/target/bench.jar\n";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            add(jar, "META-INF/MANIFEST.MF", manifest.getBytes(UTF_8));
            add(jar, "META-INF/maven/maelstrom/maelstrom/pom.properties", "version=0.2.4\n".getBytes(UTF_8));
            add(jar, code, Files.readAllBytes(Command.project().resolve("runner/target/test-classes/" + code)));
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream jar, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        jar.putNextEntry(entry);
        jar.write(content);
    }

    private static void add(TarArchiveOutputStream tar, String name, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setModTime(0);
        entry.setMode(EXECUTABLE);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }
}
