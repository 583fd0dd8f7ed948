package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.support.Seed;
import dev.glomers.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A session with PostgreSQL. Statements use the extended query protocol, so that values never become part of the SQL. */
final class PostgresSession implements SqlSession {
    /** The errors, and classes of errors, that the server raises before it commits. */
    private static final List<String> BEFORE_COMMIT =
            List.of("0A", "21", "22", "23", "25", "3F", "40001", "40002", "40P01", "42", "44", "55P03", "P0");
    /** A transaction that was rolled back, and a lock that was not available. */
    private static final List<String> CONFLICTS = List.of("40", "55P03");
    /** A violated constraint, the CHECK OPTION of a view, and an exception that a function or a trigger raises. */
    private static final List<String> REFUSALS = List.of("23", "44", "P0");
    /** Errors in the statement or in its values. */
    private static final List<String> MISTAKES = List.of("0A", "22", "3F", "42");
    /** Outside a transaction block, these can commit a part of their work and then raise an error. */
    private static final List<String> PROCEDURAL = List.of("CALL", "DO");
    /** A parameter of this type gets the type that its position in the statement needs. */
    private static final int INFERRED = 0;

    private static final String COMMIT = "COMMIT";
    private static final String ROLLBACK = "ROLLBACK";

    private final DatabaseConnection connection;
    private boolean isInTransaction;

    PostgresSession(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public void logIn(Database database, Seed seed, Runnable next) {
        new PostgresLogin(connection, database, seed, settings -> configure(settings, next)).start();
    }

    private void configure(List<String> settings, Runnable next) {
        if (settings.isEmpty()) {
            next.run();
        } else {
            query("SET " + String.join("; SET ", settings), unlessError(next));
        }
    }

    @Override
    public void run(SqlTransaction transaction, JsonNode values) {
        new SqlCall(connection, this, transaction, values).start();
    }

    @Override
    public void begin(Optional<String> isolation, Consumer<Result> next) {
        query(
                "BEGIN" + isolation.map(level -> " ISOLATION LEVEL " + level).orElse(""),
                response -> next.accept(response.result()));
    }

    @Override
    public void execute(SqlTransaction.Statement statement, List<SqlValue> parameters, Consumer<Result> next) {
        List<Integer> types = parameters.stream()
                .map(value ->
                        value instanceof SqlValue.OfColumn read ? read.column().type() : INFERRED)
                .toList();
        if (parameters.stream()
                .noneMatch(value ->
                        value instanceof SqlValue.OfJson sent && sent.json().isArray())) {
            execute(statement.sql(), types, parameters, next);
            return;
        }
        // A list is written in one way for an array and in another for JSON, so the client first asks for the types.
        byte[] describe = new PostgresMessage.Builder().string("S").as("D");
        sendWithSync(List.of(parse(statement.sql(), types), describe), response -> {
            if (response.error != null) {
                next.accept(response.result());
            } else if (response.parameterTypes.size() == parameters.size()) {
                execute(statement.sql(), response.parameterTypes, parameters, next);
            } else {
                throw PostgresMessage.malformed();
            }
        });
    }

    /** Uses the unnamed statement and portal, with all values as text. */
    private void execute(String sql, List<Integer> types, List<SqlValue> parameters, Consumer<Result> next) {
        PostgresMessage.Builder bind =
                new PostgresMessage.Builder().string("").string("").int16(0).int16(parameters.size());
        for (int i = 0; i < parameters.size(); i++) {
            bind.value(PostgresValues.parameter(parameters.get(i), types.get(i)));
        }
        byte[] describe = new PostgresMessage.Builder().string("P").as("D");
        byte[] execute = new PostgresMessage.Builder().string("").int32(0).as("E");
        sendWithSync(
                List.of(parse(sql, types), bind.int16(0).as("B"), describe, execute),
                response -> next.accept(response.result()));
    }

    private static byte[] parse(String sql, List<Integer> types) {
        PostgresMessage.Builder parse =
                new PostgresMessage.Builder().string("").string(sql).int16(types.size());
        types.forEach(parse::int32);
        return parse.as("P");
    }

    @Override
    public void commit(Consumer<Result> next) {
        query(COMMIT, response -> {
            if (response.error != null || COMMIT.equals(response.tag)) {
                next.accept(response.result());
            } else if (ROLLBACK.equals(response.tag)) {
                next.accept(new Rejected("the server answered COMMIT with ROLLBACK", false, ErrorCode.ABORT, true));
            } else {
                throw PostgresMessage.malformed();
            }
        });
    }

    @Override
    public void rollBack(Consumer<Boolean> next) {
        query(ROLLBACK, unlessError(() -> next.accept(true)));
    }

    @Override
    public boolean isInTransaction() {
        return isInTransaction;
    }

    @Override
    public boolean mayCommitAPart(SqlTransaction.Statement statement) {
        return !isInTransaction && PROCEDURAL.contains(statement.verb());
    }

    /** For statements after whose failure the session is of no use. */
    private Consumer<Response> unlessError(Runnable next) {
        return response -> {
            if (response.result() instanceof Rejected error) {
                connection.lost(error.text());
            } else {
                next.run();
            }
        };
    }

    private void query(String sql, Consumer<Response> next) {
        connection.send(new PostgresMessage.Builder().string(sql).as("Q"));
        new Response().read(next);
    }

    private void sendWithSync(List<byte[]> messages, Consumer<Response> next) {
        PostgresMessage.Builder all = new PostgresMessage.Builder();
        messages.forEach(all::bytes);
        connection.send(all.bytes(new PostgresMessage.Builder().as("S")).build());
        new Response().read(next);
    }

    /** The messages up to ReadyForQuery. The commit of a single statement can still fail after its CommandComplete. */
    private final class Response {
        private final List<Integer> parameterTypes = new ArrayList<>();
        private @Nullable SqlRows rows;
        /** The CommandComplete, such as {@code UPDATE 1}. */
        private @Nullable String tag;

        private PostgresMessage.@Nullable ServerError error;

        void read(Consumer<Response> next) {
            connection.read(PostgresMessage::decode, message -> {
                switch (message.type()) {
                    case 't' -> readParameterTypes(message);
                    case 'T' -> readColumns(message);
                    case 'D' -> readRow(message);
                    case 'C' -> tag = message.string();
                    case 'I' -> tag = "";
                    case 'E' -> error = message.error();
                    case 'Z' -> readStatus(message);
                    // Acknowledgements of Parse, Bind and Describe, notices, changed settings, and notifications.
                    case '1', '2', 'n', 'N', 'S', 'A' -> {}
                    default -> throw PostgresMessage.malformed();
                }
                if (error != null && error.isFatal()) {
                    connection.lost(error.text());
                } else if (message.type() == 'Z') {
                    next.accept(this);
                } else {
                    read(next);
                }
            });
        }

        Result result() {
            if (error != null) {
                ErrorCode code = error.isIn(CONFLICTS)
                        ? ErrorCode.TXN_CONFLICT
                        : error.isIn(REFUSALS) ? ErrorCode.PRECONDITION_FAILED : ErrorCode.ABORT;
                return new Rejected(error.text(), error.isIn(MISTAKES), code, error.isIn(BEFORE_COMMIT));
            }
            if (tag == null) {
                throw PostgresMessage.malformed();
            }
            return new Completed(Optional.ofNullable(rows), tag.endsWith(" 0"));
        }

        private void readStatus(PostgresMessage ready) {
            isInTransaction = switch (ready.rest()) {
                case "I" -> false;
                case "T", "E" -> true;
                default -> throw PostgresMessage.malformed();
            };
        }

        private void readParameterTypes(PostgresMessage description) {
            parameterTypes.clear();
            for (int left = description.int16(); left > 0; left--) {
                parameterTypes.add(description.int32());
            }
        }

        private void readColumns(PostgresMessage description) {
            List<SqlRows.Column> columns = new ArrayList<>();
            for (int left = description.int16(); left > 0; left--) {
                String name = description.string();
                description.bytes(6); // The table, and the column's number in it.
                int type = description.int32();
                description.bytes(8); // The type's size and modifier, and the format.
                columns.add(new SqlRows.Column(name, type));
            }
            rows = new SqlRows(connection, columns, PostgresValues::json);
        }

        private void readRow(PostgresMessage data) {
            if (rows == null || data.int16() != rows.width()) {
                throw PostgresMessage.malformed();
            }
            rows.add(data::value);
            if (data.body().hasRemaining()) {
                throw PostgresMessage.malformed();
            }
        }
    }
}
