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
 * An experiment with the user's own nodes instead of its own. The cells of a matrix that differ only in the arguments of our
 * programs become one. {@link ReplacedNode} says what each cell keeps.
 *
 * @param leftOut the cells without a node
 */
public record OwnNodes(Experiment experiment, List<Cell> leftOut) {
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

    /**
     * The experiment with one seed for the cases that ask the same of the user's node, as 3d and 3e do. That must not depend on
     * which cells run, so call this before any is left out.
     */
    public static Experiment withSharedSeeds(Experiment experiment) {
        return experiment.only(SharedSeed.amongTwins(experiment.cells(), cell -> Optional.of("the user's")));
    }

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
        List<Cell> leftOut = new ArrayList<>();
        for (Cell cell : experiment.cells()) {
            List<Variant> variants = nodesOf.apply(cell);
            if (variants.isEmpty()) {
                leftOut.add(cell);
            }
            for (Variant variant : variants) {
                Cell own = named(new ReplacedNode(cell, variant.node()).cell(), variant.name());
                cells.putIfAbsent(own.id(), own);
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

    /** A sentence on the wanted cells that have no node. */
    public Optional<String> leftOut(Predicate<Cell> isWanted) {
        List<String> ids = leftOut.stream().filter(isWanted).map(Cell::id).toList();
        String them = ids.size() == 1 ? "it" : "them";
        return Optional.of("skipped, because there is no --node for " + them + ": " + String.join(", ", ids))
                .filter(any -> !ids.isEmpty());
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
        // The id of the cell's twin changes in the same way.
        Optional<SharedSeed> seed = cell.sharedSeed()
                .map(shared -> new SharedSeed(
                        shared.faultOptions(), shared.twin().map(twin -> Cell.idOf(twin, parameters, ""))));
        parameters.putAll(cell.parameters());
        return copy(cell, set(Cell::id).to(id), set(Cell::parameters).to(parameters))
                .withSharedSeed(seed);
    }
}
