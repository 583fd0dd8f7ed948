package dev.glomers.runner.archive;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.TestedCommits.Commit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code cells.csv}, with a row for each cell. The columns are {@link #FIRST}, the parameters, the metrics and
 * {@link #LAST}. A parameter with the name of another column is called {@code param:<name>}. The plan determines the
 * columns, so the header is known before the first cell ends.
 */
public final class CellTable {
    public static final String OUTCOME = "outcome";

    static final String REUSED_FROM = "reused-from";

    private static final List<Column> FIRST = List.of(
            new Column("experiment", (run, cell) -> run.experiment()),
            new Column("run-id", (run, cell) -> run.runId()),
            new Column("cell", (run, cell) -> cell.id()),
            new Column("name", (run, cell) -> cell.name()),
            new Column(OUTCOME, (run, cell) -> cell.outcome().label()),
            new Column("status", (run, cell) -> cell.status().label()),
            new Column(
                    "verdict",
                    (run, cell) -> cell.status().isVerdict() ? cell.status().label() : null),
            new Column("grade", (run, cell) -> cell.grade().label()),
            new Column("missed", (run, cell) -> missed(cell)));
    private static final List<Column> LAST = List.of(
            new Column("engine", (run, cell) -> cell.engine()),
            new Column("harness", (run, cell) -> cell.harness()),
            new Column("seed", (run, cell) -> cell.seed()),
            new Column("exit-code", (run, cell) -> cell.exitCode()),
            new Column("start", (run, cell) -> cell.knownStart().orElse(null)),
            new Column(
                    "duration-s",
                    (run, cell) -> cell.measuredDuration()
                            .map(time -> time.toMillis() / 1000.0)
                            .orElse(null)),
            new Column("explanation", (run, cell) -> cell.explanation()),
            new Column("warnings", (run, cell) -> String.join("; ", CellWarning.texts(cell.warnings()))),
            new Column(
                    "maelstrom-verdict",
                    (run, cell) -> Optional.ofNullable(cell.maelstromVerdict())
                            .map(CellStatus::label)
                            .orElse(null)),
            new Column("fault-effects", (run, cell) -> faultEffects(cell)),
            new Column(REUSED_FROM, (run, cell) -> cell.reusedFrom()));

    /** Facts about the run, for tables of many runs. */
    private static final List<Column> OF_THE_RUN = List.of(
            new Column(
                    "git-commit",
                    (run, cell) -> commitOf(run, cell).map(Commit::hash).orElse(null)),
            new Column(
                    "git-dirty",
                    (run, cell) -> commitOf(run, cell)
                            .flatMap(Commit::isDirty)
                            .map(String::valueOf)
                            .orElse(null)),
            new Column("question", (run, cell) -> run.question()),
            new Column("run-label", (run, cell) -> Annotation.LABEL.in(run.provenance())),
            new Column("run-note", (run, cell) -> Annotation.NOTE.in(run.provenance())));

    /** The columns of {@code cells.csv} that are not parameters. */
    static final Set<String> OURS = Collections.unmodifiableSortedSet(new CellTable(List.of(), List.of())
            .columns.stream().map(Column::name).collect(Collectors.toCollection(TreeSet<String>::new)));

    private final Set<String> parameters = new TreeSet<>();
    private final List<Column> columns = new ArrayList<>(FIRST);

    private record Column(String name, BiFunction<RunManifest, CellRecord, @Nullable Object> value) {}

    private CellTable(Iterable<RunManifest> runs, List<Column> more) {
        for (RunManifest run : runs) {
            run.plan().forEach(cell -> parameters.addAll(cell.parameters().keySet()));
        }
        for (String name : parameters) {
            String column = OURS.contains(name) ? "param:" + name : name;
            UnaryOperator<String> field = fieldOf(name);
            columns.add(new Column(
                    column, (run, cell) -> field.apply(cell.parameters().getOrDefault(name, ""))));
        }
        for (Metric metric : Metric.values()) {
            columns.add(new Column(metric.label(), (run, cell) -> cell.metric(metric)));
        }
        columns.addAll(LAST);
        columns.addAll(more);
    }

    /** Converts the values of a parameter for a table, in which a time is a number in its option's unit. */
    static UnaryOperator<String> fieldOf(String parameter) {
        return TestOption.of(parameter)
                .<UnaryOperator<String>>map(option -> option::withoutUnit)
                .orElse(UnaryOperator.identity());
    }

    public static CellTable of(RunManifest run) {
        return new CellTable(List.of(run), List.of());
    }

    /** A table of the cells of many runs, with some facts about each run. */
    public static CellTable over(Iterable<RunManifest> runs) {
        return new CellTable(runs, OF_THE_RUN);
    }

    public String header() {
        return CsvText.row(columns.stream().map(Column::name).toList());
    }

    public String row(RunManifest run, CellRecord cell) {
        if (!parameters.containsAll(cell.parameters().keySet())) {
            throw new IllegalArgumentException("test %s has parameters %s, and the plan only knows %s"
                    .formatted(cell.id(), cell.parameters().keySet(), parameters));
        }
        List<@Nullable Object> values = new ArrayList<>();
        columns.forEach(column -> values.add(column.value().apply(run, cell)));
        return CsvText.row(values);
    }

    public String rows(Run run) {
        return run.cells().stream().map(cell -> row(run.manifest(), cell)).collect(Collectors.joining());
    }

    static String text(Run run) {
        CellTable table = of(run.manifest());
        return table.header() + table.rows(run);
    }

    /** A line of JSON for each cell of a run, with the content of {@code cell.json} and some facts about the run. */
    public static List<String> jsonRows(Run run) {
        return run.cells().stream().map(cell -> jsonRow(run.manifest(), cell)).toList();
    }

    private static String jsonRow(RunManifest run, CellRecord cell) {
        Optional<Commit> commit = commitOf(run, cell);
        return ArchiveJson.tree(cell)
                .put(OUTCOME, cell.outcome().label())
                .put("experiment", run.experiment())
                .put("runId", run.runId())
                .put("question", run.question())
                .put("runLabel", run.provenance().get(Annotation.LABEL.label()))
                .put("runNote", run.provenance().get(Annotation.NOTE.label()))
                .put("gitCommit", commit.map(Commit::hash).orElse(null))
                .put(
                        "gitDirty",
                        commit.flatMap(Commit::isDirty).map(String::valueOf).orElse(null))
                .toString();
    }

    private static Optional<Commit> commitOf(RunManifest run, CellRecord cell) {
        return new TestedCommits(run.provenance()).ofTest(cell.parameters());
    }

    /** A JSON array, from which SQL makes the rows of {@code faults}. */
    private static String faultEffects(CellRecord cell) {
        return cell.faultEffects().isEmpty()
                ? ""
                : cell.faultEffects().stream()
                        .map(effect -> ArchiveJson.tree(effect).toString())
                        .collect(Collectors.joining(",", "[", "]"));
    }

    private static String missed(CellRecord cell) {
        return cell.expectations().stream()
                .filter(expectation -> !expectation.met())
                .map(expectation ->
                        "%s %s, found %s".formatted(expectation.metric(), expectation.expected(), expectation.found()))
                .collect(Collectors.joining("; "));
    }
}
