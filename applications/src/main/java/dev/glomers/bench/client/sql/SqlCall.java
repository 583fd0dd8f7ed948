package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Runs one {@link SqlTransaction}, and decides its outcome. The response is the list of rows of the last statement that
 * has a result set, or null if none has one.
 */
final class SqlCall {
    private final DatabaseConnection connection;
    private final SqlSession session;
    private final SqlTransaction transaction;
    private final JsonNode requestValues;

    private Optional<SqlRows> rows = Optional.empty();

    /** Whether the latest statement ends with a commit. */
    private boolean isCommitting;

    private boolean mayHaveCommittedAPart;

    SqlCall(DatabaseConnection connection, SqlSession session, SqlTransaction transaction, JsonNode requestValues) {
        this.connection = connection;
        this.session = session;
        this.transaction = transaction;
        this.requestValues = requestValues;
    }

    void start() {

        if (transaction.isExplicit()) {
            session.begin(transaction.isolation(), unlessRejected(begun -> execute(0)));
        } else {
            isCommitting = true;
            execute(0);
        }
    }

    private void execute(int index) {
        SqlTransaction.Statement statement = transaction.statements().get(index);
        List<SqlValue> values = new ArrayList<>();
        for (SqlTransaction.Parameter parameter : statement.parameters()) {
            if (parameter instanceof SqlTransaction.OfRequest value) {
                values.add(new SqlValue.OfJson(requestValues.path(value.index())));
            } else if (parameter instanceof SqlTransaction.OfRow row) {
                Optional<SqlValue> value = rows.flatMap(latest -> latest.ofFirstRow(row.column()));
                if (value.isEmpty()) {
                    String error = "the statement before $row." + row.column() + " returned no such column";
                    connection.recordMistake(error);
                    rollBack(ErrorCode.MALFORMED_REQUEST, error);
                    return;
                }
                values.add(value.get());
            }
        }
        mayHaveCommittedAPart |= session.mayCommitAPart(statement);
        session.execute(statement, values, unlessRejected(completed -> proceed(index, completed)));
    }

    private void proceed(int index, SqlSession.Completed completed) {
        rows = completed.rows().or(() -> rows);
        if (transaction.refusesWithoutRows() && completed.hasFoundNoRow()) {
            rollBack(ErrorCode.PRECONDITION_FAILED, "statement " + (index + 1) + " found no row");
        } else if (index + 1 < transaction.statements().size()) {
            connection.after(transaction.thinkTime(), () -> execute(index + 1));
        } else if (transaction.isExplicit() || session.isInTransaction()) {
            // A single statement leaves a transaction open if autocommit is off, or if a procedure has begun one.
            isCommitting = true;
            session.commit(unlessRejected(committed -> succeed()));
        } else {
            succeed();
        }
    }

    private void succeed() {
        end(new Reply.Succeeded<>(rows.map(SqlRows::json).orElse(NullNode.instance)));
    }

    private Consumer<SqlSession.Result> unlessRejected(Consumer<SqlSession.Completed> next) {
        return result -> {
            if (result instanceof SqlSession.Completed completed) {
                next.accept(completed);
            } else {
                endAfter((SqlSession.Rejected) result);
            }
        };
    }

    private void endAfter(SqlSession.Rejected error) {
        if (error.isMistake()) {
            connection.recordMistake(error.text());
        }
        if (mayHaveCommittedAPart || isCommitting && !error.precedesCommit()) {
            // The state of the session is as uncertain as the outcome.
            connection.abandon(DatabaseConnection.indeterminate(error.text()));
        } else if (!isCommitting || session.isInTransaction()) {
            rollBack(error.code(), error.text());
        } else {
            end(DatabaseConnection.failed(error.code(), error.text()));
        }
    }

    private void rollBack(ErrorCode code, String why) {
        session.rollBack(isUndone -> {
            if (!isUndone) {
                connection.abandon(DatabaseConnection.indeterminate(why + ", and the rollback was incomplete"));
            } else if (mayHaveCommittedAPart) {
                end(DatabaseConnection.indeterminate(why));
            } else {
                end(DatabaseConnection.failed(code, why));
            }
        });
    }

    /** MySQL can begin a new transaction as soon as one ends, and the next request must not inherit it. */
    private void end(Reply<JsonNode> reply) {
        if (session.isInTransaction()) {
            connection.abandon(reply);
        } else {
            connection.end(reply);
        }
    }
}
