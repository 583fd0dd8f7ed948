package dev.glomers.runner.run;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.discovery.Assignment;
import dev.glomers.runner.experiment.discovery.Challenge;
import dev.glomers.runner.experiment.discovery.NodeFiles;
import dev.glomers.runner.experiment.discovery.Probes;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives cells the programs of a directory that is built during their run, when the cells are already planned. */
final class BuiltPrograms {
    private final Path named;
    private final NodeFiles files;
    private final Probes probes = new Probes();
    private final Map<String, List<Path>> byCell = new LinkedHashMap<>();
    private final Map<String, NodeSpec> undecided = new LinkedHashMap<>();

    /** A single program takes all cells, as a named executable does. */
    BuiltPrograms(Path named, NodeFiles files, List<Cell> cells) throws InterruptedException {
        this.named = named;
        this.files = files;
        if (files.nodes().size() == 1 && files.unbuilt().isEmpty()) {
            cells.forEach(cell -> byCell.put(cell.id(), files.nodes()));
            return;
        }
        List<Challenge> challenges = Challenge.of(cells);
        Assignment assignment = new Assignment(named, files, challenges, probes);
        assignment.choose(challenges).forEach((challenge, programs) -> {
            for (Cell cell : challenge.cells()) {
                byCell.put(cell.id(), programs);
                assignment.undecided(challenge).ifPresent(missing -> undecided.put(cell.id(), missing));
            }
        });
    }

    /** @param command the node of the cell, which still names the directory */
    NodeSpec nodeOf(Cell cell, NodeSpec.Command command) {
        NodeSetup setup = command.workplace().orElseThrow();
        List<Path> programs = byCell.getOrDefault(cell.id(), List.of());
        if (programs.isEmpty()) {
            String why = setup.node() + " has no program that answers " + cell.workload() + ".";
            return undecided.getOrDefault(cell.id(), new NodeSpec.Missing(CellStatus.NOT_HANDED_IN, why));
        }
        // A planned cell takes one program, so among several it shows the one that has to be repaired.
        Optional<Path> broken = programs.stream()
                .filter(each -> files.problem(each).isPresent() || probes.hasAnsweredNothing(each))
                .findFirst();
        if (programs.size() > 1 && broken.isEmpty()) {
            String names = programs.stream()
                    .map(program -> "./" + setup.folder().relativize(program))
                    .collect(Collectors.joining(", "));
            return new NodeSpec.Missing(
                    CellStatus.NOT_BUILT,
                    setup.node() + " has several programs that answer " + cell.workload() + ". Name one of them: "
                            + names + ".");
        }
        Path program = broken.orElse(programs.get(0));
        Optional<String> problem = files.problem(program);
        if (problem.isPresent()) {
            return new NodeSpec.Missing(
                    CellStatus.NOT_BUILT,
                    "In " + setup.node() + ", ./" + setup.folder().relativize(program) + " " + problem.get() + ".");
        }
        // A container sees only the node's directory, and the programs of a module are in the root of its project.
        NodeSetup home = program.startsWith(setup.folder())
                ? setup
                : setup.with(Projects.rootOf(program).orElse(named), Optional.empty());
        return files.command(new NodeSpec.Command(program, command.arguments(), Optional.of(home)), program);
    }
}
