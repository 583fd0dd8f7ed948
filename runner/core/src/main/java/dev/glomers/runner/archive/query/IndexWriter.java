package dev.glomers.runner.archive.query;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellTable;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.archive.TestedCommits;
import dev.glomers.runner.archive.TestedCommits.Commit;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Updates the index. Its tables and views come from {@code tables.sql} and {@code views.sql}. */
final class IndexWriter {
    /** SQLite's limit is 2,000 columns. */
    private static final int MAX_PARAMETERS = 1000;

    /** Increase this if the meaning of a column changes. New columns are detected without it. */
    private static final int FORM = 5;
    /** How many runs to read before they are written. This keeps all cores busy, and limits the memory. */
    private static final int AT_A_TIME = 64;
    /** Parameters that are names even if they look like numbers. */
    private static final Set<String> NAMES = Set.of("node", "program", "command");

    private static final Pattern NO_PART_OF_NAMES = Pattern.compile("[^a-z0-9]+");
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    /** Numbers with 18 digits always fit into a long. */
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,17})(\\.\\d{1,15})?");

    private final Connection connection;
    /** The columns of parameters, by parameter. */
    private final Map<String, String> parameterColumns;
    /** The columns of the table {@code cell}, with their types. */
    private final Map<String, String> types;

    private final Set<String> taken;

    IndexWriter(Connection connection) throws SQLException {
        this.connection = connection;
        parameterColumns = entries(connection, "select name, column_name from parameter");
        finish();
        types = entries(connection, "select name, lower(type) from pragma_table_info('cell')");
        taken = new TreeSet<>(types.keySet());
        taken.addAll(entries(connection, "select name, '' from pragma_table_info('cells')")
                .keySet());
    }

    /** Reads new and changed runs, and removes deleted ones. Reports each run that can't be read. */
    static void update(Connection connection, Archive archive, Consumer<String> problems) throws SQLException {
        // Checks two files of each run before each query, on all cores.
        List<Path> runs = archive.runs();
        List<String> stamps = runs.parallelStream()
                .map(run -> Archive.experimentOf(run) + "/" + run.getFileName() + " " + Archive.stamp(run))
                .toList();
        Map<String, Path> present = new LinkedHashMap<>();
        stamps.forEach(stamp -> present.put(stamp, runs.get(present.size())));
        if (hasVersion(connection) && known(connection).keySet().equals(present.keySet())) {
            return;
        }
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // Takes the lock. Another process may have updated the index before that.
            statement.executeUpdate("create table if not exists lock (unused)");
            statement.executeUpdate("drop table lock");
            if (!hasVersion(connection)) {
                // Those of another version.
                String drops =
                        "select 'drop ' || type || ' ' || name, '' from sqlite_schema where type in ('table', 'view')";
                for (String drop : entries(connection, drops).keySet()) {
                    statement.executeUpdate(drop);
                }
                statement.executeUpdate(create());
                statement.executeUpdate("pragma user_version = " + version());
            }
            IndexWriter indexWriter = new IndexWriter(connection);
            indexWriter.apply(present, problems);
            indexWriter.finish();
            connection.commit();
        } catch (SQLException | RuntimeException e) {
            connection.rollback();
            throw e;
        }
    }

    private static boolean hasVersion(Connection connection) throws SQLException {
        return entries(connection, "select user_version, '' from pragma_user_version")
                .containsKey(Integer.toString(version()));
    }

    /** The numbers of the runs in the index, by stamp. */
    private static Map<String, String> known(Connection connection) throws SQLException {
        return entries(connection, "select stamp, run from run");
    }

    private record Reading(String stamp, Optional<RunTable> table, List<String> problems) {
        private static Reading of(Map.Entry<String, Path> run) {
            List<String> problems = new ArrayList<>();
            return new Reading(
                    run.getKey(), IfReadable.get(() -> RunTable.read(run.getValue()), problems::add), problems);
        }
    }

    private void apply(Map<String, Path> present, Consumer<String> problems) throws SQLException {
        Map<String, String> known = known(connection);
        for (Map.Entry<String, String> run : known.entrySet()) {
            if (!present.containsKey(run.getKey())) {
                execute("delete from cell where key = %1$s; delete from run where run = %1$s"
                        .formatted(run.getValue()));
            }
        }
        int next = 1 + known.values().stream().mapToInt(Integer::parseInt).max().orElse(0);
        List<Map.Entry<String, Path>> added = new ArrayList<>(present.entrySet());
        added.removeIf(run -> known.containsKey(run.getKey()));
        for (int start = 0; start < added.size(); start += AT_A_TIME) {
            List<Map.Entry<String, Path>> some = added.subList(start, Math.min(start + AT_A_TIME, added.size()));
            for (Reading reading : some.parallelStream().map(Reading::of).toList()) {
                reading.problems().forEach(problems);
                if (reading.table().isPresent()) {
                    add(next++, reading.stamp(), reading.table().get());
                }
            }
        }
    }

    /** The rows of a query for two columns, by the first. */
    private static Map<String, String> entries(Connection connection, String sql) throws SQLException {
        Map<String, String> entries = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                entries.put(rows.getString(1), rows.getString(2));
            }
        }
        return entries;
    }

    /** @param sql one or several statements */
    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    private void add(int run, String stamp, RunTable table) throws SQLException {
        addRun(run, stamp, table);
        Map<String, Integer> indexes = indexes(table);
        String columns = indexes.keySet().stream().map(IndexWriter::quoted).collect(Collectors.joining(", "));
        TestedCommits commits = new TestedCommits(table.summary().provenance());
        Map<String, Integer> parameters = table.parameters();
        try (PreparedStatement insert =
                insert("cell (key, outcome, git_commit, " + columns + ")", 3 + indexes.size())) {
            for (String[] row : table.rows()) {
                Optional<Commit> commit = commits.ofTest(valuesIn(row, parameters));
                int parameter = 1;
                insert.setInt(parameter++, run);
                insert.setString(parameter++, table.outcome(row).label());
                insert.setString(parameter++, commit.map(Commit::hash).orElse(null));
                for (int index : indexes.values()) {
                    // SQLite converts it to the type of the column, faster than Java.
                    insert.setString(parameter++, row[index].isEmpty() ? null : row[index]);
                }
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static Map<String, String> valuesIn(String[] row, Map<String, Integer> parameters) {
        Map<String, String> values = new TreeMap<>();
        parameters.forEach((name, index) -> values.put(name, row[index]));
        return values;
    }

    private PreparedStatement insert(String table, int columns) throws SQLException {
        return connection.prepareStatement("insert into " + table + " values (?" + ",?".repeat(columns - 1) + ")");
    }

    private void insert(String table, @Nullable Object... values) throws SQLException {
        try (PreparedStatement insert = insert(table, values.length)) {
            for (int i = 0; i < values.length; i++) {
                insert.setObject(i + 1, values[i]);
            }
            insert.executeUpdate();
        }
    }

    private void addRun(int run, String stamp, RunTable table) throws SQLException {
        RunSummary summary = table.summary();
        Optional<Commit> commit = new TestedCommits(summary.provenance()).ofRun();
        Instant end = summary.end();
        insert(
                "run",
                run,
                stamp.replaceFirst(" \\S+ \\S+$", ""),
                stamp,
                summary.experiment(),
                summary.runId(),
                summary.question(),
                summary.engine(),
                summary.harness(),
                commit.map(Commit::hash).orElse(null),
                commit.flatMap(Commit::isDirty).map(isDirty -> isDirty ? 1 : 0).orElse(null),
                summary.seed(),
                summary.start().toString(),
                end == null ? null : end.toString(),
                end == null ? null : Duration.between(summary.start(), end).toMillis() / 1000.0,
                table.rows().size(),
                table.count(Outcome.PASSED),
                table.count(Outcome.FAILED),
                table.count(Outcome.UNDECIDED),
                table.count(Outcome.UNFINISHED),
                table.met(),
                table.count("grade", "missed"),
                table.count("status", "not-run"),
                summary.label().isEmpty() ? null : summary.label(),
                summary.note().isEmpty() ? null : summary.note());
    }

    /** Finds the indexes of the values in the rows of a run, by column of the index. Adds columns for new parameters. */
    private Map<String, Integer> indexes(RunTable table) throws SQLException {
        Map<String, Integer> indexes = new LinkedHashMap<>();
        for (Map.Entry<String, Integer> parameter : table.parameters().entrySet()) {
            int index = parameter.getValue();
            String column = hasValues(table, index) ? columnOf(parameter.getKey()) : null;
            if (column != null) {
                boolean isSettled = TestOption.of(parameter.getKey()).isPresent() || "text".equals(types.get(column));
                if (!isSettled
                        && table.rows().stream().anyMatch(row -> isNameLikeNumber(parameter.getKey(), row[index]))) {
                    execute(storeAsText(column));
                    types.put(column, "text");
                }
                indexes.put(column, index);
            }
        }
        for (int index = 0; index < table.columns().size(); index++) {
            String name = table.columns().get(index);
            String column = name.equals("start") ? "started" : sqlName(name);
            boolean isOurs = types.containsKey(column) && !parameterColumns.containsValue(column);
            if (isOurs && !indexes.containsValue(index) && hasValues(table, index)) {
                indexes.put(column, index);
            }
        }
        // Tables of earlier releases lack this column, so it is not copied like the others.
        indexes.remove(CellTable.OUTCOME);
        return indexes;
    }

    private static boolean hasValues(RunTable table, int index) {
        return table.rows().stream().anyMatch(row -> !row[index].isEmpty());
    }

    /** Returns the column of a parameter, and adds it if it is missing. Null if there are too many parameters. */
    private @Nullable String columnOf(String parameter) throws SQLException {
        String known = parameterColumns.get(parameter);
        if (known != null || parameterColumns.size() == MAX_PARAMETERS) {
            return known;
        }
        String wanted = sqlName(parameter);
        String column = taken.contains(wanted) ? "param_" + wanted : wanted;
        for (int i = 2; taken.contains(column); i++) {
            column = "param_" + wanted + "_" + i;
        }
        // Numeric: 25 is compared and sorted as a number, and star stays a text.
        execute("alter table cell add column " + quoted(column) + " numeric");
        insert("parameter", parameter, column);
        parameterColumns.put(parameter, column);
        types.put(column, "numeric");
        taken.add(column);
        return column;
    }

    /** Updates the views, because {@code cells} has a column for each parameter. */
    private void finish() throws SQLException {
        String parameters = parameterColumns.entrySet().stream()
                .map(each -> ", " + inView(each.getKey(), each.getValue()))
                .collect(Collectors.joining());
        execute(WordTable.text(IndexWriter.class, "views.sql")
                .replace("$parameters", parameters)
                .replace("$metrics", metrics("cell.", "")));
    }

    private static String inView(String parameter, String column) {
        boolean mayHaveTimes = TestOption.of(parameter).isEmpty() && !NAMES.contains(parameter);
        return "cell." + quoted(column)
                + (mayHaveTimes ? " collate " + TimeCollation.NAME + " as " + quoted(column) : "");
    }

    /** Whether this is a name such as 0123, which is not 123. SQLite would store it as a number. */
    private static boolean isNameLikeNumber(String parameter, String value) {
        return NUMBER.matcher(value).matches()
                && (NAMES.contains(parameter) || !PLAIN_NUMBER.matcher(value).matches());
    }

    /**
     * Converts a name to lower case letters, digits and underscores, which need no quotes in SQL:
     * {@code stable_latency_p50}.
     */
    static String sqlName(String name) {
        String plain = NO_PART_OF_NAMES.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("_");
        return plain.isEmpty() || Character.isDigit(plain.charAt(0)) ? "_" + plain : plain;
    }

    /** Quotes a name, because it may be a keyword such as {@code order}. */
    private static String quoted(String column) {
        return '"' + column + '"';
    }

    private static String metrics(String before, String after) {
        return Arrays.stream(Metric.values())
                .map(metric -> ", " + before + sqlName(metric.label()) + after)
                .collect(Collectors.joining());
    }

    /** Identifies the format of the index. Never 0, which a new file has. */
    static int version() {
        return (FORM + create()).hashCode() | 1;
    }

    private static String create() {
        return WordTable.text(IndexWriter.class, "tables.sql").replace("$metrics", metrics("", " real"));
    }

    /**
     * Changes the type of a column of {@code cell}, which needs a new column. Removes the views, which would prevent
     * it.
     */
    private static String storeAsText(String column) {
        return """
            drop view if exists cells;
            drop view if exists runs;
            drop view if exists faults;
            alter table cell add column "as text" text;
            update cell set "as text" = $column;
            alter table cell drop column $column;
            alter table cell rename column "as text" to $column
            """.replace("$column", quoted(column));
    }
}
