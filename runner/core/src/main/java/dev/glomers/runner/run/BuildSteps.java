package dev.glomers.runner.run;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.discovery.CompiledSources;
import dev.glomers.runner.experiment.discovery.NoNode;
import dev.glomers.runner.experiment.discovery.NodeFiles;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.project.BuildFailedException;
import dev.glomers.runner.programs.project.Product;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps that build one node. They share a log, and each is announced by events. */
final class BuildSteps {
    /**
     * With {@code skip}, nodes count as built. A container that reproduces a cell has no compiler, and can't write to
     * the node.
     */
    private static final String BUILDS_VARIABLE = "GLOMERS_BUILDS";

    private final boolean isSkipped = "skip".equals(System.getenv(BUILDS_VARIABLE));
    private final NodeSetup setup;
    private final NodeSetup.NodeBuild build;
    private final BuildLog log;
    private final StopSwitch stopSwitch;
    private final Consumer<RunEvent> events;

    /** Returns why it failed; empty if it didn't. */
    private interface Step {
        Optional<String> run() throws IOException, InterruptedException;
    }

    BuildSteps(NodeSetup setup, BuildLog log, StopSwitch stopSwitch, Consumer<RunEvent> events) {
        this.setup = setup;
        this.build = setup.build().orElseThrow();
        this.log = log;
        this.stopSwitch = stopSwitch;
        this.events = events;
    }

    /** Runs the user's own script, if there is one, in the node's directory. */
    void runScript() throws InterruptedException {
        if (build.hasOwnScript()) {
            announce(build.describe(), () -> script(setup.folder()));
        }
    }

    /** Checks the revision out into an empty directory, and runs the script there. Returns the node's directory in it. */
    Path runScriptAt(NodeSetup.NodeBuild.Revision revision, Path tree) throws InterruptedException {
        Path folder = revision.directoryIn(tree, setup.folder());
        announce(build.describe(), () -> {
            Optional<String> why =
                    log.run(checkOut(revision, tree), "git read-tree " + revision.name(), build.limit(), stopSwitch);
            return why.isPresent() ? why : script(folder);
        });
        return folder;
    }

    /** Does not change the repository or its index. */
    private static ProcessBuilder checkOut(NodeSetup.NodeBuild.Revision revision, Path tree) {
        String directory = revision.folder().toString();
        ProcessBuilder git = new ProcessBuilder(
                "git", "-C", directory, "--work-tree=" + tree, "read-tree", "--reset", "-u", revision.commit());
        git.environment().put("GIT_INDEX_FILE", tree + ".index");
        return git;
    }

    private Optional<String> script(Path folder) throws IOException, InterruptedException {
        if (!Files.isDirectory(folder)) {
            return Optional.of("there is no directory " + folder);
        }
        return build.hasOwnScript() && !isSkipped ? shell(build.script(), folder) : Optional.empty();
    }

    /**
     * The programs that a path stands for, after its projects are built. Empty for a file that belongs to no project, and
     * so runs as it is.
     */
    Optional<NodeFiles> programsAt(Path named) throws InterruptedException, UnusableNodeException {
        NodeFiles files = Files.isDirectory(named) ? NodeFiles.in(named) : NodeFiles.none();
        List<Project> projects = projectsAt(named);
        if (!Files.isDirectory(named) && projects.isEmpty()) {
            return Optional.empty();
        }
        if (projects.isEmpty() && !build.hasOwnScript()) {
            CompiledSources.in(named).newerThan(files.nodes()).ifPresent(this::warnOfNewerSource);
        }
        boolean hasBuiltFiles = Files.isRegularFile(named) || !files.nodes().isEmpty();
        Announcement announcement = new Announcement(describe(projects));
        for (Project project : projects) {
            Optional<String> missing = isSkipped ? Optional.empty() : project.missingTool();
            if (missing.isEmpty()) {
                files.addBuilt(project, built(project, announcement));
            } else if (!hasBuiltFiles) {
                throw new UnusableNodeException(
                        "a project in " + project.root() + ", but no " + missing.get() + " in the PATH",
                        "install it, or name a node that is already built");
            } else {
                events.accept(new RunEvent.BuildSkipped(
                        setup.node(),
                        "Warning: there is no " + missing.get() + " in the PATH to build " + project.root()
                                + ". Its existing programs run, which may be out of date."));
                if (Files.isRegularFile(named)) {
                    return Optional.empty();
                }
            }
        }
        announcement.failures.forEach((part, failure) -> files.addUnbuilt(part, String.valueOf(failure.getMessage())));
        announcement.end(!files.nodes().isEmpty());
        if (!projects.isEmpty() && files.nodes().isEmpty() && files.unusable().isEmpty()) {
            throw Files.exists(named)
                    ? NoNode.inProjects(projects, files)
                    : new UnusableNodeException(
                            "no file at " + named + " after the build", "name the directory of the project");
        }
        return Optional.of(files);
    }

    private void warnOfNewerSource(Path source) {
        events.accept(new RunEvent.BuildSkipped(
                setup.node(),
                "Warning: " + shown(source) + " is newer than the programs, which may be out of date."
                        + " To build them first, add --build COMMAND."));
    }

    /** All projects share one line, since a solver may have a module for each challenge. */
    private String describe(List<Project> projects) {
        String tools = projects.stream().map(Project::launcher).distinct().collect(Collectors.joining(" and "));
        if (projects.size() != 1) {
            return tools + " in " + projects.size() + " projects";
        }
        return tools + " in " + shown(projects.get(0).root());
    }

    private String shown(Path root) {
        if (build.revision().isPresent()) {
            return "a copy of " + build.revision().get().name();
        }
        return ShellWords.quoted(
                root.startsWith(setup.folder()) ? "./" + setup.folder().relativize(root) : root.toString());
    }

    /** A node that is only checked out has not asked for a build. */
    private List<Project> projectsAt(Path named) {
        return Projects.at(named).stream()
                .filter(project -> !build.script().isEmpty())
                .flatMap(project -> build.hasOwnScript() ? project.compiled().stream() : Stream.of(project))
                .map(project -> project.with(setup.environment()))
                .toList();
    }

    private List<Product> built(Project project, Announcement announcement)
            throws InterruptedException, UnusableNodeException {
        Path root = project.root();
        String location = root.equals(setup.folder()) ? "" : "in " + shown(root) + ", ";
        Project.Shell inRoot = new Project.Shell() {
            @Override
            public void run(String command) throws InterruptedException {
                announcement.run(() -> shell(command, root).map(why -> location + why));
            }

            @Override
            public void leaveOut(Path part, BuildFailedException failure) {
                announcement.failures.put(part, failure);
            }
        };
        try {
            return isSkipped ? project.lastBuilt() : project.build(inRoot);
        } catch (BuildFailedException e) {
            inRoot.leaveOut(root, e);
            return List.of();
        } catch (IOException e) {
            throw new UnusableNodeException(
                    "a project whose files can't be read or written (" + e + ")",
                    "check the permissions of " + root + ", or name a node that is already built");
        }
    }

    private Optional<String> shell(String command, Path directory) throws IOException, InterruptedException {
        // shell: a build is the user's own shell command, or that of a build tool with quoted words
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", command).directory(directory.toFile());
        shell.environment().putAll(setup.environment());
        return log.run(shell, command, build.limit(), stopSwitch);
    }

    private void announce(String description, Step step) throws InterruptedException {
        Announcement announcement = new Announcement(description);
        try {
            announcement.run(step);
        } catch (BuildFailedException e) {
            announcement.failures.put(setup.folder(), e);
        }
        announcement.end(false);
    }

    /** The events around some steps. A build that needs no step stays silent. */
    private final class Announcement {
        private final String description;
        private final long startNanos = System.nanoTime();
        /** By the project, module or program that was not built. */
        private final Map<Path, BuildFailedException> failures = new LinkedHashMap<>();

        private boolean hasBegun;

        Announcement(String description) {
            this.description = description;
        }

        void run(Step step) throws InterruptedException {
            if (!hasBegun) {
                hasBegun = true;
                events.accept(new RunEvent.BuildBegan(setup.node(), description));
            }
            try {
                Optional<String> why = step.run();
                if (why.isPresent()) {
                    throw new BuildFailedException(why.get(), log.lastWords(), log.excerpt());
                }
            } catch (IOException e) {
                throw ArchiveException.notWritten(log.file(), e);
            }
        }

        /** Throws the first failure if nothing is left to test. */
        void end(boolean hasOtherPrograms) {
            if (hasBegun && failures.isEmpty()) {
                sendEnd("", List.of(), false);
            }
            // An error in shared code fails each program with the same output.
            Set<List<String>> shown = new LinkedHashSet<>();
            for (BuildFailedException failure : failures.values()) {
                if (shown.add(failure.output())) {
                    sendEnd(failure.explanation(), failure.output(), hasOtherPrograms);
                }
                if (!hasOtherPrograms) {
                    throw failure;
                }
            }
        }

        private void sendEnd(String why, List<String> output, boolean isPartial) {
            double tookSeconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / 1000.0;
            events.accept(new RunEvent.BuildEnded(
                    setup.node(),
                    failures.isEmpty(),
                    tookSeconds,
                    why,
                    log.file().toString(),
                    output,
                    isPartial));
        }
    }
}
