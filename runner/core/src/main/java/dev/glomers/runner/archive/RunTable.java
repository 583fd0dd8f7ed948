package dev.glomers.runner.archive;

import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.compat.FormerTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run as read from {@code cells.csv}, since opening each {@code cell.json} of a large archive takes too long. Long
 * texts are cut, and the rows are in any order.
 *
 * @param opened by their ids, the records of the tests whose status and grade do not settle their {@link Outcome}
 */
public record RunTable(
        RunSummary summary, List<String> columns, List<String[]> rows, Supplier<Map<String, CellRecord>> opened) {
    private static final List<String> MEASUREMENTS = Stream.concat(
                    Arrays.stream(Metric.values()).map(Metric::label), Stream.of("duration-s"))
            .toList();

    /** How much later than {@code run.json} a copy of the run may have its table. */
    private static final long COPYING_MILLIS = 3_000;

    /**
     * Reads the table, or the cells if the table is missing, incomplete or damaged, or if a spreadsheet saved it again.
     */
    public static RunTable read(Path runDir) {
        RunSummary summary = RunSummary.read(runDir);
        Path file = runDir.resolve(Archive.TABLE);
        boolean hasCells = Files.isDirectory(runDir.resolve(Archive.CELLS)) || PackedCells.areIn(runDir);
        if (summary.end() != null && !(hasCells && wasSavedAgain(file))) {
            // If the table is missing, or not UTF-8, the cells may still be readable.
            Optional<RunTable> table = IfReadable.get(() -> parse(runDir, summary, Files.readString(file)));
            if (table.filter(RunTable::isWhole).isPresent()) {
                table.get().migrate();
                return table.get();
            }
            // A run that was stopped before its first test, as during a build, has only the header.
            boolean isOnlyHeader =
                    table.filter(it -> it.hasOurColumns() && it.rows.isEmpty()).isPresent();
            if (!hasCells && !isOnlyHeader && Files.exists(file)) {
                throw new ArchiveException(
                        file,
                        "is not as Glomers wrote it, and the directory " + Archive.CELLS + " is missing",
                        "Restore the file, or copy the whole run again",
                        null);
            }
        }
        Run run = Archive.read(runDir);
        RunTable table = parse(runDir, summary, CellTable.text(run));
        Map<String, CellRecord> records = new TreeMap<>();
        run.cells().stream()
                .filter(cell -> cell.outcome() != outcomeByColumns(cell.status(), cell.grade()))
                .forEach(cell -> records.put(cell.id(), cell));
        return new RunTable(summary, table.columns, table.rows, () -> records);
    }

    private void migrate() {
        parameters().forEach((name, index) -> FormerTables.removeUnits(rows, index, CellTable.fieldOf(name)));
    }

    /** Whether a spreadsheet saved the table after {@code run.json}: it may have rounded numbers, or cut zeros. */
    private static boolean wasSavedAgain(Path file) {
        return file.toFile().lastModified()
                > file.resolveSibling(Archive.MANIFEST).toFile().lastModified() + COPYING_MILLIS;
    }

    public static double figure(String field) {
        return field.isEmpty() ? Double.NaN : Double.parseDouble(field);
    }

    public int index(String column) {
        return columns.indexOf(column);
    }

    public List<String> column(String column) {
        int index = index(column);
        return rows.stream().map(row -> row[index]).toList();
    }

    public long count(String column, String value) {
        return Collections.frequency(column(column), value);
    }

    /** The outcome of the test in this row. */
    public Outcome outcome(String[] row) {
        if (FormerTables.hasOutcomes(columns)) {
            return Labeled.parse(row[index(CellTable.OUTCOME)], Outcome.UNDECIDED);
        }
        CellRecord record = opened.get().get(row[index("cell")]);
        return record != null ? record.outcome() : outcomeByColumns(status(row), grade(row));
    }

    public CellStatus status(String[] row) {
        return Labeled.parse(row[index("status")], CellStatus.UNREADABLE);
    }

    public Grade grade(String[] row) {
        return Labeled.parse(row[index("grade")], Grade.NONE);
    }

    /** The number of tests with this outcome. */
    public long count(Outcome outcome) {
        return rows.stream().filter(row -> outcome(row) == outcome).count();
    }

    /** As {@link Run#met}. */
    public long met() {
        return rows.stream()
                .filter(row -> grade(row) == Grade.MET && outcome(row) == Outcome.PASSED)
                .count();
    }

    private static Outcome outcomeByColumns(CellStatus status, Grade grade) {
        boolean isInconclusive = status == CellStatus.UNKNOWN || status == CellStatus.NOT_HANDED_IN;
        return status == CellStatus.NOT_RUN
                ? Outcome.UNFINISHED
                : Outcome.of(status, grade, List.of(), Collections.emptySet(), isInconclusive);
    }

    /** The table lacks the kinds of warnings, and the reasons of a status or a miss. Most rows need none of them. */
    private Map<String, CellRecord> open(Path runDir) {
        Map<String, CellRecord> records = new TreeMap<>();
        for (String[] row : rows) {
            boolean needsRecord = switch (status(row)) {
                case VALID -> grade(row) == Grade.MISSED || !row[index("warnings")].isEmpty();
                case UNKNOWN, CRASHED, UNREADABLE, TIMED_OUT, OUT_OF_MEMORY -> true;
                default -> false;
            };
            String id = row[index("cell")];
            if (needsRecord && DirectoryName.isAllowed(id)) {
                IfReadable.get(() ->
                                Archive.readCell(Archive.cellFolder(runDir, id).resolve(Archive.CELL)))
                        .filter(cell -> cell.id().equals(id))
                        .ifPresent(cell -> records.put(id, cell));
            }
        }
        return records;
    }

    /** The indexes of the parameters' columns, by name. */
    public SortedMap<String, Integer> parameters() {
        SortedMap<String, Integer> indexes = new TreeMap<>();
        for (int index = 0; index < columns.size(); index++) {
            String column = columns.get(index);
            boolean isOurs = column.equals(CellTable.OUTCOME)
                    ? FormerTables.hasOutcomes(columns)
                    : CellTable.OURS.contains(column);
            if (!isOurs) {
                indexes.put(column.startsWith("param:") ? column.substring("param:".length()) : column, index);
            }
        }
        return indexes;
    }

    /**
     * The run, without opening the files of most cells. Each cell has its parameters, outcome, metrics and seed, but may
     * lack its expectations, command, times and texts.
     */
    public Run measurements(Path runDir) {
        RunManifest manifest = Archive.manifest(runDir);
        int id = index("cell");
        Map<String, List<String[]>> byId = CellGroup.by(rows, row -> row[id]);
        List<CellRecord> cells = new ArrayList<>();
        for (RunManifest.PlannedCell planned : manifest.plan()) {
            List<String[]> found = byId.get(planned.id());
            if (found == null) {
                return Archive.read(runDir);
            }
            CellRecord record = opened.get().get(planned.id());
            cells.add(record != null ? record : cell(planned, found.get(0)));
        }
        return new Run(runDir, manifest, cells);
    }

    private CellRecord cell(RunManifest.PlannedCell planned, String[] row) {
        SortedMap<String, Double> metrics = new TreeMap<>();
        for (Metric metric : Metric.values()) {
            int index = index(metric.label());
            metrics.put(metric.label(), index < 0 ? Double.NaN : figure(row[index]));
        }
        int reusedFrom = index(CellTable.REUSED_FROM);
        return new CellRecord(
                planned.id(),
                planned.name(),
                planned.parameters(),
                status(row),
                grade(row),
                List.of(),
                metrics,
                seed(row[index("seed")]),
                summary.engine(),
                summary.harness(),
                List.of(),
                exitCode(row[index("exit-code")]),
                summary.start(),
                Duration.ZERO,
                "",
                List.of(),
                1,
                null,
                null,
                null,
                List.of(),
                null,
                reusedFrom < 0 || row[reusedFrom].isEmpty() ? null : row[reusedFrom]);
    }

    /** Without it, the crash of a node would look like a failure of the engine. */
    private static @Nullable Integer exitCode(String field) {
        try {
            return Integer.valueOf(field);
        } catch (NumberFormatException withoutExit) {
            return null;
        }
    }

    private static @Nullable Long seed(String field) {
        try {
            return Long.valueOf(field);
        } catch (NumberFormatException withoutSeed) {
            return null;
        }
    }

    private boolean hasOurColumns() {
        return CellTable.OURS.stream().allMatch(ours -> columns.contains(ours) || FormerTables.mayLack(ours));
    }

    private boolean isWhole() {
        return rows.size() == summary.planned()
                && hasOurColumns()
                && rows.stream().allMatch(row -> row.length == columns.size())
                && MEASUREMENTS.stream()
                        .mapToInt(this::index)
                        .filter(index -> index >= 0)
                        .allMatch(index -> rows.stream().allMatch(row -> isNumber(row[index])));
    }

    /** Whether {@link CsvText#figure} can have written this. Without a pattern, since there may be millions. */
    private static boolean isNumber(String text) {
        int dots = 0;
        for (int i = text.startsWith("-") && text.length() > 1 ? 1 : 0; i < text.length(); i++) {
            char c = text.charAt(i);
            dots += c == '.' ? 1 : 0;
            if (dots > 1 || c != '.' && (c < '0' || c > '9')) {
                return false;
            }
        }
        return !text.startsWith(".");
    }

    /** A general CSV reader is too slow for an index of 500,000 rows. {@link CsvText} makes each row a line. */
    private static RunTable parse(Path runDir, RunSummary summary, String text) {
        int end = lineEnd(text, 0);
        List<String> columns = List.of(fields(text, 0, end, 16));
        List<String[]> rows = new ArrayList<>(summary.planned());
        for (int start = end + 2; start < text.length(); start = end + 2) {
            end = lineEnd(text, start);
            rows.add(fields(text, start, end, columns.size()));
        }
        RunTable table = new RunTable(summary, columns, rows, Collections::emptyMap);
        return new RunTable(summary, columns, rows, new Lazy<>(() -> table.open(runDir)));
    }

    private static int lineEnd(String text, int from) {
        int end = text.indexOf("\r\n", from);
        return end < 0 ? text.length() : end;
    }

    /** The texts of a line, as they were before {@link CsvText#guarded}. */
    static String[] fields(String text, int start, int end, int expected) {
        List<String> fields = new ArrayList<>(expected);
        int from = start;
        while (from <= end) {
            boolean quoted = from < end && text.charAt(from) == '"';
            int to = quoted ? closingQuote(text, from + 1, end) : fieldEnd(text, from, end);
            String field = text.substring(quoted ? from + 1 : from, to);
            fields.add(CsvText.unguarded(quoted && field.indexOf('"') >= 0 ? field.replace("\"\"", "\"") : field));
            from = (quoted ? fieldEnd(text, Math.min(to + 1, end), end) : to) + 1;
        }
        return fields.toArray(String[]::new);
    }

    private static int fieldEnd(String text, int from, int end) {
        int comma = text.indexOf(',', from);
        return comma < 0 || comma > end ? end : comma;
    }

    private static int closingQuote(String text, int from, int end) {
        int quote = text.indexOf('"', from);
        while (quote >= 0 && quote + 1 < end && text.charAt(quote + 1) == '"') {
            quote = text.indexOf('"', quote + 2);
        }
        return quote < 0 || quote > end ? end : quote;
    }
}
