package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.program.ForeignProgram;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.choice.CompiledSources;
import dev.glomers.runner.programs.choice.NoNode;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.project.BuildFailedException;
import dev.glomers.runner.programs.project.Product;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The steps that build one node. They share a log, and each is announced to the owner. */
public final class BuildSteps {
    /** Each build has this variable, by which a Glomers that the build starts knows that another one is waiting for it. */
    public static final String VARIABLE = "GLOMERS_BUILDS";

    private final BuildRequest request;
    private final boolean hasScript;
    private final BuildLog log;
    private final BuildOwner owner;
    private final Predicate<Path> buildsAnew;

    /** Returns why it failed; empty if it didn't. */
    private interface Step {
        Optional<String> run() throws IOException, InterruptedException;
    }

    /** @param buildsAnew says whether the build with this directory must not trust earlier ones. It is asked once per build */
    public BuildSteps(BuildRequest request, BuildLog log, BuildOwner owner, Predicate<Path> buildsAnew) {
        this.request = request;
        this.hasScript = !request.settings().script().isEmpty();
        this.log = log;
        this.owner = owner;
        this.buildsAnew = buildsAnew;
    }

    /**
     * Runs the user's own script, if there is one, in the node's directory.
     *
     * @param programs the files that the nodes' commands name, as far as they are known
     * @param isLeftOut says which entries of the directory are no part of the node
     */
    public void runScript(Collection<Path> programs, Predicate<Path> isLeftOut) throws InterruptedException {
        if (hasScript) {
            announce(request.settings().script(), () -> scriptInWorkingTree(programs, isLeftOut));
        }
    }

    private Optional<String> scriptInWorkingTree(Collection<Path> programs, Predicate<Path> isLeftOut)
            throws IOException, InterruptedException {
        Path folder = request.folder();
        if (!Files.isDirectory(folder)) {
            return script(folder);
        }
        ScriptStamp stamp = new ScriptStamp(folder, request.settings(), isLeftOut);
        if (buildsAnew.test(folder) || !stamp.isCurrent()) {
            stamp.outdate(programs);
        }
        Optional<String> why = Optional.of("it was interrupted");
        try {
            why = script(folder);
        } finally {
            stamp.finish(why.isEmpty());
        }
        return why.or(() -> stamp.leftOver(programs)
                .map(file -> "its script has written nothing, so " + shown(file)
                        + " is still the program that other variables have made. Delete it in the script first, or pass"
                        + " the value as an argument"));
    }

    /**
     * Checks a commit out into an empty tree, and runs the script there. Temporary files are left beside the tree.
     *
     * @param folder the node's directory in that tree
     */
    public void runScriptAt(String description, Path repository, String commit, Path tree, Path folder)
            throws InterruptedException {
        RevisionCheckout checkout = new RevisionCheckout(tree.resolveSibling(""), log, request.limit(), owner);
        announce(description, () -> {
            Optional<String> why = checkout.fill(tree, repository, commit);
            return why.isPresent() ? why : script(folder);
        });
    }

    private Optional<String> script(Path folder) throws IOException, InterruptedException {
        if (!Files.isDirectory(folder)) {
            return Optional.of("there is no directory " + folder);
        }
        return hasScript
                ? shell(Projects.exportsForScriptIn(folder), request.settings().script(), folder)
                : Optional.empty();
    }

    /**
     * The programs that a path stands for, after its projects are built. Empty for a file that belongs to no project, and
     * so runs as it is.
     */
    public Optional<Candidates> programsAt(Path named) throws InterruptedException, UnusableNodeException {
        return build(named, projectsAt(named));
    }

    /** Builds a program of a project again, at the path that it has. */
    public void renew(Path program) throws InterruptedException, UnusableNodeException {
        Optional<Candidates> unused = build(
                program, projectsAt(program).stream().map(Project::inPlace).toList());
    }

    private Optional<Candidates> build(Path named, List<Project> projects)
            throws InterruptedException, UnusableNodeException {
        Candidates files = Candidates.at(named);
        if (!Files.isDirectory(named) && projects.isEmpty()) {
            return Optional.empty();
        }
        boolean hasBuiltFiles = Files.isRegularFile(named) || !files.startable().isEmpty();
        Announcement announcement = new Announcement(describe(projects));
        Map<Path, String> missingTools = new LinkedHashMap<>();
        List<Path> builtRoots = new ArrayList<>();
        for (Project project : projects) {
            Optional<String> missing = project.missingTool();
            if (missing.isEmpty()) {
                files.addBuilt(project, built(project, announcement));
                builtRoots.add(project.root());
            } else if (!hasBuiltFiles) {
                throw new UnusableNodeException(
                        "a project in " + project.root() + ", but no " + missing.get() + " in the PATH",
                        "install it, or name a node that is already built"
                                + (project.makesMachineCode()
                                        ? " for " + ForeignProgram.here().target()
                                        : ""));
            } else if (Files.isDirectory(named)
                    && files.startable().stream().noneMatch(file -> mayComeFrom(project, file))) {
                missingTools.put(project.root(), "there is no " + missing.get() + " in the PATH");
            } else {
                if (Files.isDirectory(named)) {
                    requireCurrent(CompiledSources.in(project.root()), files, "install " + missing.get());
                }
                owner.warn("Warning: there is no " + missing.get() + " in the PATH to build " + project.root()
                        + ", so its programs run as they were built.");
                if (Files.isRegularFile(named)) {
                    return Optional.empty();
                }
            }
        }
        missingTools.forEach(files::addUnbuilt);
        announcement.failures.forEach((part, failure) -> files.addUnbuilt(part, String.valueOf(failure.getMessage())));
        announcement.end(!files.startable().isEmpty());
        if (Files.isDirectory(named) && !hasScript) {
            requireCurrent(
                    CompiledSources.in(named).outside(builtRoots), files, "add --build COMMAND or the key build");
        }
        if (!projects.isEmpty() && files.possibleNodes().isEmpty()) {
            throw Files.exists(named)
                    ? NoNode.inProjects(projects, files)
                    : new UnusableNodeException(
                            "no file at " + named + " after the build", "name the directory of the project");
        }
        return Optional.of(files);
    }

    private static boolean mayComeFrom(Project project, Path program) {
        boolean isOfAnotherBuild = Projects.rootOf(program).isPresent();
        return !isOfAnotherBuild && CompiledSources.in(project.root()).mayHaveMade(program);
    }

    /** Refuses the programs that nothing has built in this run, if one is older than its source. */
    private void requireCurrent(CompiledSources sources, Candidates files, String howToBuild)
            throws UnusableNodeException {
        List<Path> prebuilt = files.startable().stream()
                .filter(program -> Projects.rootOf(program).isEmpty())
                .toList();
        // The times in a checkout say nothing.
        boolean hasTimes = request.revision().isEmpty();
        Optional<CompiledSources.Stale> stale = hasTimes ? sources.staleAmong(prebuilt) : Optional.empty();
        if (stale.isPresent()) {
            throw new UnusableNodeException(
                    "the program " + inFolder(stale.get().program()) + ", which is older than "
                            + inFolder(stale.get().source()),
                    "build it again, or " + howToBuild + ". To test the old program, name its file as the node");
        }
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
        if (request.revision().isPresent()) {
            return "a copy of " + request.revision().get();
        }
        return inFolder(root);
    }

    private String inFolder(Path path) {
        return ShellWords.quoted(
                path.startsWith(request.folder()) ? "./" + request.folder().relativize(path) : path.toString());
    }

    private List<Project> projectsAt(Path named) {
        return Projects.at(named).stream()
                .filter(project -> request.buildsProjects())
                .flatMap(project -> project.with(request.settings()).stream())
                .toList();
    }

    private List<Product> built(Project project, Announcement announcement)
            throws InterruptedException, UnusableNodeException {
        Path root = project.root();
        String location = root.equals(request.folder()) ? "" : "in " + shown(root) + ", ";
        boolean isAnew = buildsAnew.test(project.output());
        Project.Shell inRoot = new Project.Shell() {
            @Override
            public boolean buildsAnew() {
                return isAnew;
            }

            @Override
            public void run(String command) throws InterruptedException {
                announcement.run(() -> shell("", command, root).map(why -> location + why));
            }

            @Override
            public void leaveOut(Path part, BuildFailedException failure) {
                announcement.failures.put(part, failure);
            }
        };
        try {
            return project.build(inRoot);
        } catch (BuildFailedException e) {
            inRoot.leaveOut(root, e);
            return List.of();
        } catch (IOException e) {
            throw new UnusableNodeException(
                    "a project whose files can't be read or written (" + e + ")",
                    "check the permissions of " + root + ", or name a node that is already built");
        }
    }

    /** @param prefix commands that prepare the shell, and that no message names */
    private Optional<String> shell(String prefix, String command, Path directory)
            throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(request.revision().isPresent() ? GitCommand.outsideRepository() : List.of());
        // shell: a build is the user's own shell command, or that of a build tool with quoted words
        words.addAll(List.of("/bin/sh", "-c", prefix + command));
        ProcessBuilder shell = new ProcessBuilder(words).directory(directory.toFile());
        shell.environment().putAll(request.settings().environment());
        shell.environment().put(VARIABLE, "true");
        return log.run(shell, command, request.limit(), owner);
    }

    private void announce(String description, Step step) throws InterruptedException {
        Announcement announcement = new Announcement(description);
        try {
            announcement.run(step);
        } catch (BuildFailedException e) {
            announcement.failures.put(request.folder(), e);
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
                owner.began(description);
            }
            try {
                Optional<String> why = step.run();
                if (why.isPresent()) {
                    throw new BuildFailedException(why.get(), log.lastWords(), log.excerpt());
                }
            } catch (IOException e) {
                throw owner.logNotWritten(e);
            }
        }

        /** Throws the first failure if nothing is left to test. */
        void end(boolean hasOtherPrograms) {
            if (hasBegun && failures.isEmpty()) {
                owner.ended(took(), Optional.empty(), false);
            }
            // An error in shared code fails each program with the same output.
            Set<List<String>> shown = new LinkedHashSet<>();
            for (BuildFailedException failure : failures.values()) {
                if (shown.add(failure.output())) {
                    owner.ended(took(), Optional.of(failure), hasOtherPrograms);
                }
                if (!hasOtherPrograms) {
                    throw failure;
                }
            }
        }

        private Duration took() {
            return Duration.ofNanos(System.nanoTime() - startNanos);
        }
    }
}
