package dev.glomers.runner.engine.image;

import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.exception.DockerException;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.NodeJarImage;
import dev.glomers.runner.support.UserError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Builds an image with the daemon's classic builder, with the bench if there is no release, and removes the one that it
 * replaces.
 */
public record ImageBuild(
        Checkout checkout,
        String tag,
        Optional<WithRelease> release,
        List<String> packages,
        ProxySettings proxies,
        Map<String, String> labels,
        boolean fromScratch) {
    /** The packages for nodes in Python, Ruby, Node.js, Elixir and Erlang. */
    public static final List<String> LANGUAGES =
            List.of("python3", "ruby", "nodejs", "elixir", "openjdk-25-jre-headless");
    /** The label with the commit, and {@code +} if files had changed. */
    public static final String COMMIT_LABEL = "glomers.commit";

    private static final String PART = "[a-z0-9]+(?:(?:\\.|_{1,2}|-+)[a-z0-9]+)*";
    private static final Pattern NAME = Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9.-]*(?::[0-9]+)?/)?" + PART + "(?:/"
            + PART + ")*(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?");
    private static final Duration MAX_BUILD_TIME = Duration.ofMinutes(10);
    private static final int MAX_INSTRUCTION_LENGTH = 100;
    /** Only images with Maelstrom use these stages. */
    private static final Set<String> STAGES_OF_MAELSTROM = Set.of("release");

    public record WithRelease(MaelstromRelease release, Path file) {}

    /** Shows the progress of a build. */
    public interface Watcher {
        /** Called at the start of each instruction in the Dockerfile. */
        void step(int number, int of, String instruction);
    }

    /**
     * The image that had the name before may still be there, because something uses it. Unnamed ones of earlier builds
     * are cleared.
     */
    public record Built(GlomersImage image, Optional<GlomersImage> replaced, boolean isReplacedGone, int cleared) {}

    /** Checks the name of an image. The daemon would close the connection for a wrong name. */
    public static void checkName(String tag) {
        if (!NAME.matcher(tag).matches()) {
            throw new UserError("--tag: found \"" + tag
                    + "\"\n    expected a name for an image, such as glomers or registry:5000/me/glomers:mine");
        }
    }

    public Built run(Watcher watcher) {
        checkout.check();
        Optional<GlomersImage> before = Docker.image(tag);
        BuildOutput output = new BuildOutput(watcher);
        try {
            build(output);
        } catch (DockerException e) {
            throw UserError.ofMachine("Docker can't build the image: " + Docker.rootMessage(e));
        } catch (IOException e) {
            throw new UncheckedIOException("the image can't be built: " + e.getMessage(), e);
        }
        output.failure.ifPresent(failure -> {
            String message = failed(output, failure);
            throw output.unobtainable()
                    .map(what -> Unobtainable.error("Docker can't download " + what, message))
                    .orElseGet(() -> UserError.ofMachine(message));
        });
        GlomersImage image = Docker.image(tag)
                .orElseThrow(() -> UserError.ofMachine("Docker built the image, but does not have " + tag));
        Optional<GlomersImage> replaced = before.filter(old -> !old.id().equals(image.id()));
        replaced.filter(old -> old.names().size() <= 1).ifPresent(NodeJarImage::removeAllOf);
        boolean isGone = replaced.filter(old -> old.names().size() <= 1 && Docker.removeImage(old.id()))
                .isPresent();
        return new Built(image, replaced, isGone, clear(output.layers));
    }

    private void build(BuildOutput output) throws IOException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            Path context = temporary.privateFile("context.tar");
            checkout.writeContext(release.map(WithRelease::file), context);
            try (InputStream tar = new BufferedInputStream(Files.newInputStream(context))) {
                command(tar).exec(output).awaitCompletion();
            } catch (DockerException e) {
                throw e;
            } catch (RuntimeException e) {
                // The client wraps all exceptions of its connection.
                throw UserError.ofMachine("the connection to the Docker daemon failed: " + Docker.rootMessage(e));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw UserError.ofMachine("interrupted while the image was built");
        }
    }

    private BuildImageCmd command(InputStream context) {
        Map<String, String> allLabels = new TreeMap<>(labels);
        allLabels.put(GlomersImage.NAME_LABEL, tag);
        allLabels.put(GlomersImage.PACKAGES_LABEL, String.join(" ", packages));
        checkout.jars().forEach((jar, hash) -> allLabels.put(GlomersImage.hashLabel(jar), hash));
        BuildImageCmd command = Docker.client()
                .buildImageCmd(context)
                .withTags(Set.of(tag))
                .withTarget(release.isPresent() ? "maelstrom" : "bench")
                .withNoCache(fromScratch)
                .withRemove(true)
                .withForcerm(true)
                // The context contains them, so the Dockerfile doesn't have to compile them.
                .withBuildArg("JARS", "given")
                .withLabels(allLabels);
        if (!packages.isEmpty()) {
            command.withBuildArg("PACKAGES", String.join(" ", packages));
        }
        Optional.ofNullable(labels.get(COMMIT_LABEL)).ifPresent(commit -> command.withBuildArg("COMMIT", commit));
        proxies.buildArguments().forEach(command::withBuildArg);
        release.map(WithRelease::release)
                .ifPresent(each -> command.withBuildArg("MAELSTROM_VERSION", each.version())
                        .withBuildArg(MaelstromRelease.PINNED_SHA256, each.sha256()));
        // A container can't reach a proxy on this machine from its own network.
        return proxies.areLocal() ? command.withNetworkMode("host") : command;
    }

    private String failed(BuildOutput output, String failure) {
        StringBuilder text = new StringBuilder();
        output.lastLines.forEach(line -> text.append("    | ").append(line).append('\n'));
        text.append("the build failed at: ")
                .append(Cut.at(output.lastStep.replaceAll("\\s+", " "), MAX_INSTRUCTION_LENGTH))
                .append("\n    ")
                // Without the instruction, which the message repeats.
                .append(failure.strip().replaceFirst("(?s)^The command '.*' returned", "it returned"));
        if (output.lastStep.startsWith("FROM ")) {
            text.append("\n    the base image is not on this machine, and Docker can't fetch it. Behind a proxy,"
                    + " Docker's daemon needs it in its own configuration;\n    on a Debian, .ci/docker-engine makes"
                    + " the base image from Debian's packages, as root");
        } else if (output.unobtainable().isPresent()) {
            text.append("\n    Debian's packages have to be reached from inside the build; " + proxies.described()
                    + "\n    behind a proxy: http_proxy=http://HOST:PORT https_proxy=http://HOST:PORT"
                    + " ./glomers image build");
        }
        return text.toString();
    }

    /**
     * Removes unnamed images, except for those that make the next build fast, or are so new that a build may still use
     * them.
     */
    private int clear(Set<String> layers) {
        Instant young = Instant.now().minus(MAX_BUILD_TIME);
        return (int) Docker.untaggedImages().stream()
                .filter(image -> !layers.contains(image.shortId()))
                .filter(image -> image.created().isBefore(young))
                .filter(image -> release.isPresent()
                        || !STAGES_OF_MAELSTROM.contains(image.labels().getOrDefault(GlomersImage.STAGE_LABEL, "")))
                .filter(image -> Docker.removeImage(image.id()))
                .count();
    }
}
