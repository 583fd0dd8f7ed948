package dev.glomers.runner.run;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.build.ScriptOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** One build with the cells that use it, whatever their nodes are called, and what each of them runs after it. */
final class SharedBuild {
    private final NodeSetup setup;
    private final List<Cell> cells = new ArrayList<>();
    private final Map<Cell, NodeSpec> nodes = new LinkedHashMap<>();
    private SortedMap<Path, String> digests = new TreeMap<>();

    private SharedBuild(NodeSetup setup) {
        this.setup = setup;
    }

    /** The builds that these cells need, in order. */
    static List<SharedBuild> of(List<Cell> cells) {
        Map<List<Object>, NodeSetup> setups = new LinkedHashMap<>();
        Map<List<Object>, SharedBuild> builds = new LinkedHashMap<>();
        for (Cell cell : cells) {
            for (NodeSetup planned : NodeSetup.toBuild(List.of(cell))) {
                SortedMap<String, String> variables = NodeSetup.variablesOf(cell);
                NodeSetup setup = setups.computeIfAbsent(
                        List.of(planned, variables), key -> planned.withBuildVariables(variables));
                builds.computeIfAbsent(
                                List.of(setup.folder(), setup.environment(), setup.build()),
                                key -> new SharedBuild(setup))
                        .cells
                        .add(cell);
            }
        }
        return List.copyOf(builds.values());
    }

    NodeSetup setup() {
        return setup;
    }

    List<Cell> cells() {
        return cells;
    }

    /** The build fills this map. */
    Map<Cell, NodeSpec> nodes() {
        return nodes;
    }

    /** Whether the user's script runs in the working tree, where it can overwrite what another one has made. */
    boolean writesAnywhere() {
        return setup.build()
                .filter(build -> build.hasOwnScript() && build.revision().isEmpty())
                .isPresent();
    }

    /** Remembers the files of the nodes as they are now. */
    void noteFiles() {
        digests = readDigests();
    }

    /** A file of its nodes that has changed since {@link #noteFiles}. */
    Optional<Path> overwritten() {
        SortedMap<Path, String> now = readDigests();
        return digests.keySet().stream()
                .filter(file -> !Objects.equals(digests.get(file), now.get(file)))
                .findFirst();
    }

    /** Whether both scripts have left their nodes with the very same files. */
    boolean hasSameFilesAs(SharedBuild other) {
        return !digests.isEmpty() && digests.equals(other.digests) && files().equals(other.files());
    }

    private SortedMap<Path, String> readDigests() {
        return writesAnywhere()
                ? IfReadable.get(() -> ScriptOutput.digests(files())).orElseGet(TreeMap::new)
                : new TreeMap<>();
    }

    private Set<Path> files() {
        Set<Path> files = new TreeSet<>();
        for (NodeSpec node : nodes.values()) {
            if (node instanceof NodeSpec.Command command) {
                Path folder = command.workplace().orElseThrow().folder();
                command.ownFile().ifPresent(files::add);
                files.addAll(command.javaFiles());
                command.arguments().stream()
                        .flatMap(word -> CommandReader.path(folder, word).stream())
                        .filter(Files::isRegularFile)
                        .forEach(files::add);
            }
        }
        return files;
    }
}
