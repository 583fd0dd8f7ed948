package dev.glomers.runner.experiment;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.compat.DisguisedNodes;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.programs.build.ScriptOutput;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.support.UserError;
import dev.glomers.runner.support.WriteCoverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a directory of regression tests as an experiment that has one cell for each file. */
public final class RegressionExperiment {
    /** A cell runs many tests, so the usual limit, which follows from the length of one test, is too short. */
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private RegressionExperiment() {}

    /** Whether this is a regression test, or a directory that has one. */
    public static boolean isAt(Path path) {
        return filesAt(path).stream().anyMatch(RegressionExperiment::isRegression);
    }

    /** Whether this file is a regression test with a script that builds its node. */
    public static boolean hasBuild(Path file) {
        try {
            return file.toString().endsWith(RegressionFile.ENDING)
                    && RegressionFile.read(file)
                            .filter(settings -> !settings.build().isEmpty())
                            .isPresent();
        } catch (IOException | ScenarioException e) {
            // Whoever loads the test reports the mistake.
            return false;
        }
    }

    private static List<Path> filesAt(Path path) {
        if (Files.isDirectory(path)) {
            return IfReadable.get(() -> RegressionFile.in(path)).orElse(List.of());
        }
        return path.toString().endsWith(RegressionFile.ENDING) ? List.of(path) : List.of();
    }

    private static boolean isRegression(Path file) {
        try {
            return RegressionFile.read(file).isPresent();
        } catch (ScenarioException e) {
            // It has a wrong setting, which the reader reports.
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The name under which the archive keeps the runs of these tests. */
    public static String nameOf(Path path) {
        Path whole = path.toAbsolutePath().normalize();
        Path directory = Files.isDirectory(whole) ? whole : whole.resolveSibling("");
        String name = String.valueOf(directory.getFileName());
        return ExperimentReader.NAME.matcher(name).matches() ? name : "regressions";
    }

    /** @throws UserError if a file has a mistake */
    static Experiment read(Path path) {
        List<Cell> cells = new ArrayList<>();
        List<String> builds = new ArrayList<>();
        boolean hasVariations = false;
        StringBuilder source = new StringBuilder();
        for (Path file : filesAt(path)) {
            try {
                RegressionFile settings =
                        RegressionFile.read(file).orElseThrow(() -> new UserError(RegressionFile.notOne(file)));
                hasVariations |= settings.variations() > 0;
                Scenario scenario = Scenario.read(file);
                cells.add(cell(file, scenario, settings, nodeName(settings.build(), builds)));
                source.append(CaseScenario.comment("The regression test " + file.getFileName(), scenario.text()));
            } catch (InvalidTestException e) {
                String why = String.valueOf(e.getMessage());
                throw new UserError(why.contains(String.valueOf(file.getFileName())) ? why : file + ": " + why);
            } catch (ScenarioException e) {
                throw new UserError(String.valueOf(e.getMessage()));
            } catch (IOException e) {
                throw new UserError(ExperimentFiles.unreadable(file, e).toString());
            }
        }
        return new Experiment(
                nameOf(path),
                path,
                source.toString(),
                "Do the bugs that were found stay fixed"
                        + (hasVariations ? ", also in variations of their scenarios?" : "?"),
                Experiment.MemoryRequest.NONE,
                Optional.empty(),
                false,
                WriteCoverage.NONE,
                List.of(),
                cells,
                List.of());
    }

    /** Tests with the same build share it, and each further build gets a name of its own for its log. */
    private static String nodeName(String build, List<String> builds) {
        if (!build.isEmpty() && !builds.contains(build)) {
            builds.add(build);
        }
        int index = builds.indexOf(build);
        return index <= 0 ? NodeSetup.UNNAMED : NodeSetup.UNNAMED + "-" + (index + 1);
    }

    private static Cell cell(Path file, Scenario scenario, RegressionFile settings, String nodeName) {
        if (scenario.flags().isEmpty()) {
            throw new UserError(
                    file + ": found no line \"test\"; expected a line such as: test -w broadcast --bin ../node.py");
        }
        Path whole = file.toAbsolutePath().normalize();
        String name = RegressionFile.nameOf(file);
        TestPlan plan = SavedTests.read(whole, whole.resolveSibling(""), new TestDraft().defaultSeed(0))
                .plan();
        String workload = plan.workload().flag();
        NodeSpec node = node(plan, nodeName, settings.build());
        if (!settings.build().isEmpty()
                && !(node instanceof NodeSpec.Command command
                        && command.workplace().isPresent())) {
            throw new UserError(file + ": found a line \"#: build\", but a node without a directory of its own;"
                    + " add --cwd to the line \"test\", or build the node before the run");
        }
        return new Cell(
                whole,
                DirectoryName.of(name),
                name,
                workload,
                node,
                new TreeMap<>(Map.of(CaseScenario.KEY, whole.toString())),
                new TreeMap<>(Map.of(
                        CaseScenario.KEY,
                        String.valueOf(file.getFileName()),
                        Parameters.WORKLOAD,
                        workload.substring(workload.lastIndexOf('/') + 1))),
                Optional.of(plan.seed()),
                Optional.of(LIMIT),
                List.of(new Expectation.Verdict(CellStatus.VALID)),
                List.of(),
                new TreeMap<>(),
                List.of(),
                ReportChoice.NONE,
                List.of(),
                UnjudgedLimits.NONE,
                Optional.empty());
    }

    /** @param script builds the node; empty if nothing does */
    private static NodeSpec node(TestPlan plan, String name, String script) {
        Optional<Origin> system = plan.origin().filter(Origin::hasServices);
        if (system.isPresent()) {
            return new NodeSpec.Services(
                    new SystemFile(system.get().experiment()), system.get().arguments());
        }
        Launch launch = plan.nodeRoles().get(0).launch();
        if (launch instanceof Launch.InThisJvm program) {
            List<String> command = program.command();
            return new NodeSpec.Program(command.get(0), command.subList(1, command.size()));
        }
        Launch.AsProcess process = (Launch.AsProcess) launch;
        Optional<Path> project = Projects.rootOf(process.program());
        if (script.isEmpty() && process.directory().isEmpty() && project.isPresent()) {
            // The test was kept from --node, which records no build.
            NodeSetup setup = new NodeSetup(
                    name,
                    project.get(),
                    process.environment(),
                    Optional.of(NodeSetup.NodeBuild.of(NodeSetup.NodeBuild.AUTO)));
            return new NodeSpec.Command(process.program(), process.arguments(), Optional.of(setup))
                    .running(process.program());
        }
        Optional<NodeSetup.NodeBuild> build = Optional.empty();
        if (!script.isEmpty()) {
            process = outsideCopy(withoutShell(process));
            build = Optional.of(new NodeSetup.NodeBuild(Optional.empty(), script, LIMIT));
        }
        if (process.directory().isEmpty()
                && (build.isPresent() || process.environment().isEmpty())) {
            return new NodeSpec.Command(process.program(), process.arguments());
        }
        Path directory = process.directory().orElse(process.program().resolveSibling(""));
        NodeSetup setup =
                new NodeSetup(name, directory, process.environment(), build.map(its -> its.startingIn(directory)));
        return new NodeSpec.Command(process.program(), process.arguments(), Optional.of(setup));
    }

    /** The node in its own directory. A copy that a build has left would never get the user's later changes. */
    public static Launch.AsProcess outsideCopy(Launch.AsProcess node) {
        return new Launch.AsProcess(
                outsideCopy(node.program()),
                node.arguments().stream().map(ScriptOutput::withoutCopies).toList(),
                node.directory().map(RegressionExperiment::outsideCopy),
                node.environment(),
                outsideCopy(node.namedIn()),
                node.user(),
                node.container(),
                node.supervision(),
                node.inherited());
    }

    private static Path outsideCopy(Path path) {
        return Path.of(ScriptOutput.withoutCopies(path.toString()));
    }

    /** Replaces the shell in which an earlier release has wrapped a node by the node itself. */
    public static Launch.AsProcess withoutShell(Launch.AsProcess launch) {
        return DisguisedNodes.behindShell(launch.program(), launch.arguments())
                .map(node -> new Launch.AsProcess(
                        Path.of(node.command().get(0)),
                        node.command().subList(1, node.command().size()),
                        Optional.of(node.directory()),
                        node.environment(),
                        launch.namedIn()))
                .orElse(launch);
    }
}
