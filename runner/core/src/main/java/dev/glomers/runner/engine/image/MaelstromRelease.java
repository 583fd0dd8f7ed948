package dev.glomers.runner.engine.image;

import dev.glomers.runner.support.UserError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;

/** A release of Maelstrom for an image, with the hash of {@code maelstrom.tar.bz2}. */
public record MaelstromRelease(String version, URI url, String sha256) {
    /** Where the Dockerfile expects it, relative to the checkout. */
    static final String FILE = ".maelstrom/maelstrom.tar.bz2";
    /** The build argument with the hash of the default release. */
    static final String PINNED_SHA256 = "MAELSTROM_SHA256";

    private static final String PINNED_VERSION = "MAELSTROM_VERSION";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
    private static final int BUFFER = 1 << 16;

    /** The release for these options. Null means the Dockerfile's default. */
    public static MaelstromRelease of(Checkout checkout, @Nullable String version, @Nullable String sha256) {
        Map<String, String> defaults = checkout.defaults();
        String pinned = required(defaults, PINNED_VERSION);
        String wanted = version == null ? pinned : version;
        if (!wanted.matches("[\\w.+-]+")) {
            throw new UserError(
                    "--maelstrom-version: found \"" + wanted + "\"\n    expected a version such as " + pinned);
        }
        if (!wanted.equals(pinned) && sha256 == null) {
            throw new UserError("--maelstrom-version: found " + wanted + " without --sha256"
                    + "\n    add the SHA-256 of its maelstrom.tar.bz2; only that of " + pinned + " is known");
        }
        String hash = sha256 == null ? required(defaults, PINNED_SHA256) : sha256;
        if (!hash.matches("[0-9a-f]{64}")) {
            throw new UserError("--sha256: found \"" + hash
                    + "\"\n    expected 64 hexadecimal digits in lower case, as sha256sum prints them");
        }
        String url = required(defaults, "MAELSTROM_URL").replace("${" + PINNED_VERSION + "}", wanted);
        return new MaelstromRelease(wanted, URI.create(url), hash);
    }

    private static String required(Map<String, String> defaults, String name) {
        return Optional.ofNullable(defaults.get(name))
                .orElseThrow(() -> new UserError(
                        "the Dockerfile has no line ARG " + name + "=...\n    restore it: git checkout Dockerfile"));
    }

    /** Where the file is stored in the checkout. Only the name of another release contains its version. */
    Path kept(Checkout checkout) {
        Path usual = checkout.folder().resolve(FILE);
        boolean isUsual = version.equals(checkout.defaults().get(PINNED_VERSION));
        return isUsual ? usual : usual.resolveSibling("maelstrom-" + version + ".tar.bz2");
    }

    /** Returns the given file, or the one in the checkout, which is downloaded if necessary. Checks its hash. */
    public Path file(Checkout checkout, @Nullable Path given, ProxySettings proxies, Download watcher) {
        Path file = given == null ? kept(checkout) : given;
        if (given != null && !Files.isRegularFile(given)) {
            throw new UserError("--maelstrom-tarball: found no file " + given + "\n    expected a maelstrom.tar.bz2");
        }
        if (!Files.exists(file)) {
            download(file, proxies, watcher);
        }
        check(file, given == null ? "delete it to download it again, or" : "use another file, or");
        return file;
    }

    private void check(Path file, String fix) {
        try {
            String found = Checkout.sha256(file);
            if (!found.equals(sha256)) {
                throw new UserError(file + " is not the release that was expected:\n    SHA-256 expected "
                        + sha256 + " (Maelstrom " + version + ")\n    SHA-256 found    " + found + "\n    " + fix
                        + " if you trust it, add --sha256 " + found);
            }
        } catch (IOException e) {
            throw new UserError(file + " can't be read: " + e.getMessage());
        }
    }

    /** Shows the progress of a download. */
    public interface Download {
        void began(URI from);

        /** @param of the size of the file in bytes; negative if it is unknown */
        void progressed(long bytes, long of);
    }

    private void download(Path file, ProxySettings proxies, Download watcher) {
        watcher.began(url);
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new UncheckedIOException("the directory for " + file + " can't be created: " + e.getMessage(), e);
        }
        try {
            fetch(proxies, part, watcher);
            check(part, "a proxy may have changed it; download it from elsewhere, or");
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            String message = "Maelstrom's release can't be downloaded: " + reason(e)
                    + "\n    from " + url + "; " + proxies.described()
                    + "\n  You can:"
                    + "\n    download it on another machine, and copy it to " + file
                    + "\n    use a proxy: https_proxy=http://HOST:PORT ./glomers image build"
                    + "\n    use the simulator instead of Maelstrom: ./glomers image build --target bench";
            String cause = "Maelstrom's release can't be downloaded from " + url.getHost() + ": " + reason(e)
                    + ". Download " + url + " on another machine, and copy it to " + file;
            throw Unobtainable.error(cause, message);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw UserError.ofMachine("interrupted while downloading " + url);
        } finally {
            FileUtils.deleteQuietly(part.toFile());
        }
    }

    private void fetch(ProxySettings proxies, Path to, Download watcher) throws IOException, InterruptedException {
        HttpClient.Builder client = HttpClient.newBuilder()
                .connectTimeout(CONNECT_TIMEOUT)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .proxy(proxies);
        proxies.authenticator(url).ifPresent(authenticator -> {
            // By default, the JDK sends no passwords to proxies for https.
            System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
            client.authenticator(authenticator);
        });
        HttpRequest request =
                HttpRequest.newBuilder(url).timeout(RESPONSE_TIMEOUT).build();
        HttpResponse<InputStream> response = client.build().send(request, HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream in = response.body();
                OutputStream out = Files.newOutputStream(to)) {
            if (response.statusCode() != 200) {
                throw new IOException("the response had HTTP status " + response.statusCode());
            }
            long length = response.headers().firstValueAsLong("content-length").orElse(-1);
            long total = 0;
            for (byte[] block = nextBlock(in); block.length > 0; block = nextBlock(in)) {
                out.write(block);
                total += block.length;
                watcher.progressed(total, length);
            }
        }
    }

    /** The request's timeout ends with the headers, and a proxy can also stall in the body. */
    private static byte[] nextBlock(InputStream body) throws IOException, InterruptedException {
        FutureTask<byte[]> block = new FutureTask<>(() -> body.readNBytes(BUFFER));
        ForkJoinPool.commonPool().execute(block);
        try {
            return block.get(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("the download has stalled");
        }
    }

    /** Explains exceptions that have no message. */
    private static String reason(IOException failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return switch (root.getClass().getSimpleName()) {
            case "UnresolvedAddressException", "UnknownHostException" -> "the host is unknown";
            case "ClosedChannelException", "ConnectException" -> "the host does not respond";
            case "HttpConnectTimeoutException", "HttpTimeoutException" -> "no response in time";
            default -> Optional.ofNullable(root.getMessage()).orElse(root.toString());
        };
    }

    /** The version of a Maelstrom, from the file that Leiningen writes for Maven. Empty if there is none. */
    public static Optional<String> versionOfJar(Path jar) {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(jar))) {
            return versionOfJar(file);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The same for {@code maelstrom.tar.bz2}, which takes some seconds. */
    public static Optional<String> versionOfTarball(Path tarball) {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new BZip2CompressorInputStream(new BufferedInputStream(Files.newInputStream(tarball))))) {
            for (TarArchiveEntry file = tar.getNextEntry(); file != null; file = tar.getNextEntry()) {
                if (file.getName().endsWith("lib/maelstrom.jar")) {
                    return versionOfJar(tar);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> versionOfJar(InputStream bytes) throws IOException {
        ZipInputStream jar = new ZipInputStream(bytes);
        for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
            if (entry.getName().equals("META-INF/maven/maelstrom/maelstrom/pom.properties")) {
                Properties properties = new Properties();
                properties.load(jar);
                return Optional.ofNullable(properties.getProperty("version"));
            }
        }
        return Optional.empty();
    }
}
