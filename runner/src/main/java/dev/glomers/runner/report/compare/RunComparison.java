package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.format.ProvenanceLines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A run compared with a base run, by the cells that both have, in the order of the base. */
public record RunComparison(
        Run base,
        Run run,
        Criteria criteria,
        List<CellComparison> cells,
        List<String> onlyInBase,
        List<String> onlyInRun) {
    private static final int MAX_IDS = 5;
    private static final Pattern ARGUMENT = Pattern.compile("(^|,)args\\.");

    /** {@code broadcast/20261123T103000Z, embedded (bench 1.0.0) in virtual time, commit 896a71c}. */
    static String describe(Run run) {
        RunManifest manifest = run.manifest();
        String version = ProvenanceLines.inWords(manifest.provenance());
        String harness = manifest.engine() + " (" + manifest.harness() + ")";
        if (RunClock.of(manifest) != RunClock.UNKNOWN) {
            harness += " " + RunClock.of(manifest).phrase();
        }
        return name(run) + ", " + harness + (version.isEmpty() ? "" : ", " + version);
    }

    static String name(Run run) {
        return run.manifest().experiment() + "/" + run.manifest().runId();
    }

    /** The parameters under the same names in old and new runs. */
    static SortedMap<String, String> parametersOf(CellGroup group) {
        SortedMap<String, String> parameters = new TreeMap<>();
        group.parameters().forEach((name, value) -> parameters.put(withoutPrefixes(name), value));
        return parameters.size() == group.parameters().size() ? parameters : group.parameters();
    }

    /** Older runs call a node's argument {@code jitter}, not {@code args.jitter}: it was no option of the test yet. */
    private static String withoutPrefixes(String names) {
        return ARGUMENT.matcher(names).replaceAll("$1");
    }

    /** Pairs cells with the same name and parameters, then those with the same id: {@link #notes} has their options. */
    static RunComparison of(Run base, Run run, List<Metric> metrics, OptionalDouble threshold) {
        List<CellGroup> before = CellGroup.of(base.cells());
        Collection<CellGroup> after = CellGroup.of(run.cells());
        Map<CellGroup, CellGroup> pairs = new HashMap<>();
        List<Function<CellGroup, Object>> keys =
                List.of(group -> List.of(group.name(), parametersOf(group)), group -> withoutPrefixes(group.id()));
        for (Function<CellGroup, Object> key : keys) {
            Map<Object, CellGroup> unpaired = new LinkedHashMap<>();
            after.forEach(group -> unpaired.put(key.apply(group), group));
            before.forEach(group -> pairs.computeIfAbsent(group, any -> unpaired.remove(key.apply(group))));
            after = unpaired.values();
        }
        Comparability comparability = new Comparability(base.manifest(), run.manifest());
        List<CellComparison> cells = new ArrayList<>();
        List<String> onlyInBase = new ArrayList<>();
        for (CellGroup group : before) {
            CellGroup paired = pairs.get(group);
            if (paired == null) {
                onlyInBase.add(group.id());
            } else {
                cells.add(CellComparison.of(group, paired, metrics, comparability));
            }
        }
        List<String> onlyInRun = after.stream().map(CellGroup::id).toList();
        // With a threshold, the user asks whether the run is worse, wherever it ran.
        Criteria criteria = new Criteria(threshold, 1, comparability.harnessesDiffer() && threshold.isEmpty());
        RunComparison alone = new RunComparison(base, run, criteria, cells, onlyInBase, onlyInRun);
        return alone.among(alone.differenceCount());
    }

    int differenceCount() {
        return (int) cells.stream().mapToLong(CellComparison::differenceCount).sum();
    }

    /** The same runs, in a comparison that has this many differences in all. */
    RunComparison among(int differences) {
        Criteria shared = new Criteria(criteria.threshold(), Math.max(1, differences), criteria.comparesEngines());
        return new RunComparison(base, run, shared, cells, onlyInBase, onlyInRun);
    }

    Stream<Delta> deltas() {
        return cells.stream().flatMap(cell -> cell.deltas().stream());
    }

    Judgement judgement(Delta delta) {
        return delta.judgement(criteria);
    }

    /** That of the cell's verdict. */
    Judgement judgement(CellComparison cell) {
        return cell.judgement(criteria);
    }

    private Stream<Judgement> judgements(CellComparison cell) {
        return Stream.concat(Stream.of(judgement(cell)), cell.deltas().stream().map(this::judgement));
    }

    /** How many verdicts and metrics have this judgement. */
    long count(Judgement judgement) {
        return cells.stream()
                .flatMap(this::judgements)
                .filter(judgement::equals)
                .count();
    }

    /** The cells in which more seeds could decide something. */
    List<CellComparison> undecidedCells() {
        return cells.stream()
                .filter(cell -> judgements(cell).anyMatch(Judgement::needsMoreSeeds))
                .toList();
    }

    /** Whether this judgement makes the exit code 1. A failure is real even if the base only escaped it by chance. */
    boolean failsGate(Judgement judgement) {
        return criteria.threshold().isPresent()
                && (judgement == Judgement.REGRESSION || judgement == Judgement.NEW_FAILURE);
    }

    long regressions() {
        return cells.stream().flatMap(this::judgements).filter(this::failsGate).count();
    }

    public String describe() {
        return describe(run);
    }

    /** Verdicts that changed, worse ones first. */
    public List<ChangedMetric> changedVerdicts() {
        return cells.stream()
                .filter(cell -> !cell.verdictBefore().equals(cell.verdict()))
                // valid and 3/3 are the same verdict.
                .filter(cell -> !cell.base().passRate().isPerfect()
                        || !cell.other().passRate().isPerfect())
                .map(cell -> ChangedMetric.of(cell, judgement(cell)))
                .sorted(comparing(ChangedMetric::judgement))
                .toList();
    }

    /** A metric with the cell that it belongs to. */
    private record OfCell(CellComparison cell, Delta delta, Judgement judgement) {
        ChangedMetric row() {
            return ChangedMetric.of(cell, delta, judgement);
        }
    }

    private Stream<OfCell> measurements() {
        return cells.stream()
                .flatMap(cell -> cell.deltas().stream().map(delta -> new OfCell(cell, delta, judgement(delta))));
    }

    /** Metrics that changed, in the order of their judgements, and then from the largest change down. */
    public List<ChangedMetric> changedFigures() {
        return measurements()
                .filter(it -> !it.delta().difference().isIdentical())
                .sorted(comparing(OfCell::judgement)
                        .thenComparing(it -> -Math.abs(it.delta().difference().change())))
                .map(OfCell::row)
                .toList();
    }

    public List<ChangedMetric> allFigures() {
        return measurements().map(OfCell::row).toList();
    }

    /** {@code 12 cells in both. Verdicts: 1 worse, 11 the same. Metrics: 3 undecided, 40 the same.} */
    public String summary() {
        String measurements = counts(deltas().map(this::judgement));
        return counted(cells.size()) + " in both. Verdicts: "
                + counts(cells.stream().map(this::judgement)) + "."
                + (measurements.isEmpty() ? "" : " Metrics: " + measurements + ".");
    }

    /** {@code 3 cells}, or {@code 3 groups} if the runs have repeats. */
    String counted(int count) {
        boolean areRepeated = cells.stream()
                .anyMatch(it -> it.base().isRepeated() || it.other().isRepeated());
        return Plural.of(count, areRepeated ? "group" : "cell");
    }

    private static String counts(Stream<Judgement> all) {
        return all.collect(groupingBy(each -> each, TreeMap::new, counting())).entrySet().stream()
                .map(count -> count.getKey().counted(count.getValue()))
                .collect(joining(", "));
    }

    /** Differences between the runs that limit what the metrics mean. */
    public List<String> notes() {
        List<Comparability.Obstacle> obstacles = deltas().filter(it -> judgement(it) == Judgement.NOT_COMPARABLE)
                .map(Delta::obstacle)
                .toList();
        boolean hasFaults = cells.stream().anyMatch(CellComparison::hasFaults);
        List<String> notes =
                new ArrayList<>(new Comparability(base.manifest(), run.manifest()).notes(obstacles, hasFaults));
        List<String> disturbed = cells.stream()
                .filter(CellComparison::isDisturbed)
                .map(CellComparison::cell)
                .toList();
        if (!disturbed.isEmpty()) {
            notes.add("Not judged, because the machine was busy: " + some(disturbed) + ".");
        }
        cells.stream()
                .filter(cell -> !cell.differences().isEmpty())
                .collect(groupingBy(
                        CellComparison::differences, LinkedHashMap::new, mapping(CellComparison::cell, toList())))
                .forEach((differences, ids) ->
                        notes.add("Options differ between the runs: %s (%s).".formatted(some(ids), differences)));
        if (!onlyInBase.isEmpty()) {
            notes.add("Only in the base: " + some(onlyInBase) + ".");
        }
        if (!onlyInRun.isEmpty()) {
            notes.add("Not in the base: " + some(onlyInRun) + ".");
        }
        return notes;
    }

    static String some(List<String> ids) {
        String shown = String.join(", ", ids.subList(0, Math.min(MAX_IDS, ids.size())));
        return ids.size() > MAX_IDS ? shown + " and " + (ids.size() - MAX_IDS) + " more" : shown;
    }
}
