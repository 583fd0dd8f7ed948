package dev.glomers.runner.run;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ChallengeCase;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds requirements of an experiment that the harness doesn't support, before anything runs. */
public final class Preflight {
    private static final String SCENARIO = "scenario";

    /**
     * What a harness such as {@code maelstrom 0.2.4} supports. It is asked for its features only if a cell needs more than
     * random partitions.
     *
     * @param whyUnpatched see {@link dev.glomers.runner.engine.Maelstrom#whyUnpatched}
     */
    public record Harness(
            String name,
            boolean isBench,
            boolean playsScenarios,
            Supplier<List<String>> features,
            String whyUnpatched) {
        List<String> faults() {
            return features.get().stream()
                    .filter(name -> TestOption.of(name).isEmpty())
                    .toList();
        }
    }

    /** A key of a cell whose value the harness does not support. */
    record Unsupported(String key, String expected, String fix) {}

    private Preflight() {}

    public static List<Problem> problems(Experiment experiment, Harness harness) {
        Set<Problem> problems = new LinkedHashSet<>();
        for (Cell cell : experiment.cells()) {
            for (Unsupported each : unsupported(cell, harness)) {
                // The official tests need no patch. Without one, SupportedCells skips this further test, and says so.
                if (each.key.equals(TestOption.STALE_READS.label()) && ChallengeCase.isChallenge(cell)) {
                    continue;
                }
                problems.add(new Problem(
                        experiment.file().toString(),
                        cell.origins().getOrDefault(each.key, Location.START),
                        each.key,
                        "\"" + cell.parameters().getOrDefault(each.key, "") + "\", which the engine does not support",
                        each.expected,
                        each.fix));
            }
        }
        return List.copyOf(problems);
    }

    static List<Unsupported> unsupported(Cell cell, Harness harness) {
        List<Unsupported> found = new ArrayList<>();
        if (cell.parameters().containsKey(SCENARIO) && !harness.playsScenarios) {
            found.add(new Unsupported(
                    SCENARIO,
                    "no scenario: " + harness.name + " can't run one",
                    "remove it, or choose --engine simulator, which runs scenarios"));
        }
        boolean isFound = harness.playsScenarios
                || harness.isBench && Workloads.builtInNames().contains(cell.workload());
        if (Workloads.isOnlyOurs(cell.workload()) && !isFound) {
            found.add(new Unsupported(
                    WorkloadLoader.WORKLOAD,
                    "a workload that " + harness.name + " has: " + String.join(", ", Workloads.names()),
                    "choose --engine simulator, which has it"));
        }
        if (!harness.isBench && cell.node() instanceof NodeSpec.Services) {
            found.add(new Unsupported(
                    "command",
                    "a single node: " + harness.name + " can't run services",
                    "choose --engine simulator, which runs them"));
        }
        if (!harness.isBench) {
            variableOfSimulator(cell)
                    .ifPresent(variable -> found.add(new Unsupported(
                            "command",
                            "no " + variable + ": " + harness.name + " starts all nodes with the same command",
                            "choose --engine simulator, or write $" + variable + " for the text itself")));
            cell.options()
                    .forEach((name, value) -> TestOption.of(name)
                            .filter(option -> !option.isOfPatch()
                                    || !CellTask.faults(cell).isEmpty())
                            .filter(option -> !option.isInMaelstrom(value, harness.features))
                            .filter(option -> option != TestOption.NETWORK
                                    || !harness.features.get().contains(option.label()))
                            .ifPresent(option -> found.add(new Unsupported(
                                    name, onlyOfMaelstrom(option, harness), fix(option, value, harness)))));
        }
        return found;
    }

    private static Optional<String> variableOfSimulator(Cell cell) {
        Stream<String> values = cell.setup().stream().flatMap(setup -> setup.environment().values().stream());
        return Stream.concat(cell.node().arguments().stream(), values)
                .filter(text -> cell.node() instanceof NodeSpec.Command)
                .flatMap(text -> NodeVariables.firstIn(text).stream())
                .findFirst();
    }

    /**
     * Services and scenarios have settings of their own, which may not fit those of a cell.
     *
     * @throws UserError for the first cell that has no plan
     */
    public static void requirePlans(Experiment experiment) {
        for (Cell cell : experiment.cells()) {
            boolean playsScenario =
                    cell.parameters().containsKey(SCENARIO) && !(cell.node() instanceof NodeSpec.Missing);
            try {
                if (playsScenario || cell.node() instanceof NodeSpec.Services) {
                    cell.test(0);
                }
            } catch (InvalidTestException e) {
                throw new UserError(experiment.file() + ", test " + cell.id() + ": " + e.getMessage());
            }
        }
    }

    private static String fix(TestOption option, String value, Harness harness) {
        String what = option == TestOption.NEMESIS ? "fault" : "option";
        return option.isInMaelstrom(value, TestOption::featuresOfPatchedMaelstrom)
                ? "the patch of Glomers adds this " + what + ", but " + harness.whyUnpatched
                        + ". --engine simulator has the " + what + " too"
                : "remove it, or choose --engine simulator, which has it";
    }

    private static String onlyOfMaelstrom(TestOption option, Harness harness) {
        return switch (option) {
            case NEMESIS -> "a fault that " + harness.name + " has: none, " + String.join(", ", harness.faults());
            case NEMESIS_TIMING -> "clock, or regular with the patch of Glomers";
            case LATENCY_DIST -> "a distribution that " + harness.name + " has: constant, uniform, exponential";
            default -> "no " + option.label() + ", which " + harness.name + " does not have";
        };
    }
}
