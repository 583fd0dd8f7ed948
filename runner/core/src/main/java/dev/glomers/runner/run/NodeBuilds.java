package dev.glomers.runner.run;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.discovery.NoNode;
import dev.glomers.runner.experiment.discovery.NodeFiles;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.BuildFailedException;
import dev.glomers.runner.programs.project.Projects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds nodes one after the other, perhaps at a revision, with the output in {@code builds/<node>.log}. Leaves no
 * processes behind.
 */
public final class NodeBuilds implements AutoCloseable {
    private final Path directory;
    private final Consumer<SortedMap<String, String>> provenance;
    private final StopSwitch stopSwitch;
    private final Consumer<RunEvent> events;
    private final Map<Path, BuildLog> logs = new LinkedHashMap<>();
    /** The programs that are known to be up to date. */
    private final Set<Path> current = new TreeSet<>();

    private @Nullable Path scratch;

    /** For builds that belong to no run. The directory gets their logs, and the listener throws if one fails. */
    public NodeBuilds(Path directory, Consumer<RunEvent> events) {
        this(directory, facts -> {}, new StopSwitch(), events);
    }

    /** @param provenance gets facts about the built nodes */
    NodeBuilds(
            Path directory,
            Consumer<SortedMap<String, String>> provenance,
            StopSwitch stopSwitch,
            Consumer<RunEvent> events) {
        this.directory = directory;
        this.provenance = provenance;
        this.stopSwitch = stopSwitch;
        this.events = events;
    }

    /** Runs the script of {@code --build} in the current directory. */
    public void runHere(String script) throws InterruptedException {
        stepsHere(script, Collections.emptySortedMap()).runScript();
    }

    /**
     * Builds the projects at a path of the command line, and returns the programs that the path stands for. Empty for a
     * file that runs as it is.
     *
     * @param script what has {@linkplain #runHere already run}, or {@link NodeBuild#AUTO}
     */
    public Optional<NodeFiles> programsAt(Path named, String script)
            throws InterruptedException, UnusableNodeException {
        Optional<NodeFiles> files =
                stepsHere(script, Collections.emptySortedMap()).programsAt(named);
        files.ifPresent(found -> current.addAll(found.nodes()));
        return files;
    }

    /** Builds the program of a stored test again if a project has made it, so that a replay tests the current sources. */
    public void renew(Launch.AsProcess node) throws InterruptedException, UnusableNodeException {
        Path program =
                node.directory().orElse(node.namedIn()).resolve(node.program()).normalize();
        if (Projects.rootOf(program).isPresent() && !current.contains(program)) {
            Optional<NodeFiles> unused =
                    stepsHere(NodeBuild.AUTO, node.environment()).programsAt(program);
        }
    }

    private BuildSteps stepsHere(String script, SortedMap<String, String> environment) {
        return steps(new NodeSetup(
                NodeSetup.UNNAMED, Path.of("").toAbsolutePath(), environment, Optional.of(NodeBuild.of(script))));
    }

    /** Returns the cells with the built nodes. If a build fails, the node is {@link NodeSpec.Missing}. */
    public List<Cell> ready(List<Cell> cells) throws InterruptedException {
        Map<Cell, NodeSpec> built = new LinkedHashMap<>();
        SortedMap<String, String> facts = new TreeMap<>();
        for (NodeSetup setup : NodeSetup.toBuild(cells)) {
            NodeBuild build = setup.build().orElseThrow();
            built.putAll(build(
                    setup,
                    cells.stream()
                            .filter(cell -> cell.node() instanceof NodeSpec.Command command
                                    && command.workplace().equals(Optional.of(setup)))
                            .toList()));
            build.revision().ifPresent(revision -> facts.put("node " + setup.node() + "-commit", revision.commit()));
        }
        if (built.isEmpty()) {
            return cells;
        }
        List<Cell> ready = cells.stream()
                .map(cell -> cell.with(built.getOrDefault(cell, cell.node())))
                .toList();
        List<Cell> changed = new ArrayList<>(ready);
        changed.removeAll(cells);
        Provenance.ofNodes(changed, true).forEach(facts::putIfAbsent);
        provenance.accept(facts);
        return ready;
    }

    /** Builds one node, and returns what each of its cells runs. */
    private Map<Cell, NodeSpec> build(NodeSetup setup, List<Cell> cells) throws InterruptedException {
        BuildSteps steps = steps(setup);
        Map<Cell, NodeSpec> nodes = new LinkedHashMap<>();
        try {
            NodeSetup built = setup.builtIn(runScript(setup, steps));
            for (List<Cell> same : CellGroup.by(
                            cells, cell -> commandIn(built, cell).program())
                    .values()) {
                nodes.putAll(nodesOf(same, built, steps));
            }
        } catch (BuildFailedException e) {
            NodeSpec missing = notBuilt(setup.node() + " was not built: " + e.getMessage() + ". " + logHint(setup));
            cells.forEach(cell -> nodes.putIfAbsent(cell, missing));
        }
        return nodes;
    }

    /** Returns the directory in which the node now is. */
    private Path runScript(NodeSetup setup, BuildSteps steps) throws InterruptedException {
        Optional<NodeBuild.Revision> revision = setup.build().orElseThrow().revision();
        if (revision.isEmpty()) {
            steps.runScript();
            return setup.folder();
        }
        try {
            Path tree = scratch().resolve(fileName(setup));
            // Two nodes of the command line can have the same name.
            for (int number = 2; Files.exists(tree); number++) {
                tree = tree.resolveSibling(fileName(setup) + "-" + number);
            }
            return steps.runScriptAt(revision.get(), Files.createDirectory(tree));
        } catch (IOException e) {
            throw ArchiveException.notWritten(directory.resolve(log(setup)), e);
        }
    }

    /** @param cells those whose command begins with the same word */
    private Map<Cell, NodeSpec> nodesOf(List<Cell> cells, NodeSetup built, BuildSteps steps)
            throws InterruptedException {
        Map<Cell, NodeSpec> nodes = new LinkedHashMap<>();
        Path named = commandIn(built, cells.get(0)).program();
        try {
            Optional<NodeFiles> files = named.isAbsolute() ? steps.programsAt(named) : Optional.empty();
            if (files.isPresent()) {
                if (files.get().nodes().isEmpty()) {
                    throw NoNode.inDirectory(named);
                }
                current.addAll(files.get().nodes());
                BuiltPrograms programs = stopSwitch.get(() -> new BuiltPrograms(named, files.get(), cells));
                cells.forEach(cell -> nodes.put(cell, programs.nodeOf(cell, commandIn(built, cell))));
            } else {
                for (Cell cell : cells) {
                    NodeSpec.Command command = commandIn(built, cell);
                    nodes.put(cell, Jar.isAt(named) ? command.running(new Jar(named)) : checked(command, built));
                }
            }
        } catch (UnusableNodeException e) {
            cells.forEach(cell -> nodes.put(cell, notBuilt(built.node() + " was not built: " + e.getMessage() + ".")));
        }
        return nodes;
    }

    private static NodeSpec.Command commandIn(NodeSetup built, Cell cell) {
        NodeSpec.Command planned = (NodeSpec.Command) cell.node();
        return new NodeSpec.Command(planned.executable(), planned.arguments(), Optional.of(built));
    }

    private static NodeSpec checked(NodeSpec.Command command, NodeSetup setup) {
        return command.file()
                .filter(file -> !Files.isRegularFile(file) || !Files.isExecutable(file))
                .flatMap(file -> new ProgramFile(file).problem())
                .map(problem -> notBuilt("%s was built, but not %s: %s. %s"
                        .formatted(setup.node(), command.executable(), problem, logHint(setup))))
                .orElse(command);
    }

    private static NodeSpec notBuilt(String why) {
        return new NodeSpec.Missing(CellStatus.NOT_BUILT, why);
    }

    private BuildSteps steps(NodeSetup setup) {
        return new BuildSteps(
                setup, logs.computeIfAbsent(directory.resolve(log(setup)), BuildLog::new), stopSwitch, events);
    }

    private static String fileName(NodeSetup setup) {
        return Cell.idOf(setup.node(), Collections.emptySortedMap(), "node");
    }

    private static Path log(NodeSetup setup) {
        return Path.of("builds", fileName(setup) + ".log");
    }

    private static String logHint(NodeSetup setup) {
        return "The output of its build is in " + log(setup) + " in the run's directory.";
    }

    private Path scratch() throws IOException {
        if (scratch == null) {
            Optional<Path> shared = HostCommands.sharedDirectory();
            scratch =
                    shared.isPresent() ? Files.createTempDirectory(shared.get(), "builds-") : ScratchDirectory.create();
            // The user in a container needs access.
            Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return scratch;
    }

    /** Ends the running build from another thread, and starts no other. */
    public void stop() {
        stopSwitch.stop();
    }

    @Override
    public void close() {
        if (scratch != null) {
            TemporaryDirectory.delete(scratch);
        }
    }
}
