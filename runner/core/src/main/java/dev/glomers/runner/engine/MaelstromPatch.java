package dev.glomers.runner.engine;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Our patch to Maelstrom in {@code docker/maelstrom-patch}, which adds faults, seeds the nemesis, and skips work that no verdict
 * needs. It changes what Maelstrom's JVM executes, and with that the history of a seed, so a run records how it was set.
 *
 * @param turnedOffBy the flag or the variable with which the user has turned the patch off
 * @param plots the value of {@link #PLOTS_VARIABLE}; empty if it is not set
 */
public record MaelstromPatch(Optional<String> turnedOffBy, String plots) {
    /** The flag that turns the patch off. */
    public static final String FLAG = "--no-maelstrom-patch";

    /** The only harness to which the patch adds faults. */
    public static final String RELEASE = "maelstrom 0.2.4";

    /** The ending of the patch's sources. */
    static final String SOURCES = ".clj";

    /** Beside the image's Maelstrom, {@code docker/check-patch} writes this file if a part of the patch does not apply. */
    static final String PROBLEM_FILE = "PATCH_PROBLEM";

    static final MaelstromPatch DEFAULT = new MaelstromPatch(Optional.empty(), "");

    /** The image's script {@code maelstrom} leaves the patch off its class path if this is {@code off}. */
    private static final String SWITCH_VARIABLE = "MAELSTROM_PATCH";

    /** With {@code all}, the patch lets Maelstrom draw all plots, and with {@code none}, only anomalies. */
    private static final String PLOTS_VARIABLE = "MAELSTROM_PLOTS";

    private static final String FACT = "maelstrom-patch";
    private static final String OFF = "off";

    /** What the user asked for, with the flag or with environment variables. */
    public static MaelstromPatch requested(boolean hasFlag, Map<String, String> environment) {
        Optional<String> variable =
                Optional.of(SWITCH_VARIABLE + "=" + OFF).filter(any -> OFF.equals(environment.get(SWITCH_VARIABLE)));
        return new MaelstromPatch(hasFlag ? Optional.of(FLAG) : variable, environment.getOrDefault(PLOTS_VARIABLE, ""));
    }

    public boolean isOn() {
        return turnedOffBy.isEmpty();
    }

    /** Says what the Maelstrom in this image lacks of the patch, and why. Starts a container, which takes a second. */
    public static Optional<String> warningOf(String name, GlomersImage image) {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode("none")
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
        return ImageContents.of(name, image, host)
                .patchProblem()
                .map(MaelstromPatch::warning)
                .or(() -> Optional.of("The patch of Glomers adds no faults to this Maelstrom, because it is not "
                                + RELEASE + ".")
                        .filter(any -> !image.harness().equals(RELEASE)));
    }

    /** @param problem the text of {@link #PROBLEM_FILE} */
    static String warning(String problem) {
        return "Maelstrom runs without the patch of Glomers, because " + problem + ". So it has only its own faults,"
                + " tests take longer, and the same seed gives each configuration other partitions.";
    }

    /** The SHA-256 of all sources of the patch, one after the other in the order of their paths. */
    public static String sha256(Path directory) throws IOException {
        MessageDigest digest = DigestUtils.getSha256Digest();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(SOURCES))
                    .sorted()
                    .toList()) {
                digest.update(Files.readAllBytes(file));
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The environment variables for the harness. */
    SortedMap<String, String> variables() {
        SortedMap<String, String> variables = new TreeMap<>();
        if (!isOn()) {
            variables.put(SWITCH_VARIABLE, OFF);
        }
        if (!plots.isEmpty()) {
            variables.put(PLOTS_VARIABLE, plots);
        }
        return variables;
    }

    /**
     * @param sha256 the hash of the patch that the harness loads unless it is off; empty if the runner can't tell what
     *     it loads
     * @param problem why the harness runs without the patch in any case
     */
    SortedMap<String, String> provenance(Optional<String> sha256, Optional<String> problem) {
        SortedMap<String, String> facts = new TreeMap<>();
        problem.ifPresent(reason -> facts.put(FACT + "-problem", reason));
        if (!isOn() || problem.isPresent()) {
            facts.put(FACT, OFF);
        } else if (sha256.isPresent()) {
            facts.put(FACT, "docker/maelstrom-patch");
            facts.put(FACT + "-sha256", sha256.get());
        } else {
            facts.put(FACT, "unknown");
        }
        if (!plots.isEmpty()) {
            facts.put("maelstrom-plots", plots);
        }
        return facts;
    }
}
