package dev.glomers.runner.archive;

import dev.glomers.bench.support.ShellWords;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that a run read besides those that come with Glomers, which a container needs to reproduce its cells. They
 * are stored among the facts of {@link RunManifest#provenance}.
 *
 * @param experiment the absolute path of the experiment's file, or a path relative to the experiments that come with
 *     Glomers
 * @param paths absolute paths of files and directories; none is inside another
 * @param glomersJar the jar of the bench, if it may differ from that of an image of the same commit
 * @param cellsByNodeDirectory for each directory that was mounted as {@code /node}, the ids of its cells
 * @param isInContainer whether the run itself was started in a container of our image, so that all paths are the
 *     container's
 */
public record RunInputs(
        Path experiment,
        List<Path> paths,
        Optional<Path> glomersJar,
        SortedMap<Path, List<String>> cellsByNodeDirectory,
        boolean isInContainer) {
    private static final String PREFIX = "input-";
    private static final String EXPERIMENT = PREFIX + "experiment";
    private static final String PATH = PREFIX + "path ";
    private static final String JAR = PREFIX + "glomers-jar";
    private static final String NODE_DIRECTORY = PREFIX + "node-directory ";
    private static final String CONTAINER = PREFIX + "in-container";

    /** Between the values of shards that were merged. */
    private static final String BETWEEN_SHARDS = "; ";

    /** Empty for a run of a version that did not record its inputs. */
    public static Optional<RunInputs> in(SortedMap<String, String> provenance) {
        SortedMap<Path, List<String>> nodes = new TreeMap<>();
        provenance.forEach((fact, value) -> {
            if (fact.startsWith(NODE_DIRECTORY)) {
                nodes.put(absolute(fact.substring(NODE_DIRECTORY.length())), List.of(value.split(";? ", -1)));
            }
        });
        List<Path> paths = provenance.keySet().stream()
                .filter(fact -> fact.startsWith(PATH))
                .map(fact -> absolute(fact.substring(PATH.length())))
                .toList();
        return path(provenance, EXPERIMENT)
                .map(file ->
                        new RunInputs(file, paths, path(provenance, JAR), nodes, provenance.containsKey(CONTAINER)));
    }

    private static Optional<Path> path(SortedMap<String, String> provenance, String fact) {
        return Optional.ofNullable(provenance.get(fact)).map(RunInputs::absolute);
    }

    /**
     * The path that a fact names. In a published file, it begins with a dot or a tilde. Any other relative path is that of
     * a bundled experiment, and stays as it is.
     */
    static Path absolute(String fact) {
        String path = fact.split(BETWEEN_SHARDS, -1)[0];
        return path.matches("(?s)(~|\\.\\.?)(/.*)?")
                ? Path.of(ShellWords.withHome(path + "/")).toAbsolutePath().normalize()
                : Path.of(path);
    }

    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>();
        facts.put(EXPERIMENT, experiment.toString());
        paths.forEach(path -> facts.put(PATH + path, ""));
        glomersJar.ifPresent(jar -> facts.put(JAR, jar.toString()));
        cellsByNodeDirectory.forEach((directory, ids) -> facts.put(NODE_DIRECTORY + directory, String.join(" ", ids)));
        if (isInContainer) {
            facts.put(CONTAINER, "true");
        }
        return facts;
    }

    public static boolean isFact(String name) {
        return name.startsWith(PREFIX);
    }

    public Optional<Path> nodeDirectory(String cellId) {
        return cellsByNodeDirectory.entrySet().stream()
                .filter(entry -> entry.getValue().contains(cellId))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
