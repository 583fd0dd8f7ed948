package dev.glomers.runner.experiment;

import dev.glomers.runner.programs.build.BuildRequest;
import dev.glomers.runner.programs.project.BuildSettings;
import dev.glomers.runner.programs.project.BuildVariables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a node is built and runs, and with which environment variables. The directory is absolute.
 *
 * @param user becomes the option {@code user} of the node's cells
 * @param builtBy the script that has built the node in its own directory; empty before that
 */
public record NodeSetup(
        String node,
        Path folder,
        SortedMap<String, String> environment,
        Optional<NodeBuild> build,
        Optional<String> user,
        String builtBy) {
    /** The name of a node that an experiment writes as {@code node}, and so does not name. */
    public static final String UNNAMED = "node";

    public NodeSetup {
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }

    public NodeSetup(
            String node,
            Path folder,
            SortedMap<String, String> environment,
            Optional<NodeBuild> build,
            Optional<String> user) {
        this(node, folder, environment, build, user, "");
    }

    public NodeSetup(String node, Path folder, SortedMap<String, String> environment, Optional<NodeBuild> build) {
        this(node, folder, environment, build, Optional.empty());
    }

    /** The nodes of these cells that need a build, each once, in order. */
    public static List<NodeSetup> toBuild(List<Cell> cells) {
        return cells.stream()
                .flatMap(cell ->
                        cell.node() instanceof NodeSpec.Command command ? command.workplace().stream() : Stream.empty())
                .filter(setup -> setup.build().isPresent())
                .distinct()
                .toList();
    }

    /** The setup with those variables of a matrix that its build reads. The others are added for each test. */
    public NodeSetup withBuildVariables(SortedMap<String, String> variables) {
        String script = build.map(NodeBuild::script).orElse("");
        SortedMap<String, String> all = new TreeMap<>(variables);
        all.keySet().removeIf(name -> !BuildVariables.isRead(name, script, folder));
        environment.forEach(all::putIfAbsent);
        return new NodeSetup(node, folder, all, build, user, builtBy);
    }

    /** The variables that a matrix gives to a cell. */
    public static SortedMap<String, String> variablesOf(Cell cell) {
        SortedMap<String, String> variables = new TreeMap<>();
        cell.parameters().forEach((name, value) -> {
            if (Tunable.isVariable(name)) {
                variables.put(name.substring(Tunable.ENVIRONMENT_PREFIX.length()), value);
            }
        });
        return variables;
    }

    /** Its build, which must be present. */
    public BuildRequest request(boolean isForContainer) {
        NodeBuild its = build.orElseThrow();
        BuildSettings settings = new BuildSettings(its.hasOwnScript() ? its.script() : "", environment, isForContainer);
        return new BuildRequest(
                folder, settings, !its.script().isEmpty(), its.revision().map(NodeBuild.Revision::name), its.limit());
    }

    public NodeSetup with(Path otherDirectory, Optional<NodeBuild> otherBuild) {
        return new NodeSetup(node, otherDirectory, environment, otherBuild, user, builtBy);
    }

    /** The node after its build, which has left it in this directory. */
    public NodeSetup builtIn(Path directory) {
        String script = build.filter(its -> its.revision().isEmpty())
                .map(NodeBuild::script)
                .orElse("");
        return new NodeSetup(node, directory, environment, Optional.empty(), user, script);
    }

    /**
     * The build of a node, once per run: checks out a revision, if there is one, and runs a script in the node's
     * directory.
     */
    public record NodeBuild(Optional<Revision> revision, String script, Duration limit) {
        /** In place of a script: the tool of the node's project builds it. */
        public static final String AUTO = "auto";

        /** The limit of a build that no experiment describes. */
        private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

        /** A build of the current files. */
        public static NodeBuild of(String script) {
            return new NodeBuild(Optional.empty(), script, DEFAULT_LIMIT);
        }

        /** Whether the user has written a command for it. */
        public boolean hasOwnScript() {
            return !script.isEmpty() && !script.equals(AUTO);
        }

        /**
         * A revision such as {@code HEAD~1} of the experiment's repository. The prefix is the directory's path from the
         * root, or empty.
         */
        public record Revision(Path folder, String prefix, String name, String commit) {
            /** The path of one of the repository's directories in a checkout of this revision. */
            public Path directoryIn(Path tree, Path other) {
                return tree.resolve(prefix).resolve(folder.relativize(other)).normalize();
            }
        }

        /** In words: {@code make, at HEAD~1}. */
        public String describe() {
            String at = revision.map(Revision::name).orElse("");
            if (!hasOwnScript()) {
                return at.isEmpty() ? "with the tool of its project, if its sources have changed" : "check out " + at;
            }
            return at.isEmpty() ? script : script + ", at " + at;
        }
    }
}
