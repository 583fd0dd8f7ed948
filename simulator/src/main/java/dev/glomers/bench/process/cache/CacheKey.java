package dev.glomers.bench.process.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.process.volume.FileTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The digest of all that can affect the files of a system: its description, its mounts, Glomers and this machine. */
public final class CacheKey {
    private static @Nullable String ofInstallation;

    private final MessageDigest digest;

    private CacheKey() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** @param mounts files and directories, which may be missing */
    public static String of(String description, List<Path> mounts) throws IOException {
        CacheKey key = new CacheKey();
        key.add(installation());
        key.add(description);
        for (Path mount : mounts) {
            key.addFiles(mount);
        }
        return key.text();
    }

    static String ofContent(Path file) throws IOException {
        CacheKey key = new CacheKey();
        key.digest.update(Files.readAllBytes(file));
        return key.text();
    }

    private static synchronized String installation() throws IOException {
        if (ofInstallation == null) {
            CacheKey key = new CacheKey();
            key.addFiles(TracerProgram.ours().file());
            key.addOwnCode();
            key.add(System.getProperty("os.version") + " " + FileTree.ownIds());
            key.add(processor());
            ofInstallation = key.text();
        }
        return ofInstallation;
    }

    private void addOwnCode() throws IOException {
        CodeSource code = CacheKey.class.getProtectionDomain().getCodeSource();
        try {
            if (code != null && code.getLocation().getProtocol().equals("file")) {
                addFiles(Path.of(code.getLocation().toURI()));
                return;
            }
        } catch (URISyntaxException e) {
            // Code that cannot be identified shares no entries with other JVMs.
        }
        add(UUID.randomUUID().toString());
    }

    /** Programs choose their instructions by the processor's features. */
    private static String processor() throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(Path.of("/proc/cpuinfo"), ISO_8859_1)) {
            return lines.lines()
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> line.matches("(model name|flags|Features|CPU part)\\s*:.*"))
                    .collect(Collectors.joining("\n"));
        }
    }

    /** As in Git's index, the status of a file stands for its content. No program can set back its time of change. */
    private void addFiles(Path root) throws IOException {
        add(root.toString());
        if (Files.exists(root)) {
            FileTree tree = FileTree.ofUser(root.toRealPath());
            tree.entries().forEach(entry -> add(entry.toString()));
            add(tree.unreadable().toString());
        }
    }

    private void add(String text) {
        digest.update((text.length() + ":" + text).getBytes(UTF_8));
    }

    private String text() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
