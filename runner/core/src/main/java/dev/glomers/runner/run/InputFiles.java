package dev.glomers.runner.run;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the {@link RunInputs} of a run.
 *
 * @param bundled the directory of the experiments that come with Glomers
 * @param checkoutJar the runner's jar if it was built in a checkout
 * @param isInContainer whether this runner is the one in our image
 */
public record InputFiles(Path bundled, Optional<Path> checkoutJar, boolean isInContainer) {
    /** Everybody has files in these, so only single files in them count as inputs. */
    private static final List<Path> SHARED_DIRECTORIES =
            Stream.of("/", "/opt", "/results", "/tmp", "/var").map(Path::of).toList();

    /** @param isRepositoryDirty whether the repository of the experiment's file has uncommitted changes */
    public RunInputs of(Experiment experiment, boolean isRepositoryDirty) {
        Path file = located(experiment.file());
        SortedSet<Path> all = new TreeSet<>(List.of(file));
        SortedSet<Path> unbuilt = new TreeSet<>(List.of(file));
        for (Cell cell : experiment.cells()) {
            List<Path> its = inputs(cell);
            all.addAll(its);
            if (cell.setup().flatMap(NodeSetup::build).isEmpty()) {
                unbuilt.addAll(its);
            }
        }
        // A container has programs and libraries of its own.
        all.removeIf(SystemFiles::include);
        boolean isAsShipped =
                file.startsWith(bundled) && (checkoutJar.isEmpty() || !isRepositoryDirty || isUnchanged(bundled));
        if (isAsShipped) {
            all.removeIf(path -> path.startsWith(bundled));
        }
        List<Path> paths = outermost(all.stream().map(InputFiles::withSiblings).toList());
        Optional<Path> repository = repositoryOf(paths);
        Optional<Path> project =
                repository.or(() -> directoryOf(paths)).filter(root -> isInContainer || !names(experiment, root));
        unbuilt.retainAll(all);
        return new RunInputs(
                isAsShipped ? bundled.relativize(file) : file,
                paths,
                project,
                repository.flatMap(InputFiles::commit),
                revision(experiment),
                repository.map(root -> untracked(root, unbuilt)).orElse(List.of()),
                isInContainer);
    }

    /** The absolute path. A link to our own experiments, such as the image's {@code /experiments}, is followed. */
    private Path located(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Path real = IfReadable.get(absolute::toRealPath).orElse(absolute);
        return real.startsWith(bundled) ? real : absolute;
    }

    /** The node, and the files that the test names: a workload's definition, a scenario, the script of an interpreter. */
    private static List<Path> inputs(Cell cell) {
        List<Path> paths = new ArrayList<>();
        List<String> words = new ArrayList<>(cell.options().values());
        words.add(cell.workload());
        words.addAll(cell.node().arguments());
        if (cell.node() instanceof NodeSpec.Services services) {
            words.add(services.file().path().toString());
        } else if (cell.node() instanceof NodeSpec.Command command) {
            // The image has its own interpreter of that name.
            boolean isOfImage = SearchPath.ours().contains(command.executable())
                    && InterpreterCommand.of(command.executable(), command.arguments(), Optional.empty())
                            .isPresent();
            if (!isOfImage && command.program().isAbsolute()) {
                paths.add(Projects.rootOf(command.program()).orElse(command.program()));
            }
            paths.addAll(command.javaFiles());
            command.workplace().ifPresent(setup -> paths.add(setup.folder()));
        }
        for (String word : words) {
            if (word.startsWith("/") && word.indexOf('\0') < 0 && Files.isRegularFile(Path.of(word))) {
                paths.add(Path.of(word).normalize());
            }
        }
        paths.removeIf(SHARED_DIRECTORIES::contains);
        return paths;
    }

    /** A file may refer to others beside it. */
    private static Path withSiblings(Path path) {
        Path directory = path.resolveSibling("");
        return Files.isDirectory(path) || SHARED_DIRECTORIES.contains(directory) ? path : directory;
    }

    private static List<Path> outermost(List<Path> paths) {
        List<Path> outer = new ArrayList<>();
        for (Path path : new TreeSet<>(paths)) {
            if (outer.stream().noneMatch(path::startsWith)) {
                outer.add(path);
            }
        }
        return outer;
    }

    /** The root of a repository that has all paths. Any of them may be in a submodule. */
    private static Optional<Path> repositoryOf(List<Path> paths) {
        return paths.stream()
                .flatMap(path -> Stream.iterate(path, above -> above.getParent() != null, Path::getParent))
                .filter(root -> Files.exists(root.resolve(".git")) && isProject(root, paths))
                .findFirst();
    }

    /** Outside of git, the project is the working directory, or the one directory of the inputs. */
    private Optional<Path> directoryOf(List<Path> paths) {
        // docs/experiments.md mounts a single file of the project as /mine.yaml.
        Stream<Path> ofContainer = isInContainer ? Stream.of(Path.of("/")) : Stream.empty();
        Stream<Path> own = Stream.concat(Stream.of(Path.of("").toAbsolutePath()), paths.stream())
                .filter(root -> Files.isDirectory(root) && isProject(root, paths));
        return Stream.concat(own, ofContainer).filter(any -> !paths.isEmpty()).findFirst();
    }

    private static boolean isProject(Path root, List<Path> paths) {
        return paths.stream().allMatch(path -> path.startsWith(root))
                && !SHARED_DIRECTORIES.contains(root)
                && !PrivatePaths.home().equals(Optional.of(root));
    }

    /** Whether the experiment has the absolute path of a directory, and so does not work in a copy of it. */
    private static boolean names(Experiment experiment, Path directory) {
        return experiment.source().contains(directory + "/");
    }

    private static boolean isUnchanged(Path directory) {
        return Git.ask(directory, "ls-files", "--modified", "--others", "--exclude-standard")
                .equals(Optional.of(""));
    }

    private static Optional<String> commit(Path repository) {
        return Git.ask(repository, "rev-parse", "HEAD")
                .map(hash -> Git.isDirty(repository, false).orElse(false) ? hash + "-dirty" : hash);
    }

    private static Optional<String> revision(Experiment experiment) {
        List<String> commits = NodeSetup.toBuild(experiment.cells()).stream()
                .flatMap(setup -> setup.build().flatMap(NodeSetup.NodeBuild::revision).stream())
                .map(NodeSetup.NodeBuild.Revision::commit)
                .distinct()
                .toList();
        return commits.size() == 1 ? Optional.of(commits.get(0)) : Optional.empty();
    }

    private static List<Path> untracked(Path repository, Set<Path> paths) {
        List<String> arguments = new ArrayList<>(List.of("ls-files", "--others", "-z", "--"));
        List<Path> files = paths.stream().filter(Files::isRegularFile).toList();
        files.forEach(file -> arguments.add(":(literal)" + repository.relativize(file)));
        String listed = files.isEmpty()
                ? ""
                : Git.ask(repository, arguments.toArray(String[]::new)).orElse("");
        return Stream.of(listed.split("\0", -1))
                .filter(name -> !name.isEmpty())
                .map(repository::resolve)
                .toList();
    }
}
