package dev.glomers.runner.experiment;

import dev.glomers.runner.programs.build.BuildRequest;
import dev.glomers.runner.programs.project.BuildSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a node is built and runs, and with which environment variables. The directory is absolute.
 *
 * @param user becomes the option {@code user} of the node's cells
 * @param built present once its build has run
 */
public record NodeSetup(
        String node,
        Path folder,
        SortedMap<String, String> environment,
        Optional<NodeBuild> build,
        Optional<String> user,
        Optional<Built> built) {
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
        this(node, folder, environment, build, user, Optional.empty());
    }

    public NodeSetup(String node, Path folder, SortedMap<String, String> environment, Optional<NodeBuild> build) {
        this(node, folder, environment, build, Optional.empty());
    }

    /** The nodes of these cells that need a build, each once, in order. */
    public static List<NodeSetup> toBuild(List<Cell> cells) {
        return cells.stream()
                .flatMap(cell -> cell.setup().stream())
                .filter(setup -> setup.build().isPresent())
                .distinct()
                .toList();
    }

    /** Its build, which must be present. */
    public BuildRequest request(boolean isForContainer) {
        NodeBuild its = build.orElseThrow();
        BuildSettings settings = new BuildSettings(its.hasOwnScript() ? its.script() : "", environment, isForContainer);
        Optional<String> revision = its.revision().map(NodeBuild.Revision::name);
        return new BuildRequest(buildFolder(), settings, !its.script().isEmpty(), revision, its.limit());
    }

    /** Where its build runs. */
    public Path buildFolder() {
        return build.flatMap(NodeBuild::directory).orElse(folder);
    }

    public NodeSetup with(Path otherDirectory, Optional<NodeBuild> otherBuild) {
        return new NodeSetup(node, otherDirectory, environment, otherBuild, user, built);
    }

    /** The node after its build. */
    public NodeSetup builtIn(Built result) {
        return new NodeSetup(node, result.placeOf(folder), environment, Optional.empty(), user, Optional.of(result));
    }

    /** The script that builds the node from its current files, if it starts in the node's directory; empty without one. */
    String builtBy() {
        return built.filter(its -> its.by().revision().isEmpty())
                .map(its -> (its.by().directory().isEmpty() ? "" : "cd " + folder.relativize(its.place()) + "; ")
                        + its.by().script())
                .orElse("");
    }

    /**
     * Where a build has left its files.
     *
     * @param origin the node's own directory, or the one around it in which the script has run
     * @param place the same directory, a copy of it, or its counterpart in the checkout
     * @param checkout the temporary directory with the files of a revision
     */
    public record Built(NodeBuild by, Path origin, Path place, Optional<Path> checkout) {
        /** Where the node finds a path of its own directory. Any other path stays. */
        public Path placeOf(Path path) {
            return path.startsWith(origin) ? place.resolve(origin.relativize(path)) : path;
        }

        /** The opposite of {@link #placeOf}. */
        public Path originOf(Path path) {
            return path.startsWith(place) ? origin.resolve(place.relativize(path)) : path;
        }
    }

    /**
     * The build of a node, once per run: checks out a revision, if there is one, and runs a script in the node's
     * directory.
     *
     * @param directory present if the script runs in a directory around the node's instead
     */
    public record NodeBuild(Optional<Revision> revision, String script, Duration limit, Optional<Path> directory) {
        /** In place of a script: the tool of the node's project builds it. */
        public static final String AUTO = "auto";

        /** The limit of a build that no experiment describes. */
        private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

        private static final Pattern UPWARDS = Pattern.compile("cd (\\.\\.(?:/\\.\\.)*); (?=\\S)");

        /** A build of the current files. */
        public static NodeBuild of(String script) {
            return new NodeBuild(Optional.empty(), script, DEFAULT_LIMIT);
        }

        public NodeBuild(Optional<Revision> revision, String script, Duration limit) {
            this(revision, script, limit, Optional.empty());
        }

        /** The same build, in a directory around that of the node. */
        public NodeBuild in(Path around) {
            return new NodeBuild(revision, script, limit, Optional.of(around));
        }

        /** The opposite of {@link NodeSetup#builtBy}: a script that first leaves this directory builds the one around it. */
        NodeBuild startingIn(Path folder) {
            Matcher up = UPWARDS.matcher(script);
            return up.lookingAt()
                    ? new NodeBuild(revision, script.substring(up.end()), limit)
                            .in(folder.resolve(up.group(1)).normalize())
                    : this;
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
