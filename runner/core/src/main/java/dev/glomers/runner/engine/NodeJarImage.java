package dev.glomers.runner.engine;

import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import dev.glomers.runner.support.UserError;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * An image that is another one with the runner's {@code node.jar} on top. Unlike a mount, this works with a daemon on
 * another machine, nodes get a class-data archive that fits their jar, and one name is enough for {@code docker run} to
 * reproduce a test.
 *
 * @param sha256 the hash of the jar
 */
public record NodeJarImage(GlomersImage base, Path jar, String sha256) {
    /** The label with the id of the base. */
    public static final String BASE_LABEL = "glomers.node-jar-added-to";

    private static final String REPOSITORY = "glomers-node";
    private static final int HASH_DIGITS_IN_TAG = 12;

    /** The same base and jar give the same name on every machine. */
    String name() {
        return REPOSITORY + ":" + base.shortId() + "-" + sha256.substring(0, HASH_DIGITS_IN_TAG);
    }

    /** Builds the image unless an earlier run did, which takes a few seconds. */
    GlomersImage get() {
        Optional<GlomersImage> existing = Docker.image(name());
        if (existing.isPresent()) {
            return existing.get();
        }
        try {
            Docker.client()
                    .buildImageCmd(new ByteArrayInputStream(context()))
                    .withTags(Set.of(name()))
                    .withLabels(Map.of(BASE_LABEL, base.id(), GlomersImage.hashLabel("node-jar"), sha256))
                    .withNetworkMode("none")
                    .withRemove(true)
                    .withForcerm(true)
                    .start()
                    .awaitImageId();
        } catch (IOException | RuntimeException e) {
            // The client wraps all exceptions of its connection.
            throw UserError.ofMachine("Docker can't add " + jar + " to the image: " + Docker.rootMessage(e));
        }
        // Each docker build leaves the image that it replaces without a name, but a named copy would keep it forever.
        removeCopies(id -> !id.equals(base.id()) && hasNoName(id));
        return Docker.image(name())
                .orElseThrow(() -> UserError.ofMachine("Docker built the image, but does not have " + name()));
    }

    private byte[] context() throws IOException {
        byte[] content = Files.readAllBytes(jar);
        if (!DigestUtils.sha256Hex(content).equals(sha256)) {
            throw new IOException("the jar has changed since this command began; run it again");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            add(tar, "Dockerfile", dockerfile().getBytes(StandardCharsets.UTF_8));
            add(tar, "node.jar", content);
        }
        return bytes.toByteArray();
    }

    private String dockerfile() {
        InspectImageResponse found = Docker.client().inspectImageCmd(base.id()).exec();
        ContainerConfig config = found.getConfig();
        String user = config == null ? "" : Objects.requireNonNullElse(config.getUser(), "");
        // A jar so broken that the training fails must fail in its tests, where the user sees why.
        String archive = "RUN rm -f " + ImagePaths.NODE_JAR.replace(".jar", ".jsa") + "; timeout 120 "
                + ImagePaths.MAKE_ARCHIVE + " </dev/null || true\n";
        return "FROM " + base.id() + "\n"
                + "COPY node.jar " + ImagePaths.NODE_JAR + "\n"
                + (user.isEmpty() ? archive : "USER root\n" + archive + "USER " + user + "\n");
    }

    private static void add(TarArchiveOutputStream tar, String name, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /** Removes the images that were made of a base, which would keep it from being removed. Those in use stay. */
    public static void removeAllOf(GlomersImage base) {
        removeCopies(base.id()::equals);
    }

    private static boolean hasNoName(String id) {
        return Docker.image(id).map(GlomersImage::names).orElse(List.of()).isEmpty();
    }

    private static void removeCopies(Predicate<String> isOfBase) {
        for (GlomersImage image : Docker.images()) {
            String baseId = image.labels().get(BASE_LABEL);
            boolean isOurs = image.names().stream().allMatch(name -> name.startsWith(REPOSITORY + ":"));
            if (isOurs && baseId != null && isOfBase.test(baseId)) {
                Docker.removeImage(image.id());
            }
        }
    }
}
