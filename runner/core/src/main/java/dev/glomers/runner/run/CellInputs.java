package dev.glomers.runner.run;

import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the programs, files and images that the nodes of cells need. */
public final class CellInputs {
    private CellInputs() {}

    public static NodeInputs of(List<Cell> cells) {
        return ofNodes(cells.stream().map(Cell::node).toList());
    }

    public static NodeInputs ofNodes(List<? extends NodeSpec> nodes) {
        return nodes.stream().distinct().map(CellInputs::of).reduce(NodeInputs.NONE, NodeInputs::and);
    }

    private static NodeInputs of(NodeSpec node) {
        if (node instanceof NodeSpec.Services services) {
            return services.file().inputs(services.arguments());
        }
        if (!(node instanceof NodeSpec.Command command)) {
            return NodeInputs.NONE;
        }
        Path program = command.program();
        List<Path> files = new ArrayList<>(command.javaFiles());
        Projects.rootOf(program).ifPresent(files::add);
        NodeInputs own = Jar.isAt(program) ? NodeInputs.ofFiles(List.of(program)) : NodeInputs.ofProgram(program);
        return own.and(NodeInputs.ofFiles(files));
    }
}
