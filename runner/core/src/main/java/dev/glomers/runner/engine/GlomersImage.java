package dev.glomers.runner.engine;

import dev.glomers.runner.archive.HarnessKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A Docker image with a harness. It has no names once it was replaced. Its size includes layers that it shares with
 * others.
 */
public record GlomersImage(
        String id,
        List<String> names,
        SortedMap<String, String> labels,
        String workingDirectory,
        Instant created,
        long bytes) {
    /** The harness of an image that has no label for it. */
    public static final String UNKNOWN_HARNESS = "unknown harness";

    public static final String HARNESS_LABEL = "glomers.harness";
    public static final String TARBALL_LABEL = "glomers.maelstrom-sha256";
    /** Marks images that are only steps of a build. */
    public static final String STAGE_LABEL = "glomers.stage";
    /** The name under which the image was built. Images that are based on it inherit this label. */
    public static final String NAME_LABEL = "glomers.image";

    public static final String PACKAGES_LABEL = "glomers.packages";

    private static final String LABEL_PREFIX = "glomers.";
    private static final String HASH_SUFFIX = "-sha256";

    public static String hashLabel(String jar) {
        return LABEL_PREFIX + jar + HASH_SUFFIX;
    }

    public String harness() {
        return labels.getOrDefault(HARNESS_LABEL, UNKNOWN_HARNESS);
    }

    /** Whether the simulator stands in for Maelstrom. */
    public boolean hasBench() {
        return HarnessKind.of(harness()) == HarnessKind.SIMULATOR;
    }

    /** The id as {@code docker images} shows it. */
    public String shortId() {
        String digits = id.replaceFirst("^sha256:", "");
        return digits.substring(0, Math.min(12, digits.length()));
    }

    /** Whether the image or its base was built with {@code --languages}. */
    public boolean hasLanguages() {
        return !labels.getOrDefault(PACKAGES_LABEL, "").isEmpty();
    }

    /** The Glomers image on which the user built this one; empty if this is a Glomers image itself. */
    public Optional<String> base() {
        return Optional.ofNullable(labels.get(NAME_LABEL))
                .filter(name -> !names.contains(name) && !names.contains(name + ":latest"));
    }

    /** Images that were built with {@code docker build} have no labels for their jars. */
    public boolean knowsItsJars() {
        return labels.keySet().stream().anyMatch(label -> label.endsWith("-jar" + HASH_SUFFIX));
    }

    /** The jars that differ from these, which have their SHA-256 by name. */
    public List<String> otherJars(SortedMap<String, String> jars) {
        return jars.entrySet().stream()
                .filter(jar -> !labels.getOrDefault(hashLabel(jar.getKey()), jar.getValue())
                        .equals(jar.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the harness is another bench than that of these jars. The engine replaces {@code node.jar} by itself. */
    public boolean hasOtherBench(SortedMap<String, String> jars) {
        return hasBench() && otherJars(jars).contains("bench-jar");
    }
}
