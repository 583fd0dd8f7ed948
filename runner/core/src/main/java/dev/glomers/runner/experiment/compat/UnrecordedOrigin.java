package dev.glomers.runner.experiment.compat;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the {@link Origin} of a plan that an earlier release has stored. It rules out the cells that cannot be the
 * origin, and asks the user if several remain.
 */
public final class UnrecordedOrigin {
    private static final int MAX_LISTED = 10;

    private UnrecordedOrigin() {}

    /** The cells of the experiments in the current directory, and of those beside the workload and the nodes. */
    public static List<Cell> cellsNear(TestPlan plan, ExperimentFiles files) {
        Path here = Path.of("").toAbsolutePath();
        Set<Path> directories = new LinkedHashSet<>(List.of(here, here.resolve("experiments")));
        if (plan.workload().flag().startsWith("/")) {
            directories.add(Path.of(plan.workload().flag()).resolveSibling(""));
        }
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isEmpty()) {
                process.directory().ifPresent(own -> directories.addAll(List.of(own, own.resolveSibling(""))));
            }
        }
        List<Cell> cells = new ArrayList<>();
        ExperimentReader reader = new ExperimentReader(files);
        for (Path directory : directories) {
            for (Path file : ExperimentFiles.in(directory)) {
                // Most of these files are not about this test, so their images are not built.
                if (DryRun.during(() -> reader.read(file)) instanceof ExperimentReader.ReadResult.Accepted accepted) {
                    cells.addAll(accepted.experiment().cells());
                }
            }
        }
        return cells;
    }

    /** The script with which these cells build the process of a plan. Empty if none of them does. */
    public static String build(Launch.AsProcess process, List<Cell> cells) {
        Map<String, Cell> byScript = new LinkedHashMap<>();
        for (Cell cell : cells) {
            if (cell.node() instanceof NodeSpec.Command command
                    && command.arguments().equals(process.arguments())
                    && command.choice()
                            .equals(new NodeChoice.Executable(
                                    process.program(), process.directory(), process.environment()))) {
                command.workplace()
                        .flatMap(NodeSetup::build)
                        .filter(build -> build.revision().isEmpty())
                        .ifPresent(build -> byScript.putIfAbsent(build.script(), cell));
            }
        }
        requireOne(byScript.values());
        return byScript.keySet().stream().findFirst().orElse("");
    }

    /** The one system among these cells that can have the services of a plan. */
    public static NodeSpec.Services system(TestPlan plan, List<Cell> cells) {
        List<Candidate> left = new ArrayList<>();
        cells.forEach(cell -> candidate(cell, plan).ifPresent(left::add));
        narrow(
                left,
                candidate -> candidate.cell.workload().equals(plan.workload().flag()));
        for (Role role : plan.nodeRoles()) {
            narrow(left, candidate -> candidate.roles.stream().anyMatch(other -> startsAlike(role, other)));
        }
        Map<NodeSpec.Services, Cell> systems = new LinkedHashMap<>();
        left.forEach(candidate -> systems.putIfAbsent(withoutCounts(candidate.services), candidate.cell));
        requireOne(systems.values());
        if (left.isEmpty()) {
            throw new UserError(
                    "Found no experiment with the services of this test, which a regression test has to name"
                            + "\n    name it with --experiment FILE");
        }
        return left.get(0).services;
    }

    private record Candidate(Cell cell, NodeSpec.Services services, List<Role> roles) {}

    private static Optional<Candidate> candidate(Cell cell, TestPlan plan) {
        if (!(cell.node() instanceof NodeSpec.Services services)) {
            return Optional.empty();
        }
        try {
            // A file of its own, since the roles of a dry run have no images.
            List<Role> roles = DryRun.during(
                    () -> new SystemFile(services.file().path()).roles(services.arguments(), plan.workload()));
            List<String> names = roles.stream().map(Role::name).toList();
            boolean hasAll = plan.nodeRoles().stream().allMatch(role -> names.contains(role.name()));
            return hasAll ? Optional.of(new Candidate(cell, services, roles)) : Optional.empty();
        } catch (InvalidTestException e) {
            // These services do not fit the workload.
            return Optional.empty();
        }
    }

    /** Keeps the candidates that agree with the plan in some respect, unless none does: files change over time. */
    private static void narrow(List<Candidate> candidates, Predicate<Candidate> agrees) {
        if (candidates.stream().anyMatch(agrees)) {
            candidates.removeIf(agrees.negate());
        }
    }

    private static boolean startsAlike(Role stored, Role other) {
        return stored.name().equals(other.name())
                && stored.launch() instanceof Launch.AsProcess ours
                && other.launch() instanceof Launch.AsProcess theirs
                && ours.withNamedIn(theirs.namedIn()).equals(theirs);
    }

    /** Shrinking changes the counts, so they say nothing about the origin. */
    private static NodeSpec.Services withoutCounts(NodeSpec.Services services) {
        List<String> rest = new ArrayList<>();
        for (int i = 0; i + 1 < services.arguments().size(); i += 2) {
            if (!services.arguments().get(i).matches("--[^.]+\\.count")) {
                rest.addAll(services.arguments().subList(i, i + 2));
            }
        }
        return services.withArguments(rest);
    }

    private static void requireOne(Collection<Cell> cells) {
        if (cells.size() > 1) {
            Path here = Path.of("").toAbsolutePath();
            throw new UserError("This test does not record its experiment, and several tests fit it; name one:"
                    + cells.stream()
                            .limit(MAX_LISTED)
                            .map(cell -> List.of(
                                    "--experiment", Launchers.argument(here, cell.experiment()), "--cell", cell.id()))
                            .map(words -> "\n    " + ShellWords.join(words))
                            .collect(Collectors.joining()));
        }
    }
}
