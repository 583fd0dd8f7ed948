package dev.glomers.runner.run;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.engine.DockerEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Challenges;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.Built;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.build.BuildLog;
import dev.glomers.runner.programs.build.BuildSteps;
import dev.glomers.runner.programs.build.ScriptOutput;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.choice.Choice;
import dev.glomers.runner.programs.choice.NoNode;
import dev.glomers.runner.programs.choice.ProbeMemory;
import dev.glomers.runner.programs.choice.Probes;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.BuildFailedException;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.run.identity.KnownResults;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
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

    private final Map<SharedBuild, List<ProgramFate>> fates = new LinkedHashMap<>();
    /** Whether this command has moved from macOS into a container, while its builds still run outside. */
    private final boolean isInContainer = NodeHost.here().isContainerOfMac();

    /** The directories whose builds have begun anew, which {@code --fresh} asks for once. */
    private final Set<Path> builtAnew = new TreeSet<>();

    private Path here = Path.of("").toAbsolutePath();
    private KnownResults known = KnownResults.NONE;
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

    /** Spares unchanged programs their probes from now on. If these results give no answers, builds begin anew too. */
    public void reuse(KnownResults results) {
        known = results;
    }

    /** Lets another directory stand for the current one, such as that in which a stored run was started. */
    public void workIn(Path absolute) {
        here = absolute;
    }

    /** For the probes of programs in the working tree. */
    public ProbeMemory probeMemory() {
        return known.forProbes(Optional.empty());
    }

    /** Runs the script of {@code --build} in the current directory. */
    public void runHere(String script) throws InterruptedException {
        stepsHere(script, Collections.emptySortedMap()).runScript(List.of(), leftOutOfCopies());
    }

    /**
     * Builds the projects at a path of the command line, and returns the programs that the path stands for. Empty for a
     * file that runs as it is.
     *
     * @param script what has {@linkplain #runHere already run}, or {@link NodeBuild#AUTO}
     */
    public Optional<Candidates> programsAt(Path named, String script)
            throws InterruptedException, UnusableNodeException {
        Optional<Candidates> files =
                stepsHere(script, Collections.emptySortedMap()).programsAt(named);
        files.ifPresent(found -> current.addAll(found.startable()));
        return files;
    }

    /** Builds the program of a stored test again if a project has made it, so that a replay tests the current sources. */
    public void renew(Launch.AsProcess node) throws InterruptedException, UnusableNodeException {
        Path program =
                node.directory().orElse(node.namedIn()).resolve(node.program()).normalize();
        if (Projects.rootOf(program).isPresent() && !current.contains(program)) {
            stepsHere(NodeBuild.AUTO, node.environment()).renew(program);
        }
    }

    private BuildSteps stepsHere(String script, SortedMap<String, String> environment) {
        return steps(
                new NodeSetup(NodeSetup.UNNAMED, here, environment, Optional.of(NodeBuild.of(script))),
                isInContainer,
                "");
    }

    /**
     * Returns the cells with the built nodes. If a build fails, the node is {@link NodeSpec.Missing}.
     *
     * @throws dev.glomers.runner.support.UserError if a program is broken, and none of the cells would show that
     */
    public List<Cell> ready(List<Cell> cells) throws InterruptedException {
        return ready(cells, ProgramFates::requireTestsForBroken);
    }

    /** @param found gets the fates of the programs in the nodes' directories */
    public List<Cell> ready(List<Cell> cells, Consumer<ProgramFates> found) throws InterruptedException {
        List<SharedBuild> builds = SharedBuild.of(cells);
        if (builds.isEmpty()) {
            return cells;
        }
        fates.clear();
        buildAll(builds);
        Map<Cell, NodeSpec> built = new LinkedHashMap<>();
        builds.forEach(build -> built.putAll(build.nodes()));
        List<Cell> ready = cells.stream()
                .map(cell -> cell.with(built.getOrDefault(cell, cell.node())))
                .toList();
        provenance.accept(Provenance.ofBuilds(cells, ready));
        found.accept(
                new ProgramFates(fates.values().stream().flatMap(List::stream).toList()));
        return ready;
    }

    /** Like {@link #ready}, with the programs that this engine can run. */
    public List<Cell> readyFor(Engine engine, List<Cell> cells, Consumer<ProgramFates> found)
            throws InterruptedException {
        List<Cell> ready = ready(cells, found);
        return engine instanceof DockerEngine && NodeHost.here().needsContainer() ? forContainers(ready) : ready;
    }

    private void buildAll(List<SharedBuild> builds) throws InterruptedException {
        ScriptBuilds scripts = new ScriptBuilds(this::build, leftOutOfCopies());
        for (List<SharedBuild> group : CellGroup.by(
                        builds, build -> build.writesAnywhere() ? build.setup().buildFolder() : build)
                .values()) {
            if (group.get(0).hasScript() && builds.size() > 1) {
                scripts.run(group);
            } else {
                build(group.get(0), false);
            }
        }
        scripts.dropOverwrittenNodes();
    }

    private Predicate<Path> leftOutOfCopies() {
        return ScriptOutput.leftOut(directory.toAbsolutePath().normalize());
    }

    /** The words that tell the builds of one node apart, such as {@code " with env.BATCH=10"}. */
    private static String variablesOf(SharedBuild build) {
        String all = build.cells().get(0).variables().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "" : " with " + all;
    }

    private void build(SharedBuild build, boolean needsCopy) throws InterruptedException {
        NodeSetup setup = build.setup();
        build.nodes().clear();
        fates.remove(build);
        try {
            Built built = runScript(build, needsCopy);
            for (List<Cell> same : CellGroup.by(
                            build.cells(),
                            cell -> List.of(
                                    entryOf(cell), commandIn(built, cell).program()))
                    .values()) {
                findNodes(build, same, built);
            }
        } catch (BuildFailedException e) {
            build.cells().forEach(cell -> build.nodes().put(cell, notBuilt(setup, e)));
        }
    }

    /** On macOS, builds the projects' programs again for the containers of the engine. Probes need them for macOS. */
    List<Cell> forContainers(List<Cell> cells) throws InterruptedException {
        Map<NodeSpec, NodeSpec> nodes = new LinkedHashMap<>();
        List<Cell> ready = new ArrayList<>();
        for (Cell cell : cells) {
            if (cell.resolvedNode() instanceof NodeSpec.Command command
                    && !nodes.containsKey(command)
                    && Projects.rootOf(command.program()).isPresent()) {
                nodes.put(command, forContainer(command));
            }
            ready.add(cell.with(nodes.getOrDefault(cell.resolvedNode(), cell.node())));
        }
        return ready;
    }

    private NodeSpec forContainer(NodeSpec.Command command) throws InterruptedException {
        Path root = Projects.rootOf(command.program()).orElseThrow();
        NodeSetup setup = command.workplace()
                .orElse(new NodeSetup(NodeSetup.UNNAMED, root, new TreeMap<>(), Optional.empty()))
                .with(root, Optional.of(NodeBuild.of(NodeBuild.AUTO)));
        try {
            return steps(setup, true, "").programsAt(command.program()).stream()
                    .flatMap(found -> found.possibleNodes().stream())
                    .map(program -> program.canStart()
                            ? command.running(program)
                            : notBuilt(command.label() + " is broken. " + program.remark()))
                    .findFirst()
                    .orElse(command);
        } catch (BuildFailedException | UnusableNodeException e) {
            return notBuilt(setup, e);
        }
    }

    private Built runScript(SharedBuild shared, boolean needsCopy) throws InterruptedException {
        NodeSetup setup = shared.setup();
        BuildSteps steps = steps(setup, isInContainer, variablesOf(shared));
        NodeBuild build = setup.build().orElseThrow();
        if (build.revision().isPresent()) {
            return runScriptAt(build.revision().get(), setup, steps);
        }
        steps.runScript(shared.plannedFiles(), leftOutOfCopies());
        Path origin = setup.buildFolder();
        try {
            Path place = needsCopy ? ScriptOutput.keep(setup.request(isInContainer), leftOutOfCopies()) : origin;
            return new Built(build, origin, place, Optional.empty());
        } catch (IOException e) {
            throw ArchiveException.notWritten(origin, e);
        }
    }

    private Built runScriptAt(NodeBuild.Revision revision, NodeSetup setup, BuildSteps steps)
            throws InterruptedException {
        NodeBuild build = setup.build().orElseThrow();
        try {
            Path tree = scratch().resolve(fileName(setup));
            // Two nodes of the command line can have the same name.
            for (int number = 2; Files.exists(tree); number++) {
                tree = tree.resolveSibling(fileName(setup) + "-" + number);
            }
            Path folder = revision.directoryIn(Files.createDirectory(tree), setup.folder());
            steps.runScriptAt(build.describe(), revision.folder(), revision.commit(), tree, folder);
            return new Built(build, setup.folder(), folder, Optional.of(tree));
        } catch (IOException e) {
            throw ArchiveException.notWritten(directory.resolve(log(setup)), e);
        }
    }

    /** @param cells those of one entry whose command begins with the same word */
    private void findNodes(SharedBuild build, List<Cell> cells, Built built) throws InterruptedException {
        // Entries share a script, but a project is built under the name of the entry that needs it.
        NodeSetup setup = cells.get(0).setup().orElseThrow();
        BuildSteps steps = steps(setup, isInContainer, variablesOf(build));
        Path folder = built.placeOf(setup.folder());
        Path named = commandIn(built, cells.get(0)).program();
        try {
            Optional<Candidates> found = named.isAbsolute() ? steps.programsAt(named) : Optional.empty();
            if (found.isEmpty()) {
                for (Cell cell : cells) {
                    NodeSpec.Command command = commandIn(built, cell);
                    build.nodes()
                            .put(
                                    cell,
                                    Jar.isAt(named)
                                            ? command.running(new Jar(named))
                                            : checked(command, build.setup()));
                }
                return;
            }
            if (found.get().possibleNodes().isEmpty()) {
                throw NoNode.inDirectory(named);
            }
            current.addAll(found.get().startable());
            Probes probes = new Probes(setup.environment(), Optional.of(folder));
            probes.useMemory(known.forProbes(built.checkout()));
            Choice choice = stopSwitch
                    .get(() -> Choice.ofAll(found.get(), Challenges.of(cells), probes))
                    .narrowed();
            fates.computeIfAbsent(build, key -> new ArrayList<>()).addAll(choice.fates(entryOf(cells.get(0)), folder));
            cells.forEach(cell ->
                    build.nodes().put(cell, new BuiltPrograms(choice).nodeOf(cell, commandIn(built, cell))));
        } catch (BuildFailedException | UnusableNodeException e) {
            cells.forEach(cell -> build.nodes().put(cell, notBuilt(setup, e)));
        }
    }

    /** The cell's entry of the experiment's {@code nodes}; empty without that key. */
    private static String entryOf(Cell cell) {
        return cell.parameters().getOrDefault(Experiment.NODE, "");
    }

    private static NodeSpec.Command commandIn(Built built, Cell cell) {
        NodeSpec.Command planned = (NodeSpec.Command) cell.resolvedNode();
        // A command that names its files by absolute paths must find those of a copy, too.
        UnaryOperator<String> moved =
                word -> word.startsWith("/") && built.checkout().isEmpty()
                        ? word.replace(built.origin() + "/", built.place() + "/")
                        : word;
        return new NodeSpec.Command(
                Path.of(moved.apply(planned.executable().toString())),
                planned.arguments().stream().map(moved).toList(),
                planned.workplace().map(setup -> setup.builtIn(built)));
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

    private static NodeSpec notBuilt(NodeSetup setup, Exception cause) {
        String hint = cause instanceof BuildFailedException ? " " + logHint(setup) : "";
        return notBuilt(setup.node() + " was not built: " + cause.getMessage() + "." + hint);
    }

    /** @param remark follows the description of each step */
    private BuildSteps steps(NodeSetup setup, boolean isForContainer, String remark) {
        Path log = directory.resolve(log(setup));
        return new BuildSteps(
                setup.request(isForContainer),
                logs.computeIfAbsent(log, BuildLog::new),
                new BuildEvents(setup.node(), remark, log, stopSwitch, events),
                output -> isFresh() && builtAnew.add(output));
    }

    private boolean isFresh() {
        return known.keepsAnswers() && !known.givesAnswers();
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
            Optional<Path> shared = NodeHost.here().exchange();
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
