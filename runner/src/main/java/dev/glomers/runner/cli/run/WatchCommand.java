package dev.glomers.runner.cli.run;

import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.cli.selection.NodeOption;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.SourceFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = """
                Test your node again each time you save a file.

                Each round starts with the tests that failed last. The command keeps only the newest results, and runs
                until you press Ctrl-C.
                """, footer = """
                glomers watch ./my-node.py --only 3
                glomers watch ./my-project
                glomers watch ./my-node --build make
                """)
public final class WatchCommand extends ArchiveCommand {
    /** {@code run} has no such option. */
    private static final Set<String> OWN = Set.of("--experiment");

    @Parameters(
            arity = "1..*",
            paramLabel = "NODE",
            description =
                    "NODE is your executable, jar, project or directory of nodes, as in `glomers run --node`. You can"
                            + " name a node for each challenge, as in `3=./broadcast 5=./kafka`.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description =
                    "Build your node before each round with this shell command. It runs in the current" + " directory.")
    private String build = "";

    @Option(
            names = "--experiment",
            paramLabel = "EXPERIMENT",
            description = "Run this experiment, which is a YAML file or the name of a built-in experiment." + DEFAULT)
    private Path experiment = Path.of("gossip-glomers");

    @Mixin
    private CellSelection selection = new CellSelection();

    @Mixin
    private EngineChoice engineChoice = new EngineChoice();

    @Mixin
    private FreshOption fresh = new FreshOption();

    private EngineChoice.@Nullable Chosen chosen;

    @Option(
            names = "--quick",
            description = "Shorten each test to at most "
                    + Cell.QUICK_SECONDS
                    + " s, and inject faults more often. Quick tests miss some rare bugs.")
    private boolean isQuick;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Set the run's seed, from which the seeds of its tests follow." + DEFAULT)
    private long seed = 0;

    @Override
    protected ExitCode run() throws InterruptedException {
        Experiment read = ExperimentArgument.read(experiment);
        ExperimentArgument.warn(read, this);
        NodeOption node = new NodeOption(nodes, build);
        SourceFiles files = build.isEmpty()
                ? files(
                        cells(node.choose(read, selection, NodeDirectory.printer(terminal()))
                                        .own())
                                .cells(),
                        node.named(read))
                : SourceFiles.in(Path.of(""), skipped());
        WatchScreen screen = new WatchScreen(terminal(), String.join(" ", nodes));
        WatchLoop loop = new WatchLoop(
                builds -> plan(node, builds, screen), files, archive.open(), screen, fresh.in(archive.open()));
        return ShutdownGuard.during(loop::stop, () -> {
            try {
                loop.run();
                return ExitCode.MET;
            } finally {
                if (chosen != null) {
                    chosen.close();
                }
            }
        });
    }

    /** Reads the experiment and the nodes anew for each round, as a new run would. */
    private NewRun plan(NodeOption node, NodeBuilds builds, WatchScreen screen) {
        node.buildWith(builds);
        Experiment read = ExperimentArgument.read(experiment);
        Experiment own = cells(node.in(read, selection, line -> {}));
        if (node.named(read).stream().anyMatch(named -> Files.isDirectory(named.executable()))) {
            screen.programs(own.cells(), selection.beforeReplacement(read));
        }
        EngineChoice.Chosen same =
                chosen == null ? engineChoice.choose(own, archive.folder(), StoreDetail.FEW_IF_VALID) : chosen;
        chosen = same;
        // The command line that runs the same cells once.
        List<String> argv = new ArrayList<>(List.of("run", experiment.toString()));
        nodes.forEach(text -> argv.addAll(List.of("--node", text)));
        argv.addAll(options(OWN));
        return new NewRun(
                own, null, same, seed, "", argv, ResolvedTests.Origin.of(node, read, own.cells(), Optional.empty()));
    }

    private Experiment cells(OwnNodes withNodes) {
        Experiment own = withNodes.experiment();
        return own.only(selection.of(own).stream()
                .map(cell -> isQuick ? cell.quick() : cell)
                .toList());
    }

    /** The sources of projects and scripts, and the binaries, jars and classes that the user builds. */
    private SourceFiles files(List<Cell> cells, List<NodeSpec.Command> named) {
        Set<Path> directories = new TreeSet<>();
        Set<Path> binaries = new TreeSet<>();
        // A program without a test can still fail a round, so all of a directory is watched.
        named.stream()
                .map(NodeSpec.Command::executable)
                .filter(Files::isDirectory)
                .filter(path -> Projects.at(path).isEmpty())
                .forEach(directories::add);
        for (NodeSpec node : cells.stream().map(Cell::node).distinct().toList()) {
            if (!(node instanceof NodeSpec.Command command)) {
                continue;
            }
            Path program = command.program();
            List<Project> projects = Projects.at(program);
            if (!projects.isEmpty()) {
                projects.forEach(
                        project -> directories.add(project.root().startsWith(program) ? program : project.root()));
            } else if (!command.javaFiles().isEmpty()) {
                command.javaFiles()
                        .forEach(entry -> IfReadable.get(() -> Jar.filesBelow(entry)).stream()
                                .flatMap(List::stream)
                                .filter(file ->
                                        file.equals(entry) || file.toString().matches(".*\\.(class|jar)"))
                                .forEach(binaries::add));
            } else if (SourceFiles.isBinary(program)) {
                binaries.add(program);
            } else {
                directories.add(named.stream()
                        .map(NodeSpec.Command::executable)
                        .filter(path -> Files.isDirectory(path) && program.startsWith(path))
                        .findFirst()
                        .orElse(program.resolveSibling("")));
            }
        }
        return new SourceFiles(directories, skipped(), binaries);
    }

    /** The archive, and the files that stdout and stderr lead to. */
    private Set<Path> skipped() {
        Set<Path> skipped = new TreeSet<>();
        skipped.add(archive.folder().toAbsolutePath().normalize());
        for (String output : List.of("/proc/self/fd/1", "/proc/self/fd/2")) {
            // It may be no file, or this may not be Linux.
            IfReadable.get(() -> Path.of(output).toRealPath()).ifPresent(skipped::add);
        }
        return skipped;
    }
}
