package dev.glomers.runner.run;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.build.FileSnapshot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the users' own build scripts of one run, which write wherever they like. Builds of one directory share it as long as
 * they are seen to leave equal files. Otherwise, each of their nodes runs in a copy.
 */
final class ScriptBuilds {
    interface Builder {
        void build(SharedBuild build, boolean needsCopy) throws InterruptedException;
    }

    private final Builder builder;
    private final Predicate<Path> isLeftOut;

    /** The files that the commands of each build name, as it has left them. */
    private final Map<SharedBuild, FileSnapshot> named = new LinkedHashMap<>();

    ScriptBuilds(Builder builder, Predicate<Path> isLeftOut) {
        this.builder = builder;
        this.isLeftOut = isLeftOut;
    }

    /** Runs the builds of one directory. */
    void run(List<SharedBuild> neighbors) throws InterruptedException {
        if (neighbors.size() == 1) {
            build(neighbors.get(0), false);
        } else if (!leaveEqualFiles(neighbors)) {
            for (SharedBuild build : neighbors) {
                build(build, true);
            }
        }
    }

    /** Runs the builds in their directory, and stops at the first that changes what an earlier one has left. */
    private boolean leaveEqualFiles(List<SharedBuild> neighbors) throws InterruptedException {
        List<Path> folder = List.of(neighbors.get(0).setup().buildFolder());
        FileSnapshot before = FileSnapshot.of(folder, isLeftOut);
        List<Set<Path>> earlierCommands = new ArrayList<>();
        for (SharedBuild build : neighbors) {
            build(build, false);
            FileSnapshot after = before.next(folder, isLeftOut);
            // A build of another program may well add files.
            boolean hasSameCommand = !build.namedFiles().isEmpty() && earlierCommands.contains(build.namedFiles());
            boolean hasChanged = before.changedIn(after).findAny().isPresent()
                    || (hasSameCommand && before.hasFewerFilesThan(after));
            if (hasChanged && !earlierCommands.isEmpty()) {
                return false;
            }
            earlierCommands.add(build.namedFiles());
            before = after;
        }
        return true;
    }

    private void build(SharedBuild build, boolean needsCopy) throws InterruptedException {
        builder.build(build, needsCopy);
        named.put(build, FileSnapshot.of(List.of(), isLeftOut).next(build.namedFiles(), isLeftOut));
    }

    /** A copy does not help against a script that writes outside of its directory. Call this after all builds. */
    void dropOverwrittenNodes() {
        named.forEach((build, files) -> files.changedIn(files.next(build.namedFiles(), isLeftOut))
                .findFirst()
                .map(file -> build.setup().node() + " was built, but another build has overwritten " + file
                        + ". Let each build write a file of its own.")
                .ifPresent(why ->
                        build.nodes().replaceAll((cell, node) -> new NodeSpec.Missing(CellStatus.NOT_BUILT, why))));
    }
}
