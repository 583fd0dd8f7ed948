package dev.glomers.runner.cli.archive;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellTable;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.query.ArchiveIndex;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.UserError;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(name = "query", description = """
                Query all runs with SQL, or export them as one table.

                Queries use the dialect of SQLite. The view `runs` has a row for each run of an experiment. The view
                `cells` has a row for each test of a run, and `faults` one for each fault of a test. See
                `glomers help runs`, `glomers help cells` and `glomers help sql.faults`.
                """, footer = """
                glomers query "select strategy, round(avg(msgs_per_op), 2) as msgs from cells
                    where experiment = 'broadcast' and status = 'valid' group by strategy"
                glomers query --format csv --output all-cells.csv
                """)
public final class QueryCommand extends ArchiveCommand {
    private static final int MAX_WIDTH = 60;

    /** Lower case, because users type these. */
    enum Format {
        table,
        csv,
        json
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SQL",
            description = "SQL is a `select` statement. Without it, the formats `csv` and `json` export a row"
                    + " for each test of each run.")
    private @Nullable String sql;

    @Option(
            names = "--format",
            paramLabel = "table|csv|json",
            description = "Print the rows in this format. Default: ${DEFAULT-VALUE}.")
    private Format format = Format.table;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write the rows to this file. Default: standard output.")
    private @Nullable Path output;

    @Override
    protected ExitCode run() {
        if (sql == null && format == Format.table) {
            throw new UserError(
                    "glomers query: found no SQL; expected glomers query SQL, or --format csv or json for all tests");
        }
        if (output == null) {
            write(out());
            out().flush();
            return ExitCode.MET;
        }
        try {
            out().println("Wrote " + writeFile(output) + " to " + output);
            return ExitCode.MET;
        } catch (IOException e) {
            throw new UserError("--output: found " + output + ", which can't be written ("
                    + e.getClass().getSimpleName() + ")\n    expected a file in an existing directory");
        }
    }

    /** Goes through a temporary file, so that a mistake in the SQL leaves an earlier result as it is. */
    private String writeFile(Path file) throws IOException {
        Path scratch = Files.createTempFile("glomers-query", null);
        try (PrintWriter result = new PrintWriter(Files.newBufferedWriter(scratch))) {
            String written = write(result);
            if (result.checkError()) {
                throw new IOException("disk full?");
            }
            // Without a cache, as in a new container, only its content shows that the file is an earlier result.
            if (!Files.isRegularFile(file) || OutputFile.isShared(file) || Files.mismatch(scratch, file) >= 0) {
                OutputFile.QUERY.check("--output", file);
            }
            try (OutputStream to = new FileOutputStream(file.toFile(), OutputFile.isShared(file))) {
                Files.copy(scratch, to);
            }
            OutputFile.remember(file);
            return written;
        } finally {
            Files.delete(scratch);
        }
    }

    /** Returns what was written: {@code 3 cells}. */
    private String write(PrintWriter to) {
        if (sql == null) {
            return Plural.of(writeCells(to), "test");
        }
        Result result = new Result(to);
        try {
            ArchiveIndex.upToDate(archive.open(), problem -> err().println("skipped: " + problem))
                    .query(sql, result);
            return "the result";
        } catch (ArchiveIndex.QueryException e) {
            throw e.isBadQuery()
                    ? new UserError(
                            "SQL: " + e.getMessage()
                                    + "\n    expected a select over runs or cells, with texts in single quotes; `glomers help runs` and `glomers help cells` list their columns")
                    : UserError.ofMachine(archive.folder() + ": " + e.getMessage());
        } finally {
            result.end();
        }
    }

    /** Writes a row for each cell of each run: docs/results.md. Returns their number. */
    private int writeCells(PrintWriter to) {
        Map<Path, RunManifest> runs = new LinkedHashMap<>();
        for (Path run : archive.open().runs()) {
            ArchiveOption.readable(run, Archive::manifest, err()).ifPresent(manifest -> runs.put(run, manifest));
        }
        CellTable table = CellTable.over(runs.values());
        boolean isCsv = format == Format.csv;
        int cells = 0;
        to.print(isCsv ? table.header() : "[");
        for (Path directory : runs.keySet()) {
            Run run = Archive.read(directory);
            if (isCsv) {
                to.print(table.rows(run));
                cells += run.cells().size();
            } else {
                for (String row : CellTable.jsonRows(run)) {
                    to.print((cells++ == 0 ? "\n" : ",\n") + row);
                }
            }
        }
        to.print(isCsv ? "" : "\n]\n");
        return cells;
    }

    /**
     * Writes the result of a query. A table needs all rows for its widths, and the other formats write them as they
     * come.
     */
    private final class Result implements ArchiveIndex.RowSink {
        private final PrintWriter out;
        private final List<List<@Nullable Object>> table = new ArrayList<>();
        private List<String> names = List.of();
        private String separator = "\n";

        private Result(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void columns(List<String> columns) {
            names = columns;
            out.print(format == Format.csv ? CsvText.row(names) : format == Format.json ? "[" : "");
        }

        @Override
        public void row(List<@Nullable Object> values) {
            if (format == Format.table) {
                table.add(values);
            } else if (format == Format.csv) {
                // With the same protection against spreadsheet formulas as cells.csv.
                out.print(CsvText.row(values));
            } else {
                ObjectNode row = ArchiveAsJson.MAPPER.createObjectNode();
                for (int i = 0; i < values.size(); i++) {
                    row.set(names.get(i), ArchiveAsJson.MAPPER.valueToTree(values.get(i)));
                }
                out.print(separator + ArchiveAsJson.MAPPER.writeValueAsString(row));
                separator = ",\n";
            }
        }

        private void end() {
            if (format == Format.json && !names.isEmpty()) {
                out.print("\n]\n");
            } else if (format == Format.table && !names.isEmpty()) {
                List<TextTable.Column<List<@Nullable Object>>> columns = new ArrayList<>();
                for (int i = 0; i < names.size(); i++) {
                    int index = i;
                    boolean isMeasurement = table.stream().noneMatch(row -> row.get(index) instanceof String);
                    columns.add(new TextTable.Column<>(
                            shown(names.get(i)), isMeasurement && !table.isEmpty(), row -> shown(row.get(index))));
                }
                new TextTable<>(columns).lines(table).forEach(out::println);
                out.println(Plural.of(table.size(), "row"));
            }
        }

        private static String shown(@Nullable Object value) {
            String text =
                    value instanceof Double measurement ? CsvText.figure(measurement) : Objects.toString(value, "");
            return Cut.at(Terminal.printable(text), MAX_WIDTH);
        }
    }
}
