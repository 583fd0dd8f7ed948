package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.PlanFacts;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.ProjectRoot;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.archive.TestRecord.Gap;
import dev.glomers.runner.engine.DockerEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a test's plan says about the files of its nodes, besides what the tracer lists.
 *
 * @param mainFile the script or the program of a node that is no service
 * @param mounted the only directory of this machine that the nodes see, if the engine runs them in a container
 * @param probable the files near the programs, which is all that is known of nodes that nobody watches
 */
record NodeFiles(
        List<Launch.AsProcess> processes,
        Optional<Path> mainFile,
        Optional<Path> mounted,
        Supplier<List<Path>> probable,
        Optional<Path> workloadJar,
        boolean hasJavaWorkload) {
    static final NodeFiles NONE =
            new NodeFiles(List.of(), Optional.empty(), Optional.empty(), List::of, Optional.empty(), false);

    private static final int MAX_FILES_OF_VOLUME = 10_000;

    /** Distributions leave these directories to the administrator, so a node may be installed there. */
    private static final List<Path> LOCAL = List.of(Path.of("/usr/local"), Path.of("/usr/src"));

    static NodeFiles of(Cell cell, PreparedTest test, Engine engine) {
        PlanFacts plan = new PlanFacts(test);
        List<Launch.AsProcess> processes = test.plan().nodeRoles().stream()
                .map(Role::launch)
                .filter(launch -> cell.node().hasProcesses() && launch instanceof Launch.AsProcess)
                .map(Launch.AsProcess.class::cast)
                .toList();
        // The plan has all that the experiment says about this test.
        Supplier<List<Path>> probable = () -> plan.probableFiles().stream()
                .filter(file -> !ProjectRoot.withoutLinks(file).equals(ProjectRoot.withoutLinks(cell.experiment())))
                .toList();
        return new NodeFiles(
                processes,
                cell.node() instanceof NodeSpec.Command command ? Optional.of(command.mainFile()) : Optional.empty(),
                engine instanceof DockerEngine ? engine.mountedDirectory(test.plan()) : Optional.empty(),
                probable,
                plan.workloadJar(),
                WorkloadLoader.hasClassOfUser(test.plan().workload()));
    }

    static NodeFiles of(Launch.AsProcess program) {
        Path mainFile = new NodeSpec.Command(program.program(), program.arguments()).mainFile();
        return new NodeFiles(
                List.of(program), Optional.of(mainFile), Optional.empty(), List::of, Optional.empty(), false);
    }

    boolean hasImages() {
        return processes.stream().anyMatch(process -> process.container().isPresent());
    }

    /** Adds the paths that the tracer has not listed, as far as they are known. Returns what may still be missing. */
    List<Gap> addUnwatched(UsedFiles used, Set<Path> paths) {
        List<Gap> gaps = new ArrayList<>();
        workloadJar.ifPresent(paths::add);
        if (hasJavaWorkload) {
            gaps.add(Gap.JAVA_WORKLOAD);
        }
        boolean runsOnHost =
                processes.stream().anyMatch(process -> process.container().isEmpty());
        if (runsOnHost && (!used.isComplete() || used.all().isEmpty())) {
            paths.addAll(probable.get());
            if (mounted.isEmpty() || !addTree(mounted.get(), paths)) {
                gaps.add(Gap.UNWATCHED_NODES);
            }
        }
        if (hasImages()) {
            paths.addAll(probable.get());
            if (!volumes().allMatch(volume -> addTree(volume, paths))) {
                gaps.add(Gap.LARGE_VOLUMES);
            }
        }
        return gaps;
    }

    /** A service sees nothing but its image, whose digest is in the plan, and these. */
    private Stream<Path> volumes() {
        return processes.stream().flatMap(process -> process.mountedPaths().stream());
    }

    /** Returns whether the tree is complete. The archive, which changes with each test, is no part of it. */
    private static boolean addTree(Path root, Set<Path> paths) {
        Deque<Path> left = new ArrayDeque<>(List.of(root));
        for (int count = 0; !left.isEmpty() && count < MAX_FILES_OF_VOLUME; count++) {
            Path path = left.remove();
            paths.add(path);
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                    && !path.endsWith(".git")
                    && !KnownFiles.areIn(path)) {
                paths.add(path.resolve(FileStates.ALL_ENTRIES));
                left.addAll(CellDirectory.list(path, "*"));
            }
        }
        return left.isEmpty();
    }

    /** Says which files in the directories of the operating system belong to a node, so that all shards must have the same. */
    Predicate<Path> ownFiles() {
        List<Path> trees = new ArrayList<>(LOCAL);
        for (Launch.AsProcess process : processes) {
            Path program = new NodeSpec.Command(process.executable(), process.arguments()).mainFile();
            Path found = SearchPath.ours().find(program.toString()).orElse(program);
            Path real = IfReadable.get(found::toRealPath).orElse(found);
            Path directory = real.resolveSibling("");
            boolean isShared = directory.endsWith("bin") || directory.endsWith("sbin") || directory.getNameCount() < 3;
            trees.addAll(List.of(found, isShared ? real : directory));
            process.arguments().stream()
                    .map(word -> word.substring(word.indexOf('=') + 1))
                    .flatMap(word -> CommandReader.path(Path.of("/"), word).stream())
                    .filter(Files::isRegularFile)
                    .forEach(trees::add);
        }
        return path -> trees.stream().anyMatch(path::startsWith) && Files.isRegularFile(path);
    }
}
