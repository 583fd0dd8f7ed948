package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How the cells of a run differ.
 *
 * @param varying parameters with several values, sorted by name
 * @param fixed parameters with one value, or with one value for each node
 * @param named whether the cells are cases with names, which are listed instead of shown as a grid
 * @param labels the label of each cell, by id. It has the cell's name, if there is one, and the parameters that
 *     distinguish the cell: {@code star, latency 100, node-count 25, partition}
 * @param requested what the command line asks to compare, in place of what the experiment does
 */
public record Variation(
        Run run,
        List<CellGroup> groups,
        List<Parameter> varying,
        List<Parameter> fixed,
        boolean named,
        Map<String, String> labels,
        ReportChoice requested) {
    /** The parameter that names the node, if the experiment compares nodes of several people. */
    static final String NODE = "node";

    public static Variation of(Run run) {
        return of(run, ReportChoice.NONE);
    }

    /** By default, a tuning compares what it has minimized, and the metrics with a limit. */
    public static Variation of(Run run, ReportChoice chosen) {
        ReportChoice requested = TunedRun.of(run)
                .filter(any -> chosen.metrics().isEmpty())
                .map(tuned -> new ReportChoice(
                        tuned.metrics().stream().map(Metric::label).toList(), chosen.by()))
                .orElse(chosen);
        List<CellRecord> cells = run.cells();
        TreeSet<String> names = new TreeSet<>();
        cells.forEach(cell -> names.addAll(cell.parameters().keySet()));
        List<Parameter> varying = new ArrayList<>();
        List<Parameter> fixed = new ArrayList<>();
        for (String name : names) {
            Parameter parameter = Parameter.over(cells, name);
            (parameter.varies() && !belongsToNodes(cells, parameter) ? varying : fixed).add(parameter);
        }
        // A label begins with the design.
        List<Parameter> telling =
                varying.stream().sorted(comparing(it -> !it.isRanked())).toList();
        boolean named = cells.stream().anyMatch(cell -> !cell.name().isEmpty());
        Map<String, String> labels = labels(cells, telling, CellRecord::id);
        return new Variation(run, CellGroup.of(cells), varying, fixed, named, labels, requested);
    }

    /** What is to be compared in the case of this test. */
    ReportChoice choiceOf(CellRecord cell) {
        ReportChoice stored = run.manifest().reportOf(cell.name());
        return new ReportChoice(
                (requested.metrics().isEmpty() ? stored : requested).metrics(),
                (requested.by().isEmpty() ? stored : requested).by());
    }

    /** Whether the parameter depends only on the node, such as its command. */
    private static boolean belongsToNodes(List<CellRecord> cells, Parameter parameter) {
        boolean canBelong = !parameter.name().equals(NODE) && !parameter.repeats();
        if (!canBelong || !cells.stream().allMatch(cell -> cell.parameters().containsKey(NODE))) {
            return false;
        }
        Function<CellRecord, Object> byNode = cell -> List.of(cell.name(), Parameter.valueOf(cell, NODE));
        return CellGroup.by(cells, CellRecord::name).values().stream()
                        .anyMatch(same -> Parameter.over(same, parameter.name()).varies())
                && CellGroup.by(cells, byNode).values().stream()
                        .noneMatch(
                                same -> Parameter.over(same, parameter.name()).varies());
    }

    /** The parameter that names the nodes; empty unless there are several. */
    public Optional<Parameter> nodes() {
        return varying.stream().filter(it -> it.name().equals(NODE)).findFirst();
    }

    public List<CellRecord> cells() {
        return run.cells();
    }

    public String label(CellRecord cell) {
        return labels.getOrDefault(cell.id(), cell.id());
    }

    public boolean comparesNodes() {
        return nodes().isPresent();
    }

    /**
     * Whether the nodes are the submissions of a class, which get grades, rather than designs. They are if the experiment
     * has found them in directories or they were imported, if they are many, or if they take challenges.
     */
    public boolean isClass() {
        if (!comparesNodes()) {
            return false;
        }
        return run.manifest().provenance().containsKey(RunManifest.SUBMISSIONS)
                || run.manifest().engine().equals(RunManifest.IMPORTED)
                || nodes().orElseThrow().values().size() > MarkStyle.MAX_ALTERNATIVES
                || hasChallenges();
    }

    /** Challenges are cases for several workloads without a matrix, or cases that a node may leave out. */
    private boolean hasChallenges() {
        boolean hasMatrix = CellGroup.by(cells(), CellRecord::name).values().stream()
                .anyMatch(ofCase -> Axes.of(ofCase).size() > 1);
        return !hasMatrix && Axes.varies(cells(), "workload")
                || cells().stream().anyMatch(cell -> cell.status() == CellStatus.NOT_HANDED_IN);
    }

    /** The labels without the node and repetitions, by id. */
    public Map<String, String> questions() {
        List<Parameter> settings = varying.stream()
                .filter(it -> !it.repeats() && !it.name().equals(NODE))
                .toList();
        return cells().stream().allMatch(cell -> cell.engine().equals(RunManifest.IMPORTED))
                ? cells().stream().collect(toMap(CellRecord::id, Variation::askedAlike))
                : labels(cells(), settings, Variation::workload);
    }

    /**
     * Uses only the workload and the faults. With all options, nearly every imported test would be a challenge of its
     * own.
     */
    private static String askedAlike(CellRecord cell) {
        String faults = cell.parameters().getOrDefault("nemesis", "none");
        return faults.equals("none") ? workload(cell) : workload(cell) + ", " + faults;
    }

    private static String workload(CellRecord cell) {
        return cell.parameters().getOrDefault("workload", "all");
    }

    /** @param parameters the label has those that vary between cells of the same name */
    private static Map<String, String> labels(
            List<CellRecord> cells, List<Parameter> parameters, Function<CellRecord, String> otherwise) {
        Map<String, String> labels = new HashMap<>();
        CellGroup.by(cells, CellRecord::name).values().forEach(group -> {
            List<Parameter> telling = parameters.stream()
                    .filter(parameter -> Parameter.over(group, parameter.name()).varies())
                    .toList();
            for (CellRecord cell : group) {
                String label = label(cell, telling);
                labels.put(cell.id(), label.isEmpty() ? otherwise.apply(cell) : label);
            }
        });
        return labels;
    }

    public String groupLabel(CellGroup group) {
        List<Parameter> telling = varying.stream().filter(it -> !it.repeats()).toList();
        return labels(cells(), telling, any -> group.id())
                .getOrDefault(group.first().id(), group.id());
    }

    private static String label(CellRecord cell, List<Parameter> telling) {
        Stream<String> parameters = telling.stream()
                .filter(parameter -> cell.parameters().containsKey(parameter.name()))
                .map(parameter -> parameter.describe(parameter.of(cell)));
        return Stream.concat(Stream.of(cell.name()).filter(name -> !name.isEmpty()), parameters)
                .collect(joining(", "));
    }
}
