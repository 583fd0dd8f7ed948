package dev.glomers.runner.run;

import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import java.util.List;

/** Finds the programs, files and images that the nodes of cells need. */
public final class CellInputs {
    private CellInputs() {}

    public static NodeInputs of(List<Cell> cells) {
        return cells.stream().map(Cell::node).distinct().map(CellInputs::of).reduce(NodeInputs.NONE, NodeInputs::and);
    }

    private static NodeInputs of(NodeSpec node) {
        if (node instanceof NodeSpec.Services services) {
            return services.file().inputs(services.arguments());
        }
        return node instanceof NodeSpec.Command command ? NodeInputs.ofProgram(command.program()) : NodeInputs.NONE;
    }
}
