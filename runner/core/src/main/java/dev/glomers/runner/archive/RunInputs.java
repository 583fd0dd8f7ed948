package dev.glomers.runner.archive;

import dev.glomers.bench.support.ShellWords;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that a run read besides those that come with Glomers, and the project in which somebody else finds them. They
 * are stored among the facts of {@link RunManifest#provenance}.
 *
 * @param experiment the absolute path of the experiment's file, or a path relative to the experiments that come with
 *     Glomers
 * @param paths absolute paths of files and directories; none is inside another
 * @param project the root of the repository that has all paths, or else a directory that has them. Empty if there is none, and
 *     if the experiment names it by its absolute path
 * @param commit the project's commit, with {@code -dirty} if files were changed; empty outside of git
 * @param revision the commit from which all nodes were checked out
 * @param untracked the project's files that the experiment needs, and that neither git nor a build of the experiment provides
 * @param isInContainer whether the run itself was started in a container of our image, so that all paths are the
 *     container's
 */
public record RunInputs(
        Path experiment,
        List<Path> paths,
        Optional<Path> project,
        Optional<String> commit,
        Optional<String> revision,
        List<Path> untracked,
        boolean isInContainer) {
    private static final String PREFIX = "input-";
    private static final String EXPERIMENT = PREFIX + "experiment";
    private static final String PATH = PREFIX + "path ";
    private static final String PROJECT = PREFIX + "project";
    private static final String COMMIT = PREFIX + "head";
    private static final String REVISION = PREFIX + "revision";
    private static final String UNTRACKED = PREFIX + "untracked ";
    private static final String CONTAINER = PREFIX + "in-container";

    /** Between the values of shards that were merged. */
    private static final String BETWEEN_SHARDS = "; ";

    /** Empty for a run of a version that did not record its inputs. */
    public static Optional<RunInputs> in(SortedMap<String, String> provenance) {
        return value(provenance, EXPERIMENT)
                .map(file -> new RunInputs(
                        absolute(file),
                        paths(provenance, PATH),
                        value(provenance, PROJECT).map(RunInputs::absolute),
                        value(provenance, COMMIT),
                        value(provenance, REVISION),
                        paths(provenance, UNTRACKED),
                        provenance.containsKey(CONTAINER)));
    }

    private static Optional<String> value(SortedMap<String, String> provenance, String fact) {
        return Optional.ofNullable(provenance.get(fact)).map(all -> all.split(BETWEEN_SHARDS, -1)[0]);
    }

    private static List<Path> paths(SortedMap<String, String> provenance, String prefix) {
        return provenance.keySet().stream()
                .filter(fact -> fact.startsWith(prefix))
                .map(fact -> absolute(fact.substring(prefix.length())))
                .toList();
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
        project.ifPresent(root -> facts.put(PROJECT, root.toString()));
        commit.ifPresent(hash -> facts.put(COMMIT, hash));
        revision.ifPresent(hash -> facts.put(REVISION, hash));
        untracked.forEach(path -> facts.put(UNTRACKED + path, ""));
        if (isInContainer) {
            facts.put(CONTAINER, "true");
        }
        return facts;
    }

    public static boolean isFact(String name) {
        return name.startsWith(PREFIX);
    }
}
