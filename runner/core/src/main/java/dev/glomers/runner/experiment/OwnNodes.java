package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An experiment with the user's own nodes instead of its own. Cells that differ only in the arguments of our programs
 * become one. {@link ReplacedNode} says what each cell keeps.
 */
public record OwnNodes(Experiment experiment, List<LeftOut> leftOut) {
    /** A node for the cells of a challenge, as in {@link Cell#isOf}, or for all other cells. */
    public record Replacement(String challenge, NodeSpec.Command node) {
        public Replacement(String challenge, Path executable) {
            this(challenge, new NodeSpec.Command(executable, List.of()));
        }
    }

    /** One of the nodes for a cell. If a cell has several, each runs in a copy of the cell whose id has this name. */
    public record Variant(String name, NodeSpec node) {
        public static List<Variant> only(NodeSpec node) {
            return List.of(new Variant("", node));
        }
    }

    /** @param twin the id of the equal cell that runs; empty if no node is for this cell */
    public record LeftOut(Cell cell, Optional<String> twin) {}

    /** The experiment with these nodes. */
    public static OwnNodes in(Experiment experiment, List<Replacement> nodes) {
        return in(
                experiment,
                cell -> forCell(cell, nodes)
                        .map(each -> Variant.only(each.node()))
                        .orElse(List.of()));
    }

    /** The node for a cell. The longest challenge that matches the cell wins, and of two equal ones the last. */
    public static Optional<Replacement> forCell(Cell cell, List<Replacement> nodes) {
        return nodes.stream()
                .filter(each -> each.challenge().isEmpty() || cell.isOf(each.challenge()))
                .reduce((best, next) ->
                        next.challenge().length() < best.challenge().length() ? best : next);
    }

    /** The experiment with the nodes that a function chooses for each cell. */
    public static OwnNodes in(Experiment experiment, Function<Cell, List<Variant>> nodesOf) {
        Map<String, Cell> cells = new LinkedHashMap<>();
        List<LeftOut> leftOut = new ArrayList<>();
        Map<List<Object>, Cell> seen = new LinkedHashMap<>();
        for (Cell cell : experiment.cells()) {
            List<Variant> variants = nodesOf.apply(cell);
            if (variants.isEmpty()) {
                leftOut.add(new LeftOut(cell, Optional.empty()));
            }
            for (Variant variant : variants) {
                Cell own = named(new ReplacedNode(cell, variant.node()).cell(), variant.name());
                Cell twin = seen.putIfAbsent(test(own), own);
                if (twin == null) {
                    cells.putIfAbsent(own.id(), own);
                } else if (!twin.id().equals(own.id())) {
                    leftOut.add(new LeftOut(own, Optional.of(twin.id())));
                }
            }
        }
        String labels = cells.values().stream()
                .filter(cell -> !(cell.node() instanceof NodeSpec.Missing))
                .map(cell -> cell.node().label())
                .distinct()
                .collect(Collectors.joining(", "));
        String question = experiment.question() + (labels.isEmpty() ? "" : " (node: " + labels + ")");
        return new OwnNodes(experiment.with(experiment.name(), question, List.copyOf(cells.values())), leftOut);
    }

    /** What a cell tests. If this is equal for two cells, only one of them runs. */
    private static List<Object> test(Cell cell) {
        String repeat = cell.parameters().getOrDefault("repeat", "");
        String challenge = Cell.challengeOf(cell.name());
        String variant = cell.parameters().getOrDefault(Parameters.PROGRAM, "");
        return List.of(
                challenge,
                variant,
                cell.workload(),
                cell.options(),
                cell.node().arguments(),
                cell.node() instanceof NodeSpec.Command command ? command.workplace() : Optional.empty(),
                cell.variables(),
                cell.expectations(),
                cell.seed(),
                repeat);
    }

    /** The wanted cells that don't run, a sentence for each reason. */
    public List<String> leftOut(Predicate<Cell> isWanted) {
        List<String> without = new ArrayList<>();
        List<String> twins = new ArrayList<>();
        for (LeftOut each : leftOut) {
            String id = each.cell().id();
            if (isWanted.test(each.cell())) {
                each.twin().ifPresentOrElse(twin -> twins.add(id + " (as " + twin + ")"), () -> without.add(id));
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!without.isEmpty()) {
            sentences.add("skipped, because there is no --node for " + (without.size() == 1 ? "it" : "them") + ": "
                    + String.join(", ", without));
        }
        if (!twins.isEmpty()) {
            sentences.add("skipped, because with your node it repeats another test: " + String.join(", ", twins));
        }
        return sentences;
    }

    /** Whether a cell tests one of several {@link Variant}s. Other cells have a program or a command, but not both. */
    public static boolean isVariant(Map<String, String> parameters) {
        return parameters.containsKey(Parameters.PROGRAM) && parameters.containsKey("command");
    }

    private static Cell named(Cell cell, String variant) {
        if (variant.isEmpty()) {
            return cell;
        }
        SortedMap<String, String> parameters = new TreeMap<>(Map.of(Parameters.PROGRAM, variant));
        String id = Cell.idOf(cell.id(), parameters, "");
        parameters.putAll(cell.parameters());
        return copy(cell, set(Cell::id).to(id), set(Cell::parameters).to(parameters));
    }
}
