package dev.glomers.runner.cli.single;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.program.DirectoryShell;
import dev.glomers.bench.replay.InvalidTestException;
import dev.glomers.bench.replay.SystemFile;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.shrink.ScenarioRun;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.CellTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the experiment from which the nodes of a test come. A stored test has only the commands that started its
 * nodes, but a regression test has to follow later changes of the services, and has to build its node.
 */
final class NodeOrigin {
    private final TestPlan plan;
    private final List<Cell> cells = new ArrayList<>();

    /** The services that a cell's file and arguments describe. */
    private record Services(NodeSpec.Command command, List<Role> roles) {}

    /** Reads the experiments in the current directory, and those beside the workload and the nodes. */
    NodeOrigin(TestPlan plan, ExperimentFiles files) {
        this.plan = plan;
        ExperimentReader reader = new ExperimentReader(files);
        for (Path directory : directories()) {
            for (Path file : ExperimentFiles.in(directory)) {
                // Most of these files are not about this test, so their images are not built.
                if (DryRun.during(() -> reader.read(file)) instanceof ExperimentReader.ReadResult.Accepted accepted) {
                    cells.addAll(accepted.experiment().cells());
                }
            }
        }
    }

    private Set<Path> directories() {
        Path here = Path.of("").toAbsolutePath();
        Set<Path> directories = new LinkedHashSet<>();
        if (plan.workload().flag().startsWith("/")) {
            directories.add(Path.of(plan.workload().flag()).resolveSibling(""));
        }
        directories.addAll(List.of(here, here.resolve("experiments")));
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process) {
                process.directory().ifPresent(directories::add);
                shellDirectory(process).ifPresent(own -> directories.addAll(List.of(own, own.resolveSibling(""))));
            }
        }
        return directories;
    }

    private static Optional<Path> shellDirectory(Launch.AsProcess process) {
        return process.arguments().stream()
                .filter(word -> process.program().equals(DirectoryShell.PROGRAM) && word.startsWith("/"))
                .findFirst()
                .map(word -> Path.of(word).normalize());
    }

    /** The script that builds the test's node. Empty if no experiment builds it. */
    String build() {
        if (!(plan.nodeRoles().get(0).launch() instanceof Launch.AsProcess process)) {
            return "";
        }
        return cells.stream()
                .filter(cell -> !NodeSetup.toBuild(List.of(cell)).isEmpty())
                .filter(cell ->
                        normal(CellTask.withSeed(cell, 0).node().arguments()).equals(normal(process.arguments())))
                .map(cell -> NodeSetup.toBuild(List.of(cell)).get(0).build().orElseThrow())
                .filter(build -> build.revision().isEmpty())
                .map(NodeSetup.NodeBuild::script)
                .findFirst()
                .orElse("");
    }

    /** A scenario file spells a path from its own directory, as in {@code /kv/results/..}. */
    private static List<String> normal(List<String> words) {
        return words.stream()
                .map(word -> word.startsWith("/") ? Path.of(word).normalize().toString() : word)
                .toList();
    }

    /**
     * The same test with the file that describes its services in the place of an executable. Empty if no experiment
     * has these services.
     */
    Optional<ScenarioRun> withSystemFile(Scenario scenario) {
        return cells.stream()
                .map(Cell::node)
                .distinct()
                .flatMap(this::services)
                .filter(system -> plan.nodeRoles().stream()
                        .allMatch(role -> named(system.roles, role).isPresent()))
                .max(Comparator.comparingLong(this::likeness))
                .map(system -> naming(system, scenario));
    }

    private Stream<Services> services(NodeSpec node) {
        if (!(node instanceof NodeSpec.Command command) || !SystemFile.isOne(command.executable())) {
            return Stream.empty();
        }
        try {
            return Stream.of(new Services(
                    command,
                    DryRun.during(() -> SystemFile.roles(command.executable(), command.arguments(), plan.workload()))));
        } catch (InvalidTestException e) {
            // These services do not fit the workload.
            return Stream.empty();
        }
    }

    private static Optional<Role> named(List<Role> roles, Role wanted) {
        return roles.stream().filter(role -> role.name().equals(wanted.name())).findFirst();
    }

    /** How many of the test's roles have the same arguments, and how many the same variables, in this system. */
    private long likeness(Services system) {
        long likeness = 0;
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess ours
                    && named(system.roles, role).orElseThrow().launch() instanceof Launch.AsProcess theirs) {
                likeness += normal(ours.arguments()).equals(normal(theirs.arguments())) ? 1 : 0;
                likeness += ours.environment().equals(theirs.environment()) ? 1 : 0;
            }
        }
        return likeness;
    }

    private ScenarioRun naming(Services system, Scenario scenario) {
        List<String> arguments = new ArrayList<>(system.command.arguments());
        List<String> ids = new ArrayList<>();
        Map<String, String> names = new TreeMap<>();
        for (Role role : system.roles) {
            Role used = named(plan.nodeRoles(), role).orElse(role);
            if (used.count() != role.count()) {
                setCount(arguments, used);
            }
            ids.addAll(used.namedIds());
            List<String> before = plan.nodesOf(role);
            for (int i = 0; i < before.size(); i++) {
                // The only node that is left of a service is named after the service.
                names.put(before.get(i), used.namedIds().get(i));
            }
        }
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.putAll(plan.values());
        // The scenario names the targets of its faults.
        options.remove(TestOption.NEMESIS_TARGETS);
        TestPlan byFile = TestPlan.builder(plan.workload())
                .equalNodes(
                        Launch.process(system.command.executable(), arguments),
                        IntStream.range(0, ids.size()).mapToObj(i -> "n" + i).toList())
                .concurrency(plan.concurrency())
                .options(options)
                .seed(plan.seed())
                .build();
        return new ScenarioRun(byFile, scenario.withNodes(plan.nodes(), names));
    }

    private static void setCount(List<String> arguments, Role role) {
        String flag = "--" + role.name() + ".count";
        if (arguments.contains(flag)) {
            arguments.set(arguments.indexOf(flag) + 1, Integer.toString(role.count()));
        } else {
            arguments.addAll(List.of(flag, Integer.toString(role.count())));
        }
    }
}
