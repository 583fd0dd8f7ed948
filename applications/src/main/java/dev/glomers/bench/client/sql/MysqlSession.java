package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.support.Seed;
import dev.glomers.wire.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A session in the text protocol of MySQL and MariaDB. */
final class MysqlSession implements SqlSession {
    /**
     * A server can ignore the character set of the login, and its defaults or its {@code init_connect} can change what
     * a single statement and a COMMIT do.
     */
    private static final String SETTINGS = "SET NAMES utf8mb4, autocommit = 1, completion_type = 0";

    private static final int UNKNOWN_VARIABLE = 1193;

    private static final String SERIALIZATION_FAILURE = "40001";

    /** The class of errors that the server raises before it runs a statement. */
    private static final String SYNTAX_OR_ACCESS = "42";

    /** Conflicts without an SQLSTATE: a record has changed since it was read, a lock wait timeout, and NOWAIT. */
    private static final List<Integer> CONFLICTS = List.of(1020, 1205, 3572);

    /** A violated constraint, the CHECK OPTION of a view, and a SIGNAL of a procedure or a trigger. */
    private static final List<String> REFUSALS = List.of("23", "44", "45");

    /** MySQL reports a violated CHECK constraint without a class. */
    private static final int CHECK_VIOLATED = 3819;

    /** The classes of errors that the server raises before it commits. */
    private static final List<String> BEFORE_COMMIT = List.of("21", "22", "23", "25", "42", "44", "45");

    /**
     * The same, without a class: safe updates, a truncated value, a read-only server (two codes), a missing default, an
     * incorrect value, and MySQL's CHECK constraint.
     */
    private static final List<Integer> CODES_BEFORE_COMMIT =
            List.of(1175, 1265, 1290, 1836, 1364, 1366, CHECK_VIOLATED);

    /** Errors in the statement or in its values. */
    private static final List<String> MISTAKES = List.of("22", "3D", "42");

    /** Any other statement may commit the transaction so far, as CREATE TABLE does, and as a procedure can. */
    private static final List<String> ROW_VERBS = List.of("SELECT", "INSERT", "UPDATE", "DELETE", "REPLACE", "WITH");

    /** The warning "Some non-transactional changed tables couldn't be rolled back". */
    private static final int INCOMPLETE_ROLLBACK = 1196;

    /** A view counts as such a table, since the user may not be allowed to see the tables behind it. */
    private static final String TABLES_WITHOUT_ROLLBACK = "SELECT TABLE_NAME AS name FROM information_schema.TABLES"
            + " WHERE TABLE_SCHEMA NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"
            + " AND (ENGINE IN ('MyISAM', 'MRG_MyISAM', 'Aria', 'MEMORY', 'CSV', 'ARCHIVE') OR TABLE_TYPE = 'VIEW')";

    private static final String QUERY = "\3";

    // The flags of the server's status.
    private static final int IN_TRANSACTION = 1;
    private static final int AUTOCOMMIT = 1 << 1;
    private static final int MORE_RESULTS = 1 << 3;

    private final DatabaseConnection connection;

    /** That of the latest result. An error has none. */
    private long status;

    private boolean isInTransaction;

    /** False once the server has said that it has none, which spares later errors two round trips. */
    private boolean mayHaveTablesWithoutRollback = true;

    MysqlSession(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public void logIn(Database database, Seed seed, Runnable next) {
        new MysqlLogin(connection, database, seed, () -> configure(next)).start();
    }

    private void configure(Runnable next) {
        Consumer<MysqlPacket.ServerError> afterError = error -> {
            // A server that only imitates MySQL may lack a setting. Its status still shows an open transaction.
            if (error.code() == UNKNOWN_VARIABLE || error.isIn(MISTAKES)) {
                next.run();
            } else {
                connection.lost(error.text());
            }
        };
        new Query(done -> next.run(), afterError).send(SETTINGS);
    }

    @Override
    public void run(SqlTransaction transaction, JsonNode values) {
        new SqlCall(connection, this, transaction, values).start();
    }

    @Override
    public void begin(Optional<String> isolation, Consumer<Result> next) {
        Runnable start = () -> control("START TRANSACTION", next);
        if (isolation.isEmpty()) {
            start.run();
        } else {
            new Query(done -> start.run(), rejecting(next)).send("SET TRANSACTION ISOLATION LEVEL " + isolation.get());
        }
    }

    @Override
    public void execute(SqlTransaction.Statement statement, List<SqlValue> parameters, Consumer<Result> next) {
        String[] parts = statement.sql().split(SqlDialect.MYSQL_PLACEHOLDER, -1);
        StringBuilder sql = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            sql.append(MysqlValues.literal(parameters.get(i - 1))).append(parts[i]);
        }
        boolean isAboutRows = ROW_VERBS.contains(statement.verb());
        new Query(
                        done -> next.accept(new Completed(done.rows, isAboutRows && done.foundRows == 0)),
                        error -> reject(statement, error, next))
                .send(sql.toString());
    }

    /** Outside a transaction, no ROLLBACK follows that would tell whether the statement has left changes. */
    private void reject(SqlTransaction.Statement statement, MysqlPacket.ServerError error, Consumer<Result> next) {
        Rejected rejected = rejected(error);
        boolean changesRows =
                ROW_VERBS.contains(statement.verb()) && !statement.verb().equals("SELECT");
        boolean mayHaveRun = rejected.precedesCommit() && !error.isIn(List.of(SYNTAX_OR_ACCESS));
        if (isInTransaction || !changesRows || !mayHaveRun || !mayHaveTablesWithoutRollback) {
            next.accept(rejected);
            return;
        }
        String why = error.text() + ", and a table that cannot roll back may keep some changes";
        Rejected halfway = new Rejected(why, rejected.isMistake(), rejected.code(), false);
        askIfChangesRemain(statement, mayRemain -> next.accept(mayRemain ? halfway : rejected));
    }

    /**
     * The server warns only if an engine with transactions took part, as when a trigger on an InnoDB table writes
     * to MyISAM. Otherwise, only the engines of the statement's tables tell.
     */
    private void askIfChangesRemain(SqlTransaction.Statement statement, Consumer<Boolean> next) {
        select("SHOW WARNINGS", "Code", codes -> {
            if (codes.contains(String.valueOf(INCOMPLETE_ROLLBACK))) {
                next.accept(true);
                return;
            }
            select(TABLES_WITHOUT_ROLLBACK, "name", tables -> {
                mayHaveTablesWithoutRollback = !tables.isEmpty();
                next.accept(tables.stream().anyMatch(table -> isNamedIn(statement, table)));
            });
        });
    }

    private static boolean isNamedIn(SqlTransaction.Statement statement, String table) {
        return Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(table) + "(?!\\w)")
                .matcher(statement.sql())
                .find();
    }

    /** Reads one column. A server that only imitates MySQL may reject the query, which counts as no rows. */
    private void select(String sql, String column, Consumer<List<String>> next) {
        Consumer<Query> afterResults = done -> next.accept(done.rows.stream()
                .flatMap(rows -> rows.json().valueStream())
                .map(row -> row.path(column).asString(""))
                .toList());
        new Query(afterResults, error -> next.accept(List.of())).send(sql);
    }

    @Override
    public void commit(Consumer<Result> next) {
        control("COMMIT", next);
    }

    /** The server warns if the transaction has changed a table that cannot roll back, such as one of MyISAM. */
    @Override
    public void rollBack(Consumer<Boolean> next) {
        new Query(done -> next.accept(done.warnings == 0), error -> connection.lost(error.text())).send("ROLLBACK");
    }

    @Override
    public boolean isInTransaction() {
        return isInTransaction;
    }

    @Override
    public boolean mayCommitAPart(SqlTransaction.Statement statement) {
        return !ROW_VERBS.contains(statement.verb());
    }

    private void control(String sql, Consumer<Result> next) {
        new Query(done -> next.accept(new Completed(Optional.empty(), false)), rejecting(next)).send(sql);
    }

    private static Consumer<MysqlPacket.ServerError> rejecting(Consumer<Result> next) {
        return error -> next.accept(rejected(error));
    }

    private static Rejected rejected(MysqlPacket.ServerError error) {
        boolean isConflict = error.sqlState().equals(SERIALIZATION_FAILURE) || CONFLICTS.contains(error.code());
        boolean precedesCommit = isConflict || error.isIn(BEFORE_COMMIT) || CODES_BEFORE_COMMIT.contains(error.code());
        boolean isRefusal = error.isIn(REFUSALS) || error.code() == CHECK_VIOLATED;
        ErrorCode code =
                isConflict ? ErrorCode.TXN_CONFLICT : isRefusal ? ErrorCode.PRECONDITION_FAILED : ErrorCode.ABORT;
        return new Rejected(error.text(), error.isIn(MISTAKES), code, precedesCommit);
    }

    /** One statement, and the results that it has had so far. A procedure can have several. */
    private final class Query {
        private final Consumer<Query> afterResults;
        private final Consumer<MysqlPacket.ServerError> afterError;
        private Optional<SqlRows> rows = Optional.empty();
        private long foundRows;
        private long warnings;
        private int nextSequence;

        Query(Consumer<Query> afterResults, Consumer<MysqlPacket.ServerError> afterError) {
            this.afterResults = afterResults;
            this.afterError = afterError;
        }

        void send(String sql) {
            byte[] body = (QUERY + sql).getBytes(StandardCharsets.UTF_8);
            nextSequence = MysqlPacket.parts(body.length);
            connection.send(MysqlPacket.encode(0, body));
            readResult();
        }

        /** An error can take the place of any packet. */
        private void read(Consumer<MysqlPacket> next) {
            connection.read(MysqlPacket::decode, packet -> {
                nextSequence += MysqlPacket.parts(packet.body().limit());
                boolean isInSequence = (byte) packet.sequence() == (byte) (nextSequence - 1);
                if (packet.type() == MysqlPacket.ERROR && !isInSequence) {
                    // It is no answer to the statement. Servers say so why they close a connection.
                    connection.lost(packet.error().text());
                } else if (!isInSequence) {
                    throw MysqlPacket.malformed();
                } else if (packet.type() == MysqlPacket.ERROR) {
                    isInTransaction |= (status & AUTOCOMMIT) == 0;
                    afterError.accept(packet.error());
                } else {
                    next.accept(packet);
                }
            });
        }

        private void readResult() {
            read(packet -> {
                if (packet.type() == MysqlPacket.OK) {
                    packet.bytes(1);
                    foundRows = packet.count();
                    packet.count(); // The last generated id.
                    status = packet.integer(2);
                    warnings = packet.integer(2);
                    endResult();
                } else {
                    foundRows = 0;
                    readColumns(packet.count(), new ArrayList<>());
                }
            });
        }

        private void endResult() {
            isInTransaction = (status & IN_TRANSACTION) != 0;
            if ((status & MORE_RESULTS) != 0) {
                readResult();
            } else {
                afterResults.accept(this);
            }
        }

        private void readColumns(long count, List<SqlRows.Column> columns) {
            read(packet -> {
                if (packet.isEof() != (columns.size() == count)) {
                    throw MysqlPacket.malformed();
                }
                if (packet.isEof()) {
                    SqlRows set = new SqlRows(connection, columns, MysqlValues::json);
                    rows = Optional.of(set);
                    readRows(set);
                } else {
                    connection.countValues(1);
                    columns.add(column(packet));
                    readColumns(count, columns);
                }
            });
        }

        private void readRows(SqlRows set) {
            read(packet -> {
                if (packet.isEof()) {
                    packet.bytes(1);
                    warnings = packet.integer(2);
                    status = packet.integer(2);
                    endResult();
                    return;
                }
                set.add(packet::value);
                if (packet.body().hasRemaining()) {
                    throw MysqlPacket.malformed();
                }
                foundRows++;
                readRows(set);
            });
        }
    }

    private static SqlRows.Column column(MysqlPacket definition) {
        for (int i = 0; i < 4; i++) {
            definition.text(); // The catalog, the schema, the table's alias, and the table.
        }
        String name = definition.text();
        definition.text(); // The column without its alias.
        definition.bytes(1); // The size of the rest.
        int characterSet = (int) definition.integer(2);
        long width = definition.integer(4);
        int type = (int) definition.integer(1);
        return new SqlRows.Column(name, type, characterSet, width, (int) definition.integer(2));
    }
}
