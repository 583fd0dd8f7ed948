package dev.glomers.runner.cli.run;

import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ChosenNodes;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.run.RunOptions;
import java.util.List;

/**
 * What the flags of {@code glomers run} have made of an experiment, before an engine is chosen.
 *
 * @param written the experiment as its file has it
 * @param tests has the chosen tests of all shards
 * @param growing the cases that get more seeds until their comparison is decided
 */
record RunPlan(
        Experiment written,
        Experiment tests,
        List<String> growing,
        ChosenNodes nodes,
        OverrideFlags overrides,
        RunOptions options) {
    /** @param build the script of {@code --build}; may be empty */
    RunPlan at(String revision, String build) {
        return with(TestChoice.at(revision, tests, build).cells());
    }

    RunPlan with(List<Cell> cells) {
        return new RunPlan(written, tests.only(cells), growing, nodes, overrides, options);
    }

    /** The tests that the engine supports. The command warns of the keys and flags that have no effect on them. */
    Experiment supportedBy(EngineChoice.Chosen chosen, GlomersCommand command) {
        return new IdleInput(command, nodes.own().experiment().cells(), overrides.options()).namedIn(tests, chosen);
    }
}
