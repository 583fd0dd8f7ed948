package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.selection.TestOptionFlags;
import dev.glomers.runner.experiment.CanonicalValues;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ChallengeLimits;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.OptionOverrides;
import dev.glomers.runner.support.UserError;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;

/** Applies flags such as {@code --topology tree4} to the tests of a run, and refuses those that do not fit them. */
record OverrideFlags(OptionOverrides overrides, boolean isQuick) {
    /** {@link FaultFlags} reads the script, which reproduces a test and does not change it. */
    static OverrideFlags of(CommandSpec command, boolean isQuick) {
        Map<TestOption, String> values = TestOptionFlags.values(command);
        values.remove(TestOption.NEMESIS_SCRIPT);
        return new OverrideFlags(new OptionOverrides(values), isQuick);
    }

    Set<TestOption> options() {
        return overrides.values().keySet();
    }

    /** The question of a changed experiment says so, because it stands above the verdict in every report. */
    Experiment applyTo(Experiment experiment) {
        List<Cell> cells = experiment.cells();
        for (Map.Entry<TestOption, String> flag : overrides.values().entrySet()) {
            cells = selectInMatrix(cells, flag.getKey(), flag.getValue());
        }
        boolean isChanged = cells.stream().anyMatch(overrides::changes);
        ChallengeLimits challenges = new ChallengeLimits(Home.find().experiments());
        List<Cell> changed = cells.stream()
                .map(cell -> overrides.applyTo(cell, isQuick, challenges))
                .toList();
        if (!overrides.values().isEmpty()) {
            changed.forEach(this::check);
        }
        if (!isChanged) {
            return experiment.only(changed);
        }
        return experiment.with(
                experiment.name(), experiment.question() + " (changed: " + overrides.describe() + ")", changed);
    }

    /** Ids and expectations depend on the values of a matrix, so a flag can only choose one of them. */
    private static List<Cell> selectInMatrix(List<Cell> cells, TestOption option, String value) {
        Predicate<Cell> isInMatrix = cell -> cell.varies(option.label());
        Function<Cell, String> valueOf =
                cell -> CanonicalValues.of(option, cell.parameters().getOrDefault(option.label(), ""));
        String wanted = CanonicalValues.of(option, value);
        for (List<Cell> ofCase : CellGroup.by(cells, Cell::name).values()) {
            List<String> listed =
                    ofCase.stream().filter(isInMatrix).map(valueOf).distinct().toList();
            if (!listed.isEmpty() && !listed.contains(wanted)) {
                throw TestOptionFlags.error(
                        option,
                        new TestOption.Mistake(
                                value,
                                "a value that the selected tests have: " + String.join(" or ", listed),
                                "the experiment varies " + option.label() + ", so add the value to its matrix"));
            }
        }
        return cells.stream()
                .filter(cell -> !isInMatrix.test(cell) || valueOf.apply(cell).equals(wanted))
                .toList();
    }

    private void check(Cell cell) {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        cell.options().forEach((label, value) -> TestOption.of(label).ifPresent(option -> values.put(option, value)));
        for (TestOption option : values.keySet()) {
            OptionRules.conflict(option, values).ifPresent(mistake -> {
                throw TestOptionFlags.error(option, mistake);
            });
        }
        try {
            var unused = cell.withAnyProgram().test(0);
        } catch (InvalidTestException e) {
            throw new UserError("The test " + cell.id() + " can't run if you set " + overrides.describe() + ":\n    "
                    + e.getMessage());
        }
    }
}
