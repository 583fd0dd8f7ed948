package dev.glomers.runner.experiment;

import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user's node in a git repository, which can be built as it was at any revision. The prefix leads from the root to
 * its directory.
 */
public record NodeInGit(Cell cell, NodeSpec.Command command, NodeSetup setup, String prefix) {
    /**
     * Empty if the node is in no repository, is one of our programs, or has a fixed revision. The build may be empty,
     * as for a script.
     */
    public static Optional<NodeInGit> of(Cell cell, String build) {
        if (!(cell.node() instanceof NodeSpec.Command command)) {
            return Optional.empty();
        }
        if (command.workplace().isPresent()) {
            NodeSetup setup = command.workplace().get();
            return of(cell, withPathsFrom(setup.folder(), command), setup, build);
        }
        Path here = Path.of("").toAbsolutePath();
        Optional<JavaCommand> java = JavaCommand.of(command.executable(), command.arguments());
        // Its jars and classes need not have been built in the working tree.
        if (java.isPresent()
                && java.get().paths(here).stream().anyMatch(path -> path.startsWith(here))
                && root(here).isPresent()) {
            NodeSetup setup = new NodeSetup(command.label(), here, Collections.emptySortedMap(), Optional.empty());
            return of(cell, withPathsFrom(here, command), setup, build);
        }
        return Stream.concat(
                        Stream.of(command.executable()),
                        command.arguments().stream()
                                .filter(word -> word.startsWith("/"))
                                .map(Path::of))
                .filter(Files::isRegularFile)
                .filter(file -> root(file.resolveSibling("")).isPresent())
                .findFirst()
                .flatMap(file -> {
                    Path directory = !build.isEmpty() && file.startsWith(here) ? here : file.resolveSibling("");
                    Path root = root(directory).orElse(directory);
                    NodeSpec.Command there = new NodeSpec.Command(
                            Path.of(from(directory, root, command.executable().toString())),
                            java.isPresent()
                                    ? command.arguments()
                                    : command.arguments().stream()
                                            .map(word -> from(directory, root, word))
                                            .toList());
                    NodeSetup setup =
                            new NodeSetup(command.label(), directory, Collections.emptySortedMap(), Optional.empty());
                    return of(cell, withPathsFrom(directory, there), setup, build);
                });
    }

    private static Optional<NodeInGit> of(Cell cell, NodeSpec.Command command, NodeSetup setup, String script) {
        NodeBuild before = setup.build().orElse(NodeBuild.of(""));
        if (before.revision().isPresent()) {
            return Optional.empty();
        }
        NodeBuild build = new NodeBuild(Optional.empty(), script.isEmpty() ? before.script() : script, before.limit());
        return Git.ask(setup.folder(), "rev-parse", "--show-prefix")
                .map(prefix -> new NodeInGit(cell, command, setup.with(setup.folder(), Optional.of(build)), prefix));
    }

    /** With absolute paths, a command of {@code java} would run the classes of the working tree in every revision. */
    private static NodeSpec.Command withPathsFrom(Path directory, NodeSpec.Command command) {
        return JavaCommand.of(command.executable(), command.arguments())
                .flatMap(java -> root(directory)
                        .map(root ->
                                java.withPaths(directory, path -> Path.of(from(directory, root, path.toString())))))
                .map(java -> command.withArguments(java.arguments()))
                .orElse(command);
    }

    private static Optional<Path> root(Path directory) {
        return Git.ask(directory, "rev-parse", "--show-cdup")
                .map(up -> directory.resolve(up).normalize());
    }

    /** The path of one of the repository's files from a directory; other words stay. */
    private static String from(Path directory, Path root, String word) {
        boolean isOurs = word.startsWith("/") && Path.of(word).startsWith(root);
        return isOurs ? "./" + directory.relativize(Path.of(word)) : word;
    }

    public Path folder() {
        return setup.folder();
    }

    public Optional<String> commit(String revision) {
        return Git.commit(folder(), revision);
    }

    /** The commits after the first one up to the last one, the oldest first. A merge stands for the commits that it brings. */
    public List<String> commitsBetween(String first, String last) {
        return Git.ask(folder(), "rev-list", "--reverse", "--first-parent", first + ".." + last, "--").stream()
                .flatMap(String::lines)
                .toList();
    }

    /** Whether a commit has the node's project or its program, or else the directory in which the user's script builds it. */
    public boolean isIn(String commit) {
        if (setup.build().orElseThrow().hasOwnScript()) {
            return has(commit, folder());
        }
        NodeSpec.Command here = new NodeSpec.Command(command.executable(), command.arguments(), Optional.of(setup));
        List<Project> projects = here.program().isAbsolute() ? Projects.at(here.program()) : List.of();
        if (!projects.isEmpty()) {
            return projects.stream()
                    .flatMap(project -> project.buildFiles().stream())
                    .anyMatch(file -> has(commit, file));
        }
        boolean isInRepository =
                root(folder()).filter(here.mainFile()::startsWith).isPresent();
        return !isInRepository || has(commit, here.mainFile());
    }

    private boolean has(String commit, Path file) {
        return Git.ask(folder(), "cat-file", "-e", commit + ":./" + folder().relativize(file))
                .isPresent();
    }

    /** Whether the working tree has exactly the files of a commit, apart from those that git ignores. */
    public boolean hasFilesOf(String commit) {
        Optional<String> tree = Git.ask(folder(), "rev-parse", commit + "^{tree}");
        return tree.isPresent()
                && tree.equals(Git.ask(folder(), "rev-parse", "HEAD^{tree}"))
                && !Git.isDirty(folder(), true).orElse(true);
    }

    /** The cell with the node of the working tree, which the user's script builds as it would build a revision. */
    public Cell inWorkingTree() {
        return setup.build().orElseThrow().hasOwnScript()
                ? cell.with(new NodeSpec.Command(command.executable(), command.arguments(), Optional.of(setup)))
                : cell;
    }

    /** The cell with the node of a revision, which has the name that the user wrote. */
    public Cell at(String name, String commit) {
        NodeBuild plain = setup.build().orElseThrow();
        NodeBuild.Revision revision = new NodeBuild.Revision(folder(), prefix, name, commit);
        NodeBuild build = new NodeBuild(Optional.of(revision), plain.script(), plain.limit());
        NodeSetup there = setup.with(folder(), Optional.of(build));
        return cell.with(new NodeSpec.Command(command.executable(), command.arguments(), Optional.of(there)));
    }
}
