package dev.glomers.runner.archive.query;

import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** Answers SQL over all runs: docs/results.md. Its file {@code .index.sqlite} can be deleted at any time. */
public final class ArchiveIndex {
    static final String FILE = ".index.sqlite";
    /** How long to wait for another process that updates the index. */
    private static final int PATIENCE_MS = 60_000;

    private final Path file;

    private ArchiveIndex(Path file) {
        this.file = file;
    }

    /** Updates the index of an archive, or else makes a temporary one, and reports each run that can't be read. */
    public static ArchiveIndex upToDate(Archive archive, Consumer<String> problems) {
        try {
            chooseDirectoryOfLibrary();
            try {
                archive.create();
                return updatedIn(archive.folder(), archive, problems);
            } catch (IOException | SQLException e) {
                // The archive is read-only, or its disk is full.
                return updatedIn(temporaryDirectory(), archive, problems);
            }
        } catch (IOException | SQLException e) {
            throw new QueryException("the index can't be written: " + e.getMessage(), false, e);
        } catch (UnsatisfiedLinkError | ExceptionInInitializerError | NoClassDefFoundError e) {
            throw new QueryException("SQLite does not run on this machine: " + e.getMessage(), false, e);
        }
    }

    private static ArchiveIndex updatedIn(Path directory, Archive archive, Consumer<String> problems)
            throws IOException, SQLException {
        ArchiveIndex index = new ArchiveIndex(directory.resolve(FILE));
        try {
            index.update(archive, problems);
        } catch (SQLException e) {
            if (e.getErrorCode() != SQLiteErrorCode.SQLITE_CORRUPT.code
                    && e.getErrorCode() != SQLiteErrorCode.SQLITE_NOTADB.code) {
                throw e;
            }
            Files.deleteIfExists(index.file);
            index.update(archive, problems);
        }
        return index;
    }

    private static Path temporaryDirectory() throws IOException {
        return OwnedDirectories.untilExit(OwnedDirectories.create(OwnedDirectories.Purpose.RUN));
    }

    private void update(Archive archive, Consumer<String> problems) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(PATIENCE_MS);
        config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
        // After a power cut, the index can be rebuilt.
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        config.setPageSize(1 << 14);
        config.setCacheSize(-(256 << 10));
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        try (Connection connection = config.createConnection("jdbc:sqlite:" + file)) {
            TimeCollation.addTo(connection);
            IndexWriter.update(connection, archive, problems);
        }
    }

    /** Runs a query that can only read. */
    public void query(String sql, RowSink sink) {
        SQLiteConfig config = new SQLiteConfig();
        config.setOpenMode(SQLiteOpenMode.READONLY);
        config.setReadOnly(true);
        config.setBusyTimeout(PATIENCE_MS);
        config.setPragma(SQLiteConfig.Pragma.LIMIT_ATTACHED, "0");
        try (Connection connection = config.createConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            TimeCollation.addTo(connection);
            QuotedNames.requireKnown(sql, connection);
            if (!statement.execute(TimeLiterals.asNumbers(sql, statement))) {
                throw new SQLException("a query begins with select, with or values");
            }
            try (ResultSet rows = statement.getResultSet()) {
                pass(rows, sink);
            }
        } catch (SQLException e) {
            // The reason is in parentheses: [SQLITE_ERROR] SQL error or missing database (no such column: x)
            String reason = String.valueOf(e.getMessage()).replaceFirst("(?s)^\\[SQLITE_.*? \\((.*)\\)$", "$1");
            throw new QueryException(reason, true, e);
        }
    }

    private static void pass(ResultSet rows, RowSink sink) throws SQLException {
        ResultSetMetaData meta = rows.getMetaData();
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= meta.getColumnCount(); i++) {
            names.add(meta.getColumnLabel(i));
        }
        sink.columns(names);
        while (rows.next()) {
            List<@Nullable Object> values = new ArrayList<>(names.size());
            for (int i = 1; i <= names.size(); i++) {
                Object value = rows.getObject(i);
                values.add(
                        value instanceof Integer number
                                ? Long.valueOf(number)
                                : value == null || value instanceof Number ? value : value.toString());
            }
            sink.row(values);
        }
    }

    /** Gets the result of a query. */
    public interface RowSink {
        /** Called once, before the rows. */
        void columns(List<String> names);

        /** The values are {@link String}, {@link Long}, {@link Double} or null. */
        void row(List<@Nullable Object> values);
    }

    /** A query failed. The message is for the user. */
    public static final class QueryException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final boolean isBadQuery;

        QueryException(String message, boolean isBadQuery, Throwable cause) {
            super(message, cause);
            this.isBadQuery = isBadQuery;
        }

        /** Whether the query is wrong, and not the index. */
        public boolean isBadQuery() {
            return isBadQuery;
        }
    }

    /** The driver unpacks its native library, and would leave it in /tmp if this JVM is killed. */
    private static synchronized void chooseDirectoryOfLibrary() throws IOException {
        String property = "org.sqlite.tmpdir";
        if (System.getProperty(property) == null) {
            System.setProperty(property, temporaryDirectory().toString());
        }
    }
}
