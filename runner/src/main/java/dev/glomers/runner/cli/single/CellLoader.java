package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.machine.ClockOption;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ChallengeLimits;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.IdleOptions;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OptionOverrides;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.experiment.RegressionExperiment;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads one cell of an experiment as the test that {@code glomers run} would run for it. */
record CellLoader(GlomersCommand command, NodeBuilds builds) {
    /** Runs the build that a regression test names, as {@code glomers run} does. Does nothing for any other argument. */
    void buildRegression(TestArguments arguments) throws InterruptedException {
        Path file = Path.of(arguments.target());
        boolean choosesNode = arguments.namesNode() || !arguments.node.build().isEmpty();
        if (choosesNode || !RegressionExperiment.hasBuild(file)) {
            return;
        }
        if (builds.ready(ExperimentArgument.read(file).cells()).get(0).node() instanceof NodeSpec.Missing missing) {
            throw new UserError(file + ": found no node for this test: " + missing.why());
        }
    }

    LoadedTest load(TestArguments arguments, Map<TestOption, String> values) throws InterruptedException {
        String target = arguments.target();
        String instead = "a workload or a stored test; an experiment names its own";
        UserError.require(arguments.program == null, "--program", "the experiment " + target, instead);
        UserError.require(arguments.workload == null, "--workload", "the experiment " + target, instead);
        Experiment read = ExperimentArgument.read(Path.of(target), arguments.node.isGiven());
        ExperimentArgument.warn(read, command);
        OwnNodes own = arguments.node.in(read, arguments.selection, NodeDirectory.printer(command.terminal()));
        List<Cell> cells = arguments.selection.of(own.experiment());
        if (cells.size() != 1) {
            throw ArchivedTests.severalCells(
                    target, cells.stream().map(Cell::id).toList());
        }
        ChallengeLimits challenges = new ChallengeLimits(Home.find().experiments());
        Cell changed = new OptionOverrides(values).applyTo(cells.get(0), arguments.isQuick, challenges);
        if (arguments.seed != null && changed.seed().isPresent()) {
            SingleTestCommand.warnOfIdle(command, "--seed", IdleOptions.FIXED_SEEDS);
        }
        if (arguments.isQuick && cells.get(0).withOptions(values).quickOptions().isEmpty()) {
            SingleTestCommand.warnOfIdle(command, "--quick", IdleOptions.SHORT_TESTS);
        }
        Experiment one = own.experiment().only(List.of(changed));
        ExperimentArgument.warnOfNew(IdleOptions.ofFile(one, own.experiment().cells(), values.keySet()), one, command);
        Cell cell = builds.ready(List.of(changed)).get(0);
        if (cell.node() instanceof NodeSpec.Missing missing) {
            throw new UserError(target + ": found no node for the test " + cell.id() + ": " + missing.why());
        }
        cell = cell.with(cell.node().withMoreArguments(arguments.arguments));
        PreparedTest planned = CellTask.of(cell, arguments.seed == null ? 0 : arguments.seed);
        try (EmbeddedEngine engine = new EmbeddedEngine(StoreDetail.ALL)) {
            if (arguments.clock == ClockOption.Clock.real) {
                engine.useClock("real", Optional.of(Home.find().nodeLauncher()));
            } else if (arguments.clock == ClockOption.Clock.virtual) {
                engine.useClock("virtual", Optional.empty());
            }
            PreparedTest test = engine.adapt(planned).onThisMachine().withNotes(cell.warnings());
            String origin = read.name() + ", test " + cell.planned().readableId();
            return new LoadedTest(
                    test, origin, cell.expectations(), cells.get(0).expectations(), Optional.empty());
        }
    }
}
