package dev.glomers.runner.archive;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.glomers.runner.support.statistics.PassRate;
import dev.glomers.runner.support.statistics.Spread;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Cells that differ only in their {@code repeat} or {@code seed}. */
public record CellGroup(List<CellRecord> cells) {
    /** Explains the term on screens and pages, after {@link CellRecord#DEFINITION}. */
    public static final String DEFINITION = "It runs as one test for each seed.";

    public static final Set<String> REPETITION = Collections.unmodifiableSet(new TreeSet<>(List.of("repeat", "seed")));

    /** The groups in the order of their first cells. A cell without repetitions is a group of one. */
    public static List<CellGroup> of(List<CellRecord> cells) {
        return by(cells, cell -> List.of(cell.name(), withoutRepetition(cell))).values().stream()
                .map(CellGroup::new)
                .toList();
    }

    /** Those with the same key, in the order of the first ones. */
    public static <T, K> Map<K, List<T>> by(Collection<T> all, Function<? super T, K> key) {
        return all.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
    }

    private static SortedMap<String, String> withoutRepetition(CellRecord cell) {
        SortedMap<String, String> parameters = new TreeMap<>(cell.parameters());
        parameters.keySet().removeAll(REPETITION);
        return parameters;
    }

    /** The cells' id without repeat and seed, so the same in each run of the experiment. */
    public String id() {
        return idWithoutRepetition(first().id(), first().parameters());
    }

    /** Of the case, or empty. */
    public String name() {
        return first().name();
    }

    public SortedMap<String, String> parameters() {
        return withoutRepetition(first());
    }

    /** A cell's id without repeat and seed; its workload if nothing else is left. */
    public static String idWithoutRepetition(String id, SortedMap<String, String> parameters) {
        List<String> repetition = REPETITION.stream()
                .filter(parameters::containsKey)
                .map(name -> name + "=" + parameters.get(name))
                .toList();
        String rest = Stream.of(id.split(",", -1))
                .filter(part -> !repetition.contains(part))
                .collect(joining(","));
        return rest.isEmpty() ? Objects.requireNonNullElse(parameters.get("workload"), id) : rest;
    }

    public static boolean areRepeated(List<CellGroup> groups) {
        return groups.stream().anyMatch(CellGroup::isRepeated);
    }

    public boolean isRepeated() {
        return cells.size() > 1;
    }

    /** How many of the judged cells passed. Crashes and timeouts are failures. Undecided and unfinished cells don't count. */
    public PassRate passRate() {
        List<CellRecord> judged = cells.stream().filter(CellRecord::wasJudged).toList();
        return new PassRate(
                (int) judged.stream()
                        .filter(cell -> cell.outcome() == Outcome.PASSED)
                        .count(),
                judged.size());
    }

    /** The worst outcome of the cells. Unlike a perfect pass rate, a pass means that each of them has passed. */
    public Outcome outcome() {
        return Outcome.worst(cells.stream().map(CellRecord::outcome).toList());
    }

    /** Without cells that were not judged because the machine was busy; empty if none is left. */
    public Optional<CellGroup> undisturbed() {
        List<CellRecord> judged =
                cells.stream().filter(cell -> cell.grade() != Grade.DISTURBED).toList();
        return judged.isEmpty() ? Optional.empty() : Optional.of(new CellGroup(judged));
    }

    /** The values of the cells that have this metric, valid or not. */
    public List<Double> figures(Metric metric) {
        return cells.stream()
                .map(cell -> cell.metric(metric))
                .filter(Objects::nonNull)
                .toList();
    }

    public Optional<Spread> spread(Metric metric) {
        return Spread.of(figures(metric));
    }

    public CellRecord first() {
        return cells.get(0);
    }

    public Map<CellStatus, Integer> statuses() {
        Map<CellStatus, Integer> counts = new EnumMap<>(CellStatus.class);
        cells.forEach(cell -> counts.merge(cell.status(), 1, Integer::sum));
        return counts;
    }

    /** {@code groups.csv}: a row for each group with its pass rate, its statuses, and the spread of each metric. */
    public static String table(Run run) {
        List<CellGroup> groups = of(run.cells());
        Set<String> parameters = new TreeSet<>();
        groups.forEach(group -> parameters.addAll(group.parameters().keySet()));
        return CsvText.table(groups.stream()
                .map(group -> group.row(run.manifest(), parameters))
                .toList());
    }

    private Map<String, @Nullable Object> row(RunManifest manifest, Set<String> parameters) {
        PassRate rate = passRate();
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("experiment", manifest.experiment());
        row.put("run-id", manifest.runId());
        row.put("group", id());
        row.put("name", name());
        row.put("cells", cells.size());
        row.put("tried", rate.total());
        row.put("passed", rate.passes());
        row.put("pass-rate", rate.fraction());
        row.put("pass-rate:low", rate.isEmpty() ? null : rate.interval().low());
        row.put("pass-rate:high", rate.isEmpty() ? null : rate.interval().high());
        for (CellStatus status : CellStatus.values()) {
            row.put(status.label(), statuses().getOrDefault(status, 0));
        }
        for (String parameter : parameters) {
            String column = row.containsKey(parameter) ? "param:" + parameter : parameter;
            row.put(column, CellTable.fieldOf(parameter).apply(parameters().getOrDefault(parameter, "")));
        }
        for (Metric metric : Metric.values()) {
            Optional<Spread> spread = spread(metric);
            row.put(metric.label() + ":median", spread.map(Spread::median).orElse(null));
            row.put(metric.label() + ":q1", spread.map(Spread::q1).orElse(null));
            row.put(metric.label() + ":q3", spread.map(Spread::q3).orElse(null));
            row.put(metric.label() + ":min", spread.map(Spread::min).orElse(null));
            row.put(metric.label() + ":max", spread.map(Spread::max).orElse(null));
        }
        return row;
    }
}
