package dev.glomers.runner.run;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Challenges;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.choice.Candidate;
import dev.glomers.runner.programs.choice.Choice;
import dev.glomers.runner.programs.project.Projects;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives cells the programs of a directory that is built during their run, when the cells are already planned. */
record BuiltPrograms(Choice choice) {
    /** @param command the node of the cell, which still names the directory */
    NodeSpec nodeOf(Cell cell, NodeSpec.Command command) {
        NodeSetup setup = command.workplace().orElseThrow();
        List<Candidate> programs = choice.of(Challenges.of(cell));
        if (programs.isEmpty()) {
            return new NodeSpec.Missing(
                    CellStatus.NOT_HANDED_IN,
                    setup.node() + " has no program for " + Challenges.of(cell).label() + ".");
        }
        Candidate program = programs.get(0);
        if (!program.canStart()) {
            return new NodeSpec.Missing(
                    CellStatus.NOT_BUILT,
                    "In " + setup.node() + ", " + shown(program, setup) + " is broken. " + program.remark());
        }
        if (programs.size() > 1) {
            String names = programs.stream().map(each -> shown(each, setup)).collect(Collectors.joining(", "));
            return new NodeSpec.Missing(
                    CellStatus.NOT_BUILT,
                    setup.node() + " has several programs for " + cell.workload() + ". Name one of them: " + names
                            + ".");
        }
        // A container sees only the node's directory, and the programs of a module are in the root of its project.
        NodeSetup home = program.file().startsWith(setup.folder())
                ? setup
                : setup.with(Projects.rootOf(program.file()).orElse(choice.directory()), Optional.empty());
        return new NodeSpec.Command(program.file(), command.arguments(), Optional.of(home)).running(program);
    }

    private static String shown(Candidate program, NodeSetup setup) {
        return "./" + setup.folder().relativize(Projects.plainPath(program.file()));
    }
}
