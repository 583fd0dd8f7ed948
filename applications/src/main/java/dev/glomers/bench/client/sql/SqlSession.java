package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.DatabaseSession;
import dev.glomers.wire.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The statements of one connection, in the protocol of its server. {@link SqlCall} makes transactions of them. If the
 * connection ends first, the connection ends the request, and {@code next} is not called.
 */
interface SqlSession extends DatabaseSession<SqlTransaction> {
    /** The server's answer to a statement. */
    sealed interface Result {}

    /**
     * @param rows the statement's last result set
     * @param hasFoundNoRow whether the statement reads or changes rows, and has found none
     */
    record Completed(Optional<SqlRows> rows, boolean hasFoundNoRow) implements Result {}

    /**
     * @param isMistake whether the error points to the statement or its values
     * @param code the name of the error in the history, which tells a refusal from a failure of the server
     * @param precedesCommit whether the server raises this error only before it commits. A full disk or a shutdown may
     *     be reported later.
     */
    record Rejected(String text, boolean isMistake, ErrorCode code, boolean precedesCommit) implements Result {}

    /** @param isolation an isolation level as SQL spells it */
    void begin(Optional<String> isolation, Consumer<Result> next);

    void execute(SqlTransaction.Statement statement, List<SqlValue> parameters, Consumer<Result> next);

    void commit(Consumer<Result> next);

    /** @param next gets whether the server has undone all changes of the transaction */
    void rollBack(Consumer<Boolean> next);

    /** Whether the next statement would join a transaction that has begun. If in doubt, true. */
    boolean isInTransaction();

    /** Whether this statement, if it is sent now, may commit some work even if it or a later statement fails. */
    boolean mayCommitAPart(SqlTransaction.Statement statement);
}
