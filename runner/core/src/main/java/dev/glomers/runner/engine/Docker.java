package dev.glomers.runner.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerConfig;
import dev.glomers.bench.process.os.ProcessOwner;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Docker daemon that the {@code docker} command uses, with its images and containers. */
public final class Docker {
    static final String CELL_LABEL = "glomers.cell";

    /** The message of docker-java for an error that the daemon reports. */
    private static final Pattern REPORTED =
            Pattern.compile("(?s)Status \\d+: \\{.*\"message\": ?\"((?:[^\"\\\\]|\\\\.)*)\".*");

    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MAX_POLLS = 20;

    private static final String WORKING_DIRECTORY = "/work";

    private Docker() {}

    private static final class First {
        private static final DaemonConnection CONNECTION = DaemonConnection.open(
                System.getenv(), Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home", "/"))));
    }

    public static boolean answers() {
        return problem().isEmpty();
    }

    /** Why no daemon can be used, with the fix; empty if one answers. */
    public static Optional<String> problem() {
        return First.CONNECTION instanceof DaemonConnection.Missing missing
                ? Optional.of(missing.why())
                : Optional.empty();
    }

    /** Call this only if {@link #answers}. */
    public static DockerDaemon daemon() {
        return ((DaemonConnection.Open) First.CONNECTION).daemon();
    }

    /** Call this only if {@link #answers}. */
    public static DockerClient client() {
        return ((DaemonConnection.Open) First.CONNECTION).client();
    }

    /** Finds an image by its name or id. Pulls nothing. */
    public static Optional<GlomersImage> image(String name) {
        try {
            InspectImageResponse found = client().inspectImageCmd(name).exec();
            Optional<ContainerConfig> config = Optional.ofNullable(found.getConfig());
            return Optional.of(new GlomersImage(
                    String.valueOf(found.getId()),
                    Stream.ofNullable(found.getRepoTags())
                            .flatMap(List::stream)
                            .sorted()
                            .toList(),
                    new TreeMap<>(config.map(ContainerConfig::getLabels).orElse(Map.of())),
                    config.map(ContainerConfig::getWorkingDir)
                            .filter(path -> !path.isEmpty() && !path.equals("/"))
                            .orElse(WORKING_DIRECTORY),
                    Optional.ofNullable(found.getCreated()).map(Instant::parse).orElse(Instant.EPOCH),
                    Optional.ofNullable(found.getSize()).orElse(0L)));
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    /** All images with a harness and a name, newest first. */
    public static List<GlomersImage> images() {
        return images(GlomersImage.HARNESS_LABEL, false)
                .sorted(Comparator.comparing(GlomersImage::created).reversed().thenComparing(GlomersImage::id))
                .toList();
    }

    /** Images and steps of builds that have no name, and on which no other image is based. */
    public static List<GlomersImage> untaggedImages() {
        return Stream.of(GlomersImage.HARNESS_LABEL, GlomersImage.STAGE_LABEL)
                .flatMap(label -> images(label, true))
                .filter(image -> image.names().isEmpty())
                .distinct()
                .toList();
    }

    private static Stream<GlomersImage> images(String label, boolean isDangling) {
        return client().listImagesCmd().withLabelFilter(label).withDanglingFilter(isDangling).exec().stream()
                .flatMap(image -> image(image.getId()).stream());
    }

    /** Removes an image, unless it has a name, or a container or another image uses it. Returns whether it is gone. */
    public static boolean removeImage(String id) {
        try {
            client().removeImageCmd(id).exec();
            return true;
        } catch (DockerException e) {
            return false;
        }
    }

    /** A container whose runner was killed, and the id of its cell. */
    public record Orphan(String id, String cell) {}

    public static List<Orphan> orphans() {
        return client()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(List.of(ProcessOwner.LABEL))
                .exec()
                .stream()
                .filter(container -> ProcessOwner.isGone(container.getLabels().getOrDefault(ProcessOwner.LABEL, "")))
                .map(container ->
                        new Orphan(container.getId(), container.getLabels().getOrDefault(CELL_LABEL, "?")))
                .toList();
    }

    /**
     * Whether the daemon keeps answering. A daemon that shuts down kills its containers first, and still answers for a
     * while.
     */
    static boolean staysUp() throws InterruptedException {
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            try {
                client().pingCmd().exec();
            } catch (RuntimeException e) {
                // The client has many exceptions for a missing daemon.
                return false;
            }
            Thread.sleep(POLL.toMillis());
        }
        return true;
    }

    /** Removes a container, running or not, with its volumes. */
    public static void remove(String containerId) {
        try {
            client().removeContainerCmd(containerId)
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec();
        } catch (RuntimeException e) {
            // It is already gone, or no daemon answers. Then the next run or glomers clean will remove it.
        }
    }

    /** The message of the first cause, in one line. */
    public static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof UnknownHostException) {
            return "unknown host";
        }
        if (root instanceof TimeoutException) {
            return "it took too long";
        }
        String message = Optional.ofNullable(root.getMessage()).orElse(root.toString());
        Matcher reported = REPORTED.matcher(message);
        if (reported.matches()) {
            return reported.group(1).replace("\\\"", "\"").replace("\\n", " ").strip();
        }
        return message.lines().findFirst().orElse(root.toString()).strip();
    }
}
