package dev.glomers.runner.run;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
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
    /** A mount at one of these would hide what the container needs, so only single files in them are mounted. */
    private static final List<Path> SHARED_DIRECTORIES = paths("/ /node /opt /results /tmp /var /work");

    private static List<Path> paths(String names) {
        return Stream.of(names.split(" ", -1)).map(Path::of).toList();
    }

    /** @param isRepositoryDirty whether the repository of the experiment's file has uncommitted changes */
    public RunInputs of(Experiment experiment, Engine engine, boolean isRepositoryDirty) {
        Path file = located(experiment.file());
        boolean isAsShipped = file.startsWith(bundled) && (checkoutJar.isEmpty() || !isRepositoryDirty);
        SortedSet<Path> paths = new TreeSet<>(List.of(withSiblings(file)));
        if (file.startsWith(bundled)) {
            paths.add(bundled);
        }
        SortedMap<Path, List<String>> nodes = new TreeMap<>();
        for (Cell cell : experiment.cells()) {
            paths.addAll(inputs(cell));
            if (engine.maelstrom().isPresent() && cell.node().hasProcesses()) {
                engine.mountedDirectory(cell.test(0).plan())
                        .ifPresent(directory -> nodes.computeIfAbsent(directory, any -> new ArrayList<>())
                                .add(cell.id()));
            }
        }
        // A container has programs and libraries of its own.
        paths.removeIf(SystemFiles::include);
        // A mounted node must be the very file that the experiment names.
        boolean isFromImage = isAsShipped && nodes.keySet().stream().noneMatch(node -> node.startsWith(bundled));
        if (isFromImage) {
            paths.removeIf(path -> path.startsWith(bundled));
        }
        return new RunInputs(
                isFromImage ? bundled.relativize(file) : file,
                outermost(paths),
                isAsShipped || engine.maelstrom().isPresent() ? Optional.empty() : checkoutJar,
                nodes,
                isInContainer);
    }

    /** The absolute path. A link to our own experiments, such as the image's {@code /experiments}, is followed. */
    private Path located(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Path real = IfReadable.get(absolute::toRealPath).orElse(absolute);
        return real.startsWith(bundled) ? real : absolute;
    }

    /**
     * The node, and the files that the cell names: a workload's definition, a scenario, the script of an interpreter.
     */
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
            if (!isOfImage) {
                words.add(command.executable().toString());
            }
            Stream.concat(command.javaFiles().stream(), Projects.rootOf(command.program()).stream())
                    .filter(path -> !SHARED_DIRECTORIES.contains(path))
                    .forEach(paths::add);
            command.workplace()
                    .filter(directory -> !SHARED_DIRECTORIES.contains(directory.folder()))
                    .ifPresent(directory -> paths.add(directory.folder()));
        }
        for (String word : words) {
            if (word.startsWith("/") && word.indexOf('\0') < 0 && Files.isRegularFile(Path.of(word))) {
                paths.add(withSiblings(Path.of(word).normalize()));
            }
        }
        return paths;
    }

    /** A file may refer to others beside it. */
    private static Path withSiblings(Path file) {
        Path directory = file.resolveSibling("");
        return SHARED_DIRECTORIES.contains(directory) ? file : directory;
    }

    private static List<Path> outermost(SortedSet<Path> paths) {
        List<Path> outer = new ArrayList<>();
        for (Path path : paths) {
            if (outer.stream().noneMatch(path::startsWith)) {
                outer.add(path);
            }
        }
        return outer;
    }
}
