package dev.glomers.bench.process.image;

import dev.glomers.bench.support.NodeHost;
import dev.glomers.wire.Json;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A tar file with one image, in the format of {@code docker save} or in OCI's image layout. */
final class ImageArchive implements AutoCloseable {
    private static final int MAX_JSON_BYTES = 16 << 20;
    private static final int MAX_NESTING = 8;
    private static final int GZIP_MAGIC = 0x1f8b;
    private static final int ZSTD_MAGIC = 0x28b5;
    private static final String SAVE_AGAIN = "create it again with docker save --output FILE IMAGE";
    private static final String ARCHITECTURE = NodeHost.here().platformOfContainers();

    private final String name;
    private final TarFile tar;

    /** The paths of an image's parts in the archive. */
    private record Manifest(String config, List<String> layers) {}

    /** @param name what messages call the archive */
    ImageArchive(Path file, String name) throws IOException {
        this.name = name;
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new ImageException(
                    "no readable file at " + file,
                    "correct the path, or create it with docker save --output FILE IMAGE");
        }
        try {
            tar = new TarFile(file, "UTF-8");
        } catch (IOException | IllegalArgumentException e) {
            throw damaged("it is not a complete, uncompressed tar file");
        }
    }

    private ImageException damaged(String why) {
        return new ImageException("a damaged image archive " + name + ": " + why, SAVE_AGAIN);
    }

    /** Returns the image's configuration, after checking that this machine can run the image. */
    byte[] config() throws IOException {
        byte[] bytes = read(manifest().config());
        JsonNode config = parse(bytes);
        if (!isOfThisMachine(config)) {
            throw new ImageException(
                    "the image " + name + " for " + text(config, "os") + "/" + text(config, "architecture")
                            + ", which cannot run on this machine",
                    "pull or build it with --platform linux/" + ARCHITECTURE);
        }
        return bytes;
    }

    private static String text(JsonNode owner, String key) {
        return owner.path(key).isString() ? owner.path(key).stringValue() : "";
    }

    private static boolean isOfThisMachine(JsonNode platform) {
        return text(platform, "os").equals("linux")
                && text(platform, "architecture").equals(ARCHITECTURE);
    }

    /** Applies all layers, and checks each against its digest. */
    void unpackTo(ImageTree tree) throws IOException {
        List<String> layers = manifest().layers();
        List<String> digests = ImageConfig.texts(parse(config()).path("rootfs").path("diff_ids"));
        if (digests.size() != layers.size()) {
            throw damaged("it has " + layers.size() + " layers, but its configuration lists " + digests.size());
        }
        for (int i = 0; i < layers.size(); i++) {
            MessageDigest digest = DigestUtils.getSha256Digest();
            try (InputStream layer = new DigestInputStream(decompressed(layers.get(i)), digest)) {
                tree.apply(new TarArchiveInputStream(layer, "UTF-8"));
                layer.transferTo(OutputStream.nullOutputStream());
            } catch (ImageException e) {
                throw e;
            } catch (MalformedInputException e) {
                throw new ImageException(
                        "that layer " + (i + 1) + " of " + name + " cannot be decompressed: " + e.getMessage(),
                        "compress it with gzip, or with a zstd window of at most 8 MiB");
            } catch (IOException | IllegalArgumentException e) {
                throw new ImageException(
                        "that layer " + (i + 1) + " of " + name + " cannot be unpacked: " + e.getMessage(),
                        "check that the cache has room, or " + SAVE_AGAIN);
            }
            if (!digests.get(i).equals("sha256:" + HexFormat.of().formatHex(digest.digest()))) {
                throw damaged("layer " + (i + 1) + " does not have the digest that the image lists");
            }
        }
    }

    private InputStream decompressed(String path) throws IOException {
        InputStream bytes = new BufferedInputStream(open(path), 1 << 16);
        bytes.mark(2);
        int magic = (bytes.read() << 8) | bytes.read();
        bytes.reset();
        return switch (magic) {
            case GZIP_MAGIC -> new GZIPInputStream(bytes, 1 << 16);
            case ZSTD_MAGIC -> new ZstdInputStream(new ZstdDataFrames(bytes));
            default -> bytes;
        };
    }

    private Manifest manifest() throws IOException {
        if (find("manifest.json").isPresent()) {
            JsonNode image = only(List.copyOf(parse(read("manifest.json")).values()));
            return new Manifest(text(image, "Config"), ImageConfig.texts(image.path("Layers")));
        }
        if (find("index.json").isEmpty()) {
            throw damaged("it has neither manifest.json nor index.json");
        }
        JsonNode json = parse(read("index.json"));
        for (int depth = 0; json.has("manifests") && depth < MAX_NESTING; depth++) {
            List<JsonNode> all = List.copyOf(json.path("manifests").values());
            List<JsonNode> fitting = all.stream()
                    .filter(each -> !each.has("platform") || isOfThisMachine(each.path("platform")))
                    .toList();
            // If none fits, the first one's configuration gives the error its platform.
            json = parse(read(blob(fitting.isEmpty() && !all.isEmpty() ? all.get(0) : only(fitting))));
        }
        return new Manifest(
                blob(json.path("config")),
                json.path("layers").values().stream().map(ImageArchive::blob).toList());
    }

    private static String blob(JsonNode descriptor) {
        return "blobs/" + text(descriptor, "digest").replace(':', '/');
    }

    private JsonNode only(List<JsonNode> images) throws ImageException {
        if (images.size() != 1) {
            throw new ImageException(images.size() + " images in " + name, "save exactly one image in the archive");
        }
        return images.get(0);
    }

    private Optional<TarArchiveEntry> find(String path) {
        return tar.getEntries().stream()
                .filter(entry -> entry.getName().equals(path) || entry.getName().equals("./" + path))
                .findFirst();
    }

    /** Docker stores a layer that occurs twice as a link to the first. */
    private InputStream open(String path) throws IOException {
        Optional<TarArchiveEntry> entry = find(path)
                .flatMap(found -> found.isSymbolicLink()
                        ? find(found.getLinkName().replaceFirst("^[.][.]/", ""))
                        : Optional.of(found));
        return tar.getInputStream(entry.orElseThrow(() -> damaged("it lacks the file " + path)));
    }

    private byte[] read(String path) throws IOException {
        try (InputStream bytes = open(path)) {
            return bytes.readNBytes(MAX_JSON_BYTES);
        }
    }

    private JsonNode parse(byte[] json) throws ImageException {
        try {
            return Json.read(json);
        } catch (JacksonException | IllegalArgumentException e) {
            throw damaged("its manifest or configuration is not valid JSON");
        }
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
