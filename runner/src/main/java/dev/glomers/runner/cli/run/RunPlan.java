package dev.glomers.runner.cli.run;

import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ChosenNodes;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.run.RunOptions;
import java.util.List;

/**
 * What {@code glomers run} has decided before its first test.
 *
 * @param experiment has the chosen tests of all shards
 * @param part the tests of this shard
 */
record RunPlan(
        Experiment experiment,
        ChosenNodes nodes,
        EngineChoice.Chosen chosen,
        ShardOption.Part part,
        RunOptions options) {
    Engine engine() {
        return chosen.engine();
    }

    List<Cell> cells() {
        return part.cells();
    }
}
