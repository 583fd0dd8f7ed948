package dev.glomers.runner.run;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One build with the cells that use it, whatever their nodes are called, and what each of them runs after it. */
final class SharedBuild {
    private final NodeSetup setup;
    private final List<Cell> cells = new ArrayList<>();
    private final Map<Cell, NodeSpec> nodes = new LinkedHashMap<>();

    private SharedBuild(NodeSetup setup) {
        this.setup = setup;
    }

    /** The builds that these cells need, in order. Any variable can change a build, so cells share one only if all are equal. */
    static List<SharedBuild> of(List<Cell> cells) {
        Map<List<Object>, SharedBuild> builds = new LinkedHashMap<>();
        for (Cell cell : cells) {
            for (NodeSetup setup : NodeSetup.toBuild(List.of(cell))) {
                builds.computeIfAbsent(
                                List.of(setup.buildFolder(), setup.environment(), setup.build()),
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
        return hasScript()
                && setup.build().flatMap(NodeSetup.NodeBuild::revision).isEmpty();
    }

    boolean hasScript() {
        return setup.build().filter(NodeSetup.NodeBuild::hasOwnScript).isPresent();
    }

    /** The files that the commands of its cells name before the build. */
    Set<Path> plannedFiles() {
        return filesOf(cells.stream().map(Cell::resolvedNode).toList());
    }

    /** The files that the commands of its nodes name. */
    Set<Path> namedFiles() {
        return filesOf(nodes.values());
    }

    private static Set<Path> filesOf(Collection<NodeSpec> nodes) {
        Set<Path> files = new TreeSet<>();
        for (NodeSpec node : new LinkedHashSet<>(nodes)) {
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
